package org.tallystick.node.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.tallystick.internal.files.DurableFile;

/** Writes files so that a full disk, a signal or a loss of power leaves the old content or the new one, never a part. */
final class WholeFile {
    private WholeFile() {}

    /** Makes or replaces a file that only its owner can read. Through a link, it replaces the link's target. */
    static void write(Path file, byte[] content) throws IOException {
        write(file, out -> out.write(content));
    }

    /** The same for content of any size. */
    static void write(Path file, DurableFile.Content content) throws IOException {
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw Exit.USAGE.because(file + " must be a regular file, not a pipe, device or directory");
        }
        Path target = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
        Path draft = Files.createTempFile(target.getParent(), "." + target.getFileName(), ".tmp");
        DurableFile.replace(target, draft, content);
    }
}
