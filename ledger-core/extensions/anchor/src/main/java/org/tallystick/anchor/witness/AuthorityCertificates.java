package org.tallystick.anchor.witness;

import java.io.IOException;
import java.io.StringReader;
import java.security.GeneralSecurityException;
import java.security.Provider;
import java.security.PublicKey;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertStore;
import java.security.cert.Certificate;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.PKIXCertPathBuilderResult;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.security.interfaces.DSAKey;
import java.security.interfaces.ECKey;
import java.security.interfaces.RSAKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.oiw.OIWObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.operator.DefaultDigestAlgorithmIdentifierFinder;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;

/**
 * The certificates that a verifier trusts for time stamps. Immutable.
 *
 * <p>The topmost certificates among them are the trust anchors. The others only complete chains, and are checked like those
 * in a token. So the set may hold a root, a whole chain, or only an authority's own certificate.
 */
final class AuthorityCertificates {
    static final AuthorityCertificates NONE = new AuthorityCertificates(List.of());

    private static final int MAX_INTERMEDIATES = 3;
    private static final int MIN_RSA_BITS = 2048;
    private static final int MIN_CURVE_BITS = 256;
    private static final Set<ASN1ObjectIdentifier> BROKEN_DIGESTS = Set.of(
            PKCSObjectIdentifiers.md2,
            PKCSObjectIdentifiers.md4,
            PKCSObjectIdentifiers.md5,
            OIWObjectIdentifiers.idSHA1);

    private final List<X509CertificateHolder> certificates;

    private AuthorityCertificates(List<X509CertificateHolder> certificates) {
        this.certificates = List.copyOf(certificates);
    }

    /**
     * These certificates and those of a PEM text.
     *
     * @throws IllegalArgumentException when the text has no certificate, a corrupt one, or anything else in PEM form
     */
    AuthorityCertificates with(String pem) {
        List<X509CertificateHolder> more = new ArrayList<>(certificates);
        try (PemReader reader = new PemReader(new StringReader(pem))) {
            for (PemObject block = reader.readPemObject(); block != null; block = reader.readPemObject()) {
                more.add(new X509CertificateHolder(block.getContent()));
            }
        } catch (IOException | IllegalStateException e) {
            throw new IllegalArgumentException("the authorities' PEM text holds a block that is no certificate", e);
        }
        if (more.size() == certificates.size()) {
            throw new IllegalArgumentException(
                    "expected an authority's root certificate, as -----BEGIN CERTIFICATE-----");
        }
        return new AuthorityCertificates(more);
    }

    boolean isEmpty() {
        return certificates.isEmpty();
    }

    List<X509CertificateHolder> all() {
        return certificates;
    }

    /** Supports the curves and paddings used by European authorities, some of which the JDK lacks. Never registered. */
    Provider provider() {
        return Lazy.PROVIDER;
    }

    /**
     * Builds a chain from a certificate to a trust anchor (both inclusive) that was valid at the given time under RFC 5280.
     * Revocation is not checked.
     *
     * @param offered untrusted certificates that may be used in the chain
     */
    Optional<List<X509CertificateHolder>> chain(
            X509CertificateHolder signer, Collection<X509CertificateHolder> offered, Instant time)
            throws GeneralSecurityException {
        List<X509CertificateHolder> anchors = certificates.stream()
                .filter(certificate -> isTopmost(certificate) && certificate.isValidOn(Date.from(time)))
                .toList();
        if (anchors.contains(signer)) {
            return Optional.of(List.of(signer));
        }
        Set<TrustAnchor> issuers = new HashSet<>();
        for (X509CertificateHolder anchor : anchors) {
            X509Certificate converted = convert(anchor);
            boolean isIssuer = converted.getBasicConstraints() >= 0; // a pinned authority cannot certify others
            if (isIssuer && mayVouch(anchor)) {
                issuers.add(new TrustAnchor(converted, null));
            }
        }
        List<X509Certificate> links = new ArrayList<>();
        for (X509CertificateHolder link : Stream.concat(offered.stream(), certificates.stream())
                .distinct()
                .toList()) {
            if (mayBeLink(link)) {
                links.add(convert(link));
            }
        }
        return issuers.isEmpty() || !mayBeLink(signer)
                ? Optional.empty()
                : build(convert(signer), links, issuers, time);
    }

    private Optional<List<X509CertificateHolder>> build(
            X509Certificate signer, List<X509Certificate> links, Set<TrustAnchor> anchors, Instant time)
            throws GeneralSecurityException {
        X509CertSelector target = new X509CertSelector();
        target.setCertificate(signer);
        PKIXBuilderParameters parameters = new PKIXBuilderParameters(anchors, target);
        parameters.addCertStore(
                CertStore.getInstance("Collection", new CollectionCertStoreParameters(links), provider()));
        parameters.setDate(Date.from(time));
        parameters.setMaxPathLength(MAX_INTERMEDIATES);
        parameters.setRevocationEnabled(false);
        try {
            PKIXCertPathBuilderResult path = (PKIXCertPathBuilderResult)
                    CertPathBuilder.getInstance("PKIX", provider()).build(parameters);
            X509Certificate anchor = path.getTrustAnchor().getTrustedCert();
            List<X509CertificateHolder> chain = new ArrayList<>();
            for (Certificate link : path.getCertPath().getCertificates()) {
                chain.add(new JcaX509CertificateHolder((X509Certificate) link));
            }
            int intermediates = chain.size() - 1; // the builder ignores the anchor's path length limit
            chain.add(new JcaX509CertificateHolder(anchor));
            return intermediates <= anchor.getBasicConstraints() ? Optional.of(chain) : Optional.empty();
        } catch (CertPathBuilderException e) {
            return Optional.empty();
        }
    }

    private boolean isTopmost(X509CertificateHolder certificate) {
        return certificate.getIssuer().equals(certificate.getSubject())
                || certificates.stream().noneMatch(other -> other.getSubject().equals(certificate.getIssuer()));
    }

    private boolean mayBeLink(X509CertificateHolder certificate) throws GeneralSecurityException {
        AlgorithmIdentifier digest =
                new DefaultDigestAlgorithmIdentifierFinder().find(certificate.getSignatureAlgorithm());
        return mayVouch(certificate) && (digest == null || !BROKEN_DIGESTS.contains(digest.getAlgorithm()));
    }

    /** A certificate is not trusted if it is restricted to other purposes or has a weak key. */
    private boolean mayVouch(X509CertificateHolder certificate) throws GeneralSecurityException {
        ExtendedKeyUsage purposes = ExtendedKeyUsage.fromExtensions(certificate.getExtensions());
        boolean forStamps = purposes == null
                || purposes.hasKeyPurposeId(KeyPurposeId.id_kp_timeStamping)
                || purposes.hasKeyPurposeId(KeyPurposeId.anyExtendedKeyUsage);
        return forStamps && hasStrongKey(certificate);
    }

    boolean hasStrongKey(X509CertificateHolder certificate) throws GeneralSecurityException {
        PublicKey key = convert(certificate).getPublicKey();
        if (key instanceof RSAKey rsa) {
            return rsa.getModulus().bitLength() >= MIN_RSA_BITS;
        }
        if (key instanceof ECKey curve) {
            return curve.getParams().getOrder().bitLength() >= MIN_CURVE_BITS;
        }
        return !(key instanceof DSAKey);
    }

    private X509Certificate convert(X509CertificateHolder certificate) throws GeneralSecurityException {
        return new JcaX509CertificateConverter().setProvider(provider()).getCertificate(certificate);
    }

    /** Lazy holder: creating the provider loads hundreds of classes. */
    private static final class Lazy {
        static final Provider PROVIDER = new BouncyCastleProvider();
    }
}
