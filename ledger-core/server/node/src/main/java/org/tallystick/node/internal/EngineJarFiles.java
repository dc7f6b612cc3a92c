package org.tallystick.node.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.tallystick.internal.common.files.InputFiles;
import org.tallystick.support.AtomicFiles;

/** The copies of engine jars in the directory of a test network or a node, which can then be moved to another machine. */
public final class EngineJarFiles {
    private static final String FOLDER = "engines";

    private EngineJarFiles() {}

    /** Returns the names of a directory's copies, relative to it: {@code engines/1.jar} and so on. */
    public static List<String> namesIn(Path directory) {
        return IntStream.iterate(1, number -> number + 1)
                .mapToObj(EngineJarFiles::name)
                .takeWhile(name -> Files.exists(directory.resolve(name)))
                .toList();
    }

    /** Returns the paths of a directory's copies. */
    public static List<Path> in(Path directory) {
        return namesIn(directory).stream().map(directory::resolve).toList();
    }

    /** Replaces a directory's copies. The jars may be those copies themselves. No process may be using them. */
    public static void replace(Path directory, List<Path> jars) throws IOException {
        List<byte[]> contents = new ArrayList<>();
        for (Path jar : jars.stream().distinct().toList()) {
            contents.add(InputFiles.readJar(jar));
        }
        for (Path old : in(directory)) {
            Files.delete(old);
        }
        for (int i = 0; i < contents.size(); i++) {
            AtomicFiles.createOwnerOnlyDirectory(directory.resolve(FOLDER));
            Files.write(directory.resolve(name(i + 1)), contents.get(i));
        }
    }

    private static String name(int number) {
        return FOLDER + "/" + number + ".jar";
    }
}
