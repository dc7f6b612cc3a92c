package org.tallystick.internal.node.chain;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.api.AsOf;
import org.tallystick.api.HistoryUnavailableException;
import org.tallystick.internal.common.index.BlockRanges;
import org.tallystick.internal.execution.KeyWrite;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.node.chain.KeyHistoryStore.IndexRow;
import org.tallystick.model.Bytes;

/**
 * Reads the value of a key after a final block. A missing write is evidence only within a run of blocks whose history is complete,
 * so each result rests on such a run: from a write up to the block, or from the block up to the current state.
 *
 * <p>It takes at most two seeks in the index, and a binary search of the headers for a time. Used once, by one thread; blocks on
 * disk I/O.
 */
public final class AsOfReader {
    /** A seek reads one page, unless other keys were chosen to have the same prefix in the index. */
    private static final int MAX_PAGES = 1_000;

    private final ChainView view;
    private final HashedKey key;
    private final AsOf asOf;
    private final long head;
    private final BlockRanges unexecuted; // may lack headers
    private final BlockRanges gaps;
    private int pages;

    private AsOfReader(ChainView view, HashedKey key, AsOf asOf) {
        this.view = view;
        this.key = key;
        this.asOf = asOf;
        this.head = view.head().height();
        this.unexecuted = Columns.unexecuted(view.snapshot())
                .without(0, RebuiltHistory.read(view.snapshot()).end());
        this.gaps = KeyHistoryStore.gaps(view.snapshot());
    }

    /**
     * Returns the encoded value; empty if the key had none.
     *
     * @throws HistoryUnavailableException if this view cannot decide it
     */
    public static Optional<Bytes> read(ChainView view, HashedKey key, AsOf asOf) {
        requireFinal(asOf, view.head().height(), view.head().ref().timestamp());
        AsOfReader reader = new AsOfReader(view, key, asOf);
        return asOf.height()
                .or(() -> reader.heightAt(asOf.time().orElseThrow().toEpochMilli()))
                .flatMap(reader::valueAfter);
    }

    /** Timestamps increase strictly, so the head's own is final. A later time is not, even if it is past: a block may still get it. */
    public static void requireFinal(AsOf asOf, long head, Instant headTime) {
        if (asOf.height().orElse(head) > head || asOf.time().orElse(headTime).isAfter(headTime)) {
            throw new HistoryUnavailableException(
                    asOf + " is not final yet: the last final block is " + head + ", at " + headTime
                            + "; read as of that block, or retry after a later one",
                    /* isNotFinalYet= */ true);
        }
    }

    /** Returns the last block at or before a final time; empty if the time is before the genesis. */
    private Optional<Long> heightAt(long time) {
        if (time < timeOf(0)) {
            return Optional.empty();
        }
        // Headers may be missing below this height, and no value is decidable there.
        long low = unexecuted.roundUp(
                Math.max(0, Columns.Retained.read(view.snapshot()).boundary() - 1));
        if (time < timeOf(low)) {
            throw lacksHistory();
        }
        // Of the blocks that a snapshot has skipped, only the last is sure to have a header. It stands for them all.
        long high = head;
        while (low < high) {
            long middle = (low + high + 1) >>> 1;
            if (timeOf(unexecuted.roundUp(middle)) <= time) {
                low = unexecuted.roundUp(middle);
            } else {
                high = middle - 1;
            }
        }
        if (timeOf(low) < time && unexecuted.roundUp(low + 1) > low + 1) {
            throw lacksHistory();
        }
        return Optional.of(low);
    }

    private long timeOf(long height) {
        return view.header(height).timestamp();
    }

    private Optional<Bytes> valueAfter(long height) {
        if (view.nextWithState(height) == height) {
            return Optional.ofNullable(view.stateAt(height).get(key));
        }
        long lowest = KeyHistoryStore.lowest(view.snapshot(), head);
        long runStart = Math.max(lowest, gaps.without(height + 1, head + 1).end());
        Optional<KeyWrite> write = newestWrite(runStart, height);
        boolean isDecided = write.isPresent() || runStart == 0;
        Optional<Bytes> written = write.flatMap(this::valueOf);

        boolean isCompleteSince = Math.max(lowest, gaps.end()) <= height + 1;
        if (isCompleteSince && newestWrite(height + 1, head).isEmpty()) {
            Optional<Bytes> current = Optional.ofNullable(view.state(key));
            if (isDecided && !written.equals(current)) { // an index row is lost
                throw ChainReader.corrupt("history of key " + key.hash(), null);
            }
            return current;
        } else if (isDecided) {
            return written;
        }
        throw lacksHistory();
    }

    private Optional<Bytes> valueOf(KeyWrite write) {
        return KeyWrite.isWrittenOnce(key.key()) ? Optional.ofNullable(view.state(key)) : write.value();
    }

    /** Returns the key's last write in a range of blocks, both ends included. */
    private Optional<KeyWrite> newestWrite(long from, long to) {
        List<IndexRow> rows = KeyHistoryStore.find(view.snapshot(), key.hash(), to, from, 1);
        while (!rows.isEmpty()) {
            Optional<KeyWrite> write = newestWriteIn(rows.get(0));
            if (write.isPresent()) {
                return write;
            }
            rows = KeyHistoryStore.find(view.snapshot(), key.hash(), rows.get(0).height() - 1, from, 1);
        }
        return Optional.empty();
    }

    private Optional<KeyWrite> newestWriteIn(IndexRow row) {
        for (int number = row.page(); pages++ < MAX_PAGES; number++) {
            KeyHistoryPage page = KeyHistoryPage.read(view.snapshot(), row.height(), number);
            Optional<KeyWrite> first = page.writes().stream()
                    .filter(write -> write.key().compareTo(key.hash()) >= 0)
                    .findFirst();
            if (first.isPresent() || page.isLast()) {
                return first.filter(write -> write.key().equals(key.hash()));
            }
        }
        throw new HistoryUnavailableException(
                "the value as of " + asOf + " is unknown: too many writes of other keys share this key's entries in"
                        + " the index; use a node that retains historical state",
                /* isNotFinalYet= */ false);
    }

    private HistoryUnavailableException lacksHistory() {
        long completeFrom = Math.max(KeyHistoryStore.lowest(view.snapshot(), head), gaps.end());
        return new HistoryUnavailableException(
                "the value as of " + asOf + " is unknown: this node's key history is complete only from block "
                        + completeFrom + "; use a node that has executed all blocks or, if this one retains them, run"
                        + " `tallystick store rebuild-history` (LedgerOperations.rebuildHistory)",
                /* isNotFinalYet= */ false);
    }
}
