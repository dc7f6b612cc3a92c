package org.tallystick.anchor.witness;

import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.tsp.TSPAlgorithms;
import org.bouncycastle.tsp.TimeStampRequest;
import org.bouncycastle.tsp.TimeStampRequestGenerator;
import org.bouncycastle.tsp.TimeStampResponse;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** A key with its certificate, from which tests build chains that are right or wrong in one way. */
record TestAuthority(SeededSigner key, X509CertificateHolder certificate) {
    static final Instant BEGIN = year(2020);

    static Instant year(int year) {
        return Instant.parse(year + "-01-01T00:00:00Z");
    }

    static Extension ca() throws IOException {
        return Extension.create(Extension.basicConstraints, true, new BasicConstraints(true));
    }

    static Extension purpose(KeyPurposeId purpose) throws IOException {
        return Extension.create(Extension.extendedKeyUsage, true, new ExtendedKeyUsage(purpose));
    }

    static Extension stamping() throws IOException {
        return purpose(KeyPurposeId.id_kp_timeStamping);
    }

    static TestAuthority selfSigned(String name, String seed, int until, Extension... extensions) throws IOException {
        SeededSigner key = new SeededSigner(seed);
        return new TestAuthority(
                key,
                builder(new X500Name("CN=" + name), name, key, until, extensions)
                        .build(key));
    }

    TestAuthority issue(String name, int until, Extension... extensions) throws IOException {
        SeededSigner issued = new SeededSigner(name);
        return new TestAuthority(
                issued,
                builder(certificate.getSubject(), name, issued, until, extensions)
                        .build(key));
    }

    static X509v3CertificateBuilder builder(
            X500Name issuer, String name, SeededSigner key, int until, Extension... extensions) throws IOException {
        X509v3CertificateBuilder builder = new X509v3CertificateBuilder(
                issuer,
                new BigInteger(1, Bytes.utf8(name).toArray()),
                Date.from(BEGIN),
                Date.from(year(until)),
                new X500Name("CN=" + name),
                key.publicKey());
        for (Extension extension : extensions) {
            builder.addExtension(extension);
        }
        return builder;
    }

    static TimeStampRequest request(Hash digest) {
        TimeStampRequestGenerator generator = new TimeStampRequestGenerator();
        generator.setCertReq(true);
        return generator.generate(TSPAlgorithms.SHA256, digest.toArray(), BigInteger.TEN);
    }

    static List<X509CertificateHolder> certificates(TestAuthority... authorities) {
        return Stream.of(authorities).map(TestAuthority::certificate).toList();
    }

    static AuthorityCertificates trusting(TestAuthority... authorities) throws IOException {
        StringBuilder pem = new StringBuilder();
        for (TestAuthority authority : authorities) {
            pem.append("-----BEGIN CERTIFICATE-----\n")
                    .append(Base64.getMimeEncoder().encodeToString(authority.certificate.getEncoded()))
                    .append("\n-----END CERTIFICATE-----\n");
        }
        return AuthorityCertificates.NONE.with(pem.toString());
    }

    TimeStampResponse respond(TimeStampRequest request, Instant time, TestAuthority... enclosed) throws IOException {
        return StampIssuer.sign(request, time, key, certificate, certificates(enclosed));
    }

    Bytes stamp(Hash digest, Instant time, TestAuthority... enclosed) throws IOException {
        return Bytes.wrap(
                respond(request(digest), time, enclosed).getTimeStampToken().getEncoded());
    }
}
