package org.tallystick.examples.municipality.certificates;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.tallystick.application.Operation;
import org.tallystick.certificates.contract.CertificateRecords.X509;
import org.tallystick.model.Bytes;

/** PEM encoding of X.509 documents (RFC 7468). */
public final class ChainPem {
    private static final int LINE_LENGTH = 64;
    private static final int MAX_CERTIFICATES = 3;
    private static final int MAX_BYTES = 2_048;

    private ChainPem() {}

    /** Encodes one PEM block with a label such as {@code CERTIFICATE}. */
    public static String write(String label, Bytes der) {
        String lines = Base64.getMimeEncoder(LINE_LENGTH, new byte[] {'\n'}).encodeToString(der.toArray());
        return "-----BEGIN " + label + "-----\n" + lines + "\n-----END " + label + "-----\n";
    }

    /**
     * Parses a chain, omitting the root, which wallets reject. Blank input gives an empty list. Rejects the operation unless
     * each certificate is signed by the next and all are valid until the given time.
     */
    static List<X509> read(String pem, Instant until) {
        if (pem.isBlank()) {
            return List.of();
        }
        try {
            List<X509Certificate> certificates = CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)))
                    .stream()
                    .map(X509Certificate.class::cast)
                    .filter(found -> !found.getSubjectX500Principal().equals(found.getIssuerX500Principal()))
                    .toList();
            Operation.require(!certificates.isEmpty() && certificates.size() <= MAX_CERTIFICATES, "BadKeyChain");
            List<X509> chain = new ArrayList<>();
            for (X509Certificate certificate : certificates) {
                Instant end = certificate.getNotAfter().toInstant();
                Operation.require(end.getEpochSecond() >= until.getEpochSecond(), "KeyChainEndsTooSoon", "end", end);
                Operation.require(certificate.getEncoded().length <= MAX_BYTES, "BadKeyChain");
                if (!chain.isEmpty()) {
                    certificates.get(chain.size() - 1).verify(certificate.getPublicKey());
                }
                chain.add(new X509(Bytes.copyOf(certificate.getEncoded())));
            }
            return chain;
        } catch (GeneralSecurityException e) {
            throw Operation.rejection("BadKeyChain");
        }
    }
}
