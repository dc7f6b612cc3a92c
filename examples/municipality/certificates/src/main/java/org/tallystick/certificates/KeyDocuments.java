package org.tallystick.certificates;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.URI;
import java.time.Instant;
import java.util.Date;
import java.util.Locale;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.bc.BcX509ExtensionUtils;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.pkcs.PKCS10CertificationRequestBuilder;
import org.bouncycastle.util.IPAddress;
import org.tallystick.certificates.contract.CertificateRecords.KeyTerms;
import org.tallystick.certificates.contract.CertificateRecords.X509;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;

/** The DER-encoded X.509 documents of a {@link P256Key}. Only wallets use them; ledger-based verifiers do not. */
final class KeyDocuments {
    private static final int SERIAL_BYTES = 16;

    private KeyDocuments() {}

    static Bytes request(P256Key key, String name) {
        try {
            return Bytes.wrap(new PKCS10CertificationRequestBuilder(name(name), info(key.publicKey()))
                    .build(new DerSigner(key))
                    .getEncoded());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Bytes root(P256Key key, String name, Instant from, Instant until) {
        try {
            X509v3CertificateBuilder root = newBuilder(name, name, key.publicKey(), from, until)
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            return sign(root, key);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Bytes leaf(P256Key authority, String authorityName, KeyTerms terms) {
        String host = URI.create(terms.address()).getHost();
        if (host == null) {
            throw new IllegalArgumentException("the address of a key is a URL with a host");
        }
        GeneralName[] names = {
            new GeneralName(GeneralName.uniformResourceIdentifier, terms.address()),
            new GeneralName(IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName, host)
        };
        try {
            X509v3CertificateBuilder leaf = newBuilder(
                            authorityName, terms.issuer(), terms.publicKey(), terms.from(), terms.expires())
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                    .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names));
            return sign(leaf, authority);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether the bytes are an X.509 certificate for this key. */
    static boolean isOf(X509 certificate, Bytes publicKey) {
        try {
            SubjectPublicKeyInfo info =
                    new X509CertificateHolder(certificate.der().toArray()).getSubjectPublicKeyInfo();
            return Es256.point(Bytes.wrap(info.getPublicKeyData().getBytes())).equals(Es256.point(publicKey));
        } catch (IOException e) {
            return false;
        }
    }

    private static X509v3CertificateBuilder newBuilder(
            String authority, String subject, Bytes publicKey, Instant from, Instant until) throws IOException {
        SubjectPublicKeyInfo info = info(publicKey);
        Bytes unique = new CanonicalWriter(64)
                .raw(publicKey)
                .i64(from.getEpochSecond())
                .i64(until.getEpochSecond())
                .toBytes();
        BigInteger serial = new BigInteger(1, Sha256.hash(unique).toArray(), 0, SERIAL_BYTES);
        return new X509v3CertificateBuilder(name(authority), serial, time(from), time(until), name(subject), info)
                .addExtension(
                        Extension.subjectKeyIdentifier,
                        false,
                        new BcX509ExtensionUtils().createSubjectKeyIdentifier(info));
    }

    private static Bytes sign(X509v3CertificateBuilder certificate, P256Key authority) throws IOException {
        certificate.addExtension(
                Extension.authorityKeyIdentifier,
                false,
                new BcX509ExtensionUtils().createAuthorityKeyIdentifier(info(authority.publicKey())));
        return Bytes.wrap(certificate.build(new DerSigner(authority)).getEncoded());
    }

    private static SubjectPublicKeyInfo info(Bytes publicKey) {
        byte[] uncompressed = Es256.point(publicKey)
                .orElseThrow(() -> new IllegalArgumentException("the public key is not a P-256 point"))
                .getEncoded(false);
        return new SubjectPublicKeyInfo(
                new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, X9ObjectIdentifiers.prime256v1),
                uncompressed);
    }

    private static X500Name name(String commonName) {
        return new X500NameBuilder()
                .addRDN(BCStyle.CN, new DERUTF8String(commonName))
                .build();
    }

    private static Time time(Instant instant) {
        return new Time(Date.from(instant), Locale.ROOT);
    }

    /** X.509 requires a signature's two integers to be encoded as a DER sequence. */
    private static final class DerSigner implements ContentSigner {
        private final P256Key key;
        private final ByteArrayOutputStream content = new ByteArrayOutputStream();

        DerSigner(P256Key key) {
            this.key = key;
        }

        @Override
        public AlgorithmIdentifier getAlgorithmIdentifier() {
            return new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);
        }

        @Override
        public OutputStream getOutputStream() {
            return content;
        }

        @Override
        public byte[] getSignature() {
            byte[] plain = key.sign(Bytes.wrap(content.toByteArray())).toArray();
            ASN1Integer r = new ASN1Integer(new BigInteger(1, plain, 0, Es256.NUMBER_BYTES));
            ASN1Integer s = new ASN1Integer(new BigInteger(1, plain, Es256.NUMBER_BYTES, Es256.NUMBER_BYTES));
            try {
                return new DERSequence(r, s).getEncoded();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
