package org.tallystick.benchmarks.cluster.node;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.RocksDB;
import org.rocksdb.util.Environment;

/**
 * Unpacks the native libraries of the store and the signature provider once for all nodes, as the standalone node's installation
 * does. By default each process unpacks its own copies of 27 MB, which takes time.
 */
final class UnpackedLibraries {
    private static final String SIGNATURE_LIBRARY =
            "com/amazon/corretto/crypto/provider/" + System.mapLibraryName("amazonCorrettoCryptoProvider");

    private UnpackedLibraries() {}

    /** Unpacks the libraries into a directory for {@code -Djava.library.path}; skips one that exists already or is not found. */
    static void unpack(Path directory) throws IOException {
        unpack(Environment.getJniLibraryFileName("rocksdb"), directory);
        unpack(SIGNATURE_LIBRARY, directory);
    }

    private static void unpack(String resource, Path directory) throws IOException {
        String name = resource.substring(resource.lastIndexOf('/') + 1);
        Path file = directory.resolve(name);
        if (Files.exists(file)) {
            return;
        }
        try (InputStream in = RocksDB.class.getClassLoader().getResourceAsStream(resource)) {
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
