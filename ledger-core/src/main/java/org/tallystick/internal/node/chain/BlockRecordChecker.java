package org.tallystick.internal.node.chain;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.codec.BlockCodec;
import org.tallystick.internal.common.codec.EncodedReceipts;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.common.codec.ReceiptCodec;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.Receipt;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.StoreReader;
import org.tallystick.spi.storage.WriteBatch;

/**
 * Verifies the records of individual final blocks against their hashes, and computes repairs. The block hash in the child
 * header authenticates the header, whose roots authenticate the transactions and receipts; indexes are derived from these.
 * Replacement data can therefore come from an untrusted source. Thread-safe; blocks on disk I/O.
 *
 * @param current the active configuration after the last final block
 */
public record BlockRecordChecker(
        StoreReader store, Genesis genesis, Supplier<LedgerConfig> current, CertificateCheck certificateCheck) {
    private static final int MAX = Integer.MAX_VALUE;
    private static final String CONFIG = "the configuration of the next epoch";

    /** Verifies certificates. */
    @FunctionalInterface
    public interface CertificateCheck {
        /** Returns whether the certificate proves the block final; empty if this node cannot decide. */
        Optional<Boolean> isFinal(BlockHeader header, Hash hash, Bytes certificate);
    }

    /**
     * The result of checking a block.
     *
     * @param header the header, if it is intact or was supplied
     * @param corrupt the corruption found
     * @param unrepaired corruption that the changes do not repair
     * @param certificateUnrepaired whether the certificate remains corrupt
     * @param changes the repairs, to be committed by the thread that extends the chain
     */
    public record Examined(
            long height,
            Optional<BlockHeader> header,
            List<String> corrupt,
            List<String> unrepaired,
            boolean certificateUnrepaired,
            WriteBatch changes) {

        /**
         * Removes a corrupt certificate that no peer can replace. This is safe for all but the last final block, because a
         * later certificate also proves this block. Empty for the last block of an epoch, whose own certificate light clients
         * need.
         */
        public Optional<WriteBatch> withoutCertificate() {
            boolean endsEpoch = header.isEmpty()
                    || !header.get().configHash().equals(header.get().nextConfigHash());
            return !certificateUnrepaired || endsEpoch
                    ? Optional.empty()
                    : Optional.of(new WriteBatch().delete(ColumnFamily.CERTIFICATES, Columns.height(height)));
        }
    }

    /**
     * Checks a block. For a pruned block, checks only the header and certificate, if present.
     *
     * @param expected the block hash; if absent, a header counts as intact only if it matches the hash index
     * @param withBody whether transactions and receipts should be present
     * @param replacement a copy of this block from another source; its intact parts replace corrupt ones
     * @throws StorageException if the store fails for a reason other than corruption
     */
    public Examined examine(long height, Optional<Hash> expected, boolean withBody, Optional<StoredBlock> replacement) {
        Optional<StoredBlock> other = height == 0 ? Optional.of(genesisBlock()) : replacement;
        return new Examination(height, expected, other).run(withBody);
    }

    /** Returns the header at a height if it matches the block hash index. */
    public Optional<BlockHeader> indexedHeader(long height) {
        return new Examination(height, Optional.empty(), Optional.empty()).storedHeader();
    }

    /** Returns whether all expected records of a block are readable, without verifying their content. */
    public boolean isReadable(long height, boolean withBody) {
        Examination look = new Examination(height, Optional.empty(), Optional.empty());
        return look.read(ColumnFamily.HEADERS, look.key).isPresent()
                && (!withBody
                        || (look.read(ColumnFamily.BODIES, look.key).isPresent()
                                && look.read(ColumnFamily.RECEIPTS, look.key).isPresent()));
    }

    private StoredBlock genesisBlock() {
        return new StoredBlock(
                HeaderCodec.encode(GenesisState.header(genesis)),
                BlockCodec.encodeBody(List.of()),
                Bytes.EMPTY,
                EncodedReceipts.NONE.bytes());
    }

    /** Returns the transactions of a body if they match the header. */
    static Optional<List<EncodedTransaction>> transactions(BlockHeader header, Bytes body) {
        try {
            List<EncodedTransaction> transactions = BlockCodec.decodeBody(body, MAX, MAX);
            return Optional.of(transactions)
                    .filter(all -> all.size() == header.transactionCount()
                            && BlockCodec.transactionRoot(all).equals(header.transactionRoot()));
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }

    private static boolean areReceipts(BlockHeader header, Bytes encoded) {
        try {
            List<Receipt> receipts = ReceiptCodec.decodeAll(encoded);
            return receipts.size() == header.transactionCount()
                    && ReceiptCodec.receiptRoot(receipts).equals(header.receiptRoot());
        } catch (MalformedException e) {
            return false;
        }
    }

    private final class Examination {
        private final long height;
        private final byte[] key;
        private final Optional<Hash> expected;
        private final Optional<StoredBlock> replacement;
        private final List<String> corrupt = new ArrayList<>();
        private final List<String> unrepaired = new ArrayList<>();
        private final WriteBatch changes = new WriteBatch();
        private boolean certificateUnrepaired;

        Examination(long height, Optional<Hash> expected, Optional<StoredBlock> replacement) {
            this.height = height;
            this.key = Columns.height(height);
            this.expected = expected;
            this.replacement = replacement;
        }

        Examined run(boolean withBody) {
            Optional<BlockHeader> header = header(withBody);
            header.ifPresent(intact -> checkDependentRecords(intact, withBody));
            return new Examined(
                    height, header, List.copyOf(corrupt), List.copyOf(unrepaired), certificateUnrepaired, changes);
        }

        private void checkDependentRecords(BlockHeader header, boolean withBody) {
            Hash hash = HeaderCodec.hash(header);
            certificate(header, hash);
            index(ColumnFamily.BLOCK_HASHES, hash.toArray(), key, true, "the index of its hash");
            byte[] leaf = BlockState.historyLeaf(hash).toArray();
            index(ColumnFamily.HISTORY, HistoryTree.leafKey(height), leaf, withBody, "its leaf in the history");
            if (withBody) {
                body(header);
                receipts(header);
            }
            if (!header.configHash().equals(header.nextConfigHash())) {
                nextConfig(header, withBody);
            }
        }

        /**
         * A node that started from a snapshot may lack both records of an older epoch; a node that executed the transition has
         * both.
         */
        private void nextConfig(BlockHeader header, boolean withBody) {
            EpochRecords records = new EpochRecords(store, current.get(), header);
            Optional<LedgerConfig> next = records.find();
            if (next.isEmpty() && (withBody || records.foundCorruption())) {
                next = replacement.flatMap(other -> records.decodeIfExpected(other.nextConfig()));
                if (next.isEmpty()) {
                    corrupt.add(CONFIG);
                    unrepaired.add(CONFIG);
                }
            }
            next.ifPresent(config -> {
                long epoch = config.epoch();
                rebuild(Columns.config(epoch), ConfigCodec.encode(config).toArray(), withBody, CONFIG);
                byte[] step = new EpochTransitionStore.Change(height, config).encode();
                rebuild(EpochTransitionStore.key(epoch), step, withBody, "the transition to the next epoch");
            });
        }

        private void rebuild(byte[] at, byte[] value, boolean required, String what) {
            boolean same = read(ColumnFamily.META, at)
                    .filter(Bytes.wrap(value)::equals)
                    .isPresent();
            if (!same && (required || !isAbsent(ColumnFamily.META, at))) {
                corrupt.add(what + " is missing or corrupt");
                changes.put(ColumnFamily.META, at, value);
            }
        }

        /** Returns the record for a key; empty if it is missing or unreadable. */
        private Optional<Bytes> read(ColumnFamily column, byte[] wanted) {
            return StorageException.unlessCorrupt(
                    () -> Optional.ofNullable(store.get(column, wanted)).map(Bytes::wrap));
        }

        private Optional<BlockHeader> header(boolean withBody) {
            Optional<Bytes> stored = read(ColumnFamily.HEADERS, key);
            Optional<BlockHeader> intact = stored.flatMap(this::verifiedHeader);
            if (intact.isPresent() || (stored.isEmpty() && !withBody && isAbsent(ColumnFamily.HEADERS, key))) {
                return intact;
            }
            corrupt.add("the header is missing, corrupt, or inconsistent with later blocks");
            Optional<Bytes> other = replacement.map(StoredBlock::header);
            Optional<BlockHeader> restored = other.flatMap(this::verifiedHeader);
            if (restored.isPresent()) {
                changes.put(ColumnFamily.HEADERS, key, other.get().toArray());
            } else {
                unrepaired.addAll(corrupt);
            }
            return restored;
        }

        /** Distinguishes absent records from unreadable ones: a node that started from a snapshot lacks some old headers. */
        private boolean isAbsent(ColumnFamily column, byte[] at) {
            try {
                return store.get(column, at) == null;
            } catch (StorageException e) {
                return false;
            }
        }

        Optional<BlockHeader> storedHeader() {
            return read(ColumnFamily.HEADERS, key).flatMap(this::verifiedHeader);
        }

        private Optional<BlockHeader> verifiedHeader(Bytes encoded) {
            try {
                BlockHeader header = HeaderCodec.decode(encoded);
                Hash hash = HeaderCodec.hash(encoded);
                boolean intact = expected.isPresent()
                        ? hash.equals(expected.get())
                        : read(ColumnFamily.BLOCK_HASHES, hash.toArray())
                                .filter(Bytes.wrap(key)::equals)
                                .isPresent();
                return intact && header.height() == height ? Optional.of(header) : Optional.empty();
            } catch (MalformedException e) {
                return Optional.empty();
            }
        }

        private void certificate(BlockHeader header, Hash hash) {
            Optional<Bytes> other = replacement
                    .map(StoredBlock::certificate)
                    .filter(found -> found.size() > 0
                            && certificateCheck.isFinal(header, hash, found).orElse(false));
            boolean intact;
            try {
                byte[] stored = store.get(ColumnFamily.CERTIFICATES, key);
                if (stored == null) { // not stored for every block
                    other.ifPresent(found -> changes.put(ColumnFamily.CERTIFICATES, key, found.toArray()));
                }
                intact = stored == null
                        || certificateCheck
                                .isFinal(header, hash, Bytes.wrap(stored))
                                .orElse(true);
            } catch (StorageException e) {
                e.requireCorrupt();
                intact = false;
            }
            if (!intact) {
                replace(ColumnFamily.CERTIFICATES, other, "the certificate is corrupt");
                certificateUnrepaired = other.isEmpty();
            }
        }

        private void body(BlockHeader header) {
            Optional<List<EncodedTransaction>> stored =
                    read(ColumnFamily.BODIES, key).flatMap(bytes -> transactions(header, bytes));
            Optional<List<EncodedTransaction>> intact = stored;
            if (stored.isEmpty()) {
                intact = replacement.flatMap(other -> transactions(header, other.body()));
                replace(
                        ColumnFamily.BODIES,
                        intact.map(found -> replacement.get().body()),
                        "the transactions are missing, corrupt, or do not match the header");
            }
            List<EncodedTransaction> transactions = intact.orElse(List.of());
            for (int i = 0; i < transactions.size(); i++) {
                byte[] place = new Columns.Location(height, i).encode();
                byte[] id = transactions.get(i).id().toArray();
                index(ColumnFamily.TRANSACTIONS, id, place, true, "the location of transaction " + i);
            }
        }

        private void receipts(BlockHeader header) {
            if (read(ColumnFamily.RECEIPTS, key)
                    .filter(bytes -> areReceipts(header, bytes))
                    .isEmpty()) {
                replace(
                        ColumnFamily.RECEIPTS,
                        replacement.map(StoredBlock::receipts).filter(bytes -> areReceipts(header, bytes)),
                        "the receipts are missing, corrupt, or do not match the header");
            }
        }

        private void replace(ColumnFamily column, Optional<Bytes> intact, String what) {
            corrupt.add(what);
            if (intact.isPresent()) {
                changes.put(column, key, intact.get().toArray());
            } else {
                unrepaired.add(what);
            }
        }

        /** Rebuilds a derived index entry. */
        private void index(ColumnFamily column, byte[] from, byte[] to, boolean required, String what) {
            Optional<byte[]> stored = read(column, from).map(Bytes::toArray);
            boolean absent = stored.isEmpty() && !required;
            if (!absent && stored.filter(found -> Arrays.equals(found, to)).isEmpty()) {
                corrupt.add(what + " is missing or corrupt");
                changes.put(column, from, to);
            }
        }
    }
}
