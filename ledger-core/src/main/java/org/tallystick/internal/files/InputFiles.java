package org.tallystick.internal.files;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Opens files that a user names. */
public final class InputFiles {
    private InputFiles() {}

    /**
     * Opens a user-supplied path, which may be a pipe. The JDK's stream fails on pipes, because it seeks to determine the
     * available bytes, and on Java 21 also before bulk reads.
     */
    public static InputStream openFileOrPipe(Path file) throws IOException {
        return new FilterInputStream(Files.newInputStream(file)) {
            @Override
            public int available() {
                return 0;
            }
        };
    }
}
