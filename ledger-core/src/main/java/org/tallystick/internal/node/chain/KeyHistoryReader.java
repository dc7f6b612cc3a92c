package org.tallystick.internal.node.chain;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.HistoryMismatchException;
import org.tallystick.api.KeyChange;
import org.tallystick.api.KeyHistory;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.codec.BlockCodec;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.common.index.BlockRanges;
import org.tallystick.internal.execution.KeyWrite;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.node.chain.KeyHistoryStore.IndexRow;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.StorageException;

/**
 * Reads one page of a key's history: one scan of the index, and for each block in the result its header, its body and the pages
 * that have the key. The cost is independent of the chain's length. Used once, by one thread; blocks on disk I/O.
 */
public final class KeyHistoryReader {
    /** A result ends after the value that reaches this size. */
    private static final long MAX_VALUE_BYTES = 1 << 20;

    /** A result ends after the block that brings the bytes read from the store to this size. */
    private static final long MAX_READ_BYTES = 32 << 20;

    private final ChainView view;
    private final ChainReader reader;
    private final HashedKey key;
    private final int limit;
    private final List<KeyChange<Bytes>> changes = new ArrayList<>();
    private Cursor reached; // null until a block has been read
    private long valueBytes;
    private long readBytes;

    /**
     * The point in the chain before which the next page continues.
     *
     * @param position in the block at that height; see {@link KeyWrite#position}
     * @param seen the hash of that block, or of its parent if the position is 0
     */
    private record Cursor(long height, int position, Hash seen) {
        private static final Pattern TEXT = Pattern.compile("([0-9]{1,18})\\.([0-9]{1,9})\\.([0-9a-f]{64})");

        static Cursor before(BlockHeader header, int position) {
            return new Cursor(header.height(), position, position == 0 ? header.parent() : HeaderCodec.hash(header));
        }

        static Cursor parse(String text) {
            Matcher parts = TEXT.matcher(text);
            if (parts.matches()) {
                Cursor cursor = new Cursor(
                        Long.parseLong(parts.group(1)), Integer.parseInt(parts.group(2)), Hash.fromHex(parts.group(3)));
                if (cursor.seenHeight() >= 0) {
                    return cursor;
                }
            }
            throw new IllegalArgumentException("after must be the value of next from the previous page");
        }

        long seenHeight() {
            return position == 0 ? height - 1 : height;
        }

        boolean follows(long writeHeight, KeyWrite write) {
            return writeHeight < height || write.position() < position;
        }

        @Override
        public String toString() {
            return height + "." + position + "." + seen.toHex();
        }
    }

    private KeyHistoryReader(ChainView view, HashedKey key, int limit) {
        this.view = view;
        this.reader = new ChainReader(view.snapshot());
        this.key = key;
        this.limit = limit;
    }

    /** Reads a page with encoded values; see {@link org.tallystick.api.HistoryQuery}. */
    public static KeyHistory<Bytes> read(ChainView view, HashedKey key, Optional<String> after, int limit) {
        return new KeyHistoryReader(view, key, limit).read(after.map(Cursor::parse));
    }

    private KeyHistory<Bytes> read(Optional<Cursor> after) {
        after.ifPresent(this::requireOnChain);
        long head = view.head().height();
        long lowest = KeyHistoryStore.lowest(view.snapshot(), head);
        BlockRanges gaps = KeyHistoryStore.gaps(view.snapshot()).without(0, lowest);
        long highest = after.map(Cursor::seenHeight).orElse(head);
        // The cursor's own block may have no further change, and one more row shows whether another page follows.
        int maxRows = limit + 2;
        List<IndexRow> rows = KeyHistoryStore.find(view.snapshot(), key.hash(), highest, lowest, maxRows);
        boolean hasMore = !addBlocks(rows, after) || (rows.size() == maxRows && reached.seenHeight() >= 0);
        if (after.isEmpty() && !(hasMore && changes.isEmpty())) {
            requireMatchesState(Math.max(lowest, gaps.end()));
        }
        return new KeyHistory<>(
                changes, hasMore ? Optional.of(reached.toString()) : Optional.empty(), lowest, gaps.list());
    }

    private void requireOnChain(Cursor cursor) {
        ChainCursor.Status status = ChainCursor.after(cursor.seenHeight(), cursor.seen())
                .check(view.head().ref(), reader::hash);
        if (status == ChainCursor.Status.AHEAD) {
            throw new LedgerBusyException("it is at block " + view.head().height() + ", and the cursor at block "
                    + cursor.seenHeight() + ", which is lost if this error persists");
        } else if (status == ChainCursor.Status.DIVERGED) {
            throw new HistoryMismatchException("block " + cursor.seenHeight()
                    + " on this node differs from the cursor's; read the history again without a cursor");
        }
    }

    /** Returns whether all changes of the blocks were added. Corruption is reported by the result that would start with it. */
    private boolean addBlocks(List<IndexRow> rows, Optional<Cursor> after) {
        for (IndexRow row : rows) {
            try {
                if (isFull() || (readBytes >= MAX_READ_BYTES && reached != null) || !addBlock(row, after)) {
                    return false;
                }
            } catch (StorageException e) {
                e.requireCorrupt();
                if (changes.isEmpty()) {
                    throw e;
                }
                return false;
            }
        }
        return true;
    }

    private boolean isFull() {
        return changes.size() == limit || valueBytes >= MAX_VALUE_BYTES;
    }

    /** Returns whether all remaining changes of the block were added. */
    private boolean addBlock(IndexRow row, Optional<Cursor> after) {
        BlockHeader header = view.header(row.height());
        Bytes body = null;
        boolean hasPassedKey = false;
        for (int number = row.page(); !hasPassedKey; number++) {
            KeyHistoryPage page = KeyHistoryPage.read(view.snapshot(), row.height(), number);
            readBytes += page.bytes();
            hasPassedKey = page.isLast();
            for (KeyWrite write : page.writes()) {
                int order = write.key().compareTo(key.hash());
                hasPassedKey |= order > 0;
                if (order == 0 && (after.isEmpty() || after.get().follows(row.height(), write))) {
                    if (isFull()) {
                        return false;
                    }
                    body = body == null ? readBody(row.height()) : body;
                    changes.add(changeOf(withValue(write), header, body));
                    valueBytes += write.value().map(Bytes::size).orElse(0);
                    reached = Cursor.before(header, write.position());
                }
            }
        }
        reached = Cursor.before(header, 0);
        return true;
    }

    private KeyWrite withValue(KeyWrite write) {
        return KeyWrite.isWrittenOnce(key.key())
                ? new KeyWrite(write.key(), Optional.ofNullable(view.state(key)), write.position())
                : write;
    }

    private Bytes readBody(long height) {
        byte[] body = view.snapshot().get(ColumnFamily.BODIES, Columns.height(height));
        if (body == null) {
            throw ChainReader.corrupt("block " + height, null);
        }
        readBytes += body.length;
        return Bytes.wrap(body);
    }

    private static KeyChange<Bytes> changeOf(KeyWrite write, BlockHeader header, Bytes body) {
        Instant time = Instant.ofEpochMilli(header.timestamp());
        if (write.position() == header.transactionCount()) {
            return new KeyChange<>(
                    write.value(), originOf(header), Optional.empty(), Optional.empty(), header.height(), time);
        }
        try {
            EncodedTransaction transaction = BlockCodec.decodeTransaction(body, write.position());
            return new KeyChange<>(
                    write.value(),
                    KeyChange.Origin.TRANSACTION,
                    Optional.of(transaction.id()),
                    Optional.of(transaction.transaction().body().sender()),
                    header.height(),
                    time);
        } catch (MalformedException e) {
            throw ChainReader.corrupt("block " + header.height(), e);
        }
    }

    private static KeyChange.Origin originOf(BlockHeader header) {
        if (header.height() == 0) {
            return KeyChange.Origin.GENESIS;
        }
        return RecoveryBlock.isRecovery(header) ? KeyChange.Origin.RECOVERY : KeyChange.Origin.BLOCK;
    }

    /** Lost index rows must not look like a shorter history. */
    private void requireMatchesState(long completeFrom) {
        Optional<Bytes> newest =
                changes.isEmpty() ? Optional.empty() : changes.get(0).value();
        boolean isKnown =
                completeFrom <= (changes.isEmpty() ? 0 : changes.get(0).height());
        if (isKnown && !newest.equals(Optional.ofNullable(view.state(key)))) {
            throw ChainReader.corrupt("history of key " + key.hash(), null);
        }
    }
}
