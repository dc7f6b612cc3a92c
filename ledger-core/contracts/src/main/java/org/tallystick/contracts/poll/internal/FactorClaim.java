package org.tallystick.contracts.poll.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.group.Group;
import org.tallystick.contract.group.Group.Element;
import org.tallystick.contract.group.Group.Scalar;
import org.tallystick.model.Bytes;

/**
 * The claim that each factor of a trustee is its alpha to the power of the trustee's share, and the check of our own proof of that.
 *
 * <p>The proofs of Belenios do not show it, as their challenges hash neither alpha nor factor (Bernhard, Pereira and Warinschi, "How
 * not to prove yourself", 2012). A trustee can fix its challenges first, steer the tally's alphas with the last ballot, and then
 * prove factors that shift the counts as it likes. So it adds one proof of Chaum and Pedersen, whose challenge hashes the whole
 * claim, for the sums of all alphas and of all factors. Their weights are the powers of a hash of the claim, so no errors cancel.
 *
 * @param fingerprint of the election
 * @param words checked elements: the trustee's verification key, and then alpha and factor of each choice
 */
public record FactorClaim(Group group, String fingerprint, Bytes words) {
    /** What the challenge hashes before its two commitments. */
    public String prefix() {
        return "factors|" + fingerprint + "|" + RecordJson.base64(RecordJson.hash(words.toHex())) + "|";
    }

    /** The weighted sum of the alphas, which the trustee proves to have multiplied by its share. */
    public Element base() {
        return weightedSum(1);
    }

    /** Whether the bytes, which may be any, are a proof of this claim. */
    public boolean isProvedBy(Bytes proof) {
        Optional<SigmaProof> read =
                Words.has(proof, SigmaProof.WORDS) ? SigmaProof.read(group, proof, 0) : Optional.empty();
        return read.isPresent() && read.orElseThrow().multiplies(group, element(0), base(), weightedSum(2), prefix());
    }

    /** The sum of every second word from one on, times z, z², z³ and so on. */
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
