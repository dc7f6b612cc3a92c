package org.tallystick.benchmarks.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/**
 * Copies jars without their signatures, for faster startup. Signature verification costs each process half a second of CPU time
 * and excludes the classes from a CDS archive. The build has already verified the jars.
 */
final class PlainJars {
    private PlainJars() {}

    /** Takes the target directory, followed by the jars to copy. */
    public static void main(String[] args) throws IOException {
        Path to = Files.createDirectories(Path.of(args[0]));
        for (String word : List.of(args).subList(1, args.length)) {
            Path from = Path.of(word);
            removeSignatures(Files.copy(from, to.resolve(from.getFileName())));
        }
    }

    private static void removeSignatures(Path file) throws IOException {
        try (FileSystem jar = FileSystems.newFileSystem(file);
                Stream<Path> entries = Files.list(jar.getPath("META-INF"))) {
            List<Path> signatures = entries.filter(entry -> entry.toString().matches(".*\\.(SF|RSA|DSA|EC)"))
                    .toList();
            if (signatures.isEmpty()) {
                return;
            }
            for (Path signature : signatures) {
                Files.delete(signature);
            }
            Path path = jar.getPath("META-INF", "MANIFEST.MF");
            Manifest manifest;
            try (InputStream in = Files.newInputStream(path)) {
                manifest = new Manifest(in);
            }
            manifest.getEntries().clear(); // drops the per-class digests
            try (OutputStream out = Files.newOutputStream(path)) {
                manifest.write(out);
            }
        }
    }
}
