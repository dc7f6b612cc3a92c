package org.tallystick.internal.common.crypto;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.EdECPrivateKeySpec;
import java.security.spec.NamedParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.function.Function;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1Primitive;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.Certificate;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.TBSCertificate;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x509.V3TBSCertificateGenerator;
import org.bouncycastle.jce.provider.X509CertificateObject;
import org.tallystick.model.Bytes;
import org.tallystick.model.PublicKey;
import org.tallystick.model.SignatureScheme;

/**
 * Self-signed X.509 certificates that carry a node's Ed25519 key in TLS 1.3. Name, serial number and dates are fixed or derived
 * from the key, so the certificate is deterministic and never expires. Trust comes from comparing {@link #publicKeyOf} with the
 * expected key.
 */
public final class SelfSignedCertificate {
    // SubjectPublicKeyInfo of an Ed25519 key (RFC 8410): this prefix and 32 bytes, and nothing else.
    private static final byte[] KEY_PREFIX = HexFormat.of().parseHex("302a300506032b6570032100");

    /** Identifies Ed25519 (RFC 8410). Bouncy Castle's constant is in another jar, whose signature Java would have to verify. */
    public static final AlgorithmIdentifier ED25519 = new AlgorithmIdentifier(new ASN1ObjectIdentifier("1.3.101.112"));

    // In DER, since BouncyCastle's other constructors load the JDK's calendars and locale data.
    private static final String NOT_BEFORE = "\027\015000101000000Z";

    // The RFC 5280 date for a certificate without expiry.
    private static final String NOT_AFTER = "\030\01799991231235959Z";

    private SelfSignedCertificate() {}

    /** Creates a certificate for a key, signed by the given function of its private key. */
    // the class is retained for compatibility and saves twenty methods here
    @SuppressWarnings({"deprecation", "unchecked"})
    public static X509Certificate of(PublicKey key, Function<byte[], Bytes> signer) {
        byte[] encoded = key.encoded().toArray();
        try {
            java.security.PublicKey jdkKey =
                    KeyFactory.getInstance("Ed25519", JdkProvider.EC.get()).generatePublic(keySpec(encoded));
            return new X509CertificateObject(Certificate.getInstance(encode(key, signer))) {
                @Override
                public java.security.PublicKey getPublicKey() {
                    // TLS presents only this key; a JDK certificate would use whichever provider is first
                    return jdkKey;
                }
            };
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the certificate just made cannot be read back", e);
        }
    }

    /** Returns the DER encoding of {@link #of}. */
    public static byte[] encode(PublicKey key, Function<byte[], Bytes> signer) {
        byte[] encoded = key.encoded().toArray();
        X500Name name = new X500Name("CN=" + HexFormat.of().formatHex(encoded));
        V3TBSCertificateGenerator fields = new V3TBSCertificateGenerator();
        // RFC 5280 requires a positive serial number of at most 20 bytes.
        fields.setSerialNumber(new ASN1Integer(new BigInteger(1, Arrays.copyOf(encoded, 19)).setBit(152)));
        fields.setSignature(ED25519);
        fields.setIssuer(name);
        fields.setSubject(name);
        fields.setStartDate(time(NOT_BEFORE));
        fields.setEndDate(time(NOT_AFTER));
        fields.setSubjectPublicKeyInfo(new SubjectPublicKeyInfo(ED25519, encoded));
        TBSCertificate content = fields.generateTBSCertificate();
        try {
            Bytes signature = signer.apply(content.getEncoded(ASN1Encoding.DER));
            return new DERSequence(new ASN1Encodable[] {content, ED25519, new DERBitString(signature.toArray())})
                    .getEncoded(ASN1Encoding.DER);
        } catch (IOException e) {
            throw new IllegalStateException("cannot encode a certificate", e);
        }
    }

    private static Time time(String der) {
        try {
            return new Time(ASN1Primitive.fromByteArray(der.getBytes(StandardCharsets.US_ASCII)));
        } catch (IOException e) {
            throw new IllegalStateException("a constant date is malformed", e);
        }
    }

    /** Wraps a raw 32-byte public key in a spec for key factories. */
    public static X509EncodedKeySpec keySpec(byte[] key) {
        byte[] info = Arrays.copyOf(KEY_PREFIX, KEY_PREFIX.length + key.length);
        System.arraycopy(key, 0, info, KEY_PREFIX.length, key.length);
        return new X509EncodedKeySpec(info);
    }

    /** Converts a secret seed, which it then overwrites, to a key for the JDK's TLS and providers. Pass it to nothing else. */
    public static java.security.PrivateKey toJca(byte[] seed) {
        try {
            return KeyFactory.getInstance("Ed25519", JdkProvider.EC.get())
                    .generatePrivate(new EdECPrivateKeySpec(NamedParameterSpec.ED25519, seed));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Ed25519 is not available", e);
        } finally {
            Arrays.fill(seed, (byte) 0);
        }
    }

    /**
     * Extracts a certificate's key. TLS proves possession of the private key; dates, names and the certificate's signature are
     * ignored.
     *
     * @throws CertificateException if it is not a canonically encoded Ed25519 key, or is one under which anyone can sign
     */
    public static PublicKey publicKeyOf(X509Certificate certificate) throws CertificateException {
        byte[] info = certificate.getPublicKey().getEncoded();
        if (info == null
                || info.length != KEY_PREFIX.length + Ed25519Rules.KEY_SIZE
                || !Arrays.equals(info, 0, KEY_PREFIX.length, KEY_PREFIX, 0, KEY_PREFIX.length)) {
            throw new CertificateException("the certificate's key is "
                    + certificate.getPublicKey().getAlgorithm() + ", expected a plain Ed25519 key (RFC 8410)");
        }
        Bytes key = Bytes.copyOf(info, KEY_PREFIX.length, Ed25519Rules.KEY_SIZE);
        if (!Ed25519Rules.isAcceptableKey(key)) {
            throw new CertificateException("the certificate's Ed25519 key is not canonical, or of small order");
        }
        return new PublicKey(SignatureScheme.ED25519, key);
    }
}
