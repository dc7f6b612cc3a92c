package org.tallystick.storage.rocksdb;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Set;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.crypto.AesGcm;
import org.tallystick.internal.crypto.JdkProvider;
import org.tallystick.internal.crypto.OwnerOnlyFile;
import org.tallystick.internal.files.Interrupts;
import org.tallystick.spi.storage.StorageException;

/** A file that says that a store exists. Its random content gives the code for the loss of that one store. */
record StoreWitness(Path file, Set<String> declaredLosses) {
    /** Before an empty store is made. A declared loss removes the file, so the next store has another code. */
    void requireNoneOrDeclared(Path store) throws IOException {
        if (Files.notExists(file)) {
            return;
        }
        String code = Sha256.hash(Files.readAllBytes(file)).toHex().substring(0, 12);
        if (!declaredLosses.contains(code)) {
            throw new StorageException(
                    StorageException.Kind.LOST,
                    "this node has kept its ledger in " + store
                            + ", but there is none now. Mount its volume, or restore a"
                            + " backup. To begin with an empty store, start it with the setting declare-loss=" + code
                            + " (in Java: RocksDbStorage.witnessedBy)");
        }
        Files.delete(file);
    }

    /** Once the store exists. */
    void record() throws IOException {
        if (Files.notExists(file)) {
            byte[] content = HexFormat.of().formatHex(AesGcm.random(16)).getBytes(StandardCharsets.US_ASCII);
            Interrupts.shield(() -> {
                OwnerOnlyFile.create(file, content, JdkProvider.random());
                return null;
            });
        }
    }
}
