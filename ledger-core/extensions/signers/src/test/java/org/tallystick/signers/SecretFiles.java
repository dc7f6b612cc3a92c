package org.tallystick.signers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.tallystick.support.AtomicFiles;

/** Writes PINs and tokens as an operator should. */
final class SecretFiles {
    private SecretFiles() {}

    static Path write(Path file, String content) throws IOException {
        AtomicFiles.restrictToOwner(Files.writeString(file, content));
        return file;
    }
}
