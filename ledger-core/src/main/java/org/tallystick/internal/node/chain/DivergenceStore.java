package org.tallystick.internal.node.chain;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.api.DivergenceEvidence;
import org.tallystick.api.DivergenceEvidence.Summary;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.codec.ReceiptCodec;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.Receipt;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StoreReader;
import org.tallystick.spi.storage.WriteBatch;

/**
 * Persists this node's own results of the final blocks that it could not reproduce, in one row each, until its operator
 * acknowledges them. Thread-safe; all changes are durable on return.
 */
public final class DivergenceStore {
    /** The prefix of the META keys, which end with the height. */
    static final Bytes PREFIX = Bytes.utf8("divergence");

    private static final int MAX_WARNINGS = 4;

    /** Beyond this total, a row has no receipts, and is about as small as the header that every block leaves. */
    private static final int MAX_BYTES = 32 << 20;

    private static final int MAX_TEXT = 4_000;

    private final LedgerStore store;
    private long storedBytes; // guarded by this
    private volatile List<Summary> warnings = List.of();

    public DivergenceStore(LedgerStore store) {
        this.store = store;
        load();
    }

    private synchronized void load() {
        List<Summary> found = new ArrayList<>();
        storedBytes = 0;
        scan(Long.MAX_VALUE, (key, row) -> {
            count(found, decode(row).summary(), row);
            return true;
        });
        warnings = List.copyOf(found);
    }

    private void count(List<Summary> listed, Summary block, byte[] row) {
        storedBytes += row.length;
        listed.add(block);
        if (listed.size() > MAX_WARNINGS) {
            listed.remove(1); // the first one shows since when the state is unverified
        }
    }

    /** Returns the first block and the latest three. Never blocks. */
    public List<Summary> warnings() {
        return warnings;
    }

    /** Stores a result, unless there is one for that block already. */
    public synchronized void record(DivergenceEvidence evidence) {
        byte[] key = key(evidence.height());
        if (store.get(ColumnFamily.META, key) == null) {
            byte[] row = encode(evidence, MAX_BYTES - storedBytes);
            store.commit(new WriteBatch().put(ColumnFamily.META, key, row));
            List<Summary> listed = new ArrayList<>(warnings);
            count(listed, decode(row).summary(), row);
            warnings = List.copyOf(listed);
        }
    }

    /** Deletes the record of a timeout, because the block has been reproduced with more time. A different result stays. */
    public synchronized void withdraw(long height) {
        byte[] row = store.get(ColumnFamily.META, key(height));
        if (row != null && decode(row).stateRoot().isEmpty()) {
            store.commit(new WriteBatch().delete(ColumnFamily.META, key(height)));
            load();
        }
    }

    /** Returns all results, lowest block first. */
    public List<DivergenceEvidence> evidence() {
        List<DivergenceEvidence> all = new ArrayList<>();
        scan(Long.MAX_VALUE, (key, row) -> all.add(decode(row)));
        return List.copyOf(all);
    }

    /** Deletes the results up to and including a height. */
    public synchronized void acknowledge(long height) {
        WriteBatch batch = new WriteBatch();
        scan(height, (key, row) -> {
            batch.delete(ColumnFamily.META, key);
            return true;
        });
        store.commit(batch);
        load();
    }

    private void scan(long lastHeight, StoreReader.Visitor visitor) {
        byte[] end = key(lastHeight == Long.MAX_VALUE ? lastHeight : Math.max(0, lastHeight + 1));
        store.scan(ColumnFamily.META, key(0), end, visitor);
    }

    private static byte[] key(long height) {
        return new CanonicalWriter(32).raw(PREFIX).u64(height).toArray();
    }

    private static byte[] encode(DivergenceEvidence evidence, long maxBytes) {
        CanonicalWriter out = new CanonicalWriter(1_024)
                .bytes32(HeaderCodec.encode(evidence.certified()))
                .bytes32(encodeText(evidence.summary().difference()))
                .bytes32(encodeText(evidence.summary().suspects()))
                .hash(evidence.stateRoot().orElse(Hash.ZERO));
        for (Receipt receipt : evidence.receipts()) {
            Bytes encoded = ReceiptCodec.encode(receipt);
            if (out.size() + encoded.size() > maxBytes) {
                break;
            }
            out.bytes32(encoded);
        }
        return out.toArray();
    }

    /** The text can quote a contract's error, so it has any length, and need not be valid Unicode. */
    private static Bytes encodeText(String text) {
        return Bytes.wrap(text.substring(0, Math.min(text.length(), MAX_TEXT)).getBytes(StandardCharsets.UTF_8));
    }

    private static DivergenceEvidence decode(byte[] row) {
        try {
            CanonicalReader in = new CanonicalReader(row);
            BlockHeader header = HeaderCodec.decode(in.bytes32("header", row.length));
            String difference = new String(in.bytes32("difference", row.length).toArray(), StandardCharsets.UTF_8);
            String suspects = new String(in.bytes32("suspects", row.length).toArray(), StandardCharsets.UTF_8);
            Optional<Hash> stateRoot = Optional.of(in.hash("state root")).filter(root -> !root.equals(Hash.ZERO));
            List<Receipt> receipts = new ArrayList<>();
            while (in.remaining() > 0) {
                receipts.add(ReceiptCodec.decode(in.bytes32("receipt", row.length)));
            }
            return new DivergenceEvidence(
                    new Summary(header.height(), difference, suspects), header, stateRoot, receipts);
        } catch (MalformedException e) {
            throw ChainReader.corrupt("evidence of a divergence", e);
        }
    }
}
