package org.tallystick.signers;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import org.tallystick.support.OwnerOnlyFile;

/** Reads a PIN or token on demand, so that a change takes effect without a restart. */
final class SecretFile {
    private static final int MAX_BYTES = 8_192;

    private SecretFile() {}

    /**
     * Returns the first line of a file, which the caller should wipe. Messages omit the file name, in case the secret was
     * entered there by mistake.
     *
     * @param attribute of the address that names the file
     */
    static byte[] firstLine(Path file, String attribute) {
        byte[] content;
        try {
            content = OwnerOnlyFile.readSecret(file);
        } catch (IOException e) {
            throw new DeviceException("the file of " + attribute + " " + e.getMessage());
        }
        int end = 0;
        while (end < content.length && content[end] != '\n' && content[end] != '\r') {
            end++;
        }
        byte[] line = Arrays.copyOf(content, end);
        Arrays.fill(content, (byte) 0);
        if (end == 0 || end >= MAX_BYTES) {
            throw new DeviceException("the first line of the file of " + attribute + " is empty or too long");
        }
        return line;
    }
}
