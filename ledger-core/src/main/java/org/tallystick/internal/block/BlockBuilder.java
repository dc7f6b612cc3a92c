package org.tallystick.internal.block;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.tallystick.api.Health.QuarantinedCall;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.internal.block.BlockSpaceScheduler.Resources;
import org.tallystick.internal.codec.BlockCodec;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.execution.AccountValidator.Violation;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.CallWatchdog;
import org.tallystick.internal.execution.ContractResolver;
import org.tallystick.internal.execution.ContractSet;
import org.tallystick.internal.execution.Execution;
import org.tallystick.internal.execution.ExecutionTrace;
import org.tallystick.internal.limiter.CallTimer;
import org.tallystick.internal.mempool.Mempool;
import org.tallystick.model.AccountId;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.model.PublicKey;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.consensus.Effect;

/**
 * Builds new blocks from the mempool. Not thread-safe.
 *
 * @param disputes restricts a block after failed proposals, and receives transactions that this node cannot include
 * @param keys this node's voting keys
 * @param nanoTime the node's clock
 * @param intervalMillis the engine's fixed block interval, or 0
 * @param sizeLimit applies only without a fixed interval; with one, blocks compete and do not time out
 */
public record BlockBuilder(
        Hash chainId,
        ContractResolver contracts,
        Mempool mempool,
        DisputeResolver disputes,
        CallWatchdog watchdog,
        NodeId self,
        Set<PublicKey> keys,
        LongSupplier nanoTime,
        ToIntFunction<Parameters> intervalMillis,
        BlockSizeLimit sizeLimit) {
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

    /**
     * One attempt to fill a block. It runs under the watchdog, and changes nothing outside this record.
     *
     * @param admitted the application contracts that each transaction may reach
     * @param exclusions the actions that drop the transactions which could not be included
     */
    private record Draft(
            Execution execution,
            ExecutionTrace trace,
            BiPredicate<EncodedTransaction, ContractId> admitted,
            List<EncodedTransaction> picked,
            List<Runnable> exclusions) {
        Optional<Violation> add(EncodedTransaction transaction, Predicate<ContractId> hasTime) {
            return trace.add(execution, transaction, hasTime.and(contract -> admitted.test(transaction, contract)));
        }
    }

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
        return build(parent, now, new Effect.Build(0, parent.hash(), engineFields, evenIfEmpty));
    }

    Optional<BlockState> build(BlockState parent, long now, Effect.Build wanted) {
        boolean evenIfEmpty = wanted.evenIfEmpty();
        LedgerConfig config = parent.epochInfo().config();
        Optional<PublicKey> proposer = proposer(config.validators());
        if (proposer.isEmpty()) {
            return Optional.empty();
        }
        sizeLimit.update(parent.height(), parent::hashAt);
        long timestamp = Math.max(now, parent.header().timestamp() + 1);
        List<List<EncodedTransaction>> byPayer =
                wanted.omitsTransactions() ? List.of() : candidates(config.parameters());
        double lead =
                leadAfter(timestamp - parent.header().timestamp(), intervalMillis.applyAsInt(config.parameters()));
        Draft draft = fill(
                parent,
                timestamp,
                byPayer,
                disputes.filtersFor(parent, evenIfEmpty, id -> mempool.find(id).isPresent()),
                (attempt, candidates) -> selectTransactions(
                        attempt,
                        config.parameters(),
                        BlockTimeBudget.forBlock(config.parameters().viewTimeoutMs()),
                        candidates,
                        byPayer.size() > 1 || mempool.isContended() ? lead : UNLIMITED_LEAD));
        List<EncodedTransaction> picked = draft.picked();
        if (picked.isEmpty() && !evenIfEmpty) {
            if (!watchdog.throttled().isEmpty() || !watchdog.suspended().isEmpty()) {
                disputes.onAllDeferred();
            }
            return Optional.empty();
        }
        BlockState.Executed executed = draft.execution().finish();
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
                wanted.engineFields());
        Hash hash = HeaderCodec.hash(header);
        disputes.executed(parent, header, hash, draft.trace(), /* isRejected= */ false);
        Bytes body = BlockCodec.encodeBody(picked);
        if (intervalMillis.applyAsInt(config.parameters()) == 0) {
            sizeLimit.onBuilt(header.height(), hash, body.size());
        }
        return Optional.of(new BlockState(parent, header, hash, body, picked, executed));
    }

    private List<List<EncodedTransaction>> candidates(Parameters parameters) {
        int max = LOOK_AHEAD * parameters.maxBlockTransactions();
        CallTimeShares timeShares = disputes.timeShares();
        return timeShares.isContended()
                ? timeShares.order(mempool.candidates(Integer.MAX_VALUE), parameters, max)
                : mempool.candidates(max);
    }

    /**
     * Applies the first filter that yields a transaction. After a timeout it starts again, and postpones the remaining calls of
     * that contract; after a second one, those of all application contracts; after a third, also the completed ones. If the
     * very first call times out, the others get one more attempt under the reduced limit.
     */
    private Draft fill(
            BlockState parent,
            long timestamp,
            List<List<EncodedTransaction>> byPayer,
            List<BlockFilter> allFilters,
            BiConsumer<Draft, List<List<EncodedTransaction>>> select) {
        Set<AccountId> demoted = disputes.quarantine().demotedSenders();
        Deque<BlockFilter> filters = new ArrayDeque<>(allFilters);
        BiPredicate<EncodedTransaction, ContractId> timely = (transaction, contract) -> true;
        Set<ContractId> throttled = watchdog.throttled();
        boolean hasRetried = false;
        int timeouts = 0;
        while (true) {
            BlockFilter filter = filters.element();
            Draft draft = attempt(
                    parent,
                    timestamp,
                    throttled,
                    timely.and((transaction, contract) -> filter.contracts().test(contract)),
                    empty -> select.accept(empty, filter.apply(byPayer, demoted, timestamp)));
            if (draft.trace().timer().isExpired() && draft.picked().isEmpty() && !hasRetried) {
                throttled = watchdog.throttled();
                hasRetried = true;
            } else if (draft.trace().timer().isExpired()) {
                List<ContractId> slow = draft.trace().timer().contracts();
                Set<Hash> completed =
                        draft.picked().stream().map(EncodedTransaction::id).collect(Collectors.toSet());
                timely = switch (++timeouts) {
                    case 1 ->
                        (transaction, contract) -> !slow.contains(contract) || completed.contains(transaction.id());
                    case 2 -> (transaction, contract) -> completed.contains(transaction.id());
                    default -> (transaction, contract) -> false;
                };
            } else if (draft.picked().isEmpty() && filters.size() > 1) {
                filters.remove();
            } else {
                return draft;
            }
        }
    }

    /** Fills a draft under the deadline, then drops the transactions that failed. A draft whose timer expired is unusable. */
    private Draft attempt(
            BlockState parent,
            long timestamp,
            Set<ContractId> throttled,
            BiPredicate<EncodedTransaction, ContractId> admitted,
            Consumer<Draft> select) {
        ContractSet active = contracts.executing(parent);
        Parameters parameters = parent.epochInfo().config().parameters();
        CallQuarantine quarantine = disputes.quarantine();
        ExecutionTrace trace = new ExecutionTrace(watchdog.leaderTimer(active, parameters, throttled));
        Draft draft = new Draft(
                new Execution(active, parent, timestamp),
                trace,
                admitted.and((transaction, contract) ->
                        !throttled.contains(contract) || !quarantine.isSlow(transaction.id(), contract)),
                new ArrayList<>(),
                new ArrayList<>());
        Optional<Draft> filled = watchdog.run(active, trace.timer(), () -> {
            select.accept(draft);
            return draft;
        });
        if (filled.isEmpty() && trace.timer().isStoppedBy(CallTimer.Stop.CALL_TIMEOUT)) {
            trace.recordTimeout();
            disputes.timeShares().record(trace, parameters);
            QuarantinedCall call = trace.describe(trace.size() - 1, QuarantinedCall.Cause.TIMEOUT);
            ContractId contract = call.contracts().get(0);
            quarantine.markSlow(call.transaction(), contract);
            if (!throttled.contains(contract)) { // only the full limit justifies a quarantine
                quarantine.add(call, call.reason());
                watchdog.throttle(contract, parameters);
            }
        }
        draft.exclusions().forEach(Runnable::run);
        return draft;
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

    /** Dry-runs transactions for a short time, to exclude those that fail with an Error or time out on this node. */
    public void dryRun(BlockState parent, long now, List<List<EncodedTransaction>> lanes) {
        if (contracts.missingAfter(parent).isPresent()) {
            return;
        }
        attempt(
                parent,
                Math.max(now, parent.header().timestamp() + 1),
                watchdog.throttled(),
                (transaction, contract) -> true,
                draft -> selectTransactions(
                        draft,
                        parent.epochInfo().config().parameters(),
                        BlockTimeBudget.fixed(MAX_DRY_RUN_MS),
                        lanes,
                        UNLIMITED_LEAD));
    }

    /** Executes the transactions that fit and excludes those that this node cannot execute. Tries at least one. */
    private void selectTransactions(
            Draft draft,
            Parameters parameters,
            BlockTimeBudget budget,
            List<List<EncodedTransaction>> byPayer,
            double maxLead) {
        Execution execution = draft.execution();
        Resources limit = new Resources(
                parameters.maxBlockTransactions(),
                parameters.maxBlockBytes(),
                execution.unitLimit(),
                execution.stepLimit(),
                budget.nanos());
        BlockSpaceScheduler shares = new BlockSpaceScheduler(byPayer, limit, maxLead);
        List<EncodedTransaction> picked = draft.picked();
        long now = nanoTime.getAsLong();
        boolean started = false;
        long bytes = 0;
        long smallBytes = 0;
        for (EncodedTransaction transaction = shares.next(); transaction != null; transaction = shares.next()) {
            if (picked.size() == limit.transactions() || (started && !budget.tryContinue())) {
                break;
            }
            if (!sizeLimit.admits(transaction.isLarge(), bytes, smallBytes)) {
                continue;
            }
            if (bytes + transaction.size() > limit.bytes()) {
                shares.skipPayer();
                continue;
            }
            long unitsBefore = execution.unitsUsed();
            long stepsBefore = execution.stepsUsed();
            long before = now;
            Violation violation = draft.add(transaction, budget::admits).orElse(null);
            now = nanoTime.getAsLong();
            budget.charge(draft.trace().timer().contracts(), now - before);
            if (violation == null) {
                picked.add(transaction);
                bytes += transaction.size();
                smallBytes += transaction.isLarge() ? 0 : transaction.size();
                started = true;
                shares.charge(new Resources(
                        1,
                        transaction.size(),
                        execution.unitsUsed() - unitsBefore,
                        execution.stepsUsed() - stepsBefore,
                        now - before));
            } else {
                started |= leaveOut(draft, transaction, violation);
                if (violation instanceof Violation.BlockFull) {
                    break;
                } else if (!(violation instanceof Violation.SequenceUsed)) { // already in a non-final block
                    shares.charge(new Resources(0, 0, 0, 0, now - before));
                }
            }
        }
    }

    /** Removes the last transaction from a draft. Returns whether it is also dropped from the mempool. */
    private boolean leaveOut(Draft draft, EncodedTransaction transaction, Violation violation) {
        ExecutionTrace trace = draft.trace();
        boolean hasFailed = violation instanceof Violation.ContractError
                && !trace.timer().isStoppedBy(CallTimer.Stop.SKIPPED)
                && !trace.timer().isStoppedBy(CallTimer.Stop.SUSPENDED);
        boolean isDropped =
                hasFailed || violation instanceof Violation.OverQuota || violation instanceof Violation.Unpaid;
        if (hasFailed && draft.execution().hasThrownError()) {
            QuarantinedCall call = trace.describe(trace.size() - 1, QuarantinedCall.Cause.ERROR);
            draft.exclusions().add(() -> disputes.quarantine().add(call, violation.message()));
        } else if (isDropped) {
            draft.exclusions().add(() -> disputes.quarantine().exclude(transaction.id(), violation));
        }
        trace.removeLast();
        return isDropped;
    }
}
