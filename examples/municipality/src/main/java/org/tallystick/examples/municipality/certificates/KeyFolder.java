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
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.support.AtomicFiles;

/**
 * Stores the issuer's private keys, one per file, readable only by the node's user. Each key is random, so a stolen key reveals
 * nothing about the next, and no other town key can sign certificates. Thread-safe.
 */
final class KeyFolder {
    private static final String FILE_SUFFIX = ".seed";

    /** A file contains the seed, followed by the number of thefts reported before its creation (0 if absent). */
    private static final int MAX_BYTES = Hash.SIZE + Integer.BYTES;

    private final Path folder;

    KeyFolder(Path folder) {
        this.folder = folder;
    }

    /** Generates a key, and returns once its file is durable. */
    P256Key generate(int reportedThefts) {
        Bytes seed = Secrets.random().toBytes();
        P256Key key = P256Key.fromSeed(seed);
        byte[] content = ByteBuffer.allocate(MAX_BYTES)
                .put(seed.toArray())
                .putInt(reportedThefts)
                .array();
        try {
            Path file = fileOf(key.publicKey());
            AtomicFiles.createDirectories(file.getParent());
            AtomicFiles.replaceOwnerOnly(file, out -> out.write(content));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot store a key in " + folder, e);
        }
        return key;
    }

    /** Returns empty if the file for this public key is missing or corrupt. */
    Optional<P256Key> find(Bytes publicKey) {
        return read(fileOf(publicKey)).filter(key -> key.publicKey().equals(publicKey));
    }

    /** Returns the number of thefts reported before the key was generated. */
    int theftsBefore(Bytes publicKey) {
        return contentOf(fileOf(publicKey))
                .filter(content -> content.length == MAX_BYTES)
                .map(content -> ByteBuffer.wrap(content).getInt(Hash.SIZE))
                .orElse(0);
    }

    /** Returns all keys, sorted by public key. */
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

    /** Durably deletes a key. */
    void destroy(Bytes publicKey) {
        try {
            if (Files.deleteIfExists(fileOf(publicKey))) {
                AtomicFiles.syncDirectory(folder);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete a key in " + folder, e);
        }
    }

    private Path fileOf(Bytes publicKey) {
        return folder.resolve(publicKey.toHex() + FILE_SUFFIX);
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
