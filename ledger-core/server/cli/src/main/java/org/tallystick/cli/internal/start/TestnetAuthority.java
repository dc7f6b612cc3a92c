package org.tallystick.cli.internal.start;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.Locale;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.bc.BcX509ExtensionUtils;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;
import org.tallystick.internal.common.crypto.JdkProvider;

/**
 * A certificate authority for the gateways of one test network. Its key is never written, so trusting it means trusting only the
 * certificates that were issued with the network. Not thread-safe.
 */
final class TestnetAuthority {
    /** Apple's systems reject a server certificate of more than 825 days. */
    private static final Duration VALIDITY = Duration.ofDays(730);

    private static final Duration CLOCK_TOLERANCE = Duration.ofDays(1);
    private static final int SERIAL_BITS = 128;

    private final Instant now;
    private final X500Name name;
    private final KeyPair key = newKey();
    private final Certificate certificate;

    TestnetAuthority(String network, Instant now) throws GeneralSecurityException, IOException {
        this.now = now;
        // Firefox confuses authorities that have the same name.
        this.name = new X500Name("CN=Tallystick " + network + " " + now.getEpochSecond());
        this.certificate = sign(builder(name, key)
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign)));
    }

    /** Returns the authority's certificate. */
    String pem() throws GeneralSecurityException {
        return "-----BEGIN CERTIFICATE-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(certificate.getEncoded())
                + "\n-----END CERTIFICATE-----\n";
    }

    /** Returns a PKCS #12 file with a new key, and a certificate for a node's host and for loopback. */
    byte[] issue(String node, String host, char[] password) throws GeneralSecurityException, IOException {
        GeneralName[] names = Stream.of(host.replaceAll("[\\[\\]]", ""), "localhost", "127.0.0.1")
                .distinct()
                .map(text ->
                        new GeneralName(IPAddress.isValid(text) ? GeneralName.iPAddress : GeneralName.dNSName, text))
                .toArray(GeneralName[]::new);
        KeyPair gatewayKey = newKey();
        Certificate issued = sign(builder(new X500Name("CN=" + node), gatewayKey)
                .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth)));
        KeyStore store = KeyStore.getInstance("PKCS12", JdkProvider.SUN.get());
        store.load(null, null);
        store.setKeyEntry("gateway", gatewayKey.getPrivate(), password, new Certificate[] {issued, certificate});
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        store.store(file, password);
        return file.toByteArray();
    }

    private static KeyPair newKey() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC", JdkProvider.EC.get());
        generator.initialize(new ECGenParameterSpec("secp256r1"), JdkProvider.random());
        return generator.generateKeyPair();
    }

    private static SubjectPublicKeyInfo infoOf(KeyPair pair) {
        return SubjectPublicKeyInfo.getInstance(pair.getPublic().getEncoded());
    }

    private X509v3CertificateBuilder builder(X500Name subject, KeyPair subjectKey) throws IOException {
        BcX509ExtensionUtils identifiers = new BcX509ExtensionUtils();
        return new X509v3CertificateBuilder(
                        name,
                        new BigInteger(SERIAL_BITS, JdkProvider.random()).setBit(SERIAL_BITS),
                        Date.from(now.minus(CLOCK_TOLERANCE)),
                        Date.from(now.plus(VALIDITY)),
                        Locale.ROOT,
                        subject,
                        infoOf(subjectKey))
                .addExtension(
                        Extension.subjectKeyIdentifier,
                        false,
                        identifiers.createSubjectKeyIdentifier(infoOf(subjectKey)))
                .addExtension(
                        Extension.authorityKeyIdentifier, false, identifiers.createAuthorityKeyIdentifier(infoOf(key)));
    }

    private Certificate sign(X509v3CertificateBuilder builder) throws GeneralSecurityException, IOException {
        try {
            ContentSigner signer = new JcaContentSignerBuilder("SHA256withECDSA")
                    .setProvider(JdkProvider.EC.get())
                    .build(key.getPrivate());
            return CertificateFactory.getInstance("X.509", JdkProvider.SUN.get())
                    .generateCertificate(
                            new ByteArrayInputStream(builder.build(signer).getEncoded()));
        } catch (OperatorCreationException e) {
            throw new GeneralSecurityException("cannot sign a certificate", e);
        }
    }
}
