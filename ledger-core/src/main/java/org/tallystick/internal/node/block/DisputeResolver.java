package org.tallystick.internal.node.block;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.ExecutionTrace;
import org.tallystick.internal.execution.QuarantinedCall;
import org.tallystick.internal.node.block.DisputeMessage.QuarantineNotice;
import org.tallystick.internal.node.block.DisputeMessage.ResultReport;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.consensus.EngineEvent;

/**
 * Finds the transactions on which validators disagree. A validator that cannot reproduce a block reports its result for each
 * transaction, and the others respond with theirs. Timeouts and missing votes never count, so a network fault accuses no
 * transaction. Thread-safe.
 *
 * <p>A report accuses the first transaction whose output differs from the local one, and later ones whose input is
 * equal and whose output differs. The input is what a transaction read from earlier ones of its block. Reports are
 * unsigned, so they count only from a directly connected validator.
 */
public final class DisputeResolver {
    /** The number of retained executions; the oldest is evicted. */
    private static final int MAX_BLOCKS = 12;

    /**
     * The number of blocks whose rejections are counted until their height is final. A miner executes many more blocks than are
     * retained before its first one is final, and must abandon a rejected branch however late the reports arrive.
     */
    private static final int MAX_TALLIES = 1_024;

    /** Reports per validator that wait for this node to execute their block; the oldest is evicted. */
    private static final int MAX_EARLY_REPORTS = 4;

    /** An execution is briefly retained after its height is final, to name the transaction on which a minority diverged. */
    private static final int FINAL_DEPTH = 2;

    private static final long FINAL_RETENTION_NANOS = 2_000_000_000L;
    private static final long RETENTION_NANOS = 600_000_000_000L;

    /** View timeouts per validator for which a leader defers a transaction. If all leaders retry it, half of the time remains. */
    private static final int DEFERRAL_TIMEOUTS = 2;

    /** How long a diverged validator waits for the reports that identify the transaction. */
    private static final long DIAGNOSIS_NANOS = 2_000_000_000L;

    private static final int MAX_NAMED = 8;

    private record Diagnosis(ResultComparison comparison, Consumer<Optional<String>> done, long since) {}

    private record Dissent(Hash transaction, DivergedResults report, long since) {}

    private final NodeId self;
    private final Supplier<BlockState> head;
    private final CallQuarantine quarantine;
    private final BiConsumer<NodeId, byte[]> sender;
    private final Consumer<EngineEvent> engine;
    private final ToIntFunction<ValidatorSet> requiredOnline;
    private final LongSupplier nanoTime;
    private final Map<Hash, ResultComparison> comparisons = new LinkedHashMap<>(); // guarded by this
    private final Map<Hash, RejectionTally> tallies = new LinkedHashMap<>(); // guarded by this
    private final Map<NodeId, Deque<ResultReport>> earlyReports = new LinkedHashMap<>(); // guarded by this
    private final Map<Hash, Long> deferredSince = new HashMap<>(); // guarded by this; accused in own proposals
    private Diagnosis diagnosis; // guarded by this; null unless this node has diverged
    private volatile List<Dissent> dissents = List.of(); // the latest of each validator, newest first

    /**
     * Creates a resolver.
     *
     * @param head supplies the last final block
     * @param sender sends a consensus message
     * @param requiredOnline the number of validators that the engine needs for progress
     */
    public DisputeResolver(
            NodeId self,
            Supplier<BlockState> head,
            CallQuarantine quarantine,
            BiConsumer<NodeId, byte[]> sender,
            Consumer<EngineEvent> engine,
            ToIntFunction<ValidatorSet> requiredOnline,
            LongSupplier nanoTime) {
        this.self = self;
        this.head = head;
        this.quarantine = quarantine;
        this.sender = sender;
        this.engine = engine;
        this.requiredOnline = requiredOnline;
        this.nanoTime = nanoTime;
    }

    long finalHeight() {
        return head.get().height();
    }

    CallQuarantine quarantine() {
        return quarantine;
    }

    /** Returns whether a consensus message is meant for {@link #received}. */
    public static boolean handles(byte[] payload) {
        return payload.length > 0 && (payload[0] == DisputeMessage.REPORT || payload[0] == DisputeMessage.NOTICE);
    }

    /** Records the first execution of a block, and reports it to the other validators if it failed. */
    synchronized void executed(
            BlockState parent, BlockHeader header, Hash block, ExecutionTrace trace, boolean isRejected) {
        ValidatorSet validators = parent.epochInfo().config().validators();
        if (header.transactionCount() == 0 || validators.indexOf(self).isEmpty() || comparisons.containsKey(block)) {
            return;
        }
        expire();
        ResultComparison comparison =
                new ResultComparison(header, block, trace, validators, isRejected, nanoTime.getAsLong());
        putBounded(comparisons, block, comparison, MAX_BLOCKS);
        putBounded(tallies, block, comparison.rejections, MAX_TALLIES);
        if (isRejected) {
            byte[] report = comparison.ownReport().encode();
            validators.validators().stream()
                    .map(Validator::node)
                    .filter(node -> !node.equals(self))
                    .forEach(node -> sender.accept(node, report));
            compare(comparison, self, comparison.ownReport());
        }
        earlyReports.forEach((from, reports) -> reports.stream()
                .filter(report -> report.block().equals(block))
                .forEach(report -> compare(comparison, from, report)));
    }

    private static <V> void putBounded(Map<Hash, V> byAge, Hash block, V value, int capacity) {
        byAge.put(block, value);
        if (byAge.size() > capacity) {
            byAge.remove(byAge.keySet().iterator().next());
        }
    }

    /** Whether the block has already failed in execution, which another copy need not repeat. */
    synchronized boolean hasRejected(Hash block) {
        return comparisons.containsKey(block) && comparisons.get(block).isRejectedHere;
    }

    /** Handles a message from a directly connected peer. Ignores reports from peers that are not validators. */
    public void received(NodeId from, byte[] payload) throws MalformedException {
        LedgerConfig config = head.get().epochInfo().config();
        if (payload[0] == DisputeMessage.REPORT
                && config.validators().indexOf(from).isEmpty()) {
            return;
        }
        DisputeMessage message = DisputeMessage.decode(payload);
        if (message instanceof QuarantineNotice notice) {
            ValidatorSet validators = config.validators();
            if (quarantine.onNotice(notice, validators)
                    && !quarantine.contains(notice.call().transaction())) {
                recordDissent(
                        validators,
                        validators.indexOf(notice.validator()).orElseThrow(),
                        notice.call(),
                        head.get().height() + 1);
            }
        } else if (message instanceof ResultReport report
                && report.fingerprints().size() <= config.parameters().maxBlockTransactions()) {
            onReport(from, report, config.validators());
        }
    }

    private synchronized void onReport(NodeId from, ResultReport report, ValidatorSet validators) {
        ResultComparison comparison = comparisons.get(report.block());
        if (comparison != null) {
            compare(comparison, from, report);
            return;
        }
        RejectionTally tally = tallies.get(report.block());
        if (tally != null) {
            tally.validators.indexOf(from).ifPresent(validator -> count(tally, validator, report));
        }
        earlyReports.keySet().removeIf(node -> validators.indexOf(node).isEmpty());
        Deque<ResultReport> waiting = earlyReports.computeIfAbsent(from, node -> new ArrayDeque<>());
        waiting.add(report);
        if (waiting.size() > MAX_EARLY_REPORTS) {
            waiting.remove();
        }
    }

    private void compare(ResultComparison comparison, NodeId from, ResultReport report) {
        int validator = comparison.validators.indexOf(from).orElse(-1);
        if (validator < 0 || comparison.hasReportOf(validator)) {
            return;
        }
        if (!comparison.isRejectedHere) { // otherwise all validators have this node's report
            sender.accept(from, comparison.ownReport().encode());
        }
        List<Integer> accused = comparison.add(validator, report);
        // Only own proposals count, so faulty validators cannot renew a deferral without giving the transaction a
        // chance.
        boolean isOwn =
                comparison.isProposer(comparison.validators.indexOf(self).orElseThrow());
        for (int index : accused) {
            if (isOwn) {
                deferredSince.put(comparison.trace.transaction(index).id(), comparison.executedAt);
            }
            if (comparison.isNondeterministic(index)) {
                QuarantinedCall call = comparison.trace.describe(index, QuarantinedCall.Cause.NONDETERMINISTIC);
                quarantine.add(call, call.reason());
            }
        }
        if (!accused.isEmpty()) {
            QuarantinedCall first = comparison.trace.describe(accused.get(0), QuarantinedCall.Cause.NONDETERMINISTIC);
            recordDissent(comparison.validators, validator, first, comparison.header.height());
        }
        count(comparison.rejections, validator, report);
    }

    private void count(RejectionTally tally, int validator, ResultReport report) {
        boolean couldBecomeFinal = canBecomeFinal(tally);
        if (report.isRejected()) {
            tally.add(validator);
        }
        if (couldBecomeFinal && !canBecomeFinal(tally)) {
            engine.accept(new EngineEvent.BlockRejected(report.block()));
        }
    }

    private synchronized void recordDissent(ValidatorSet validators, int validator, QuarantinedCall call, long height) {
        String name = validators.get(validator).name();
        String text = "Validator " + name + " disputes transaction " + call.transaction()
                + ": according to its report, " + call.reason() + ".";
        DivergedResults diverged = new DivergedResults(height, name, "result", Optional.of(text));
        dissents = Stream.concat(
                        Stream.of(new Dissent(call.transaction(), diverged, nanoTime.getAsLong())),
                        dissents.stream()
                                .filter(other -> !other.report().validator().equals(name)))
                .limit(validators.size())
                .toList();
        engine.accept(new EngineEvent.ResultsDisputed());
    }

    /** An engine that can proceed without a majority would fork if it kept a block that half of the validators reject. */
    private boolean canBecomeFinal(RejectionTally tally) {
        ValidatorSet validators = tally.validators;
        long needed = validators.hasPowers()
                ? validators.quorum()
                : Math.max(requiredOnline.applyAsInt(validators), validators.size() / 2 + 1);
        return validators.totalPower() - tally.power() >= needed;
    }

    private long deferralNanos() {
        LedgerConfig config = head.get().epochInfo().config();
        return 1_000_000L
                * DEFERRAL_TIMEOUTS
                * config.validators().size()
                * config.parameters().viewTimeoutMs();
    }

    /**
     * Returns the filters for a new child of a block. An engine requests one only when the earlier children have failed.
     *
     * @param isPending whether a transaction is in the mempool
     */
    synchronized List<BlockFilter> filtersFor(BlockState parent, boolean mayBeEmpty, Predicate<Hash> isPending) {
        deferredSince.keySet().removeIf(isPending.negate());
        deferredSince.values().removeIf(since -> nanoTime.getAsLong() - since > deferralNanos());
        Set<Hash> deferred = Set.copyOf(deferredSince.keySet());
        List<ResultComparison> located = comparisons.values().stream()
                .filter(comparison -> comparison.header.parent().equals(parent.hash()))
                .filter(comparison -> comparison.rejections.hasSuspects)
                .toList();
        // Of the blocks that failed without a suspect. More than f of them may exceed the retained comparisons.
        List<PublicKey> proposers = tallies.values().stream()
                .filter(tally -> tally.header.parent().equals(parent.hash()) && !tally.hasSuspects)
                .filter(tally -> tally.isRejectedHere || !canBecomeFinal(tally))
                .map(tally -> tally.header.proposer())
                .toList();
        if (located.isEmpty() && proposers.isEmpty() && deferred.isEmpty()) {
            return List.of(BlockFilter.NONE);
        }
        ValidatorSet validators = parent.epochInfo().config().validators();
        boolean hasHonestProposer =
                validators.powerOf(i -> proposers.contains(validators.get(i).key())) > validators.maxFaulty();
        int unexplained = hasHonestProposer ? Math.min(proposers.size(), MAX_BLOCKS) : 0;
        return BlockFilter.after(located, unexplained, mayBeEmpty).stream()
                .map(filter -> filter.without(deferred))
                .toList();
    }

    /** Keeps the engine's timeout from growing while this leader cannot run any pending call. */
    void onAllDeferred() {
        engine.accept(new EngineEvent.ResultsDisputed());
    }

    /** Repeats the notices and reports that a peer may have missed or lost in a restart. */
    public synchronized void onConnected(NodeId peer) {
        quarantine.warnings().forEach(call -> onGossip(peer, call.transaction()));
        for (ResultComparison comparison : comparisons.values()) {
            if (comparison.rejections.power() > 0
                    && comparison.validators.indexOf(peer).isPresent()) {
                sender.accept(peer, comparison.ownReport().encode());
            }
        }
    }

    /** Responds with the notices if a peer still gossips a quarantined transaction. */
    public void onGossip(NodeId peer, Hash transaction) {
        quarantine.noticesFor(transaction).forEach(notice -> sender.accept(peer, notice));
    }

    /** Releases obsolete executions, reminds the engine of a recent dispute, and completes a diagnosis. Called periodically. */
    public void maintain() {
        expire();
        if (!dissents.isEmpty() && recentDissents(2 * deferralNanos()).findAny().isPresent()) {
            engine.accept(new EngineEvent.ResultsDisputed());
        }
        completedDiagnosis().ifPresent(Runnable::run);
    }

    /**
     * Names the transactions of a certified block that may have made this node diverge. If there are several, a validator first
     * waits briefly for the others' reports.
     */
    void diagnose(Hash block, ExecutionTrace trace, Consumer<Optional<String>> done) {
        if (trace.size() < 2 || !startDiagnosis(block, done)) {
            done.accept(name(trace, index -> true));
        }
    }

    private synchronized boolean startDiagnosis(Hash block, Consumer<Optional<String>> done) {
        if (diagnosis == null && comparisons.containsKey(block)) {
            diagnosis = new Diagnosis(comparisons.get(block), done, nanoTime.getAsLong());
        }
        return diagnosis != null;
    }

    private synchronized Optional<Runnable> completedDiagnosis() {
        Diagnosis pending = diagnosis;
        if (pending == null) {
            return Optional.empty();
        }
        ExecutionTrace trace = pending.comparison().trace;
        Optional<String> located = name(trace, pending.comparison()::isNondeterministic);
        if (located.isEmpty() && nanoTime.getAsLong() - pending.since() < DIAGNOSIS_NANOS) {
            return Optional.empty();
        }
        diagnosis = null;
        return Optional.of(() -> pending.done().accept(located.or(() -> name(trace, index -> true))));
    }

    private static Optional<String> name(ExecutionTrace trace, IntPredicate isSuspect) {
        int[] suspects = IntStream.range(0, trace.size()).filter(isSuspect).toArray();
        String more = suspects.length > MAX_NAMED ? ", and " + (suspects.length - MAX_NAMED) + " more" : "";
        return IntStream.of(suspects)
                .limit(MAX_NAMED)
                .mapToObj(index -> "transaction " + trace.transaction(index).id() + " in contract "
                        + trace.contracts(index).stream().map(ContractId::name).collect(Collectors.joining(" or ")))
                .reduce((first, second) -> first + ", " + second)
                .map(named -> named + more);
    }

    private synchronized void expire() {
        tallies.values().removeIf(tally -> tally.header.height() <= finalHeight());
        comparisons.values().removeIf(comparison -> {
            long depth = head.get().height() - comparison.header.height();
            long age = nanoTime.getAsLong() - comparison.executedAt;
            return depth > FINAL_DEPTH || age > (depth >= 0 ? FINAL_RETENTION_NANOS : RETENTION_NANOS);
        });
    }

    private Stream<Dissent> recentDissents(long nanos) {
        return dissents.stream().filter(dissent -> nanoTime.getAsLong() - dissent.since() < nanos);
    }

    /** Describes the transaction that each validator disputed last, unless it is quarantined; newest first. */
    List<DivergedResults> openDisputes() {
        return recentDissents(CallQuarantine.WARNING_NANOS)
                .filter(dissent -> !quarantine.contains(dissent.transaction()))
                .map(Dissent::report)
                .toList();
    }
}
