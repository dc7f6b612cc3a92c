package org.tallystick.ballot.contract.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.group.Group;
import org.tallystick.contract.group.Group.Element;
import org.tallystick.contract.group.Group.Scalar;
import org.tallystick.model.Bytes;

/**
 * The public messages of Pedersen's key generation, and their checks (specification, "Messages specific to threshold decryption
 * support"). Trustees are numbered from 1, and lists contain one verified message per trustee, in order. The words are:
 *
 * <ul>
 *   <li>a certificate: verification key, encryption key, signature of {@link #certificateText};
 *   <li>commitments: g to the power of each coefficient, signature of {@link #commitmentsText}, that of {@link #certificatesText};
 *   <li>a verification key: g to the power of the share, proof of knowledge, signature of the key in hexadecimal.
 * </ul>
 *
 * @param size the number of trustees
 * @param threshold the number of trustees required to decrypt, which equals the number of coefficients
 */
public record KeyCeremony(Group group, int size, int threshold) {
    private static final int CERTIFICATE_WORDS = 2 + SigmaProof.WORDS;
    private static final int VERIFICATION_KEY_WORDS = 1 + 2 * SigmaProof.WORDS;

    /** Returns the challenge prefix of a trustee's signature, hashed before its commitment. */
    public static String signaturePrefix(String message) {
        return "sigmsg|" + message + "|";
    }

    /** Returns the challenge prefix of a proof of knowledge, hashed before its commitment. */
    public static String knowledgePrefix(Bytes key) {
        return "pok|" + RecordJson.GROUP + "|" + key.toHex() + "|";
    }

    /** Returns the text that is signed in a certificate. */
    public String certificateText(int trustee, Bytes verification, Bytes encryption) {
        return "{\"context\":{\"group\":\"" + RecordJson.GROUP + "\",\"size\":" + size + ",\"threshold\":" + threshold
                + ",\"index\":" + trustee + "},\"verification\":" + RecordJson.point(verification) + ",\"encryption\":"
                + RecordJson.point(encryption) + "}";
    }

    /** The message with the commitments to a polynomial's coefficients. */
    public static String commitmentsText(List<Bytes> points) {
        return "{\"coefexps\":" + RecordJson.points(points) + "}";
    }

    /** The message by which a trustee binds its commitments to the certificates that it has seen. */
    public String certificatesText(List<Bytes> certificates, List<Bytes> points) {
        return "certs_sig|{\"certs\":" + certificatesJson(certificates) + ",\"coefexps\":" + RecordJson.points(points)
                + "}";
    }

    /** Whether the bytes are a certificate for this trustee index in this ceremony. */
    public boolean isCertificate(int trustee, Bytes certificate) {
        if (!Words.has(certificate, CERTIFICATE_WORDS)) {
            return false;
        }
        Bytes encryption = Words.at(certificate, 1);
        String message = certificateText(trustee, Words.at(certificate, 0), encryption);
        return Words.publicKey(group, encryption).isPresent() && isSigned(certificate, message, certificate, 2);
    }

    /** Whether the bytes commit to a polynomial of the right degree, signed by a trustee that saw these certificates. */
    public boolean areCommitments(int trustee, List<Bytes> certificates, Bytes commitments) {
        if (!Words.has(commitments, threshold + 2 * SigmaProof.WORDS)) {
            return false;
        }
        Bytes signer = certificates.get(trustee - 1);
        List<Bytes> points = Words.range(commitments, 0, threshold);
        return Words.elements(group, points).isPresent()
                && isSigned(signer, commitmentsText(points), commitments, threshold)
                && isSigned(signer, certificatesText(certificates, points), commitments, threshold + SigmaProof.WORDS);
    }

    /**
     * Whether the bytes contain the trustee's key as derived from all commitments, with its signature and proof of knowledge of
     * the share.
     */
    public boolean isVerificationKey(int trustee, Bytes certificate, List<Bytes> commitments, Bytes verificationKey) {
        if (!Words.has(verificationKey, VERIFICATION_KEY_WORDS)) {
            return false;
        }
        Bytes key = Words.at(verificationKey, 0);
        return isSigned(certificate, key.toHex(), verificationKey, 1 + SigmaProof.WORDS)
                && provesKnowledge(group, verificationKey)
                && key.equals(shareKey(trustee, commitments));
    }

    /** Whether a message begins with a public key and a proof of knowledge of its private key. */
    public static boolean provesKnowledge(Group group, Bytes message) {
        Bytes key = Words.at(message, 0);
        return isProved(group, key, knowledgePrefix(key), message, 1);
    }

    /** Returns the encoding of g raised to the sum of one or more polynomials, evaluated at the trustee's number. */
    public Bytes shareKey(int trustee, List<Bytes> commitments) {
        List<Element> coefficients = new ArrayList<>();
        List<Scalar> powers = new ArrayList<>();
        Scalar power = group.scalar(1);
        for (int degree = 0; degree < threshold; degree++) {
            coefficients.add(sumOfCoefficients(commitments, degree));
            powers.add(power);
            power = group.multiply(power, group.scalar(trustee));
        }
        return group.encode(group.combine(coefficients, powers));
    }

    /** The jointly generated public key. An election must reject the identity. */
    public Element publicKey(List<Bytes> commitments) {
        return sumOfCoefficients(commitments, 0);
    }

    /** Returns the trustees file for an election that has only this ceremony. */
    public String json(List<Bytes> certificates, List<Bytes> commitments, List<Bytes> verificationKeys) {
        List<String> signedPoints = new ArrayList<>();
        List<String> signatures = new ArrayList<>();
        for (Bytes message : commitments) {
            signedPoints.add(signedJson(commitmentsText(Words.range(message, 0, threshold)), message, threshold));
            signatures.add(proofJson(message, threshold + SigmaProof.WORDS));
        }
        List<String> keys = new ArrayList<>();
        for (Bytes key : verificationKeys) {
            keys.add("{\"pok\":" + proofJson(key, 1) + ",\"public_key\":" + RecordJson.point(Words.at(key, 0))
                    + ",\"signature\":" + proofJson(key, 1 + SigmaProof.WORDS) + "}");
        }
        return "[[\"Pedersen\",{\"threshold\":" + threshold + ",\"certs\":" + certificatesJson(certificates)
                + ",\"coefexps\":" + RecordJson.array(signedPoints) + ",\"signatures\":" + RecordJson.array(signatures)
                + ",\"verification_keys\":" + RecordJson.array(keys) + "}]]";
    }

    private Element sumOfCoefficients(List<Bytes> commitments, int degree) {
        Element sum = group.identity();
        for (Bytes message : commitments) {
            sum = group.add(sum, group.element(Words.at(message, degree)).orElseThrow());
        }
        return sum;
    }

    private boolean isSigned(Bytes certificate, String text, Bytes message, int signatureAt) {
        return isProved(group, Words.at(certificate, 0), signaturePrefix(text), message, signatureAt);
    }

    private static boolean isProved(Group group, Bytes encodedKey, String prefix, Bytes message, int proofAt) {
        Optional<Element> key = Words.publicKey(group, encodedKey);
        Optional<SigmaProof> proof = SigmaProof.read(group, message, proofAt);
        return key.isPresent() && proof.isPresent() && proof.orElseThrow().signs(group, key.orElseThrow(), prefix);
    }

    private String certificatesJson(List<Bytes> certificates) {
        List<String> items = new ArrayList<>();
        for (Bytes certificate : certificates) {
            String text = certificateText(items.size() + 1, Words.at(certificate, 0), Words.at(certificate, 1));
            items.add(signedJson(text, certificate, 2));
        }
        return RecordJson.array(items);
    }

    private String signedJson(String text, Bytes message, int signatureAt) {
        return "{\"message\":" + RecordJson.string(text) + ",\"signature\":" + proofJson(message, signatureAt) + "}";
    }

    private String proofJson(Bytes message, int at) {
        return SigmaProof.read(group, message, at).orElseThrow().json(group);
    }
}
