package org.tallystick.ballot.internal.secret;

import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.tallystick.ballot.contract.internal.KeyCeremony;
import org.tallystick.ballot.contract.internal.SigmaProof;
import org.tallystick.ballot.contract.internal.Words;
import org.tallystick.contract.group.Group;
import org.tallystick.contract.group.Group.Scalar;
import org.tallystick.model.Bytes;

/**
 * A trustee that can take part beside real ones, and signs any points. All its challenges are even, so its proofs also hold for a
 * key plus the point of order two: only a check of the order rejects these.
 */
public final class CheatingTrustee {
    private final Group group = Group.unmetered();
    private final Random random = new Random(1);
    private final TrusteeSeed seed = TrusteeSeed.random();
    private final Scalar signingKey = plain(seed.signingKey());
    private final ShareChannel channel = new ShareChannel(seed, new ProvingKey(seed, seed.signingKey()));
    private final KeyCeremony ceremony;
    private final int number;

    /** What it would send if it were honest. */
    public final TrusteeSecrets honest;

    /** A trustee of a ceremony, from 1, with a new seed. */
    public CheatingTrustee(int size, int threshold, int number) {
        this.ceremony = new KeyCeremony(group, size, threshold);
        this.number = number;
        this.honest = new TrusteeSecrets(seed, size, threshold, number);
    }

    /** A signed certificate with changed keys. */
    public Bytes certificate(UnaryOperator<Bytes> ofVerification, UnaryOperator<Bytes> ofEncryption) {
        Bytes verification = ofVerification.apply(power(signingKey));
        Bytes encryption = ofEncryption.apply(channel.encryptionKey());
        return Words.join(
                List.of(verification, encryption, sign(ceremony.certificateText(number, verification, encryption))));
    }

    /** Its signed commitments, with another point for the coefficient that goes into the poll's key. */
    public Bytes commitments(List<Bytes> certificates, UnaryOperator<Bytes> change) {
        List<Bytes> points = Words.range(honest.commitments(certificates), 0, ceremony.threshold());
        points.set(0, change.apply(points.get(0)));
        return Words.join(List.of(
                Words.join(points),
                sign(KeyCeremony.commitmentsText(points)),
                sign(ceremony.certificatesText(certificates, points))));
    }

    /** A share that is well sealed and signed, but not on its polynomial. */
    public Bytes falseShareFor(Bytes certificate) {
        return channel.seal(SecretScalar.of(1), Words.at(certificate, 1));
    }

    /** Its part of the private key, from what each dealer has sealed for it. */
    public Scalar share(List<Bytes> certificates, List<Bytes> sealed) {
        SecretScalar sum = SecretScalar.ZERO;
        for (int dealer = 0; dealer < sealed.size(); dealer++) {
            Group.Element sender =
                    group.element(Words.at(certificates.get(dealer), 0)).orElseThrow();
            sum = sum.plus(channel.open(sealed.get(dealer), sender).orElseThrow());
        }
        return plain(sum);
    }

    /** The changed public key of a share, proved and signed. */
    public Bytes verificationKey(Scalar share, UnaryOperator<Bytes> change) {
        Bytes key = change.apply(power(share));
        return Words.join(List.of(key, prove(share, KeyCeremony.knowledgePrefix(key)), sign(key.toHex())));
    }

    /** Whether a scalar's word is even. */
    public static boolean isEven(Bytes scalar) {
        return (scalar.get(Words.SIZE - 1) & 1) == 0;
    }

    private Bytes sign(String message) {
        return prove(signingKey, KeyCeremony.signaturePrefix(message));
    }

    private Bytes prove(Scalar key, String prefix) {
        while (true) {
            Scalar nonce = group.scalar(random.nextLong());
            Scalar challenge = SigmaProof.challenge(group, prefix, List.of(power(nonce)));
            if (isEven(challenge.toBytes())) {
                return new SigmaProof(challenge, group.subtract(nonce, group.multiply(key, challenge))).toBytes();
            }
        }
    }

    private Bytes power(Scalar exponent) {
        return group.encode(group.multiply(group.generator(), exponent));
    }

    private Scalar plain(SecretScalar secret) {
        return group.scalar(Bytes.wrap(secret.toBytes())).orElseThrow();
    }
}
