package org.tallystick.ballot.contract.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.group.Group;
import org.tallystick.contract.group.Group.Element;
import org.tallystick.contract.group.Group.Scalar;
import org.tallystick.model.Bytes;

/**
 * The claim that each of a trustee's factors equals its alpha raised to the trustee's share, with the verifier for Tallystick's
 * additional proof of that claim.
 *
 * <p>The Belenios proofs do not establish this, because their challenges hash neither alpha nor factor (Bernhard, Pereira and
 * Warinschi, "How not to prove yourself", 2012). A trustee could fix its challenges first, steer the tally's alphas with the
 * last ballot, and then prove factors that shift the counts arbitrarily. Each trustee therefore adds one Chaum-Pedersen proof
 * over the weighted sums of all alphas and all factors, with a challenge that hashes the entire claim. The weights are powers
 * of a hash of the claim, so errors cannot cancel out.
 *
 * @param fingerprint the election fingerprint
 * @param words validated group elements: the trustee's verification key, followed by each choice's alpha and factor
 */
public record FactorClaim(Group group, String fingerprint, Bytes words) {
    /** Returns the challenge prefix, hashed before the two commitments. */
    public String prefix() {
        return "factors|" + fingerprint + "|" + RecordJson.base64(RecordJson.hash(words.toHex())) + "|";
    }

    /** Returns the weighted sum of the alphas. The trustee proves that it multiplied this by its share. */
    public Element base() {
        return weightedSum(1);
    }

    /** Whether the untrusted bytes are a valid proof of this claim. */
    public boolean isProvedBy(Bytes proof) {
        Optional<SigmaProof> read =
                Words.has(proof, SigmaProof.WORDS) ? SigmaProof.read(group, proof, 0) : Optional.empty();
        return read.isPresent() && read.orElseThrow().multiplies(group, element(0), base(), weightedSum(2), prefix());
    }

    /** Sums every other word starting at {@code first}, weighted by z, z², z³ and so on. */
    private Element weightedSum(int first) {
        Scalar z = SigmaProof.challenge(group, prefix(), List.of());
        List<Element> elements = new ArrayList<>();
        List<Scalar> weights = new ArrayList<>();
        Scalar weight = z;
        for (int index = first; index < words.size() / Words.SIZE; index += 2) {
            elements.add(element(index));
            weights.add(weight);
            weight = group.multiply(weight, z);
        }
        return group.combine(elements, weights);
    }

    private Element element(int index) {
        return group.element(Words.at(words, index)).orElseThrow();
    }
}
