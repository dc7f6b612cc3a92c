package org.tallystick.internal.node.chain;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UTFDataFormatException;
import java.io.UncheckedIOException;
import java.security.DigestInputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.crypto.Ed25519Verifier;
import org.tallystick.crypto.Sha256;
import org.tallystick.crypto.SignatureCheck;
import org.tallystick.crypto.Signer;
import org.tallystick.crypto.SigningDomain;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.model.SignatureScheme;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.Storage;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.StorageException.Kind;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.support.ThrottledLogger;

/**
 * Writes a ledger's records to a single file from a snapshot of a live store, and restores them into any store. Votes are
 * excluded, so that a restored validator cannot mistake stale votes for its latest. The format is specified in
 * {@code ledger-core/docs/reference/formats.md}. Blocks on disk I/O.
 *
 * <p>No header commits to the history of keys, so a restore cannot verify it. A node therefore signs its backups, and retains a
 * restored history only if the signature is its own.
 */
public final class Backup {
    /** A META key that is never restored. Its absence signals to an attachment custodian that blocks may have been lost. */
    public static final Bytes USED_BY_CUSTODIAN = Bytes.utf8("used-by-holder");

    /** The META key of the fork that a node reports. It is never restored. */
    public static final Bytes FORK_REPORT = Bytes.utf8("fork");

    /** The prefix of the META keys of the operator's consent to code. They are never restored. */
    public static final Bytes CODE_CONSENT = Bytes.utf8("consent");

    /** The META key of the node key that signed the restored backup. It exists from the restore until the next start. */
    private static final byte[] SIGNED_BY = Bytes.utf8("backup-signed-by").toArray();

    private static final ThrottledLogger LOG = ThrottledLogger.of(Backup.class);
    private static final byte[] MAGIC = Bytes.utf8("tallystick/saved").toArray();
    private static final int VERSION = 1;
    private static final int RECORD = 1;
    private static final int END = 0;
    private static final int SIGNED_END = 2;
    private static final SignatureScheme SCHEME = SignatureScheme.ED25519;
    private static final int BUFFER = 1 << 16;
    static final long BYTES_PER_BATCH = 8 << 20;

    private Backup() {}

    /** Thrown when a backup is cancelled. */
    public static final class Cancelled extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Cancelled() {
            super("the backup was cancelled");
        }
    }

    /** Cause of the failure to open a store whose restore was interrupted. */
    private static final class Unfinished extends Exception {
        private static final long serialVersionUID = 1L;

        Unfinished() {
            super("a restore was interrupted");
        }
    }

    /** Throws CORRUPT if a restore into this store was started but not completed. */
    static void requireFinished(LedgerStore store) {
        if (store.get(ColumnFamily.META, Columns.RESTORING) != null) {
            throw new StorageException(
                    Kind.CORRUPT, "an earlier restore did not complete; restore again", new Unfinished());
        }
    }

    /** Returns whether an interrupted restore caused the failure. Such a store must not be replaced by an empty one. */
    public static boolean isUnfinished(StorageException failure) {
        return failure.getCause() instanceof Unfinished;
    }

    /** Discards a restored history of keys unless this node wrote it. Call before the node serves reads or writes a backup. */
    public static void discardForeignKeyHistory(LedgerStore store, PublicKey nodeKey) {
        byte[] signedBy = store.get(ColumnFamily.META, SIGNED_BY);
        if (signedBy == null) {
            return;
        }
        if (!Bytes.wrap(signedBy).equals(nodeKey.encoded())) {
            LOG.warn(
                    "the history of keys starts after the restored backup, because the node {} wrote that backup; run"
                            + " `tallystick store rebuild-history` to rebuild it from the blocks",
                    Bytes.wrap(signedBy).toHex());
            KeyHistoryStore.clear(store);
        }
        store.commit(new WriteBatch().delete(ColumnFamily.META, SIGNED_BY));
    }

    /** Writes a view. {@code cancelled} is polled for every record; true aborts the backup with {@link Cancelled}. */
    public static void write(ChainView view, int schema, Signer nodeKey, OutputStream target, BooleanSupplier cancelled)
            throws IOException {
        MessageDigest digest = Sha256.digest();
        OutputStream buffered = new BufferedOutputStream(target, BUFFER);
        DataOutputStream out = new DataOutputStream(new DigestOutputStream(buffered, digest));
        out.write(MAGIC);
        out.writeByte(VERSION);
        Hash chainId = view.head().header().chainId();
        out.write(chainId.toArray());
        out.writeInt(schema);
        boolean isComplete = true;
        try {
            for (ColumnFamily column : ColumnFamily.values()) {
                isComplete &= writeColumn(out, view, column, cancelled);
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        out.writeByte(isComplete ? SIGNED_END : END);
        if (isComplete) {
            Bytes signature = nodeKey.sign(messageToSign(chainId, digest));
            out.write(nodeKey.publicKey().encoded().toArray());
            out.write(signature.toArray());
        }
        out.flush();
        buffered.write(digest.digest());
        buffered.flush();
    }

    /** Returns the message for the bytes so far. The digest continues, for the file's checksum. */
    private static byte[] messageToSign(Hash chainId, MessageDigest digest) {
        try {
            return SigningDomain.BACKUP.message(chainId, ((MessageDigest) digest.clone()).digest());
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("the SHA-256 provider cannot copy a digest", e);
        }
    }

    /** Returns false if the history of keys is corrupt. No peer can repair it, so it must not prevent all further backups. */
    private static boolean writeColumn(
            DataOutputStream out, ChainView view, ColumnFamily column, BooleanSupplier cancelled) {
        try {
            view.snapshot().scan(column, new byte[0], null, (key, value) -> {
                if (cancelled.getAsBoolean()) {
                    throw new Cancelled();
                }
                write(out, column, key, value);
                return true;
            });
            return true;
        } catch (StorageException e) {
            if (e.kind() != Kind.CORRUPT || !KeyHistoryStore.COLUMNS.contains(column)) {
                throw e;
            }
            LOG.warn("the history of keys is corrupt; a node restored from this backup starts without it", e);
            return false;
        }
    }

    private static void write(DataOutputStream out, ColumnFamily column, byte[] key, byte[] value) {
        try {
            out.writeByte(RECORD);
            out.writeUTF(column.name());
            out.writeShort(key.length);
            out.write(key);
            out.writeInt(value.length);
            out.write(value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Restores a backup into empty storage, which cannot be opened as a ledger until the restore is complete and
     * verified. After a failure it has only the marker of an unfinished restore, and can be restored into again.
     *
     * @return the height of its last block
     * @throws StorageException of kind CORRUPT if the file is corrupt or not a backup, WRONG_CHAIN if it belongs to another
     *     ledger, WRONG_SCHEMA if its layout is unknown, LOCKED if the storage already contains a ledger, or as thrown by the
     *     storage
     */
    public static long restore(InputStream source, Storage storage, BackupVerifier verifier, int schema)
            throws IOException {
        Hash chainId = GenesisCodec.chainId(verifier.genesis());
        MessageDigest digest = Sha256.digest();
        DataInputStream in =
                new DataInputStream(new DigestInputStream(new BufferedInputStream(source, BUFFER), digest));
        try {
            checkHeader(in, chainId, schema);
            try (LedgerStore store = storage.open(chainId, schema)) {
                begin(store);
                long height;
                try {
                    Optional<SignatureCheck> signature = read(in, digest, chainId, store);
                    if (signature.isEmpty()) {
                        LOG.warn("the backup is not signed, so the history of keys starts after its last block");
                        KeyHistoryStore.clear(store);
                    }
                    height = verifier.verify(store);
                    signature.ifPresent(check -> recordSigner(store, check));
                } catch (IOException | RuntimeException e) {
                    clearAfter(e, store);
                    throw e;
                }
                store.commit(new WriteBatch().delete(ColumnFamily.META, Columns.RESTORING));
                return height;
            }
        } catch (EOFException | UTFDataFormatException e) {
            throw new StorageException(Kind.CORRUPT, "the backup is truncated or corrupt", e);
        }
    }

    private static void recordSigner(LedgerStore store, SignatureCheck check) {
        BackupVerifier.require(new Ed25519Verifier().allValid(List.of(check)), "its signature is invalid");
        store.commit(new WriteBatch()
                .put(ColumnFamily.META, SIGNED_BY, check.key().encoded().toArray()));
    }

    private static void checkHeader(DataInputStream in, Hash chainId, int schema) throws IOException {
        if (!Arrays.equals(in.readNBytes(MAGIC.length), MAGIC)) {
            throw new StorageException(Kind.CORRUPT, "it is not a ledger backup");
        }
        int version = in.readUnsignedByte();
        if (version != VERSION) {
            throw new StorageException(Kind.WRONG_SCHEMA, "the backup has version " + version + ", not " + VERSION);
        }
        byte[] chain = in.readNBytes(Hash.SIZE);
        if (chain.length == Hash.SIZE && !Hash.of(chain).equals(chainId)) {
            throw new StorageException(
                    Kind.WRONG_CHAIN, "the backup belongs to chain " + Hash.of(chain) + ", not " + chainId);
        }
        int found = in.readInt();
        if (found != schema) {
            throw new StorageException(Kind.WRONG_SCHEMA, "the backup has schema " + found + ", not " + schema);
        }
    }

    private static void begin(LedgerStore store) {
        if (store.get(ColumnFamily.META, Columns.RESTORING) == null) {
            store.scan(ColumnFamily.META, new byte[0], null, (key, value) -> {
                throw new StorageException(
                        Kind.LOCKED, "the storage contains a ledger already; restore into an empty one");
            });
            store.commit(new WriteBatch().put(ColumnFamily.META, Columns.RESTORING, new byte[] {1}));
        }
        clear(store);
    }

    private static void clearAfter(Exception failure, LedgerStore store) {
        try {
            clear(store);
        } catch (StorageException e) {
            failure.addSuppressed(e);
        }
    }

    private static void clear(LedgerStore store) {
        for (ColumnFamily column : ColumnFamily.values()) {
            removeIf(
                    store,
                    column,
                    (key, value) -> column != ColumnFamily.META || !Arrays.equals(key, Columns.RESTORING));
        }
    }

    /** Deletes the records of a column that match, in batches of bounded size. */
    static void removeIf(LedgerStore store, ColumnFamily column, BiPredicate<byte[], byte[]> matches) {
        WriteBatch[] batch = {new WriteBatch()};
        store.scan(column, new byte[0], null, (key, value) -> {
            if (matches.test(key, value) && batch[0].delete(column, key).sizeInBytes() > BYTES_PER_BATCH) {
                store.commit(batch[0]);
                batch[0] = new WriteBatch();
            }
            return true;
        });
        if (!batch[0].changes().isEmpty()) {
            store.commit(batch[0]);
        }
    }

    /** Excludes a node's work in progress, its caches and its operator's decisions, to which no header commits. */
    private static boolean isRestored(ColumnFamily column, byte[] key) {
        return switch (column) {
            case SNAPSHOT, CHANGES -> false;
            case META ->
                !List.of(USED_BY_CUSTODIAN, FORK_REPORT, Bytes.wrap(Columns.INSTALLING), Bytes.wrap(SIGNED_BY))
                                .contains(Bytes.wrap(key))
                        && !Arrays.equals(key, Columns.CONSUMERS)
                        && !DivergenceStore.PREFIX.equals(Bytes.wrap(Arrays.copyOf(key, DivergenceStore.PREFIX.size())))
                        && !CODE_CONSENT.equals(Bytes.wrap(Arrays.copyOf(key, CODE_CONSENT.size())));
            default -> true;
        };
    }

    /** Reads the rest of the file into a store, and returns its signature, which is not verified yet. */
    private static Optional<SignatureCheck> read(
            DataInputStream in, MessageDigest digest, Hash chainId, LedgerStore store) throws IOException {
        WriteBatch batch = new WriteBatch();
        int tag = in.readUnsignedByte();
        while (tag == RECORD) {
            readRecord(in, batch);
            if (batch.sizeInBytes() > BYTES_PER_BATCH) {
                store.commit(batch);
                batch = new WriteBatch();
            }
            tag = in.readUnsignedByte();
        }
        store.commit(batch);
        Optional<SignatureCheck> signature =
                tag == SIGNED_END ? Optional.of(readSignature(in, messageToSign(chainId, digest))) : Optional.empty();
        byte[] computed = digest.digest();
        if ((tag != END && tag != SIGNED_END) || !Arrays.equals(in.readNBytes(Hash.SIZE), computed) || in.read() >= 0) {
            throw new StorageException(Kind.CORRUPT, "the backup is corrupt: checksum mismatch");
        }
        return signature;
    }

    private static SignatureCheck readSignature(DataInputStream in, byte[] message) throws IOException {
        byte[] key = new byte[SCHEME.keySize()];
        byte[] signature = new byte[SCHEME.signatureSize()];
        in.readFully(key);
        in.readFully(signature);
        return new SignatureCheck(new PublicKey(SCHEME, Bytes.wrap(key)), Bytes.wrap(message), Bytes.wrap(signature));
    }

    private static void readRecord(DataInputStream in, WriteBatch batch) throws IOException {
        String name = in.readUTF();
        byte[] key = new byte[in.readUnsignedShort()];
        in.readFully(key);
        int length = in.readInt();
        if (length < 0 || length > WriteBatch.MAX_VALUE) {
            throw new StorageException(Kind.CORRUPT, "the backup is corrupt: a value of " + length + " bytes");
        }
        byte[] value = in.readNBytes(length);
        if (value.length < length) {
            throw new EOFException();
        }
        try {
            ColumnFamily column = ColumnFamily.valueOf(name);
            if (isRestored(column, key)) {
                batch.put(column, key, value);
            }
        } catch (IllegalArgumentException e) {
            throw new StorageException(Kind.CORRUPT, "the backup is corrupt: " + e.getMessage(), e);
        }
    }
}
