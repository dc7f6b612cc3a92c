package org.tallystick.internal.node.chain;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.tallystick.api.FinalBlock;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.codec.BlockCodec;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.common.codec.ReceiptCodec;
import org.tallystick.model.Block;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.Receipt;
import org.tallystick.model.SignedTransaction;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.StoreReader;

/** Reads final blocks from the store. Stateless and thread-safe; blocks on disk I/O. */
public record ChainReader(StoreReader store) {
    public Optional<StoredBlock> stored(long height) {
        byte[] key = Columns.height(height);
        byte[] header = store.get(ColumnFamily.HEADERS, key);
        byte[] body = store.get(ColumnFamily.BODIES, key);
        if (header == null || body == null) {
            return Optional.empty();
        }
        return Optional.of(new StoredBlock(Bytes.wrap(header), Bytes.wrap(body), certificate(height)));
    }

    /**
     * Returns blocks with their receipts, for a peer that is repairing corruption. The range need not end with a certificate.
     * For pruned blocks, the remaining records are returned.
     *
     * @param maxBytes soft size limit; at least one block is returned
     * @param limit hard limit on the total bytes; a block that exceeds it with its receipts is returned without them
     */
    public List<StoredBlock> withReceipts(long from, int maxBlocks, long maxBytes, long limit) {
        List<StoredBlock> found = new ArrayList<>();
        long bytes = 0;
        for (long height = from; found.size() < maxBlocks; height++) {
            long at = height;
            Optional<StoredBlock> block =
                    readUnlessCorrupt(() -> storedWithReceipts(at).or(() -> storedHeader(at)), found.isEmpty());
            if (block.isEmpty() || (!found.isEmpty() && bytes + block.get().size() > maxBytes)) {
                break;
            }
            StoredBlock stored = block.get();
            found.add(
                    stored.size() <= limit
                            ? stored
                            : new StoredBlock(stored.header(), stored.body(), stored.certificate()));
            bytes += stored.size();
        }
        return found;
    }

    /** Returns the block at a height with its receipts, if both are stored. */
    public Optional<StoredBlock> storedWithReceipts(long height) {
        byte[] receipts = store.get(ColumnFamily.RECEIPTS, Columns.height(height));
        return stored(height)
                .filter(block -> receipts != null)
                .map(block -> new StoredBlock(
                        block.header(),
                        block.body(),
                        block.certificate(),
                        Bytes.wrap(receipts),
                        nextConfig(block.header())));
    }

    /** Returns the permanently retained records of a block whose transactions and receipts were pruned. */
    private Optional<StoredBlock> storedHeader(long height) {
        return Optional.ofNullable(store.get(ColumnFamily.HEADERS, Columns.height(height)))
                .map(Bytes::wrap)
                .map(header ->
                        new StoredBlock(header, Bytes.EMPTY, certificate(height), Bytes.EMPTY, nextConfig(header)));
    }

    private Bytes nextConfig(Bytes header) {
        try {
            return EpochTransitionStore.after(store, HeaderCodec.decode(header))
                    .map(ConfigCodec::encode)
                    .orElse(Bytes.EMPTY);
        } catch (MalformedException e) {
            return Bytes.EMPTY; // the receiver verifies the header
        }
    }

    /** Reports corruption only if there is no earlier block to return. */
    private static Optional<StoredBlock> readUnlessCorrupt(
            Supplier<Optional<StoredBlock>> read, boolean reportCorruption) {
        return reportCorruption ? read.get() : StorageException.unlessCorrupt(read);
    }

    /** Returns the block's own certificate, or empty bytes. */
    public Bytes certificate(long height) {
        byte[] certificate = store.get(ColumnFamily.CERTIFICATES, Columns.height(height));
        return certificate == null ? Bytes.EMPTY : Bytes.wrap(certificate);
    }

    /** Returns the first height at or above the given one whose block has its own certificate. */
    public Optional<Long> firstCertified(long height) {
        return first(ColumnFamily.CERTIFICATES, height);
    }

    /** Returns the first height at or above the given one in a column that is keyed by height. */
    Optional<Long> first(ColumnFamily column, long height) {
        List<Long> found = new ArrayList<>(1);
        store.scan(column, Columns.height(height), null, (key, value) -> {
            found.add(Columns.toHeight(key));
            return false;
        });
        return found.stream().findFirst();
    }

    Optional<List<EncodedTransaction>> transactions(long height) {
        return read(store, ColumnFamily.BODIES, Columns.height(height), () -> "block " + height, ChainReader::decode);
    }

    public Optional<BlockHeader> header(long height) {
        return read(store, ColumnFamily.HEADERS, Columns.height(height), () -> "header " + height, HeaderCodec::decode);
    }

    /** The hash of a final block, from its own header or from that of its child. */
    public Optional<Hash> hash(long height) {
        return linkedHeader(height)
                .map(HeaderCodec::hash)
                .or(() -> linkedHeader(height + 1).map(BlockHeader::parent));
    }

    /** Returns the header at a height, unless it came from a snapshot proof step and no later block confirms it. */
    private Optional<BlockHeader> linkedHeader(long height) {
        Optional<BlockHeader> own = header(height);
        Optional<BlockHeader> confirmingHeader = own;
        for (long at = height;
                confirmingHeader.filter(this::mayBeUnconfirmedTransition).isPresent();
                at++) {
            confirmingHeader = header(at + 1);
        }
        return confirmingHeader.isPresent() ? own : Optional.empty();
    }

    boolean mayBeUnconfirmedTransition(BlockHeader header) {
        return !header.configHash().equals(header.nextConfigHash())
                && store.get(ColumnFamily.HISTORY, HistoryTree.leafKey(header.height())) == null;
    }

    /** Returns the encoded headers directly below a height, highest first; fewer if some are not stored. */
    public List<Bytes> headersBelow(long height, int maxHeaders) {
        List<Bytes> headers = new ArrayList<>();
        for (long at = height - 1; at >= 0 && headers.size() < maxHeaders; at--) {
            byte[] header = store.get(ColumnFamily.HEADERS, Columns.height(at));
            if (header == null) {
                break;
            }
            headers.add(Bytes.wrap(header));
        }
        return headers;
    }

    /**
     * Returns the configuration of a started epoch other than the first. It is also stored in the epoch transition record, so
     * corruption of one copy is tolerated.
     */
    public Optional<LedgerConfig> config(long epoch) {
        try {
            Optional<LedgerConfig> config = configRecord(epoch);
            return config.isPresent()
                    ? config
                    : EpochTransitionStore.read(store, epoch).map(EpochTransitionStore.Change::next);
        } catch (StorageException e) {
            e.requireCorrupt();
            return Optional.of(EpochTransitionStore.read(store, epoch)
                    .map(EpochTransitionStore.Change::next)
                    .orElseThrow(() -> e));
        }
    }

    /** Returns the epoch of a final block, or an earlier one if records are missing or corrupt. */
    public long epochOf(long height) {
        return EpochTransitionStore.epochOf(store, height);
    }

    /** Reads a configuration record, which is absent on nodes that started from a snapshot. */
    Optional<LedgerConfig> configRecord(long epoch) {
        Supplier<String> what = () -> "configuration of epoch " + epoch;
        return read(store, ColumnFamily.META, Columns.config(epoch), what, ConfigCodec::decode);
    }

    /** Returns the height of an epoch's last block; empty if the epoch has not ended, or this node lacks its end. */
    public Optional<Long> lastHeightOf(long epoch) {
        return EpochTransitionStore.read(store, epoch + 1).map(EpochTransitionStore.Change::height);
    }

    public Optional<FinalBlock> block(long height) {
        // Read before the transactions: both are pruned atomically, so if the transactions are found, the receipts were
        // too.
        List<Receipt> receipts = receipts(height);
        Optional<StoredBlock> stored = stored(height);
        if (stored.isEmpty()) {
            return Optional.empty();
        }
        try {
            BlockHeader header = HeaderCodec.decode(stored.get().header());
            List<SignedTransaction> transactions = decode(stored.get().body()).stream()
                    .map(EncodedTransaction::transaction)
                    .toList();
            return Optional.of(new FinalBlock(
                    new Block(header, transactions),
                    HeaderCodec.hash(stored.get().header()),
                    receipts,
                    stored.get().certificate()));
        } catch (MalformedException e) {
            throw corrupt("block " + height, e);
        }
    }

    private static List<EncodedTransaction> decode(Bytes body) throws MalformedException {
        return BlockCodec.decodeBody(body, Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    public List<Receipt> receipts(long height) {
        Supplier<String> what = () -> "receipts " + height;
        return read(store, ColumnFamily.RECEIPTS, Columns.height(height), what, ReceiptCodec::decodeAll)
                .orElse(List.of());
    }

    public Optional<Long> heightOf(Hash hash) {
        byte[] height = store.get(ColumnFamily.BLOCK_HASHES, hash.toArray());
        return height == null ? Optional.empty() : Optional.of(Columns.toHeight(height));
    }

    /** Returns the receipt of a final transaction; also empty if the block is pruned concurrently. */
    public Optional<Receipt> receipt(Hash transactionId) {
        return location(transactionId)
                .flatMap(place ->
                        receipts(place.height()).stream().skip(place.index()).findFirst());
    }

    public Optional<SignedTransaction> transaction(Hash transactionId) {
        return location(transactionId)
                .flatMap(place ->
                        transactions(place.height()).map(all -> place.in(all).transaction()));
    }

    Optional<Columns.Location> location(Hash transactionId) {
        Supplier<String> what = () -> "location of transaction " + transactionId;
        return read(store, ColumnFamily.TRANSACTIONS, transactionId.toArray(), what, Columns.Location::decode);
    }

    /**
     * Returns final blocks in order, for a peer. The range ends with a block that has its own certificate, if the limits allow.
     *
     * @param from the first height
     * @param maxBlocks maximum number of blocks before searching for a certificate
     * @param maxBytes soft size limit before searching for a certificate; at least one block is returned
     * @param maxBeyond maximum number of additional blocks to search for a certificate
     * @param limit hard limit on the total bytes; only the first block may exceed it
     */
    public List<StoredBlock> range(long from, int maxBlocks, long maxBytes, int maxBeyond, long limit) {
        List<StoredBlock> found = new ArrayList<>();
        long bytes = 0;
        int maxHeaders = maxBlocks;
        for (long height = from; found.size() < maxHeaders; height++) {
            long at = height;
            Optional<StoredBlock> block = readUnlessCorrupt(() -> stored(at), found.isEmpty());
            if (block.isEmpty() || (!found.isEmpty() && bytes + block.get().size() > limit)) {
                break;
            }
            found.add(block.get());
            bytes += block.get().size();
            boolean enough = found.size() >= maxBlocks || bytes >= maxBytes;
            if (enough && block.get().certificate().size() > 0) {
                break;
            }
            if (enough && maxHeaders == maxBlocks) {
                maxHeaders = found.size() + maxBeyond;
            }
        }
        return found;
    }

    /** Decodes a record. */
    interface Decoder<T> {
        T decode(Bytes record) throws MalformedException;
    }

    /** Reads and decodes a record. Throws CORRUPT, describing the record with {@code what}, if it is corrupt. */
    static <T> Optional<T> read(
            StoreReader store, ColumnFamily column, byte[] key, Supplier<String> what, Decoder<T> decoder) {
        byte[] record = store.get(column, key);
        try {
            return record == null ? Optional.empty() : Optional.of(decoder.decode(Bytes.wrap(record)));
        } catch (MalformedException e) {
            throw corrupt(what.get(), e);
        }
    }

    static StorageException corrupt(String what, Throwable cause) {
        return new StorageException(StorageException.Kind.CORRUPT, "the store's " + what + " cannot be read", cause);
    }
}
