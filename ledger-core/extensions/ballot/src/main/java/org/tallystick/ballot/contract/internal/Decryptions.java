package org.tallystick.ballot.contract.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.tallystick.contract.group.Group;
import org.tallystick.contract.group.Group.Element;
import org.tallystick.contract.group.Group.Scalar;
import org.tallystick.model.Bytes;

/**
 * Checks and combines the partial decryptions of one tally (specification, "Partial decryptions" and "Election result").
 * A binary partial decryption has three words for each choice: factor, challenge, response.
 *
 * <p>These proofs hold for wrong factors too, even for such as give other counts. On the ledger the proof of a {@link FactorClaim}
 * follows them, and only {@link #isSound} shows that factors are right.
 *
 * @param tally alpha and beta of each choice, summed from checked ballots
 */
public record Decryptions(Group group, Election election, Bytes tally) {
    /** The number of words per choice in a partial decryption. */
    public static final int WORDS = 1 + SigmaProof.WORDS;

    /** A verified partial decryption and the exponent for its factors. */
    public record Weighted(Bytes decryption, Scalar exponent) {}

    /** Returns the challenge prefix of a decryption proof, hashed before its two commitments. */
    public static String proofPrefix(String fingerprint, Bytes key) {
        return "decrypt|" + fingerprint + "|" + key.toHex() + "|";
    }

    /**
     * Whether the decryption contains a factor with a valid proof for each choice.
     *
     * @param verificationKey the trustee's verified message, or just its first word
     */
    public boolean isProved(Bytes verificationKey, Bytes decryption) {
        if (!Words.has(decryption, WORDS * choices())) {
            return false;
        }
        Bytes encodedKey = Words.at(verificationKey, 0);
        Element key = element(encodedKey);
        String prefix = proofPrefix(election.fingerprint(), encodedKey);
        for (int choice = 0; choice < choices(); choice++) {
            Optional<Element> factor = group.element(Words.at(decryption, WORDS * choice));
            Optional<SigmaProof> proof = SigmaProof.read(group, decryption, WORDS * choice + 1);
            if (factor.isEmpty() || proof.isEmpty()) {
                return false;
            }
            Element alpha = element(Words.at(tally, 2 * choice));
            if (!proof.orElseThrow().multiplies(group, key, alpha, factor.orElseThrow(), prefix)) {
                return false;
            }
        }
        return true;
    }

    /** Whether the bytes are a {@linkplain #isProved proved} decryption, followed by the proof of its {@linkplain #claim claim}. */
    public boolean isSound(Bytes verificationKey, Bytes message) {
        return Words.has(message, WORDS * choices() + SigmaProof.WORDS)
                && isProved(verificationKey, message.slice(0, WORDS * choices() * Words.SIZE))
                && claim(verificationKey, message).isProvedBy(proofOfClaim(message));
    }

    /** Returns the claim that corresponds to a trustee's proved decryption. */
    public FactorClaim claim(Bytes verificationKey, Bytes decryption) {
        List<Bytes> words = new ArrayList<>(List.of(Words.at(verificationKey, 0)));
        for (int choice = 0; choice < choices(); choice++) {
            words.add(Words.at(tally, 2 * choice));
            words.add(Words.at(decryption, WORDS * choice));
        }
        return new FactorClaim(group, election.fingerprint(), Words.join(words));
    }

    /** Returns the trailing proof of a message that {@link #isSound}, which the Belenios record format cannot hold. */
    public static Bytes proofOfClaim(Bytes message) {
        int size = SigmaProof.WORDS * Words.SIZE;
        return message.slice(message.size() - size, size);
    }

    /** Encodes a partial decryption as JSON. It must have the correct size and canonical scalars. */
    public String json(Bytes decryption) {
        List<String> factors = new ArrayList<>();
        List<String> proofs = new ArrayList<>();
        for (int choice = 0; choice < choices(); choice++) {
            factors.add(RecordJson.point(Words.at(decryption, WORDS * choice)));
            proofs.add(SigmaProof.read(group, decryption, WORDS * choice + 1)
                    .orElseThrow()
                    .json(group));
        }
        return "{\"decryption_factors\":" + RecordJson.byQuestion(election.questions(), factors)
                + ",\"decryption_proofs\":" + RecordJson.byQuestion(election.questions(), proofs) + "}";
    }

    /**
     * Assigns Lagrange coefficients to the decryptions of one ceremony.
     *
     * @param trustees distinct 1-based trustee numbers, at least as many as the threshold
     * @param decryptions one decryption per listed trustee
     */
    public List<Weighted> interpolate(List<Integer> trustees, List<Bytes> decryptions) {
        List<Weighted> weighted = new ArrayList<>();
        for (int trustee : trustees) {
            Scalar numerator = group.scalar(1);
            Scalar denominator = group.scalar(1);
            for (int other : trustees) {
                if (other != trustee) {
                    numerator = group.multiply(numerator, group.scalar(other));
                    denominator = group.multiply(denominator, group.scalar((long) other - trustee));
                }
            }
            Scalar exponent = group.multiply(numerator, group.invert(denominator));
            weighted.add(new Weighted(decryptions.get(weighted.size()), exponent));
        }
        return weighted;
    }

    /** Whether the decryptions yield exactly these per-choice counts. */
    public boolean yieldCounts(List<Weighted> decryptions, List<Long> counts) {
        if (counts.size() != choices()) {
            return false;
        }
        for (int choice = 0; choice < choices(); choice++) {
            long count = counts.get(choice);
            if (count < 0 || !plaintext(decryptions, choice).equals(power(count))) {
                return false;
            }
        }
        return true;
    }

    /**
     * Recovers the counts by baby-step giant-step search. Empty if a count is not between 0 and the turnout, as with a wrong
     * factor.
     */
    public Optional<List<Long>> counts(List<Weighted> decryptions, long turnout) {
        TreeMap<Bytes, Long> babySteps = new TreeMap<>();
        Element stride = group.identity();
        for (long step = 0; step * step <= turnout; step++) {
            babySteps.put(group.encode(stride), step);
            stride = group.add(stride, group.generator());
        }
        List<Long> counts = new ArrayList<>();
        for (int choice = 0; choice < choices(); choice++) {
            Optional<Long> count = logarithm(plaintext(decryptions, choice), babySteps, stride);
            if (count.isEmpty() || count.orElseThrow() > turnout) {
                return Optional.empty();
            }
            counts.add(count.orElseThrow());
        }
        return Optional.of(counts);
    }

    private Optional<Long> logarithm(Element power, TreeMap<Bytes, Long> babySteps, Element stride) {
        Element rest = power;
        for (long strides = 0; strides < babySteps.size(); strides++) {
            Long steps = babySteps.get(group.encode(rest));
            if (steps != null) {
                return Optional.of(strides * babySteps.size() + steps);
            }
            rest = group.subtract(rest, stride);
        }
        return Optional.empty();
    }

    /** The generator to the power of a choice's count. */
    private Element plaintext(List<Weighted> decryptions, int choice) {
        List<Element> factors = new ArrayList<>();
        List<Scalar> exponents = new ArrayList<>();
        for (Weighted weighted : decryptions) {
            factors.add(element(Words.at(weighted.decryption(), WORDS * choice)));
            exponents.add(weighted.exponent());
        }
        return group.subtract(element(Words.at(tally, 2 * choice + 1)), group.combine(factors, exponents));
    }

    private Element power(long count) {
        return group.multiply(group.generator(), group.scalar(count));
    }

    private Element element(Bytes checkedBefore) {
        return group.element(checkedBefore).orElseThrow();
    }

    private int choices() {
        return tally.size() / (2 * Words.SIZE);
    }
}
