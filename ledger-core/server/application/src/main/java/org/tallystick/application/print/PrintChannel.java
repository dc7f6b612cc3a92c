package org.tallystick.application.print;

import java.io.IOException;
import java.security.interfaces.RSAPublicKey;
import java.util.List;

/** The connection to a print service. Implementations must be thread-safe, and may block. */
public interface PrintChannel {
    /** Returns the key for which letters are encrypted. */
    RSAPublicKey printerKey();

    /** Hands over one {@link LetterBatch} file, durably. After a crash, the same file may be delivered again. */
    void deliver(String fileName, String content) throws IOException;

    /** Returns the names of the files that the print service has not collected. */
    List<String> uncollected() throws IOException;
}
