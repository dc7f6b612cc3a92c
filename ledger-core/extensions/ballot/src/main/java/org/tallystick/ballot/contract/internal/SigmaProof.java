package org.tallystick.ballot.contract.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.group.Group;
import org.tallystick.contract.group.Group.Element;
import org.tallystick.contract.group.Group.Scalar;
import org.tallystick.model.Bytes;

/** The specification's {@code proof}: two words. Signatures, and each branch of a disjunction, have this form. */
public record SigmaProof(Scalar challenge, Scalar response) {
    /** The number of words in a proof. */
    public static final int WORDS = 2;

    /** Reads the proof at the given word index. Empty if a scalar is not canonical. */
    public static Optional<SigmaProof> read(Group group, Bytes message, int first) {
        Optional<Scalar> response = group.scalar(Words.at(message, first + 1));
        return group.scalar(Words.at(message, first))
                .flatMap(challenge -> response.map(present -> new SigmaProof(challenge, present)));
    }

    /** Reads consecutive proofs; empty if a scalar is not canonical. */
    public static Optional<List<SigmaProof>> read(Group group, Bytes message, int first, int count) {
        List<SigmaProof> proofs = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Optional<SigmaProof> proof = read(group, message, first + i * WORDS);
            if (proof.isEmpty()) {
                return Optional.empty();
            }
            proofs.add(proof.orElseThrow());
        }
        return Optional.of(proofs);
    }

    /** The challenge of a proof: the hash of a text that ends with the encoded commitments. */
    public static Scalar challenge(Group group, String prefix, List<Bytes> commitments) {
        return group.reduce(RecordJson.hash(prefix + Words.text(commitments)).toBytes());
    }

    /** Verifies a Schnorr proof of knowledge of the private key. It is bound to the text, so it acts as a signature. */
    public boolean signs(Group group, Element key, String prefix) {
        Element commitment = group.combine(group.generator(), response, key, challenge);
        return challenge.equals(challenge(group, prefix, List.of(group.encode(commitment))));
    }

    /** Verifies that {@code product} is {@code base} times the private key. Sound only if the text commits to all three elements. */
    public boolean multiplies(Group group, Element key, Element base, Element product, String prefix) {
        List<Element> commitments = List.of(
                group.combine(group.generator(), response, key, challenge),
                group.combine(base, response, product, challenge));
        return challenge.equals(challenge(group, prefix, group.encode(commitments)));
    }

    /** The two words. */
    public Bytes toBytes() {
        return Words.join(List.of(challenge.toBytes(), response.toBytes()));
    }

    /** The JSON. */
    public String json(Group group) {
        return "{\"challenge\":\"" + group.decimal(challenge) + "\",\"response\":\"" + group.decimal(response) + "\"}";
    }

    /** The JSON of a list of proofs. */
    public static String json(Group group, List<SigmaProof> proofs) {
        return RecordJson.array(proofs.stream().map(proof -> proof.json(group)).toList());
    }
}
