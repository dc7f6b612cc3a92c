package org.tallystick.anchor.witness;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1Primitive;
import org.bouncycastle.asn1.ASN1String;
import org.bouncycastle.asn1.cms.ContentInfo;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cms.CMSException;
import org.bouncycastle.cms.CMSSignedData;
import org.bouncycastle.cms.jcajce.JcaSimpleSignerInfoVerifierBuilder;
import org.bouncycastle.operator.OperatorException;
import org.bouncycastle.tsp.GenTimeAccuracy;
import org.bouncycastle.tsp.TSPAlgorithms;
import org.bouncycastle.tsp.TSPException;
import org.bouncycastle.tsp.TimeStampToken;
import org.bouncycastle.tsp.TimeStampTokenInfo;
import org.bouncycastle.util.CollectionStore;
import org.tallystick.anchor.contract.Anchors;
import org.tallystick.anchor.witness.WitnessTrust.Confirmed;
import org.tallystick.anchor.witness.WitnessTrust.Finding;
import org.tallystick.anchor.witness.WitnessTrust.Refuted;
import org.tallystick.anchor.witness.WitnessTrust.Unchecked;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.SafeText;

/** Verifies RFC 3161 time-stamp tokens as of their own time, without a clock or a network. Thread-safe. */
final class StampVerifier {
    /** The size limit of a token, and of any other receipt on the ledger. */
    static final int MAX_TOKEN_BYTES = Anchors.MAX_EVIDENCE;

    private static final int MAX_CERTIFICATES = 8;
    private static final int MAX_NAME_LENGTH = 100;
    private static final Set<ASN1ObjectIdentifier> STRONG_DIGESTS =
            Set.of(TSPAlgorithms.SHA256, TSPAlgorithms.SHA384, TSPAlgorithms.SHA512);

    private final AuthorityCertificates trusted;

    StampVerifier(AuthorityCertificates trusted) {
        this.trusted = trusted;
    }

    /** Verifies a token for a SHA-256 digest. */
    Finding check(Bytes token, Hash digest) {
        return check(token, TSPAlgorithms.SHA256, digest.toArray());
    }

    Finding check(Bytes encoded, ASN1ObjectIdentifier algorithm, byte[] digest) {
        try {
            TimeStampToken token = read(encoded);
            TimeStampTokenInfo info = token.getTimeStampInfo();
            if (!algorithm.equals(info.getMessageImprintAlgOID())
                    || !Arrays.equals(digest, info.getMessageImprintDigest())) {
                return new Refuted("the time stamp is for other data");
            }
            return checkOrigin(token);
        } catch (IOException
                | TSPException
                | OperatorException
                | GeneralSecurityException
                | RuntimeException e) { // BouncyCastle often throws unchecked exceptions on invalid input
            return new Refuted("the time stamp is not valid: " + SafeText.line(String.valueOf(e.getMessage()), 200));
        }
    }

    /** Embeds all non-root certificates in a confirmed token, so that a verifier needs only the root. */
    Bytes withChain(Bytes confirmed) throws IOException {
        try {
            TimeStampToken token = read(confirmed);
            List<X509CertificateHolder> chain =
                    chainOf(signerOf(token).orElseThrow(), token).orElseThrow();
            List<X509CertificateHolder> needed = chain.stream()
                    .filter(link ->
                            link.equals(chain.get(0)) || !link.getIssuer().equals(link.getSubject()))
                    .toList();
            if (certificatesIn(token).containsAll(needed)) {
                return confirmed;
            }
            return Bytes.wrap(CMSSignedData.replaceCertificatesAndCRLs(
                            token.toCMSSignedData(), new CollectionStore<>(needed), null, null)
                    .getEncoded(ASN1Encoding.DER));
        } catch (CMSException | TSPException | GeneralSecurityException e) {
            throw new IOException("the certificates cannot be added to the time stamp", e);
        }
    }

    private Finding checkOrigin(TimeStampToken token) throws TSPException, OperatorException, GeneralSecurityException {
        Optional<X509CertificateHolder> found = signerOf(token);
        if (found.isEmpty()) {
            return new Unchecked("the time stamp lacks its authority's certificate, which is not a trusted one either");
        }
        X509CertificateHolder signer = found.get();
        // Checks the signature, and that the certificate is the referenced one, is for time stamping only and was valid
        // at the time.
        token.validate(new JcaSimpleSignerInfoVerifierBuilder()
                .setProvider(trusted.provider())
                .build(signer));
        requireAcceptable(token, signer);
        Optional<List<X509CertificateHolder>> chain = chainOf(signer, token);
        if (chain.isEmpty()) {
            return new Unchecked("the authority " + SafeText.quote(nameOf(signer))
                    + " has no chain of certificates to a trusted root at the time of its stamp");
        }
        Optional<Instant> expires = chain.get().stream()
                .map(certificate -> certificate.getNotAfter().toInstant())
                .min(Comparator.naturalOrder());
        return new Confirmed(nameOf(signer), latestTime(token.getTimeStampInfo()), expires);
    }

    private void requireAcceptable(TimeStampToken token, X509CertificateHolder signer)
            throws TSPException, GeneralSecurityException {
        if (!trusted.hasStrongKey(signer)) {
            throw new TSPException("its key is too weak");
        }
        ASN1ObjectIdentifier signedDigest = token.toCMSSignedData()
                .getSignerInfos()
                .iterator()
                .next()
                .getDigestAlgorithmID()
                .getAlgorithm();
        if (!STRONG_DIGESTS.contains(signedDigest)) {
            throw new TSPException("it is signed over a hash other than SHA-256, SHA-384 and SHA-512");
        }
        KeyUsage usage = KeyUsage.fromExtensions(signer.getExtensions());
        if (usage != null && !usage.hasUsages(KeyUsage.digitalSignature) && !usage.hasUsages(KeyUsage.nonRepudiation)) {
            throw new TSPException("its certificate does not allow signatures");
        }
        Extensions extensions = token.getTimeStampInfo().getExtensions();
        if (extensions != null && extensions.getCriticalExtensionOIDs().length > 0) {
            throw new TSPException("it has a critical extension");
        }
    }

    private static TimeStampToken read(Bytes encoded) throws IOException, TSPException {
        if (encoded.size() == 0 || encoded.size() > MAX_TOKEN_BYTES) {
            throw new TSPException("it has " + encoded.size() + " bytes, not 1 to " + MAX_TOKEN_BYTES);
        }
        TimeStampToken token =
                new TimeStampToken(ContentInfo.getInstance(ASN1Primitive.fromByteArray(encoded.toArray())));
        if (certificatesIn(token).size() > MAX_CERTIFICATES) {
            throw new TSPException("it has more than " + MAX_CERTIFICATES + " certificates");
        }
        return token;
    }

    /** A token's certificates are unordered, so look up the one that the signature references. */
    private Optional<X509CertificateHolder> signerOf(TimeStampToken token) {
        List<X509CertificateHolder> candidates = new ArrayList<>(certificatesIn(token));
        candidates.addAll(trusted.all());
        return candidates.stream().filter(token.getSID()::match).findFirst();
    }

    private Optional<List<X509CertificateHolder>> chainOf(X509CertificateHolder signer, TimeStampToken token)
            throws GeneralSecurityException {
        return trusted.chain(
                signer,
                certificatesIn(token),
                token.getTimeStampInfo().getGenTime().toInstant());
    }

    private static Collection<X509CertificateHolder> certificatesIn(TimeStampToken token) {
        return token.getCertificates().getMatches(null);
    }

    /** The stated time plus the stated accuracy (RFC 3161, 2.4.2), rounded up to whole milliseconds. */
    private static Instant latestTime(TimeStampTokenInfo info) throws TSPException {
        Instant time = info.getGenTime().toInstant();
        GenTimeAccuracy accuracy = info.getGenTimeAccuracy();
        if (accuracy == null) {
            return time;
        }
        if (accuracy.getSeconds() < 0) {
            throw new TSPException("its accuracy is negative");
        }
        return time.plus(Duration.ofSeconds(accuracy.getSeconds()))
                .plusMillis(accuracy.getMillis() + (accuracy.getMicros() > 0 ? 1L : 0L));
    }

    private static String nameOf(X509CertificateHolder certificate) {
        RDN[] names = certificate.getSubject().getRDNs(BCStyle.CN);
        String name = names.length > 0
                        && !names[0].isMultiValued()
                        && names[0].getFirst().getValue() instanceof ASN1String common
                ? common.getString()
                : certificate.getSubject().toString();
        return SafeText.line(name, MAX_NAME_LENGTH);
    }
}
