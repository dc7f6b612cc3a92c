package org.tallystick.internal.block;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.internal.block.BlockSpaceScheduler.Resources;
import org.tallystick.internal.codec.BlockCodec;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.execution.AccountValidator.Violation;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.ContractResolver;
import org.tallystick.internal.execution.Execution;
import org.tallystick.internal.mempool.Mempool;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.model.PublicKey;
import org.tallystick.model.ValidatorSet;

/**
 * Builds new blocks from the mempool. Not thread-safe.
 *
 * @param onExcluded receives transactions that this node cannot execute or that are unpaid, with the reason
 * @param keys this node's voting keys
 * @param nanoTime the node's clock
 * @param intervalMillis the engine's fixed block interval, or 0
 */
public record BlockBuilder(
        Hash chainId,
        ContractResolver contracts,
        Mempool mempool,
        BiConsumer<Hash, Violation> onExcluded,
        NodeId self,
        Set<PublicKey> keys,
        LongSupplier nanoTime,
        ToIntFunction<Parameters> intervalMillis) {
    /** Number of blocks' worth of candidates to consider, since some are already in non-final ancestors. */
    private static final int LOOK_AHEAD = 4;

    private static final long MAX_DRY_RUN_MS = 20;

    /**
     * Under contention, a payer may use one full block more than the others per this interval. Without this limit it would fill
     * all remaining block space, and each of their calls would wait for several full blocks.
     */
    private static final double MS_PER_BLOCK_OF_LEAD = 2_000;

    /** The time since the parent counts in full up to this many milliseconds, or up to the engine's fixed interval. */
    private static final long QUICK_BLOCK_MS = 60;

    /**
     * Weight of each additional millisecond. At full weight, a slow block on CPU-starved nodes would make the next block larger
     * and therefore even slower.
     */
    private static final double SLOW_WEIGHT = 1.0 / 32;

    /** Minimum lead as a fraction of a block, so that fast blocks still amortise their fixed cost. */
    private static final double MIN_LEAD = 1.0 / 128;

    private static final double UNLIMITED_LEAD = Double.POSITIVE_INFINITY;

    public BlockBuilder {
        keys = Set.copyOf(keys);
    }

    /**
     * Builds a block on the given parent.
     *
     * @param now current time in milliseconds; used as the timestamp if it is later than the parent's
     * @return empty if there are no transactions and no empty block was requested, or if this node is not a validator for the
     *     block
     */
    public Optional<BlockState> build(BlockState parent, long now, Bytes engineFields, boolean evenIfEmpty) {
        LedgerConfig config = parent.epochInfo().config();
        Optional<PublicKey> proposer = proposer(config.validators());
        if (proposer.isEmpty()) {
            return Optional.empty();
        }
        long timestamp = Math.max(now, parent.header().timestamp() + 1);
        Execution execution = new Execution(contracts.executing(parent), parent, timestamp);
        List<List<EncodedTransaction>> byPayer =
                mempool.candidates(LOOK_AHEAD * config.parameters().maxBlockTransactions());
        double lead =
                leadAfter(timestamp - parent.header().timestamp(), intervalMillis.applyAsInt(config.parameters()));
        List<EncodedTransaction> picked = selectTransactions(
                execution,
                config.parameters(),
                config.parameters().viewTimeoutMs() / 2, // must fit the view timeout, including re-execution
                byPayer,
                byPayer.size() > 1 || mempool.isContended() ? lead : UNLIMITED_LEAD);
        if (picked.isEmpty() && !evenIfEmpty) {
            return Optional.empty();
        }
        BlockState.Executed executed = execution.finish();
        BlockHeader header = new BlockHeader(
                chainId,
                parent.height() + 1,
                parent.hash(),
                timestamp,
                proposer.get(),
                picked.size(),
                BlockCodec.transactionRoot(picked),
                executed.receipts().root(),
                executed.tree().root(),
                parent.history().root(),
                parent.header().nextConfigHash(),
                parent.configHashOf(executed.epochInfo()),
                engineFields);
        return Optional.of(new BlockState(
                parent, header, HeaderCodec.hash(header), BlockCodec.encodeBody(picked), picked, executed));
    }

    /** Returns the fraction of a block by which one payer may exceed the others, given the time since the parent. */
    static double leadAfter(long millis, int intervalMillis) {
        long inFull = Math.max(QUICK_BLOCK_MS, intervalMillis);
        double counted = millis <= inFull ? millis : inFull + (millis - inFull) * SLOW_WEIGHT;
        return Math.max(MIN_LEAD, counted / MS_PER_BLOCK_OF_LEAD);
    }

    private Optional<PublicKey> proposer(ValidatorSet validators) {
        OptionalInt index = validators.indexOf(self);
        return index.isEmpty()
                ? Optional.empty()
                : Optional.of(validators.get(index.getAsInt()).key()).filter(keys::contains);
    }

    /** Dry-runs transactions for a short time, to exclude those that fail with an Error on this node. */
    public void dryRun(BlockState parent, long now, List<List<EncodedTransaction>> lanes) {
        if (contracts.missingAfter(parent).isPresent()) {
            return;
        }
        Execution execution = new Execution(
                contracts.executing(parent),
                parent,
                Math.max(now, parent.header().timestamp() + 1));
        selectTransactions(execution, parent.epochInfo().config().parameters(), MAX_DRY_RUN_MS, lanes, UNLIMITED_LEAD);
    }

    /** Executes the transactions that fit and excludes those that this node cannot execute. The first has no time limit. */
    private List<EncodedTransaction> selectTransactions(
            Execution execution,
            Parameters parameters,
            long millis,
            List<List<EncodedTransaction>> byPayer,
            double maxLead) {
        Resources limit = new Resources(
                parameters.maxBlockTransactions(),
                parameters.maxBlockBytes(),
                execution.unitLimit(),
                execution.stepLimit(),
                millis * 1_000_000);
        BlockSpaceScheduler shares = new BlockSpaceScheduler(byPayer, limit, maxLead);
        List<EncodedTransaction> picked = new ArrayList<>();
        long startedAt = nanoTime.getAsLong();
        long now = startedAt;
        boolean started = false;
        long bytes = 0;
        for (EncodedTransaction transaction = shares.next(); transaction != null; transaction = shares.next()) {
            if (picked.size() == limit.transactions() || (started && now - startedAt > limit.nanos())) {
                break;
            }
            if (bytes + transaction.size() > limit.bytes()) {
                shares.skipPayer();
                continue;
            }
            long unitsBefore = execution.unitsUsed();
            long stepsBefore = execution.stepsUsed();
            long before = now;
            Violation violation = execution.add(transaction).orElse(null);
            now = nanoTime.getAsLong();
            if (violation == null) {
                picked.add(transaction);
                bytes += transaction.size();
                started = true;
                shares.charge(new Resources(
                        1,
                        transaction.size(),
                        execution.unitsUsed() - unitsBefore,
                        execution.stepsUsed() - stepsBefore,
                        now - before));
            } else if (violation instanceof Violation.BlockFull) {
                break;
            } else if (!(violation instanceof Violation.SequenceUsed)) { // SequenceUsed: already in a non-final block
                if (violation instanceof Violation.ContractError
                        || violation instanceof Violation.OverQuota
                        || violation instanceof Violation.Unpaid) {
                    onExcluded.accept(transaction.id(), violation);
                    started = true;
                }
                shares.charge(new Resources(0, 0, 0, 0, now - before));
            }
        }
        return picked;
    }
}
