package org.tallystick.storage.rocksdb;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StorageException;

/**
 * A second process for {@link DirectoryLockIT}. When it is sent a byte it opens a store, reads every file of it, and
 * says {@code OPEN}, or why it was rejected. An open store stays open until the input ends.
 */
final class StoreOwner {
    static final String OPEN = "OPEN";

    private StoreOwner() {}

    public static void main(String[] arguments) throws IOException {
        Path directory = Path.of(arguments[0]);
        System.out.println("READY");
        System.in.read();
        try (LedgerStore store = RocksDbStorage.at(directory).open(Hash.ZERO, 1)) {
            readAll(directory);
            store.journal().replay();
            System.out.println(OPEN);
            while (System.in.read() >= 0) {
                // until the test has ended
            }
        } catch (StorageException e) {
            System.out.println(e.kind());
        }
    }

    /** Reads every file in a directory, as a backup or a virus scanner does. */
    static void readAll(Path directory) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(directory)) {
            files = all.filter(Files::isRegularFile).toList();
        }
        for (Path file : files) {
            Files.readAllBytes(file);
        }
    }
}
