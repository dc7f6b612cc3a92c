package org.tallystick.examples.municipality.certificates;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.tallystick.application.Secrets;
import org.tallystick.certificates.P256Key;
import org.tallystick.crypto.KeyFile;
import org.tallystick.crypto.KeyFileException;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.support.AtomicFiles;

/**
 * Stores the issuer's private keys, each in a {@link KeyFile} that is encrypted with the node's passphrase. Each key is random,
 * so a stolen key reveals nothing about the next, and no other town key can sign certificates. Thread-safe.
 *
 * <p>A key file holds an Ed25519 key, from which the P-256 key is derived. Its name in the file ends with the number of thefts
 * that were reported before its creation.
 */
public final class KeyFolder {
    private static final String FILE_SUFFIX = ".p12";
    private static final String NAME_PREFIX = "issuer.";

    private record StoredKey(P256Key key, int theftsBefore) {}

    private final Path folder;
    private final Supplier<char[]> passphrase;
    private final SecureRandom random = new SecureRandom();

    /** At most one entry for each file, because decryption is deliberately slow. */
    private final Map<Path, StoredKey> decrypted = new ConcurrentHashMap<>();

    /** Performs no I/O. The passphrase is read for each file that is written or first opened. */
    public KeyFolder(Path folder, Supplier<char[]> passphrase) {
        this.folder = folder;
        this.passphrase = passphrase;
    }

    /** Generates a key, and returns once its file is durable. */
    P256Key generate(int reportedThefts) {
        PrivateKey secret = PrivateKey.generate(random);
        P256Key key = derive(secret);
        try {
            AtomicFiles.createDirectories(folder);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot store a key in " + folder, e);
        }
        KeyFile.create(fileOf(key.publicKey()), NAME_PREFIX + reportedThefts, secret, passphrase.get());
        return key;
    }

    /** Returns empty if the file for this public key is missing, corrupt or encrypted with another passphrase. */
    public Optional<P256Key> find(Bytes publicKey) {
        return read(fileOf(publicKey)).map(StoredKey::key);
    }

    /** Returns the number of thefts reported before the key was generated. */
    int theftsBefore(Bytes publicKey) {
        return read(fileOf(publicKey)).map(StoredKey::theftsBefore).orElse(0);
    }

    /** Returns all keys, sorted by public key. */
    List<P256Key> all() {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(FILE_SUFFIX))
                    .sorted()
                    .flatMap(file -> read(file).stream())
                    .map(StoredKey::key)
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
            decrypted.remove(fileOf(publicKey));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete a key in " + folder, e);
        }
    }

    private Path fileOf(Bytes publicKey) {
        return folder.resolve(publicKey.toHex() + FILE_SUFFIX);
    }

    private Optional<StoredKey> read(Path file) {
        if (!Files.isRegularFile(file)) {
            decrypted.remove(file);
            return Optional.empty();
        }
        return Optional.ofNullable(
                decrypted.computeIfAbsent(file, absent -> decrypt(file).orElse(null)));
    }

    private Optional<StoredKey> decrypt(Path file) {
        SortedMap<String, PrivateKey> keys;
        try {
            keys = KeyFile.openAll(file, passphrase.get());
        } catch (KeyFileException e) {
            if (e.kind() == KeyFileException.Kind.IO || e.kind() == KeyFileException.Kind.PERMISSIONS) {
                throw e;
            }
            return Optional.empty();
        }
        return keys.entrySet().stream()
                .filter(entry -> entry.getKey().matches("issuer\\.[0-9]{1,9}"))
                .map(entry -> new StoredKey(
                        derive(entry.getValue()),
                        Integer.parseInt(entry.getKey().substring(NAME_PREFIX.length()))))
                .filter(stored -> file.equals(fileOf(stored.key().publicKey())))
                .findFirst();
    }

    private static P256Key derive(PrivateKey secret) {
        return P256Key.fromSeed(
                Secrets.of(secret, Hash.ZERO).derive("certificate issuer key").toBytes());
    }
}
