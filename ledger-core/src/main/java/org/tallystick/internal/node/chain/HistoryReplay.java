package org.tallystick.internal.node.chain;

import org.tallystick.api.Retention;
import org.tallystick.internal.common.index.BlockRanges;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.KeyWrite;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.LedgerException;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.WriteBatch;

/**
 * Fills the gaps of the key history by executing the stored blocks again, from the genesis and on a {@linkplain ScratchStore second
 * state}. Each step is durable and of bounded size, and a new instance continues where the last one stopped. Used by one thread at a
 * time, while the node extends its chain; blocks on disk I/O.
 */
public final class HistoryReplay {
    private static final int MAX_BLOCKS_PER_STEP = 64;
    private static final long CACHE_BYTES = 8 << 20;

    /** The estimated heap for one write without its value. */
    private static final int WRITE_OVERHEAD = 1 << 10;

    /** Executes a stored block that is not a recovery. */
    @FunctionalInterface
    public interface BlockExecutor {
        /** Returns the state after the block; throws unless the result matches its header. */
        BlockState execute(BlockState parent, BlockHeader header, Bytes body);
    }

    private final FinalChain chain;
    private final LedgerStore store;
    private final Genesis genesis;
    private final FinalChain replayed;

    public HistoryReplay(FinalChain chain, LedgerStore store, Genesis genesis) {
        this.chain = chain;
        this.store = store;
        this.genesis = genesis;
        ScratchStore scratch = new ScratchStore(store);
        if (!scratch.hasHead()) {
            scratch.delete();
        }
        this.replayed = FinalChain.open(scratch, genesis, Retention.ALL_BLOCKS);
        replayed.limitCaches(CACHE_BYTES);
    }

    /** Deletes the second state of a replay, if there is one. The history that it has written stays. */
    public static void discard(LedgerStore store) {
        new ScratchStore(store).delete();
    }

    /** Returns the last block that has been executed again. */
    public BlockState head() {
        return replayed.head();
    }

    /** Executes the next blocks, and stores the history of those that lack it. */
    public void step(BlockExecutor executor) {
        BlockRanges missing = chain.missingKeyHistory();
        WriteBatch batch = new WriteBatch();
        if (missing.contains(0)) {
            KeyHistoryStore.put(batch, 0, KeyWrite.allOf(GenesisState.changes(genesis), 0));
        }
        BlockState block = head();
        long last = Math.min(missing.end() - 1, block.height() + MAX_BLOCKS_PER_STEP);
        long bytes = 0;
        Bytes recovery = Bytes.EMPTY; // its certificate; a recovery ends a step
        while (block.height() < last && bytes < Backup.BYTES_PER_BATCH && recovery.size() == 0) {
            long height = block.height() + 1;
            BlockHeader header = chain.reader().header(height).orElseThrow(() -> missingBlock(height));
            if (RecoveryBlock.isRecovery(header)) {
                recovery = chain.reader().certificate(height);
                block = recover(block, header, recovery);
            } else {
                block = executor.execute(block, header, body(height));
            }
            if (missing.contains(height)) {
                KeyHistoryStore.put(batch, height, block.writes());
            }
            bytes += sizeOf(block);
        }
        commit(batch, missing, block.height() + 1);
        if (block.height() > head().height()) {
            replayed.extend(block, recovery); // second, so that a crash repeats the step
        }
    }

    private void commit(WriteBatch batch, BlockRanges missing, long end) {
        if (batch.changes().isEmpty()) {
            return;
        }
        long recordedFrom =
                missing.containing(0).map(unrecorded -> unrecorded.to() + 1).orElse(0L);
        new RebuiltHistory(
                        end, Math.max(recordedFrom, RebuiltHistory.read(store).recordedFrom()))
                .put(batch);
        chain.commitKeyHistory(batch);
    }

    private Bytes body(long height) {
        byte[] body = store.get(ColumnFamily.BODIES, Columns.height(height));
        if (body == null) {
            throw missingBlock(height);
        }
        return Bytes.wrap(body);
    }

    private static BlockState recover(BlockState parent, BlockHeader header, Bytes certificate) {
        return RecoveryBlock.read(certificate)
                .map(recovery -> RecoveryBlock.buildOn(parent, recovery.statement()))
                .filter(block -> block.header().equals(header))
                .orElseThrow(() -> missingBlock(header.height()));
    }

    private static long sizeOf(BlockState block) {
        return block.body().size()
                + block.encodedReceipts().size()
                + block.writes().stream()
                        .mapToLong(write -> WRITE_OVERHEAD + KeyHistoryPage.sizeOf(write))
                        .sum()
                + block.changes().values().stream()
                        .mapToLong(value ->
                                WRITE_OVERHEAD + value.orElse(Bytes.EMPTY).size())
                        .sum();
    }

    private static LedgerException missingBlock(long height) {
        return new LedgerException("the key history cannot be rebuilt, since block " + height
                + " is missing or corrupt; unless it was pruned, run `tallystick store repair` first");
    }
}
