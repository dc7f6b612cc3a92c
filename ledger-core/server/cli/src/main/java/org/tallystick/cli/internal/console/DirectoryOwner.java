package org.tallystick.cli.internal.console;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.support.AtomicFiles;
import org.tallystick.support.GitIgnore;
import org.tallystick.support.internal.FileModes;

/** Prevents a command from writing to a directory that belongs to another user. */
public final class DirectoryOwner {
    private DirectoryOwner() {}

    /** Returns the settings, or throws if this process would create files that the node cannot access. */
    public static NodeSettings require(NodeSettings settings) throws IOException {
        if (System.getProperty("user.name").equals("root")) {
            for (Path path : pathsOfOwner(settings)) {
                String owner = Files.getOwner(path).getName();
                if (!owner.equals("root") && !FileModes.areIgnored(path)) {
                    throw Exit.USAGE.because(path + " belongs to " + owner
                            + ", who could not use files created by root; run this command as that user");
                }
            }
        }
        return settings;
    }

    /**
     * Creates a directory for scripts that the user will run, or restricts an existing one to its owner. Throws if another user
     * owns it, or may have put files in it.
     */
    public static void makePrivate(Path directory) throws IOException {
        AtomicFiles.createDirectories(directory);
        if (!Files.getOwner(directory).equals(currentUser())) {
            throw Exit.USAGE.because(directory + " belongs to "
                    + Files.getOwner(directory).getName() + ", who could replace its files; name a new directory");
        }
        Set<PosixFilePermission> exposure = FileModes.exposure(directory);
        boolean wasShared = exposure.contains(PosixFilePermission.GROUP_WRITE)
                || exposure.contains(PosixFilePermission.OTHERS_WRITE);
        AtomicFiles.restrictToOwner(directory);
        // Only now can no other user replace the file with which areIgnored tests the directory.
        if (wasShared && !AtomicFiles.namesIn(directory).isEmpty() && !FileModes.areIgnored(directory)) {
            exposure.addAll(Files.getPosixFilePermissions(directory));
            Files.setPosixFilePermissions(directory, exposure); // so that a second attempt fails too
            throw Exit.USAGE.because("other users can write to " + directory
                    + ", and may have changed its files; name a new directory, or check them and run chmod 700 on it");
        }
    }

    /** Whether a path is a directory without entries, apart from the rules for Git, which {@code rm -r *} leaves behind. */
    public static boolean isUnused(Path path) throws IOException {
        return Files.isDirectory(path) && AtomicFiles.namesIn(path).stream().allMatch(GitIgnore.FILE::equals);
    }

    /** The user of this process may have no name, as in a container. */
    private static UserPrincipal currentUser() throws IOException {
        Path probe = Files.createTempFile("tallystick-owner", null);
        try {
            return Files.getOwner(probe);
        } finally {
            Files.deleteIfExists(probe);
        }
    }

    /** Returns the paths whose owner identifies the node's user: the keys and store, or else the directory. */
    private static List<Path> pathsOfOwner(NodeSettings settings) {
        List<Path> used = Stream.of(
                        settings.path(Setting.KEYS), settings.storage().directory())
                .filter(Files::exists)
                .toList();
        Path home = settings.path(Setting.DIRECTORY);
        return used.isEmpty() && Files.exists(home) ? List.of(home) : used;
    }
}
