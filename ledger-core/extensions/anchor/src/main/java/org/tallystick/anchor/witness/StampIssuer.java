package org.tallystick.anchor.witness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERSet;
import org.bouncycastle.asn1.cms.Attribute;
import org.bouncycastle.asn1.cms.AttributeTable;
import org.bouncycastle.asn1.cms.CMSAttributes;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cms.DefaultSignedAttributeTableGenerator;
import org.bouncycastle.cms.SignerInfoGeneratorBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.DigestCalculatorProvider;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.bc.BcDigestCalculatorProvider;
import org.bouncycastle.tsp.TSPAlgorithms;
import org.bouncycastle.tsp.TSPException;
import org.bouncycastle.tsp.TimeStampRequest;
import org.bouncycastle.tsp.TimeStampResponse;
import org.bouncycastle.tsp.TimeStampResponseGenerator;
import org.bouncycastle.tsp.TimeStampTokenGenerator;
import org.bouncycastle.util.CollectionStore;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * Issues the keys, certificates and time stamps of a fake authority. Stateless: all keys are derived from the seed and the
 * time. The certificate is rotated halfway through its lifetime.
 */
final class StampIssuer {
    private static final ASN1ObjectIdentifier EXAMPLE_POLICY = new ASN1ObjectIdentifier("2.999.3161");
    private static final Instant NO_EXPIRY = Instant.parse("9999-12-31T23:59:59Z");

    private final String name;
    private final String seed;
    private final long halfLifeSeconds;

    StampIssuer(String name, String seed, Duration certificateLife) {
        if (certificateLife.toSeconds() < 2) {
            throw new IllegalArgumentException("a certificate must last at least 2 seconds, not " + certificateLife);
        }
        this.name = name;
        this.seed = seed;
        this.halfLifeSeconds = certificateLife.toSeconds() / 2;
    }

    /** Returns the root certificate, which depends only on the name and seed, and never expires. */
    String rootPem() {
        try {
            X509CertificateHolder root = certificate(rootName(), rootKey(), Instant.EPOCH, NO_EXPIRY)
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign))
                    .build(rootKey());
            String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(root.getEncoded());
            return "-----BEGIN CERTIFICATE-----\n" + lines + "\n-----END CERTIFICATE-----\n";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Issues a token for the given digest and time. */
    Bytes token(Hash digest, Instant time) {
        try {
            return Bytes.wrap(grant(StampWitness.requestFor(digest), time)
                    .getTimeStampToken()
                    .getEncoded());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the response to a request, with the time truncated to seconds. */
    TimeStampResponse grant(TimeStampRequest request, Instant time) throws IOException {
        long period = Math.floorDiv(time.getEpochSecond(), halfLifeSeconds);
        Instant from = Instant.ofEpochSecond(period * halfLifeSeconds);
        SeededSigner key = new SeededSigner(seed + "/" + period);
        X509CertificateHolder certificate = certificate(named(name), key, from, from.plusSeconds(2 * halfLifeSeconds))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                .addExtension(Extension.extendedKeyUsage, true, new ExtendedKeyUsage(KeyPurposeId.id_kp_timeStamping))
                .build(rootKey());
        return sign(request, time, key, certificate, List.of(certificate));
    }

    /** Signs a response with any key and certificate, and embeds the given certificates. */
    static TimeStampResponse sign(
            TimeStampRequest request,
            Instant time,
            ContentSigner key,
            X509CertificateHolder certificate,
            List<X509CertificateHolder> enclosed)
            throws IOException {
        // Without this attribute BouncyCastle would add one from the machine's clock.
        Attribute signingTime = new Attribute(CMSAttributes.signingTime, new DERSet(timeOf(time)));
        DigestCalculatorProvider digests = new BcDigestCalculatorProvider();
        try {
            TimeStampTokenGenerator tokens = new TimeStampTokenGenerator(
                    new SignerInfoGeneratorBuilder(digests)
                            .setSignedAttributeGenerator(
                                    new DefaultSignedAttributeTableGenerator(new AttributeTable(signingTime)))
                            .build(key, certificate),
                    digests.get(new AlgorithmIdentifier(TSPAlgorithms.SHA256)),
                    EXAMPLE_POLICY);
            tokens.setLocale(Locale.ROOT);
            tokens.addCertificates(new CollectionStore<>(enclosed));
            return new TimeStampResponseGenerator(tokens, TSPAlgorithms.ALLOWED)
                    .generate(request, serialOf(request, time), Date.from(time));
        } catch (OperatorCreationException | TSPException e) {
            throw new IOException("the fake authority cannot sign", e);
        }
    }

    /** Derives a unique serial number for each time stamp without a counter. */
    private static BigInteger serialOf(TimeStampRequest request, Instant time) throws IOException {
        BigInteger ofRequest =
                new BigInteger(1, Sha256.hash(request.getEncoded()).toArray(), 0, 12);
        return BigInteger.valueOf(time.getEpochSecond()).shiftLeft(96).add(ofRequest);
    }

    private X509v3CertificateBuilder certificate(X500Name subject, SeededSigner key, Instant from, Instant until)
            throws IOException {
        BigInteger serial = BigInteger.valueOf(until.getEpochSecond());
        return new X509v3CertificateBuilder(rootName(), serial, timeOf(from), timeOf(until), subject, key.publicKey());
    }

    private SeededSigner rootKey() {
        return new SeededSigner(seed + "/root");
    }

    private X500Name rootName() {
        return named(name + " root");
    }

    private static X500Name named(String commonName) {
        return new X500NameBuilder().addRDN(BCStyle.CN, commonName).build();
    }

    private static Time timeOf(Instant time) {
        return new Time(Date.from(time), Locale.ROOT);
    }
}
