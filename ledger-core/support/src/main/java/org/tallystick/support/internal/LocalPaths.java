package org.tallystick.support.internal;

import java.io.File;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/**
 * Rejects paths that the locale cannot express. On Unix, Java encodes file names by the locale, which is ASCII under {@code LANG=C},
 * cron and systemd.
 */
public final class LocalPaths {
    private static final char REPLACEMENT = 0xFFFD;

    private LocalPaths() {}

    /**
     * Like {@link Path#toAbsolutePath}, which would silently name another directory if Java could not decode the working directory.
     *
     * @throws IllegalArgumentException in that case, if the path is relative
     */
    public static Path absolute(Path path) {
        String workingDirectory = System.getProperty("user.dir");
        if (!path.isAbsolute() && workingDirectory.indexOf(REPLACEMENT) >= 0) {
            throw new IllegalArgumentException(notEncodable("the working directory " + workingDirectory));
        }
        return path.toAbsolutePath();
    }

    /**
     * Like {@link Path#of(String, String...)}, with a remedy if the locale is at fault.
     *
     * @throws IllegalArgumentException if the text is not a path
     */
    public static Path parse(String text) {
        try {
            return Path.of(text);
        } catch (InvalidPathException e) {
            if (File.separatorChar != '/' || text.indexOf('\0') >= 0) {
                throw e;
            }
            throw new IllegalArgumentException(notEncodable("the path " + text), e);
        }
    }

    /** Whether a path is a directory or lies below it, after links are resolved. Neither has to exist. */
    public static boolean isInside(Path path, Path directory) {
        return resolved(absolute(path)).startsWith(resolved(absolute(directory)));
    }

    private static Path resolved(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException absent) {
            Path parent = path.getParent();
            return parent == null
                    ? path
                    : resolved(parent).resolve(path.getFileName()).normalize();
        }
    }

    private static String notEncodable(String what) {
        return what + " is not valid in " + System.getProperty("sun.jnu.encoding")
                + ", the encoding of file names in this locale; set LC_ALL to a matching locale, such as C.UTF-8, or"
                + " choose a path in ASCII";
    }
}
