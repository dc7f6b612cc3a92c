package org.tallystick.crypto;

import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import org.tallystick.internal.common.crypto.KeyUsageLog;
import org.tallystick.model.NodeId;
import org.tallystick.model.Validator;

/**
 * A node's keys. The node key authenticates it to peers; the validator key signs votes, if the ledger lists it. They are
 * distinct, so that each can be rotated independently. Immutable and thread-safe; never prints a secret.
 */
public final class Identity {
    private static final String NODE = "node";
    private static final String VALIDATOR = "validator";

    private final PrivateKey nodeKey;
    private final Optional<PrivateKey> validatorKey;
    private final Optional<Path> keyFile;

    private Identity(PrivateKey nodeKey, Optional<PrivateKey> validatorKey, Optional<Path> keyFile) {
        this.keyFile = keyFile;
        this.nodeKey = nodeKey;
        this.validatorKey = validatorKey;
    }

    /**
     * Creates an in-memory identity from the given keys.
     *
     * @throws IllegalArgumentException if the two keys are the same
     */
    public static Identity of(PrivateKey nodeKey, Optional<PrivateKey> validatorKey) {
        Objects.requireNonNull(nodeKey, "nodeKey");
        if (validatorKey.isPresent() && validatorKey.get().publicKey().equals(nodeKey.publicKey())) {
            throw new IllegalArgumentException("the node key and the validator key must not be the same key");
        }
        return new Identity(nodeKey, validatorKey, Optional.empty());
    }

    /**
     * Opens the identity in a {@link KeyFile}, or generates keys and creates the file if it does not exist. A new identity
     * includes a validator key, which is unused until the ledger lists its public key. A node whose validator key is unlisted
     * or absent is an observer.
     *
     * <p>A new key file gets a sibling with the suffix {@code .ledgers}, which lists the ledgers that it is used for. This shows
     * that the keys have never voted on a new ledger, so a quorum suffices for its first start. A copy of the files does not.
     *
     * @param passphrase not empty; neither kept nor changed, so the caller should overwrite it
     * @throws KeyFileException when that cannot be done, with the reason
     */
    public static Identity openOrCreate(Path file, char[] passphrase) {
        SortedMap<String, PrivateKey> keys = KeyFile.openOrCreate(
                file,
                random -> Map.of(NODE, PrivateKey.generate(random), VALIDATOR, PrivateKey.generate(random)),
                passphrase,
                new KeyUsageLog(file)::create);
        Identity identity = of(keys, "the key file " + file);
        return new Identity(identity.nodeKey, identity.validatorKey, Optional.of(file.toAbsolutePath()));
    }

    /**
     * Reads an in-memory identity from the contents of a {@link KeyFile}, such as a secret from a vault or the environment. For
     * keys stored as 32-byte seeds, see {@link PrivateKey#fromSeed}.
     *
     * @param passphrase must not be empty; not retained or modified, so the caller should wipe it
     * @throws KeyFileException if the content holds no identity or cannot be decrypted with the passphrase
     */
    public static Identity open(byte[] content, char[] passphrase) {
        return of(KeyFile.openAll(content, passphrase), "the content of a key file");
    }

    private static Identity of(SortedMap<String, PrivateKey> keys, String source) {
        return of(KeyFile.named(NODE, source, keys), Optional.ofNullable(keys.get(VALIDATOR)));
    }

    /** The id of the node on the network: its public node key. */
    public NodeId nodeId() {
        return new NodeId(nodeKey.publicKey());
    }

    /** Returns the absolute path of the key file; empty for an in-memory identity. */
    public Optional<Path> keyFile() {
        return keyFile;
    }

    /** Returns the TLS key. */
    public PrivateKey nodeKey() {
        return nodeKey;
    }

    /** Returns the voting key; empty for an observer node. */
    public Optional<PrivateKey> validatorKey() {
        return validatorKey;
    }

    /**
     * The entry of a genesis, or of a governor's proposal, that makes this node a validator. Holds public keys only.
     *
     * @param name the display name, 1 to 64 bytes of UTF-8
     * @throws IllegalStateException when the identity has no validator key
     */
    public Validator validator(String name) {
        PrivateKey key = validatorKey.orElseThrow(
                () -> new IllegalStateException("this identity has no validator key, so its node can only observe"));
        return new Validator(name, key.publicKey(), nodeId());
    }

    /** Includes only the public keys. */
    @Override
    public String toString() {
        return "node " + nodeKey.publicKey()
                + validatorKey.map(key -> ", validator " + key.publicKey()).orElse(", no validator");
    }
}
