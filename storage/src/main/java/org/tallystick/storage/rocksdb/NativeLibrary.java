package org.tallystick.storage.rocksdb;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;
import org.rocksdb.util.Environment;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.spi.storage.StorageException;

/**
 * Loads RocksDB's native library once per class loader. The library is extracted from a jar to a temporary file of about 17 MB,
 * which RocksDB deletes only on exit, so every killed process would leave one behind. This class extracts it to a dedicated
 * directory and deletes it as soon as it is loaded.
 */
final class NativeLibrary {
    private static final Logger LOG = LoggerFactory.getLogger(NativeLibrary.class);

    private NativeLibrary() {}

    static void load() {
        if (RocksDB.rocksdbVersion() != null) {
            return; // it is loaded
        }
        try {
            Path directory = Files.createTempDirectory("tallystick-rocksdb");
            try {
                if (!loadAsOneOfSeveral(directory)) {
                    NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
                }
            } finally {
                delete(directory);
            }
            RocksDB.loadLibrary(); // finds it loaded
        } catch (IOException | LinkageError e) {
            throw new StorageException(
                    StorageException.Kind.IO,
                    "cannot load RocksDB's native library from " + System.getProperty("java.io.tmpdir")
                            + ", which must be writable and allow execution: " + e.getMessage(),
                    e);
        } catch (RuntimeException e) {
            String name = Environment.getJniLibraryFileName("rocksdb");
            if (RocksDB.class.getClassLoader().getResource(name) != null) {
                throw e;
            }
            throw new StorageException(
                    StorageException.Kind.IO,
                    "the application lacks " + name + ", RocksDB's native library for this platform; build it for this"
                            + " platform, or with the rocksdbjni jar that has no classifier",
                    e);
        }
    }

    /**
     * Loads a copy without {@link UniqueSymbols}, for cases where other class loaders may load further copies. Returns false if
     * RocksDB's default loader should be used: on the JVM's class path, on a system without such symbols, and for a library
     * installed by the host.
     */
    private static boolean loadAsOneOfSeveral(Path directory) throws IOException {
        ClassLoader loader = RocksDB.class.getClassLoader();
        String name = Environment.getJniLibraryFileName("rocksdb");
        if (ClassLoader.getSystemClassLoader().equals(loader) || !name.contains("-linux") || isInstalled(name)) {
            return false;
        }
        try (InputStream packed = loader.getResourceAsStream(name)) {
            if (packed == null) {
                return false;
            }
            byte[] library = packed.readAllBytes();
            UniqueSymbols.weaken(library);
            // Use the file name that the next call expects.
            Files.write(directory.resolve(Environment.getJniLibraryFileName("rocksdbjni")), library);
        }
        RocksDB.loadLibrary(List.of(directory.toAbsolutePath().toString()));
        return true;
    }

    private static boolean isInstalled(String name) {
        String shared = Environment.getSharedLibraryFileName("rocksdb");
        return Stream.of(System.getProperty("java.library.path", "").split(File.pathSeparator))
                .anyMatch(place -> Files.exists(Path.of(place, name)) || Files.exists(Path.of(place, shared)));
    }

    private static void delete(Path directory) {
        List<Path> paths = new ArrayList<>();
        try {
            try (Stream<Path> files = Files.list(directory)) {
                files.forEach(paths::add);
            }
            paths.add(directory);
            for (Path path : paths) {
                Files.deleteIfExists(path);
            }
        } catch (IOException e) {
            // Windows cannot delete a loaded library; RocksDB has scheduled its deletion on exit.
            LOG.debug("RocksDB's native library stays in {} until the process ends", directory, e);
        }
    }
}
