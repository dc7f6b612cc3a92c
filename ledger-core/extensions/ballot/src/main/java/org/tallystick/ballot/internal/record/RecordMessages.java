package org.tallystick.ballot.internal.record;

import static org.tallystick.ballot.internal.record.RecordRejected.require;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.tallystick.ballot.contract.internal.Election;
import org.tallystick.ballot.contract.internal.RecordJson;
import org.tallystick.ballot.contract.internal.SigmaProof;
import org.tallystick.ballot.contract.internal.Words;
import org.tallystick.ballot.contract.model.PollFault;
import org.tallystick.ballot.contract.model.Question;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.group.Group;
import org.tallystick.contract.group.Group.Scalar;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.SafeText;

/**
 * Converts a record's JSON into the protocol's binary messages. Parsing ignores whitespace, order and unknown keys, because the
 * audit re-encodes each message and requires identical bytes. Only the election and the trustees are used as stored.
 */
public final class RecordMessages {
    /** The limit on the total number of choices, and on a question's maximum. */
    static final int MAX_CHOICES = 1_000;

    private static final int MAX_JSON_BYTES = 4 << 20;
    private static final Pattern POINT = Pattern.compile("[0-9a-f]{64}");
    private static final Pattern UUID = Pattern.compile("[1-9A-HJ-NP-Za-km-z]{14,128}");

    private RecordMessages() {}

    /** Reads a parsed message. */
    interface MessageParser<T> {
        T read(JsonNode root) throws MalformedException, RecordRejected;
    }

    static <T> T read(String what, Bytes json, MessageParser<T> parser) throws RecordRejected {
        require(json.size() <= MAX_JSON_BYTES, PollFault.TOO_LARGE, what + " has more than 4 MiB");
        try {
            return parser.read(JsonText.parse(json.toArray()));
        } catch (MalformedException e) {
            throw new RecordRejected(PollFault.MALFORMED, what + " is malformed: " + e.getMessage());
        }
    }

    static void checkHeader(Bytes json) throws RecordRejected {
        requireVersion("archive", read("the archive's header", json, root -> {
            member(root, "timestamp").text();
            return member(root, "version").natural();
        }));
    }

    private static void requireVersion(String of, int version) throws RecordRejected {
        require(
                version == RecordJson.VERSION,
                PollFault.UNSUPPORTED,
                "the " + of + " has version " + version + "; only version 1 is supported");
    }

    /** Parses an election produced by any implementation. Its key is not decoded. */
    public static Election election(Bytes json) throws RecordRejected {
        return read("the election", json, root -> {
            requireVersion("election", member(root, "version").natural());
            String group = member(root, "group").text();
            require(
                    group.equals(RecordJson.GROUP),
                    PollFault.UNSUPPORTED,
                    "the election has the group " + SafeText.quote(group) + "; only Ed25519 is supported");
            List<Question> questions = new ArrayList<>();
            for (JsonNode question : items(member(root, "questions"))) {
                questions.add(question(question));
            }
            require(!questions.isEmpty(), PollFault.MALFORMED, "the election has no question");
            require(
                    Election.choices(questions) <= MAX_CHOICES,
                    PollFault.TOO_LARGE,
                    "the election has more than " + MAX_CHOICES + " choices");
            member(root, "description").text(); // unused, but required by the specification
            String uuid = member(root, "uuid").text();
            require(
                    UUID.matcher(uuid).matches(),
                    PollFault.MALFORMED,
                    "the uuid is not 14 to 128 characters of Base58");
            return new Election(uuid, Sha256.hash(json), point(member(root, "public_key")), questions);
        });
    }

    static String name(Bytes election) throws RecordRejected {
        return read("the election", election, root -> member(root, "name").text());
    }

    private static Question question(JsonNode node) throws MalformedException, RecordRejected {
        if (node.members().containsKey("type")) {
            throw new RecordRejected(
                    PollFault.UNSUPPORTED,
                    "a question has the type "
                            + SafeText.quote(member(node, "type").text())
                            + "; only homomorphic questions are supported");
        }
        List<String> options = new ArrayList<>();
        for (JsonNode option : items(member(node, "answers"))) {
            options.add(option.text());
        }
        int min = member(node, "min").natural();
        int max = member(node, "max").natural();
        require(!options.isEmpty() && min <= max, PollFault.MALFORMED, "a question has no option, or min above max");
        require(max <= MAX_CHOICES, PollFault.TOO_LARGE, "a question has a maximum above " + MAX_CHOICES);
        boolean blank =
                node.members().containsKey("blank") && member(node, "blank").booleanValue();
        return new Question(member(node, "question").text(), options, min, max, blank);
    }

    /** Parses a ballot into its binary encoding. */
    public static Bytes ballot(Election election, Bytes json) throws RecordRejected {
        return read("the ballot", json, root -> {
            require(
                    member(root, "election_uuid").text().equals(election.uuid())
                            && member(root, "election_hash").text().equals(election.fingerprint()),
                    PollFault.OTHER_ELECTION,
                    "the ballot is for another election");
            List<Bytes> words = new ArrayList<>(List.of(point(member(root, "credential"))));
            for (JsonNode answer : items(member(root, "answers"))) {
                for (JsonNode choice : items(member(answer, "choices"))) {
                    words.add(point(member(choice, "alpha")));
                    words.add(point(member(choice, "beta")));
                }
                List<JsonNode> proofs = flattened(member(answer, "individual_proofs"));
                proofs.addAll(items(member(answer, "overall_proof")));
                if (answer.members().containsKey("blank_proof")) {
                    proofs.addAll(items(member(answer, "blank_proof")));
                }
                for (JsonNode proof : proofs) {
                    words.add(proof(proof));
                }
            }
            words.add(proof(member(member(root, "signature"), "proof")));
            return Words.join(words);
        });
    }

    static Bytes decryption(Bytes json) throws RecordRejected {
        return read("the partial decryption", json, root -> {
            List<JsonNode> factors = flattened(member(root, "decryption_factors"));
            List<JsonNode> proofs = flattened(member(root, "decryption_proofs"));
            require(factors.size() == proofs.size(), PollFault.MALFORMED, "factors and proofs differ in number");
            List<Bytes> words = new ArrayList<>();
            for (int choice = 0; choice < factors.size(); choice++) {
                words.add(point(factors.get(choice)));
                words.add(proof(proofs.get(choice)));
            }
            return Words.join(words);
        });
    }

    /** The count of each choice. */
    static List<Long> counts(Bytes json) throws RecordRejected {
        return read("the result", json, root -> {
            List<Long> counts = new ArrayList<>();
            for (JsonNode count : flattened(member(root, "result"))) {
                counts.add(count.number(0, Long.MAX_VALUE));
            }
            return counts;
        });
    }

    static JsonNode member(JsonNode object, String name) throws MalformedException {
        JsonNode member = object.members().get(name);
        if (member == null) {
            throw object.error("\"" + name + "\" is missing");
        }
        return member;
    }

    /** Returns a list's items. Their number is bounded by the message size. */
    static List<JsonNode> items(JsonNode list) throws MalformedException {
        return list.list(Integer.MAX_VALUE);
    }

    private static List<JsonNode> flattened(JsonNode lists) throws MalformedException {
        List<JsonNode> all = new ArrayList<>();
        for (JsonNode list : items(lists)) {
            all.addAll(items(list));
        }
        return all;
    }

    static Bytes point(JsonNode node) throws MalformedException {
        if (!POINT.matcher(node.text()).matches()) {
            throw node.expected("64 hexadecimal digits in lower case");
        }
        return Bytes.fromHex(node.text());
    }

    static Hash hash(JsonNode node) throws MalformedException {
        return Hash.of(point(node), 0);
    }

    static Bytes proof(JsonNode node) throws MalformedException, RecordRejected {
        return new SigmaProof(scalar(member(node, "challenge")), scalar(member(node, "response"))).toBytes();
    }

    private static Scalar scalar(JsonNode node) throws MalformedException, RecordRejected {
        return Group.unmetered()
                .parseDecimal(node.text())
                .orElseThrow(() -> new RecordRejected(
                        PollFault.SCALAR,
                        "a proof has a number that is not plain decimal and below the group's order"));
    }
}
