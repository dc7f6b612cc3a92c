package org.tallystick.ballot.internal.record;

import static org.tallystick.ballot.internal.record.RecordMessages.items;
import static org.tallystick.ballot.internal.record.RecordMessages.member;
import static org.tallystick.ballot.internal.record.RecordMessages.point;
import static org.tallystick.ballot.internal.record.RecordMessages.proof;
import static org.tallystick.ballot.internal.record.RecordRejected.require;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.tallystick.ballot.contract.internal.Decryptions;
import org.tallystick.ballot.contract.internal.KeyCeremony;
import org.tallystick.ballot.contract.internal.Words;
import org.tallystick.ballot.contract.model.PollFault;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.group.Group;
import org.tallystick.contract.group.Group.Element;
import org.tallystick.model.Bytes;
import org.tallystick.model.SafeText;

/** A record's verified trustees, numbered from 1 across all committees. A {@code Single} trustee is a committee of one. */
final class TrusteeKeys {
    static final int MAX_TRUSTEES = 32;

    private final Group group = Group.unmetered();
    private final List<Bytes> verificationKeys = new ArrayList<>();
    private final List<Committee> committees = new ArrayList<>();
    private Element publicKey = group.identity();

    /** A threshold group of trustees. {@code before} is the number of trustees in earlier committees. */
    private record Committee(int before, int size, int threshold) {}

    private TrusteeKeys() {}

    /** Parses the trustees file and verifies every signature, proof and equation in it. */
    static TrusteeKeys check(Bytes json) throws RecordRejected {
        return RecordMessages.read("the file of trustees", json, root -> {
            TrusteeKeys trustees = new TrusteeKeys();
            for (JsonNode item : items(root)) {
                List<JsonNode> pair = exactly(2, item);
                switch (pair.get(0).text()) {
                    case "Single" -> trustees.addSingle(pair.get(1));
                    case "Pedersen" -> trustees.addPedersen(pair.get(1));
                    default ->
                        throw new RecordRejected(
                                PollFault.UNSUPPORTED,
                                "trustees of the kind "
                                        + SafeText.quote(pair.get(0).text()) + " are not supported");
                }
            }
            return trustees;
        });
    }

    private void addSingle(JsonNode node) throws MalformedException, RecordRejected {
        addCommittee(1, 1);
        Bytes key = point(member(node, "public_key"));
        requireOf(1, KeyCeremony.provesKnowledge(group, Words.join(List.of(key, proof(member(node, "pok"))))), "key");
        verificationKeys.add(key);
        publicKey = group.add(publicKey, group.element(key).orElseThrow());
    }

    private void addPedersen(JsonNode node) throws MalformedException, RecordRejected {
        int size = items(member(node, "certs")).size();
        KeyCeremony ceremony =
                new KeyCeremony(group, size, member(node, "threshold").natural());
        addCommittee(size, ceremony.threshold());
        List<Bytes> certificates = certificates(ceremony, node);
        List<Bytes> commitments = commitments(ceremony, certificates, node);
        List<JsonNode> keys = exactly(size, member(node, "verification_keys"));
        for (int trustee = 1; trustee <= size; trustee++) {
            JsonNode item = keys.get(trustee - 1);
            Bytes key = Words.join(List.of(
                    point(member(item, "public_key")), proof(member(item, "pok")), proof(member(item, "signature"))));
            requireOf(
                    trustee,
                    ceremony.isVerificationKey(trustee, certificates.get(trustee - 1), commitments, key),
                    "key");
            verificationKeys.add(key);
        }
        publicKey = group.add(publicKey, ceremony.publicKey(commitments));
    }

    private List<Bytes> certificates(KeyCeremony ceremony, JsonNode node) throws MalformedException, RecordRejected {
        List<Bytes> certificates = new ArrayList<>();
        for (JsonNode signed : items(member(node, "certs"))) {
            int trustee = certificates.size() + 1;
            String message = member(signed, "message").text();
            JsonNode keys = JsonText.parse(message);
            Bytes verification = point(member(keys, "verification"));
            Bytes encryption = point(member(keys, "encryption"));
            Bytes certificate = Words.join(List.of(verification, encryption, proof(member(signed, "signature"))));
            boolean isAsSigned = message.equals(ceremony.certificateText(trustee, verification, encryption));
            requireOf(trustee, isAsSigned && ceremony.isCertificate(trustee, certificate), "certificate");
            certificates.add(certificate);
        }
        return certificates;
    }

    private List<Bytes> commitments(KeyCeremony ceremony, List<Bytes> certificates, JsonNode node)
            throws MalformedException, RecordRejected {
        List<JsonNode> signatures = exactly(ceremony.size(), member(node, "signatures"));
        List<Bytes> all = new ArrayList<>();
        for (JsonNode signed : exactly(ceremony.size(), member(node, "coefexps"))) {
            int trustee = all.size() + 1;
            String message = member(signed, "message").text();
            List<Bytes> words = new ArrayList<>();
            for (JsonNode coefficient : items(member(JsonText.parse(message), "coefexps"))) {
                words.add(point(coefficient));
            }
            boolean isAsSigned = message.equals(KeyCeremony.commitmentsText(words));
            words.add(proof(member(signed, "signature")));
            words.add(proof(signatures.get(trustee - 1)));
            Bytes commitments = Words.join(words);
            requireOf(trustee, isAsSigned && ceremony.areCommitments(trustee, certificates, commitments), "polynomial");
            all.add(commitments);
        }
        return all;
    }

    private void addCommittee(int size, int threshold) throws RecordRejected {
        require(
                threshold >= 1 && threshold <= size,
                PollFault.TRUSTEES,
                "the threshold is " + threshold + " of " + size);
        require(
                size() + size <= MAX_TRUSTEES,
                PollFault.TOO_LARGE,
                "there are more than " + MAX_TRUSTEES + " trustees");
        committees.add(new Committee(size(), size, threshold));
    }

    private void requireOf(int trusteeInCommittee, boolean holds, String message) throws RecordRejected {
        int trustee = committees.get(committees.size() - 1).before() + trusteeInCommittee;
        require(holds, PollFault.TRUSTEES, "the " + message + " of trustee " + trustee + " is not valid");
    }

    private static List<JsonNode> exactly(int count, JsonNode list) throws MalformedException {
        if (items(list).size() != count) {
            throw list.expected("a list of " + count);
        }
        return items(list);
    }

    int size() {
        return verificationKeys.size();
    }

    int committees() {
        return committees.size();
    }

    /** The minimum number of trustees needed to decrypt. */
    int threshold() {
        return committees.stream().mapToInt(Committee::threshold).sum();
    }

    Element publicKey() {
        return publicKey;
    }

    Bytes verificationKey(int trustee) {
        return verificationKeys.get(trustee - 1);
    }

    /** Weights all partial decryptions, including those beyond the threshold, so that each one affects the result. */
    List<Decryptions.Weighted> weigh(Decryptions decryptions, Map<Integer, Bytes> byTrustee) throws RecordRejected {
        List<Decryptions.Weighted> weighted = new ArrayList<>();
        for (Committee committee : committees) {
            List<Integer> present = IntStream.rangeClosed(1, committee.size())
                    .filter(trustee -> byTrustee.containsKey(committee.before() + trustee))
                    .boxed()
                    .toList();
            require(
                    present.size() >= committee.threshold(),
                    PollFault.TOO_FEW_DECRYPTIONS,
                    "there are " + present.size() + " partial decryptions where " + committee.threshold()
                            + " are needed");
            weighted.addAll(decryptions.interpolate(
                    present,
                    present.stream()
                            .map(trustee -> byTrustee.get(committee.before() + trustee))
                            .toList()));
        }
        return weighted;
    }
}
