package org.tallystick.benchmarks.cluster.node;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.RocksDB;
import org.rocksdb.util.Environment;

/**
 * Unpacks the store's native library once for all nodes. By default each process unpacks its own 17 MB copy, which takes time
 * and is left behind when the process is killed.
 */
final class UnpackedLibraries {
    private UnpackedLibraries() {}

    /** Unpacks the library into a directory for {@code -Djava.library.path}; a no-op if it already exists or is not found. */
    static void unpack(Path directory) throws IOException {
        String name = Environment.getJniLibraryFileName("rocksdb");
        Path file = directory.resolve(name);
        if (Files.exists(file)) {
            return;
        }
        try (InputStream in = RocksDB.class.getClassLoader().getResourceAsStream(name)) {
            if (in == null) {
                return;
            }
            Files.createDirectories(directory);
            Path draft = directory.resolve(name + ".draft");
            Files.copy(in, draft);
            Files.move(draft, file);
        }
    }
}
