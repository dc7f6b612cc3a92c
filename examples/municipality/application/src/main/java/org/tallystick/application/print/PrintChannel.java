package org.tallystick.application.print;

import java.io.IOException;
import java.security.interfaces.RSAPublicKey;
import java.util.List;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;

/** The connection to a print service. Implementations must be thread-safe, and may block. */
public interface PrintChannel {
    /** The role by which governance approves a print service's key, in the organisation's scope. Its holder is {@link #fingerprintOf}. */
    String ROLE = "print-service";

    /** Returns the SHA-256 of a key's DER encoding, as the id of an account for which nobody can sign. */
    static AccountId fingerprintOf(RSAPublicKey printerKey) {
        return new AccountId(Sha256.hash(Bytes.copyOf(printerKey.getEncoded())));
    }

    /** Returns the key for which letters are encrypted. */
    RSAPublicKey printerKey();

    /** Hands over one {@link LetterBatch} file, durably. After a crash, the same file may be delivered again. */
    void deliver(String fileName, String content) throws IOException;

    /** Returns the names of the files that the print service has not collected. */
    List<String> uncollected() throws IOException;
}
