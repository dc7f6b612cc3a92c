package org.tallystick.ballot.internal.secret;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.tallystick.ballot.contract.internal.Decryptions;
import org.tallystick.ballot.contract.internal.Election;
import org.tallystick.ballot.contract.internal.FactorClaim;
import org.tallystick.ballot.contract.internal.KeyCeremony;
import org.tallystick.ballot.contract.internal.RecordJson;
import org.tallystick.ballot.contract.internal.Words;
import org.tallystick.contract.group.Group;
import org.tallystick.model.Bytes;

/**
 * The private-key side of {@link KeyCeremony} and {@link Decryptions}: derives all of one trustee's messages deterministically
 * from its seed. List arguments contain one publicly verified message per trustee, in order. Immutable.
 */
public final class TrusteeSecrets {
    private final TrusteeSeed seed;
    private final KeyCeremony ceremony;
    private final int trustee;
    private final ProvingKey signingKey;
    private final ShareChannel channel;

    /** The result of verifying the shares dealt to a trustee. */
    public sealed interface Received {}

    /** The share from this dealer (1-based) cannot be decrypted or does not match the dealer's committed polynomial. */
    public record InvalidShare(int dealer) implements Received {}

    /** Creates the secrets of the given trustee (1-based). */
    public TrusteeSecrets(TrusteeSeed seed, int size, int threshold, int trustee) {
        this.seed = seed;
        this.trustee = trustee;
        ceremony = new KeyCeremony(Group.unmetered(), size, threshold);
        signingKey = new ProvingKey(seed, seed.signingKey());
        channel = new ShareChannel(seed, signingKey);
    }

    /** Returns the trustee's two public keys, signed. */
    public Bytes certificate() {
        Bytes verification = signingKey.publicKey();
        Bytes encryption = channel.encryptionKey();
        return Words.join(
                List.of(verification, encryption, sign(ceremony.certificateText(trustee, verification, encryption))));
    }

    /** The signed commitments to its polynomial. */
    public Bytes commitments(List<Bytes> certificates) {
        List<Bytes> points = polynomial(certificates).stream()
                .map(coefficient ->
                        Bytes.wrap(SecretPoint.generatorTimes(coefficient).encode()))
                .toList();
        return Words.join(List.of(
                Words.join(points),
                sign(KeyCeremony.commitmentsText(points)),
                sign(ceremony.certificatesText(certificates, points))));
    }

    /** A sealed share for each trustee, this one included. */
    public List<Bytes> shares(List<Bytes> certificates) {
        List<SecretScalar> polynomial = polynomial(certificates);
        return IntStream.rangeClosed(1, ceremony.size())
                .mapToObj(other -> channel.seal(valueAt(polynomial, other), Words.at(certificates.get(other - 1), 1)))
                .toList();
    }

    /**
     * Decrypts, verifies and sums this trustee's shares.
     *
     * @param shares each dealer's sealed share for this trustee; untrusted input
     */
    public Received receive(List<Bytes> certificates, List<Bytes> commitments, List<Bytes> shares) {
        SecretScalar sum = SecretScalar.ZERO;
        for (int dealer = 1; dealer <= ceremony.size(); dealer++) {
            Group.Element sender = ceremony.group()
                    .element(Words.at(certificates.get(dealer - 1), 0))
                    .orElseThrow();
            Bytes expected = ceremony.shareKey(trustee, List.of(commitments.get(dealer - 1)));
            Optional<SecretScalar> share = channel.open(shares.get(dealer - 1), sender)
                    .filter(opened -> expected.equals(
                            Bytes.wrap(SecretPoint.generatorTimes(opened).encode())));
            if (share.isEmpty()) {
                return new InvalidShare(dealer);
            }
            sum = sum.plus(share.get());
        }
        return new KeyShare(new ProvingKey(seed, sum));
    }

    /** The trustee's share of the poll's private key. */
    public final class KeyShare implements Received {
        private final ProvingKey key;

        private KeyShare(ProvingKey key) {
            this.key = key;
        }

        /** Returns the share's public key with its proof and signature. */
        public Bytes verificationKey() {
            Bytes point = key.publicKey();
            return Words.join(List.of(point, key.prove(KeyCeremony.knowledgePrefix(point)), sign(point.toHex())));
        }

        /** Partially decrypts a tally. It decrypts any input, so the caller must have audited it. */
        public Bytes decrypt(Election election, Bytes tally) {
            String statement = Decryptions.proofPrefix(election.fingerprint(), key.publicKey());
            List<Bytes> words = Words.split(tally);
            List<Bytes> factors = new ArrayList<>();
            for (int alpha = 0; alpha < words.size(); alpha += 2) {
                factors.add(key.multiplyAndProve(words.get(alpha), statement));
            }
            Bytes decryption = Words.join(factors);
            FactorClaim claim = new Decryptions(ceremony.group(), election, tally).claim(key.publicKey(), decryption);
            Bytes proved = key.multiplyAndProve(ceremony.group().encode(claim.base()), claim.prefix());
            return Words.join(List.of(decryption, Decryptions.proofOfClaim(proved)));
        }
    }

    /**
     * The polynomial depends on the certificates, so presenting two sets to a trustee reveals no extra shares of either
     * polynomial.
     */
    private List<SecretScalar> polynomial(List<Bytes> certificates) {
        String seen = RecordJson.hash(ceremony.certificatesText(certificates, List.of()))
                .toHex();
        return IntStream.range(0, ceremony.threshold())
                .mapToObj(degree -> seed.deriveScalar("coefficient|" + degree + "|" + seen))
                .toList();
    }

    private static SecretScalar valueAt(List<SecretScalar> polynomial, int position) {
        SecretScalar value = SecretScalar.ZERO;
        for (int degree = polynomial.size() - 1; degree >= 0; degree--) {
            value = value.times(SecretScalar.of(position)).plus(polynomial.get(degree));
        }
        return value;
    }

    private Bytes sign(String message) {
        return signingKey.prove(KeyCeremony.signaturePrefix(message));
    }
}
