package org.tallystick.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;

/** Prevents root from writing to the directory of another user's node. */
final class DirectoryOwner {
    private DirectoryOwner() {}

    /** Returns the settings, or throws if this process would create files that the node cannot access. */
    static NodeSettings require(NodeSettings settings) throws IOException {
        if (System.getProperty("user.name").equals("root")) {
            for (Path path : pathsOfOwner(settings)) {
                String owner = Files.getOwner(path).getName();
                if (!owner.equals("root")) {
                    throw Exit.USAGE.because(path + " belongs to " + owner
                            + ", who could not use files created by root; run this command as that user");
                }
            }
        }
        return settings;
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
