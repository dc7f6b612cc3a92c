package org.tallystick.internal.chain;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.codec.BlockCodec;
import org.tallystick.internal.codec.ConfigCodec;
import org.tallystick.internal.codec.EncodedReceipts;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.codec.ReceiptCodec;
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
 * Checks the records of single final blocks against their hashes, and derives repairs. Everything follows from the block's
 * hash, which the header above has: the header by its hash, transactions and receipts by the roots in it, and what leads to
 * them from both. So what is put back may come from anybody. Safe for use by several threads; blocks on the disk.
 *
 * @param current what is in force after the last final block
 */
public record BlockRecords(StoreReader store, Genesis genesis, Supplier<LedgerConfig> current, Judge judge) {
    private static final int MAX = Integer.MAX_VALUE;
    private static final String CONFIG = "the configuration of the next epoch";

    /** Verifies certificates. */
    @FunctionalInterface
    public interface Judge {
        /** Whether one proves that a block is final; empty when this node cannot decide. */
        Optional<Boolean> isFinal(BlockHeader header, Hash hash, Bytes certificate);
    }

    /**
     * The result of checking a block.
     *
     * @param header if it is sound, or was given
     * @param wrong what was damaged
     * @param left damage that the changes do not repair
     * @param certificateLeft whether the certificate is among that
     * @param changes the repairs; the thread that extends the chain commits them
     */
    public record Examined(
            long height,
            Optional<BlockHeader> header,
            List<String> wrong,
            List<String> left,
            boolean certificateLeft,
            WriteBatch changes) {

        /**
         * Removes a damaged certificate that no peer can replace, which is valid for any but the last final block: a later
         * block's proves this one too. Empty for the last block of an epoch, of which outsiders want its own.
         */
        public Optional<WriteBatch> withoutCertificate() {
            boolean endsEpoch = header.isEmpty()
                    || !header.get().configHash().equals(header.get().nextConfigHash());
            return !certificateLeft || endsEpoch
                    ? Optional.empty()
                    : Optional.of(new WriteBatch().delete(ColumnFamily.CERTIFICATES, Columns.height(height)));
        }
    }

    /**
     * Examines a block, and below the first that is kept as a whole its header and certificate, if they are there.
     *
     * @param expected its hash; without it only a header that matches the index of hashes counts as sound
     * @param whole whether transactions and receipts should be there
     * @param given a copy of this block from elsewhere; its sound parts replace damaged ones
     * @throws StorageException when the store fails otherwise than by damage
     */
    public Examined examine(long height, Optional<Hash> expected, boolean whole, Optional<StoredBlock> given) {
        Optional<StoredBlock> other = height == 0 ? Optional.of(genesisBlock()) : given;
        return new Examination(height, expected, other).run(whole);
    }

    /** The header at a height, if it matches the index of hashes. */
    public Optional<BlockHeader> vouchedFor(long height) {
        return new Examination(height, Optional.empty(), Optional.empty()).storedHeader();
    }

    /** Whether all that should be there of a block can be read, whatever it is. */
    public boolean isReadable(long height, boolean whole) {
        Examination look = new Examination(height, Optional.empty(), Optional.empty());
        return look.read(ColumnFamily.HEADERS, look.key).isPresent()
                && (!whole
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

    /** The transactions of a body, if they are those of a header. */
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
        private final Optional<StoredBlock> given;
        private final List<String> wrong = new ArrayList<>();
        private final List<String> left = new ArrayList<>();
        private final WriteBatch changes = new WriteBatch();
        private boolean certificateLeft;

        Examination(long height, Optional<Hash> expected, Optional<StoredBlock> given) {
            this.height = height;
            this.key = Columns.height(height);
            this.expected = expected;
            this.given = given;
        }

        Examined run(boolean whole) {
            Optional<BlockHeader> header = header(whole);
            header.ifPresent(sound -> besideHeader(sound, whole));
            return new Examined(height, header, List.copyOf(wrong), List.copyOf(left), certificateLeft, changes);
        }

        private void besideHeader(BlockHeader header, boolean whole) {
            Hash hash = HeaderCodec.hash(header);
            certificate(header, hash);
            index(ColumnFamily.BLOCK_HASHES, hash.toArray(), key, true, "the index of its hash");
            byte[] leaf = BlockState.historyLeaf(hash).toArray();
            index(ColumnFamily.HISTORY, HistoryTree.leafKey(height), leaf, whole, "its leaf in the history");
            if (whole) {
                body(header);
                receipts(header);
            }
            if (!header.configHash().equals(header.nextConfigHash())) {
                nextConfig(header, whole);
            }
        }

        /** A node that began with a snapshot may have neither record of an older epoch; one that made it so has both. */
        private void nextConfig(BlockHeader header, boolean whole) {
            EpochRecords records = new EpochRecords(store, current.get(), header);
            Optional<LedgerConfig> next = records.find();
            if (next.isEmpty() && (whole || records.damaged())) {
                next = given.flatMap(other -> records.given(other.nextConfig()));
                if (next.isEmpty()) {
                    wrong.add(CONFIG);
                    left.add(CONFIG);
                }
            }
            next.ifPresent(config -> {
                long epoch = config.epoch();
                again(Columns.config(epoch), ConfigCodec.encode(config).toArray(), whole, CONFIG);
                byte[] step = new EpochSteps.Change(height, config).encode();
                again(EpochSteps.key(epoch), step, whole, "the transition to the next epoch");
            });
        }

        private void again(byte[] at, byte[] value, boolean required, String what) {
            boolean same = read(ColumnFamily.META, at)
                    .filter(Bytes.wrap(value)::equals)
                    .isPresent();
            if (!same && (required || !isAbsent(ColumnFamily.META, at))) {
                wrong.add(what + " is missing or damaged");
                changes.put(ColumnFamily.META, at, value);
            }
        }

        /** The record of a key; empty, too, when it cannot be read. */
        private Optional<Bytes> read(ColumnFamily column, byte[] wanted) {
            return StorageException.unlessCorrupt(
                    () -> Optional.ofNullable(store.get(column, wanted)).map(Bytes::wrap));
        }

        private Optional<BlockHeader> header(boolean whole) {
            Optional<Bytes> stored = read(ColumnFamily.HEADERS, key);
            Optional<BlockHeader> sound = stored.flatMap(this::soundHeader);
            if (sound.isPresent() || (stored.isEmpty() && !whole && isAbsent(ColumnFamily.HEADERS, key))) {
                return sound;
            }
            wrong.add("the header is missing, damaged, or not the one that follows from the blocks above");
            Optional<Bytes> other = given.map(StoredBlock::header);
            Optional<BlockHeader> restored = other.flatMap(this::soundHeader);
            if (restored.isPresent()) {
                changes.put(ColumnFamily.HEADERS, key, other.get().toArray());
            } else {
                left.addAll(wrong);
            }
            return restored;
        }

        /** Nodes that began with a snapshot have not all the old headers; there is a difference to unreadable ones. */
        private boolean isAbsent(ColumnFamily column, byte[] at) {
            try {
                return store.get(column, at) == null;
            } catch (StorageException e) {
                return false;
            }
        }

        Optional<BlockHeader> storedHeader() {
            return read(ColumnFamily.HEADERS, key).flatMap(this::soundHeader);
        }

        private Optional<BlockHeader> soundHeader(Bytes encoded) {
            try {
                BlockHeader header = HeaderCodec.decode(encoded);
                Hash hash = HeaderCodec.hash(encoded);
                boolean sound = expected.isPresent()
                        ? hash.equals(expected.get())
                        : read(ColumnFamily.BLOCK_HASHES, hash.toArray())
                                .filter(Bytes.wrap(key)::equals)
                                .isPresent();
                return sound && header.height() == height ? Optional.of(header) : Optional.empty();
            } catch (MalformedException e) {
                return Optional.empty();
            }
        }

        private void certificate(BlockHeader header, Hash hash) {
            Optional<Bytes> other = given.map(StoredBlock::certificate)
                    .filter(found -> found.size() > 0
                            && judge.isFinal(header, hash, found).orElse(false));
            boolean sound;
            try {
                byte[] stored = store.get(ColumnFamily.CERTIFICATES, key);
                if (stored == null) { // not every block has one here
                    other.ifPresent(found -> changes.put(ColumnFamily.CERTIFICATES, key, found.toArray()));
                }
                sound = stored == null
                        || judge.isFinal(header, hash, Bytes.wrap(stored)).orElse(true);
            } catch (StorageException e) {
                e.requireCorrupt();
                sound = false;
            }
            if (!sound) {
                replace(ColumnFamily.CERTIFICATES, other, "the certificate is damaged");
                certificateLeft = other.isEmpty();
            }
        }

        private void body(BlockHeader header) {
            Optional<List<EncodedTransaction>> stored =
                    read(ColumnFamily.BODIES, key).flatMap(bytes -> transactions(header, bytes));
            Optional<List<EncodedTransaction>> sound = stored;
            if (stored.isEmpty()) {
                sound = given.flatMap(other -> transactions(header, other.body()));
                replace(
                        ColumnFamily.BODIES,
                        sound.map(found -> given.get().body()),
                        "the transactions are missing, damaged, or not those of the header");
            }
            List<EncodedTransaction> transactions = sound.orElse(List.of());
            for (int i = 0; i < transactions.size(); i++) {
                byte[] place = new Columns.Place(height, i).encode();
                byte[] id = transactions.get(i).id().toArray();
                index(ColumnFamily.TRANSACTIONS, id, place, true, "the place of transaction " + i);
            }
        }

        private void receipts(BlockHeader header) {
            if (read(ColumnFamily.RECEIPTS, key)
                    .filter(bytes -> areReceipts(header, bytes))
                    .isEmpty()) {
                replace(
                        ColumnFamily.RECEIPTS,
                        given.map(StoredBlock::receipts).filter(bytes -> areReceipts(header, bytes)),
                        "the receipts are missing, damaged, or not those of the header");
            }
        }

        private void replace(ColumnFamily column, Optional<Bytes> sound, String what) {
            wrong.add(what);
            if (sound.isPresent()) {
                changes.put(column, key, sound.get().toArray());
            } else {
                left.add(what);
            }
        }

        /** What follows from the rest is made again. */
        private void index(ColumnFamily column, byte[] from, byte[] to, boolean required, String what) {
            Optional<byte[]> stored = read(column, from).map(Bytes::toArray);
            boolean absent = stored.isEmpty() && !required;
            if (!absent && stored.filter(found -> Arrays.equals(found, to)).isEmpty()) {
                wrong.add(what + " is missing or damaged");
                changes.put(column, from, to);
            }
        }
    }
}
