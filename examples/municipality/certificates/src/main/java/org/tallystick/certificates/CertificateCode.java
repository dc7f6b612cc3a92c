package org.tallystick.certificates;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.tallystick.certificates.CertificateHolder.Challenge;
import org.tallystick.certificates.contract.CertificateRecords.Definition;
import org.tallystick.certificates.contract.CertificateRecords.KeyTerms;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** A parsed but unverified certificate, in either format. */
sealed interface CertificateCode permits PaperCode, WalletCode {
    /** The maximum length of an encoded certificate, in characters. */
    int MAX_LENGTH = 32_768;

    static CertificateCode read(String text) throws MalformedException {
        if (text.length() > MAX_LENGTH) {
            throw new MalformedException("a certificate has at most " + MAX_LENGTH + " characters");
        }
        return text.startsWith(PaperCode.PREFIX) ? PaperCode.read(text) : WalletCode.read(text);
    }

    CertificateHeader header();

    /** Whether the key signed the header and every disclosed field. */
    boolean isSignedBy(Bytes publicKey, Hash chainId);

    /** The fingerprint that an issuer vouches for; empty for a format that does not support vouching. */
    Optional<Hash> fingerprint(Hash chainId);

    /** Returns the disclosed values by name, in definition order, or empty if the code does not match the kind or key. */
    Optional<Map<String, String>> values(Definition definition, KeyTerms terms);

    /** Whether the holder has signed this challenge together with exactly the disclosed fields. */
    boolean hasValidResponse(Challenge challenge, Instant now);

    /** Returns a presentation that discloses only the given fields, without a holder signature. */
    String disclosing(Definition definition, Set<String> names) throws MalformedException;

    /** Returns a presentation with the holder's signature over a challenge. */
    String respond(P256Key key, Challenge challenge, Instant now);
}
