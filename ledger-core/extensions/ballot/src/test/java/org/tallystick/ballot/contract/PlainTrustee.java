package org.tallystick.ballot.contract;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.tallystick.ballot.contract.internal.Decryptions;
import org.tallystick.ballot.contract.internal.Election;
import org.tallystick.ballot.contract.internal.FactorClaim;
import org.tallystick.ballot.contract.internal.KeyCeremony;
import org.tallystick.ballot.contract.internal.SigmaProof;
import org.tallystick.ballot.contract.internal.Words;
import org.tallystick.contract.group.Group;
import org.tallystick.contract.group.Group.Element;
import org.tallystick.contract.group.Group.Scalar;
import org.tallystick.model.Bytes;

/** The secret side of a trustee in plain arithmetic, with repeatable numbers. Unlike the real one, it can cheat. */
public final class PlainTrustee {
    private final Group group = Group.unmetered();
    private final KeyCeremony ceremony;
    private final int number;
    private final Random random;
    private final Scalar signingKey;
    private final Bytes certificate;
    private final List<Scalar> coefficients = new ArrayList<>();

    /** A trustee of a ceremony, from 1. */
    public PlainTrustee(int size, int threshold, int number, long seed) {
        this.ceremony = new KeyCeremony(group, size, threshold);
        this.number = number;
        this.random = new Random(seed * 100 + number);
        this.signingKey = draw();
        Bytes encryption = power(draw());
        Bytes signature = sign(ceremony.certificateText(number, power(signingKey), encryption));
        this.certificate = Words.join(List.of(power(signingKey), encryption, signature));
        IntStream.range(0, threshold).forEach(degree -> coefficients.add(draw()));
    }

    public Bytes certificate() {
        return certificate;
    }

    /** The generator to the power of each coefficient. */
    public List<Bytes> points() {
        return coefficients.stream().map(this::power).toList();
    }

    /** Signs any points as its commitments. */
    public Bytes commitments(List<Bytes> certificates, List<Bytes> points) {
        Bytes signature = sign(KeyCeremony.commitmentsText(points));
        return Words.join(
                List.of(Words.join(points), signature, sign(ceremony.certificatesText(certificates, points))));
    }

    /** Its part of the private key: the sum of these trustees' polynomials at its number. */
    public Scalar share(List<PlainTrustee> dealers) {
        Scalar sum = group.scalar(0);
        for (PlainTrustee dealer : dealers) {
            Scalar power = group.scalar(1);
            for (Scalar coefficient : dealer.coefficients) {
                sum = group.add(sum, group.multiply(coefficient, power));
                power = group.multiply(power, group.scalar(number));
            }
        }
        return sum;
    }

    public Bytes verificationKey(Scalar share) {
        Bytes key = power(share);
        return Words.join(List.of(key, prove(share, KeyCeremony.knowledgePrefix(key)), sign(key.toHex())));
    }

    /**
     * A partial decryption whose proofs are valid by the rules of Belenios, and the best proof of its claim that it can make.
     *
     * @param error 0 for the right factors; any other number gives wrong ones, which the weak hash of the proof allows
     */
    public Bytes decrypt(Scalar share, Election election, Bytes tally, int error) {
        String prefix = Decryptions.proofPrefix(election.fingerprint(), power(share));
        List<Bytes> words = new ArrayList<>();
        for (int choice = 0; choice < Election.choices(election.questions()); choice++) {
            Element alpha = group.element(Words.at(tally, 2 * choice)).orElseThrow();
            Scalar nonce = draw();
            Element commitment = group.combine(alpha, nonce, group.generator(), group.scalar(error));
            Scalar challenge = SigmaProof.challenge(group, prefix, List.of(power(nonce), group.encode(commitment)));
            Scalar shift = group.multiply(group.scalar(error), group.invert(challenge));
            words.add(group.encode(group.combine(alpha, share, group.generator(), shift)));
            words.add(respond(share, nonce, challenge));
        }
        return withProofOfClaim(share, new Decryptions(group, election, tally), Words.join(words));
    }

    /** Appends the proof that these factors are right, which is false if they are not. */
    public Bytes withProofOfClaim(Scalar share, Decryptions tally, Bytes decryption) {
        FactorClaim claim = tally.claim(power(share), decryption);
        Scalar nonce = draw();
        List<Bytes> commitments = List.of(power(nonce), group.encode(group.multiply(claim.base(), nonce)));
        return Words.join(
                List.of(decryption, respond(share, nonce, SigmaProof.challenge(group, claim.prefix(), commitments))));
    }

    private Bytes sign(String message) {
        return prove(signingKey, KeyCeremony.signaturePrefix(message));
    }

    private Bytes prove(Scalar key, String prefix) {
        Scalar nonce = draw();
        return respond(key, nonce, SigmaProof.challenge(group, prefix, List.of(power(nonce))));
    }

    private Bytes respond(Scalar key, Scalar nonce, Scalar challenge) {
        return new SigmaProof(challenge, group.subtract(nonce, group.multiply(key, challenge))).toBytes();
    }

    private Bytes power(Scalar exponent) {
        return group.encode(group.multiply(group.generator(), exponent));
    }

    private Scalar draw() {
        byte[] wide = new byte[2 * Words.SIZE];
        random.nextBytes(wide);
        return group.reduce(Bytes.wrap(wide));
    }
}
