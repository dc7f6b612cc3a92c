package org.tallystick.cli.internal.console;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.tallystick.model.ContractCode;

/**
 * The files on a command line, as seen by the calling process.
 *
 * <p>The node opens these files, and a name can mean another file there: {@code /dev/stdin}, {@code /dev/fd/63}, a private
 * {@code /tmp} under systemd, any path in another container. The node would then sign another card, or report a backup that
 * the caller cannot find. So both sides identify each file, and the node uses it only if they agree.
 *
 * @param workingDirectory the caller's
 * @param identities of the files, by their names in the command line
 * @param code what the caller has packaged from the jars among them; the node opens no jar
 */
public record CallerFiles(Path workingDirectory, Map<String, String> identities, List<ContractCode> code) {
    /** Creates a resolver for a command that runs in the caller's own process. */
    public static CallerFiles in(Path workingDirectory) {
        return new CallerFiles(workingDirectory, new HashMap<>(), List.of());
    }

    public CallerFiles with(List<ContractCode> packaged) {
        return new CallerFiles(workingDirectory, identities, packaged);
    }

    /**
     * Records the identity of the file that an argument would refer to. The argument may be any text, so this looks at no other
     * drive: Windows would log on to the host of {@code \\host\share}.
     */
    public void recordIdentity(String word) {
        pathOf(word)
                .filter(file -> Objects.equals(file.getRoot(), workingDirectory.getRoot()))
                .ifPresent(file -> identities.computeIfAbsent(word, name -> identify(file)));
    }

    /** Returns empty if no file can have the name. Windows forbids quotes and colons, for example. */
    private Optional<Path> pathOf(String name) {
        try {
            return Optional.of(workingDirectory.resolve(name));
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    /**
     * Resolves a file name. Throws if it is invalid, empty or {@code -}, or resolves to a different file here than in the caller's
     * process.
     */
    public Path resolve(String name) {
        if (name.isEmpty()) { // e.g. an unset variable; would resolve to the working directory
            throw Exit.USAGE.because("the name of a file or directory is empty");
        } else if (name.equals("-")) { // otherwise a pipe would receive the status message instead of a backup
            throw Exit.USAGE.because(
                    "- (standard input or output) is not supported here; nothing was done. Name a file");
        }
        Path file = pathOf(name)
                .orElseThrow(() -> Exit.USAGE.because(name + " is not a valid name for a file on this system"));
        if (!identities.computeIfAbsent(name, unused -> identify(file)).equals(identify(file))) {
            throw Exit.USAGE.because(
                    name + " resolves to a different file in the node's process, as pipes and private directories do;"
                            + " nothing was done. Name a regular file that both processes can access");
        }
        return file;
    }

    /** Returns the device and inode of the file, falling back to its nearest ancestor directory. */
    private static String identify(Path file) {
        try {
            return file + " "
                    + Files.readAttributes(file, BasicFileAttributes.class).fileKey();
        } catch (IOException e) {
            return file.getParent() == null ? "" : identify(file.getParent());
        }
    }
}
