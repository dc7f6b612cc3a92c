package org.tallystick.cli.internal.command;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.model.Bytes;

/**
 * An address for binding or connecting to a Unix domain socket whose path may exceed the operating system's limit. Such a path
 * is reached through a symbolic link in a private temporary directory, which closing deletes.
 */
final class ShortSocketAddress implements AutoCloseable {
    private static final int MAX_PATH_BYTES = 100; // Linux allows 107, and macOS 103

    private final Path file;
    private final Path link; // null if the path is short enough

    private ShortSocketAddress(Path file, Path link) {
        this.file = file;
        this.link = link;
    }

    static ShortSocketAddress of(UnixDomainSocketAddress address) {
        Path file = address.getPath();
        if (fits(file)) {
            return new ShortSocketAddress(file, null);
        }
        try {
            Path link = Files.createTempDirectory("socket").resolve("to"); // accessible only to its owner
            ShortSocketAddress linked = new ShortSocketAddress(link.resolve(file.getFileName()), link);
            try {
                if (!fits(linked.file)) {
                    throw new IOException(linked.file + " is too long as well");
                }
                Files.createSymbolicLink(link, file.toAbsolutePath().getParent());
                return linked;
            } catch (IOException e) {
                linked.close();
                throw e;
            }
        } catch (IOException e) {
            throw Exit.USAGE.because("the path " + file + " is too long for a socket, and the temporary directory"
                    + " cannot hold a link to it (" + e + "); use a directory with a shorter path");
        }
    }

    private static boolean fits(Path file) {
        return Bytes.utf8(file.toString()).size() <= MAX_PATH_BYTES;
    }

    UnixDomainSocketAddress get() {
        return UnixDomainSocketAddress.of(file);
    }

    @Override
    public void close() throws IOException {
        if (link != null) {
            Files.deleteIfExists(link);
            Files.deleteIfExists(link.getParent());
        }
    }
}
