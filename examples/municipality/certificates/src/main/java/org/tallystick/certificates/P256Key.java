package org.tallystick.certificates;

import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.generators.HKDFBytesGenerator;
import org.bouncycastle.crypto.params.HKDFParameters;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;
import org.tallystick.certificates.contract.CertificateRecords.KeyTerms;
import org.tallystick.certificates.contract.CertificateRecords.X509;
import org.tallystick.crypto.RandomBytes;
import org.tallystick.model.Bytes;

/**
 * A P-256 private key of an issuer or a certificate holder. Wallets and phones' secure hardware support this curve, but not the
 * ledger's Ed25519. Immutable and thread-safe.
 */
public final class P256Key {
    private static final int MIN_SEED_BYTES = 32;

    /** 1.5 times the length of the curve order, so that the modulo bias is negligible (FIPS 186-5, A.2.1). */
    private static final int DERIVED_BYTES = 48;

    private final Bytes seed;
    private final BigInteger secret;
    private final Bytes publicKey;

    private P256Key(Bytes seed) {
        this.seed = seed;
        BigInteger range = Es256.CURVE.getN().subtract(BigInteger.ONE);
        this.secret = new BigInteger(1, derive("signing").toArray()).mod(range).add(BigInteger.ONE);
        this.publicKey = Bytes.wrap(new FixedPointCombMultiplier()
                .multiply(Es256.CURVE.getG(), secret)
                .getEncoded(true));
    }

    /**
     * Derives a key deterministically from a seed. Store the seed as the secret.
     *
     * @param seed at least 32 random bytes
     * @throws IllegalArgumentException if the seed is too short
     */
    public static P256Key fromSeed(Bytes seed) {
        if (seed.size() < MIN_SEED_BYTES) {
            throw new IllegalArgumentException("a seed has at least " + MIN_SEED_BYTES + " bytes, not " + seed.size());
        }
        return new P256Key(seed);
    }

    /** Generates a random ephemeral key, which exists only in this object. */
    public static P256Key generate() {
        byte[] seed = new byte[MIN_SEED_BYTES];
        RandomBytes.fill(seed);
        return new P256Key(Bytes.wrap(seed));
    }

    /** Returns the 33-byte compressed point. */
    public Bytes publicKey() {
        return publicKey;
    }

    /**
     * Returns a certificate signing request (PKCS #10, in DER). Have the certificate authority include the key's URL as a
     * subject alternative name: wallets compare it with the issuer.
     */
    public Bytes signingRequest(String name) {
        return KeyDocuments.request(this, name);
    }

    /**
     * Returns this key's self-signed X.509 CA certificate, in DER: for tests, or for an organisation that runs its own CA. A
     * wallet accepts only authorities approved by its vendor.
     */
    public Bytes rootCertificate(String name, Instant from, Instant until) {
        return KeyDocuments.root(this, name, from, until);
    }

    /**
     * Returns a copy of the terms with a single X.509 certificate, signed by this key as the CA. The certificate identifies the
     * issuer and its address, and expires with the certified key.
     *
     * @param name the name in this key's {@link #rootCertificate}
     * @throws IllegalArgumentException if the terms lack a valid curve point or URL
     */
    public KeyTerms certify(String name, KeyTerms terms) {
        List<X509> chain = List.of(new X509(KeyDocuments.leaf(this, name, terms)));
        return new KeyTerms(
                terms.issuer(),
                terms.publicKey(),
                terms.from(),
                terms.until(),
                terms.expires(),
                terms.address(),
                chain);
    }

    Bytes sign(Bytes message) {
        return Es256.sign(secret, message);
    }

    /** Derives an independent secret for one purpose. */
    Bytes derive(String use) {
        HKDFBytesGenerator hkdf = new HKDFBytesGenerator(new SHA256Digest());
        hkdf.init(new HKDFParameters(
                seed.toArray(), null, Bytes.utf8("tallystick/p256 " + use).toArray()));
        byte[] derived = new byte[DERIVED_BYTES];
        hkdf.generateBytes(derived, 0, derived.length);
        return Bytes.wrap(derived);
    }

    /** Includes only the public key. */
    @Override
    public String toString() {
        return "P256Key[" + publicKey.toHex() + "]";
    }
}
