package org.tallystick.examples.municipality.certificates;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.application.Secrets;
import org.tallystick.certificates.P256Key;
import org.tallystick.examples.municipality.TownDisk;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * The private keys of the issuer, one file each, which only the node's user can read. Each key is random, so a thief of one learns
 * nothing of the next, and no other key of the town can sign a certificate. Safe for use by several threads.
 */
final class KeyFolder {
    private static final String ENDING = ".seed";

    /** A file has the seed, and then the number of thefts that were reported before it was made. Without the number it is 0. */
    private static final int MAX_BYTES = Hash.SIZE + Integer.BYTES;

    private final Path folder;

    KeyFolder(Path folder) {
        this.folder = folder;
    }

    /** Makes a key, and returns when its file is on disk. */
    P256Key make(int reportedThefts) {
        Bytes seed = Secrets.random().toBytes();
        P256Key key = P256Key.fromSeed(seed);
        byte[] content = ByteBuffer.allocate(MAX_BYTES)
                .put(seed.toArray())
                .putInt(reportedThefts)
                .array();
        try {
            TownDisk.writeSecret(fileOf(key.publicKey()), Bytes.wrap(content));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot keep a key in " + folder, e);
        }
        return key;
    }

    /** Empty if there is no file for this public key, or if the file is damaged. */
    Optional<P256Key> find(Bytes publicKey) {
        return read(fileOf(publicKey)).filter(key -> key.publicKey().equals(publicKey));
    }

    /** How many thefts had been reported when a key was made. */
    int theftsBefore(Bytes publicKey) {
        return contentOf(fileOf(publicKey))
                .filter(content -> content.length == MAX_BYTES)
                .map(content -> ByteBuffer.wrap(content).getInt(Hash.SIZE))
                .orElse(0);
    }

    /** In the order of their public keys. */
    List<P256Key> all() {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted()
                    .flatMap(file -> read(file).filter(key -> file.equals(fileOf(key.publicKey()))).stream())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list " + folder, e);
        }
    }

    /** No loss of power brings the key back. */
    void destroy(Bytes publicKey) {
        try {
            if (Files.deleteIfExists(fileOf(publicKey))) {
                TownDisk.syncNames(folder);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete a key in " + folder, e);
        }
    }

    private Path fileOf(Bytes publicKey) {
        return folder.resolve(publicKey.toHex() + ENDING);
    }

    private static Optional<P256Key> read(Path file) {
        return contentOf(file)
                .map(content -> P256Key.fromSeed(Bytes.wrap(content).slice(0, Hash.SIZE)));
    }

    private static Optional<byte[]> contentOf(Path file) {
        try {
            long size = Files.isRegularFile(file) ? Files.size(file) : 0;
            return size == Hash.SIZE || size == MAX_BYTES ? Optional.of(Files.readAllBytes(file)) : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }
}
