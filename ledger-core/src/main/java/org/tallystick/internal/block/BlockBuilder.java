package org.tallystick.internal.block;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.tallystick.api.Health.QuarantinedCall;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.internal.block.BlockSpaceScheduler.Resources;
import org.tallystick.internal.codec.BlockCodec;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.CallWatchdog;
import org.tallystick.internal.execution.ContractResolver;
import org.tallystick.internal.execution.ContractSet;
import org.tallystick.internal.execution.Execution;
import org.tallystick.internal.execution.ExecutionTrace;
import org.tallystick.internal.limiter.CallTimer;
import org.tallystick.internal.mempool.Mempool;
import org.tallystick.internal.policy.LedgerPolicies;
import org.tallystick.model.AccountId;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.model.PublicKey;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.consensus.Effect;

/**
 * Builds a leader's block. It takes the mempool's candidates, and executes them in a {@link BlockDraft} until the block is full or
 * its time is up. A {@link BlockSpaceScheduler} shares the space among payers.
 *
 * <p>Application code runs under a deadline. After a timeout the builder starts again without the slow contract, so the ledger
 * may lose a call, but never its progress.
 *
 * <p>Confined to the {@code ledger} thread.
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

    Optional<BlockState> build(BlockState parent, long now, Effect.Build request) {
        Optional<PublicKey> proposer = proposer(parent.epochInfo().config().validators());
        if (proposer.isEmpty()) {
            return Optional.empty();
        }
        sizeLimit.update(parent.height(), parent::hashAt);
        long timestamp = timestampAfter(parent, now);
        BlockDraft draft = draft(parent, timestamp, request);
        if (draft.included().isEmpty() && !request.evenIfEmpty()) {
            if (!watchdog.throttled().isEmpty() || !watchdog.suspended().isEmpty()) {
                disputes.onAllDeferred();
            }
            return Optional.empty();
        }
        return Optional.of(seal(parent, timestamp, proposer.get(), request.engineFields(), draft));
    }

    private static long timestampAfter(BlockState parent, long now) {
        return Math.max(now, parent.header().timestamp() + 1);
    }

    private BlockDraft draft(BlockState parent, long timestamp, Effect.Build request) {
        Parameters parameters = parent.epochInfo().config().parameters();
        List<List<EncodedTransaction>> byPayer = request.omitsTransactions() ? List.of() : candidates(parameters);
        double maxLead =
                PayerLeadLimit.after(timestamp - parent.header().timestamp(), intervalMillis.applyAsInt(parameters));
        List<BlockFilter> filters = disputes.filtersFor(
                parent, request.evenIfEmpty(), id -> mempool.find(id).isPresent());
        Set<AccountId> demoted = disputes.quarantine().demotedSenders();
        return draftWithRetries(
                parent,
                timestamp,
                filters,
                (draft, filter) -> fill(
                        draft,
                        parameters,
                        filter.apply(byPayer, demoted, timestamp),
                        BlockTimeBudget.forBlock(parameters.viewTimeoutMs()),
                        byPayer.size() > 1 || mempool.isContended() ? maxLead : PayerLeadLimit.NONE));
    }

    /** Ends the execution, and commits to its results in the header. */
    private BlockState seal(
            BlockState parent, long timestamp, PublicKey proposer, Bytes engineFields, BlockDraft draft) {
        List<EncodedTransaction> transactions = draft.included();
        BlockState.Executed executed = draft.execution().finish();
        BlockHeader header = new BlockHeader(
                chainId,
                parent.height() + 1,
                parent.hash(),
                timestamp,
                proposer,
                transactions.size(),
                BlockCodec.transactionRoot(transactions),
                executed.receipts().root(),
                executed.tree().root(),
                parent.history().root(),
                parent.header().nextConfigHash(),
                parent.configHashOf(executed.epochInfo()),
                engineFields);
        Hash hash = HeaderCodec.hash(header);
        disputes.executed(parent, header, hash, draft.trace(), /* isRejected= */ false);
        Bytes body = BlockCodec.encodeBody(transactions);
        if (intervalMillis.applyAsInt(parent.epochInfo().config().parameters()) == 0) {
            sizeLimit.onBuilt(header.height(), hash, body.size());
        }
        return new BlockState(parent, header, hash, body, transactions, executed);
    }

    private List<List<EncodedTransaction>> candidates(Parameters parameters) {
        int max = LOOK_AHEAD * parameters.maxBlockTransactions();
        CallTimeShares timeShares = disputes.timeShares();
        return timeShares.isContended()
                ? timeShares.order(mempool.candidates(Integer.MAX_VALUE), parameters, max)
                : mempool.candidates(max);
    }

    /**
     * Fills drafts until one is usable. An attempt has four outcomes:
     *
     * <ol>
     *   <li>It times out before it includes anything, for the first time. The retry uses the watchdog's updated set of throttled
     *       contracts, whose calls have a shorter time limit.
     *   <li>It times out otherwise. The retry postpones calls to a later block; see {@link #allowedAfterTimeout}.
     *   <li>It is empty, and there is another filter. The retry uses that filter.
     *   <li>Otherwise it is the result.
     * </ol>
     */
    private BlockDraft draftWithRetries(
            BlockState parent,
            long timestamp,
            List<BlockFilter> allFilters,
            BiConsumer<BlockDraft, BlockFilter> filler) {
        Deque<BlockFilter> filters = new ArrayDeque<>(allFilters);
        BiPredicate<EncodedTransaction, ContractId> isNotPostponed = (transaction, contract) -> true;
        Set<ContractId> throttled = watchdog.throttled();
        boolean hasRetried = false;
        int timeouts = 0;
        while (true) {
            BlockFilter filter = filters.element();
            BiPredicate<EncodedTransaction, ContractId> mayRun = isNotPostponed.and(
                    (transaction, contract) -> filter.contracts().test(contract));
            BlockDraft draft = attempt(parent, timestamp, throttled, mayRun, empty -> filler.accept(empty, filter));
            if (draft.hasTimedOut() && draft.included().isEmpty() && !hasRetried) {
                throttled = watchdog.throttled();
                hasRetried = true;
            } else if (draft.hasTimedOut()) {
                isNotPostponed = allowedAfterTimeout(draft, ++timeouts);
            } else if (draft.included().isEmpty() && filters.size() > 1) {
                filters.remove();
            } else {
                return draft;
            }
        }
    }

    /**
     * Returns whether a transaction may still run an application contract in this block. The first timeout postpones the remaining
     * calls of the slow contracts; the second, those of all application contracts; the third, also the calls that had completed.
     */
    private static BiPredicate<EncodedTransaction, ContractId> allowedAfterTimeout(BlockDraft timedOut, int timeouts) {
        List<ContractId> slow = timedOut.trace().timer().contracts();
        Set<Hash> completed =
                timedOut.included().stream().map(EncodedTransaction::id).collect(Collectors.toSet());
        return switch (timeouts) {
            case 1 -> (transaction, contract) -> !slow.contains(contract) || completed.contains(transaction.id());
            case 2 -> (transaction, contract) -> completed.contains(transaction.id());
            default -> (transaction, contract) -> false;
        };
    }

    /**
     * Fills a new draft under the deadline, then drops the transactions that have failed.
     *
     * @param throttled the contracts whose calls have a shorter time limit
     * @param mayRun whether a transaction may run an application contract
     */
    private BlockDraft attempt(
            BlockState parent,
            long timestamp,
            Set<ContractId> throttled,
            BiPredicate<EncodedTransaction, ContractId> mayRun,
            Consumer<BlockDraft> filler) {
        ContractSet active = contracts.executing(parent);
        Parameters parameters = parent.epochInfo().config().parameters();
        CallQuarantine quarantine = disputes.quarantine();
        ExecutionTrace trace = new ExecutionTrace(watchdog.leaderTimer(active, parameters, throttled));
        BlockDraft draft = new BlockDraft(
                new Execution(active, LedgerPolicies::charging, parent, timestamp),
                trace,
                mayRun.and((transaction, contract) ->
                        !throttled.contains(contract) || !quarantine.isSlow(transaction.id(), contract)));
        Optional<BlockDraft> filled = watchdog.run(active, trace.timer(), () -> {
            filler.accept(draft);
            return draft;
        });
        if (filled.isEmpty() && trace.timer().isStoppedBy(CallTimer.Stop.CALL_TIMEOUT)) {
            onCallTimeout(trace, parameters, throttled);
        }
        draft.applyExclusions(quarantine);
        return draft;
    }

    private void onCallTimeout(ExecutionTrace trace, Parameters parameters, Set<ContractId> throttled) {
        trace.recordTimeout();
        disputes.timeShares().record(trace, parameters);
        QuarantinedCall call = trace.describe(trace.size() - 1, QuarantinedCall.Cause.TIMEOUT);
        ContractId contract = call.contracts().get(0);
        disputes.quarantine().markSlow(call.transaction(), contract);
        if (!throttled.contains(contract)) { // only the full limit justifies a quarantine
            disputes.quarantine().add(call, call.reason());
            watchdog.throttle(contract, parameters);
        }
    }

    /** @param maxLead how much more of the block one payer may use than the others; see {@link PayerLeadLimit} */
    private void fill(
            BlockDraft draft,
            Parameters parameters,
            List<List<EncodedTransaction>> byPayer,
            BlockTimeBudget budget,
            double maxLead) {
        Resources capacity = draft.capacity(parameters, budget);
        draft.fill(new BlockSpaceScheduler(byPayer, capacity, maxLead), capacity, sizeLimit, budget, nanoTime);
    }

    private Optional<PublicKey> proposer(ValidatorSet validators) {
        OptionalInt index = validators.indexOf(self);
        return index.isEmpty()
                ? Optional.empty()
                : Optional.of(validators.get(index.getAsInt()).key()).filter(keys::contains);
    }

    /**
     * Executes transactions for a short time and discards the results, to exclude those that fail with an Error or time out on
     * this node.
     */
    public void dryRun(BlockState parent, long now, List<List<EncodedTransaction>> lanes) {
        if (contracts.missingAfter(parent).isPresent()) {
            return;
        }
        Parameters parameters = parent.epochInfo().config().parameters();
        attempt(
                parent,
                timestampAfter(parent, now),
                watchdog.throttled(),
                (transaction, contract) -> true,
                draft -> fill(draft, parameters, lanes, BlockTimeBudget.fixed(MAX_DRY_RUN_MS), PayerLeadLimit.NONE));
    }
}
