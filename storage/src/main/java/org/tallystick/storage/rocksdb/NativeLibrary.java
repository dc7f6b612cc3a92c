package org.tallystick.storage.rocksdb;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.rocksdb.ColumnFamilyMetaData;
import org.rocksdb.LevelMetaData;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;
import org.rocksdb.SstFileMetaData;
import org.rocksdb.util.Environment;
import org.tallystick.internal.common.runtime.HostLibrary;
import org.tallystick.spi.storage.StorageException;

/**
 * Loads RocksDB's native library once per class loader. The library is extracted from a jar to a temporary file of about 17 MB,
 * which RocksDB deletes only on exit, so every killed process would leave one behind. This class extracts it to an
 * {@link ExtractionDirectory} instead.
 */
final class NativeLibrary {
    private NativeLibrary() {}

    /** Loads the library, and refuses an unsupported version. */
    static void load() {
        HostLibrary.ROCKSDB.require(); // the oldest versions cannot report their own
        loadOnce();
        RocksDB.Version loaded = RocksDB.rocksdbVersion();
        HostLibrary.ROCKSDB.require(loaded.getMajor() + "." + loaded.getMinor() + "." + loaded.getPatch());
        // Reading a column's metadata crashes the JVM if the native code cannot load these classes, as on a full heap.
        var unused = List.of(ColumnFamilyMetaData.class, LevelMetaData.class, SstFileMetaData.class);
    }

    /** Loads the library only where a failed attempt can be repeated with the same error. */
    static void preload() {
        if (isOfSystemLoader()) {
            load();
        }
    }

    private static boolean isOfSystemLoader() {
        return ClassLoader.getSystemClassLoader().equals(RocksDB.class.getClassLoader());
    }

    private static void loadOnce() {
        if (RocksDB.rocksdbVersion() != null) {
            return; // it is loaded
        }
        try {
            ExtractionDirectory.use(Path.of(System.getProperty("java.io.tmpdir")), directory -> {
                if (!loadAsOneOfSeveral(directory)) {
                    NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
                }
            });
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
        if (isOfSystemLoader() || !name.contains("-linux") || isInstalled(name)) {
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
}
