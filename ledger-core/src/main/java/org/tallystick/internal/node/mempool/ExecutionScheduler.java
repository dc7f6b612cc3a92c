package org.tallystick.internal.node.mempool;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.tallystick.contract.Payer;
import org.tallystick.internal.execution.ExecutionTrace;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.Parameters;
import org.tallystick.model.Transaction;

/**
 * Shares execution time among payers, and among the senders of each payer. All time that this node measures for a call becomes a
 * debt of both, which passing time repays. A party's calls are <em>deferred</em> while its debt exceeds that of an active party
 * by more than its credit. So parties in debt together get about half of the ledger's time, and all of it if they are alone.
 *
 * <p>This is fair queueing with the virtual time of WF²Q+ (Bennett and Zhang, 1997). A call cannot be preempted, and a client
 * that waits for each receipt is idle between its calls, so a party stays active briefly (Iyer and Druschel, SOSP 2001).
 *
 * <p>Accounts may be free, so a call also waits for the debt of its {@linkplain SenderGroups group}. The group owes the time of
 * new senders, and of all calls without a result.
 *
 * <p>It only selects what this node proposes or dry-runs, and never affects a receipt or the validity of a block. Thread-safe.
 */
public final class ExecutionScheduler {
    /** Parties in debt get one of this many shares of the ledger's time. */
    private static final int SHARES = 2;

    /** Debts are compared in coarse steps, so that noise in the measurements does not reorder calls. */
    private static final int RANKS_PER_CREDIT = 16;

    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    /** Never changed. */
    private static final TimeAccounts NO_SENDERS = new TimeAccounts();

    private record Charge(
            Payer payer, TimeAccounts ofPayer, Object sender, Transaction body, ExecutionTrace.Cost cost) {}

    private final Function<Transaction, Payer> payerResolver;
    private final ToIntFunction<Parameters> intervalMillis;
    private final LongSupplier nanoTime;
    private final BiConsumer<Duration, Runnable> timer;
    private final Runnable onChanged;
    // All guarded by this.
    private final TimeAccounts payers = new TimeAccounts();
    private final Map<Payer, TimeAccounts> senders = new HashMap<>();
    private final SenderGroups groups = new SenderGroups();
    private long activeNanos;
    private long credit = 1;
    private int validators;
    private long updatedAt;
    private long spread; // the most by which a debt exceeds that of an active competitor
    private boolean isPolling;

    /**
     * Creates a scheduler without debts.
     *
     * @param intervalMillis the engine's fixed block interval, or 0
     * @param timer runs a task after a delay
     * @param onChanged called when other calls may be deferred than before
     */
    public ExecutionScheduler(
            Function<Transaction, Payer> payerResolver,
            ToIntFunction<Parameters> intervalMillis,
            LongSupplier nanoTime,
            BiConsumer<Duration, Runnable> timer,
            Runnable onChanged) {
        this.payerResolver = payerResolver;
        this.intervalMillis = intervalMillis;
        this.nanoTime = nanoTime;
        this.timer = timer;
        this.onChanged = onChanged;
        this.updatedAt = nanoTime.getAsLong();
    }

    /** Returns a scheduler for traces without a clock. It defers nothing. */
    public static ExecutionScheduler disabled() {
        return new ExecutionScheduler(body -> Payer.of(""), parameters -> 0, () -> 0, (delay, task) -> {}, () -> {});
    }

    /** Returns the time for filling a block: half of the view timeout, which must also cover the others' execution. */
    public static long blockNanos(Parameters parameters) {
        return parameters.viewTimeoutMs() * 1_000_000L / 2;
    }

    // Charging

    /**
     * Charges every call of an execution, whatever its outcome.
     *
     * @param isBlock whether the calls with a result form a valid block, which makes their parties active
     */
    public void charge(List<ExecutionTrace.Cost> costs, LedgerConfig config, boolean isBlock) {
        List<Payer> resolved = new ArrayList<>(costs.size());
        costs.forEach(cost -> resolved.add(payerResolver.apply(cost.body()))); // may read the store
        if (!costs.isEmpty() && charge(costs, resolved, config, isBlock)) {
            onChanged.run();
        }
    }

    /** Returns whether calls were or are deferred. */
    private synchronized boolean charge(
            List<ExecutionTrace.Cost> costs, List<Payer> resolved, LedgerConfig config, boolean isBlock) {
        boolean wasDeferring = isDeferring();
        configure(config);
        update();
        List<Charge> charges = new ArrayList<>(costs.size());
        for (int i = 0; i < costs.size(); i++) {
            Payer payer = resolved.get(i);
            Transaction body = costs.get(i).body();
            TimeAccounts ofPayer = senders.computeIfAbsent(payer, none -> new TimeAccounts());
            charges.add(new Charge(payer, ofPayer, senderOf(body), body, costs.get(i)));
        }
        if (isBlock) {
            activate(charges);
        }
        charges.forEach(this::book);
        charges.forEach(charge -> recordStanding(charge, isBlock));
        update();
        return wasDeferring || isDeferring();
    }

    /** A party stays active for too short a time to make a view time out. */
    private void activate(List<Charge> charges) {
        Set<TimeAccounts> levels = new LinkedHashSet<>(List.of(payers));
        for (Charge charge : charges) {
            if (charge.cost().hasResult()) {
                payers.activate(charge.payer(), activeNanos);
                charge.ofPayer().activate(charge.sender(), activeNanos);
                levels.add(charge.ofPayer());
            }
        }
        levels.forEach(TimeAccounts::cancelCommonDebt);
    }

    private void configure(LedgerConfig config) {
        activeNanos = blockNanos(config.parameters()) + intervalMillis.applyAsInt(config.parameters()) * 1_000_000L;
        credit = activeNanos / 2;
        validators = config.validators().size();
    }

    /**
     * A call in a block takes the ledger's time twice: on the leader, then on the others. A call without a result is seen only by
     * this node, and each leader may lose as much in its turn.
     */
    private synchronized long debtFor(long nanos, boolean hasResult) {
        return nanos * SHARES * (hasResult ? Math.min(2, validators) : validators);
    }

    private void book(Charge charge) {
        boolean hasResult = charge.cost().hasResult();
        long debt = debtFor(charge.cost().nanos(), hasResult);
        TimeAccounts ofPayer = charge.ofPayer();
        payers.charge(charge.payer(), debt);
        ofPayer.charge(charge.sender(), debt);
        if (!hasResult) {
            ofPayer.charge(secondDebtorOf(charge.body(), ofPayer), debt);
        }
    }

    /** Wasted time is owed by the account and by a group. A single account cannot delay the established callers of a method. */
    private Object secondDebtorOf(Transaction body, TimeAccounts ofPayer) {
        if (groups.isNew(body)) {
            return body.feePayer();
        }
        String wasteful = SenderGroups.wastefulGroupOf(body);
        return ofPayer.debtOf(wasteful) > credit ? groups.groupOf(body) : wasteful;
    }

    private void recordStanding(Charge charge, boolean isBlock) {
        boolean hasResult = charge.cost().hasResult();
        if (hasResult ? isBlock : debtFor(charge.cost().nanos(), /* hasResult= */ false) > credit) {
            groups.record(charge.body(), /* hasWasted= */ !hasResult);
        }
    }

    /** Repays the debts up to now, and keeps doing so while calls may be deferred. */
    private void update() {
        long now = nanoTime.getAsLong();
        long elapsed = now - updatedAt;
        updatedAt = now;
        spread = Long.MIN_VALUE;
        senders.forEach((payer, ofPayer) -> {
            // A deferred payer has no time to share. Its senders keep their debts, and so their order, for its next
            // turn.
            ofPayer.elapse(payers.exceeds(payer, credit) ? 0 : elapsed);
            spread = Math.max(spread, ofPayer.spread());
        });
        payers.elapse(elapsed);
        spread = Math.max(spread, payers.spread());
        senders.values().removeIf(TimeAccounts::isEmpty);
        if (isDeferring() && !isPolling) {
            isPolling = true;
            timer.accept(POLL_INTERVAL, this::poll);
        }
    }

    private void poll() {
        synchronized (this) {
            isPolling = false;
            update();
        }
        onChanged.run();
    }

    // Selecting calls

    private TimeAccounts sendersOf(Payer payer) {
        return senders.getOrDefault(payer, NO_SENDERS);
    }

    /** Returns the party within a payer: the account that sends or sponsors a call, or its group if that account is new. */
    private Object senderOf(Transaction body) {
        return groups.isNew(body) ? groups.groupOf(body) : body.feePayer();
    }

    /** Returns the debt that a call waits for within its payer. */
    private long debtOf(TimeAccounts ofPayer, Transaction body) {
        return Math.max(ofPayer.debtOf(body.feePayer()), ofPayer.debtOf(groups.groupOf(body)));
    }

    private boolean isDeferring() {
        return spread > credit;
    }

    /** Returns whether a party is deferred, or close to it. A flood stays there, although its calls run now and then. */
    synchronized boolean isRationing() {
        return spread > credit / 2;
    }

    /** Returns a test for the calls of a payer that have to wait for others. It needs no lookup unless senders are deferred. */
    synchronized Predicate<Transaction> deferredCallsOf(Payer payer) {
        TimeAccounts ofPayer = sendersOf(payer);
        if (payers.exceeds(payer, credit)) {
            return body -> true;
        }
        return ofPayer.spread() > credit ? body -> isDeferred(ofPayer, body) : body -> false;
    }

    private synchronized boolean isDeferred(TimeAccounts ofPayer, Transaction body) {
        return debtOf(ofPayer, body) > ofPayer.floor() + credit;
    }

    /** Returns a payer's rounded debt. The lowest goes first. */
    synchronized long rankOf(Payer payer) {
        return payers.debtOf(payer) * RANKS_PER_CREDIT / credit;
    }

    /** Like {@link #rankOf(Payer)}, among the senders of a payer. */
    synchronized long rankOf(Payer payer, Transaction body) {
        TimeAccounts ofPayer = sendersOf(payer);
        return debtOf(ofPayer, body) * RANKS_PER_CREDIT / credit;
    }

    /** Returns whether neither party of a call is in debt. Only such calls are dry-run, so that blocks get the time first. */
    public boolean isFreeOfDebt(Transaction body) {
        Payer payer = payerResolver.apply(body);
        synchronized (this) {
            TimeAccounts ofPayer = sendersOf(payer);
            return payers.debtOf(payer) == 0 && debtOf(ofPayer, body) == 0;
        }
    }

    /** Brings the debts up to date, and starts the accounting for one attempt to fill a block. */
    public synchronized Round newRound(LedgerConfig config) {
        configure(config);
        update();
        return new Round();
    }

    /**
     * Applies the rule for deferral inside a block, to debts that include the block's earlier calls. It changes nothing in the
     * scheduler, so its thread may be abandoned. Not thread-safe.
     */
    public final class Round {
        private final Level payerLevel = new Level(payers);
        private final Map<Payer, Level> senderLevels = new HashMap<>();
        private Level senderLevel;

        /** The decision about a call. */
        public enum Turn {
            /** It may run. */
            GRANTED,
            /** Its sender has to wait for a later block. */
            SENDER_DEFERRED,
            /** Its payer has to wait for a later block. */
            PAYER_DEFERRED
        }

        private Round() {}

        /** Decides whether a call may be the next in the block. */
        public Turn request(Transaction body) {
            Payer payer = payerResolver.apply(body);
            synchronized (ExecutionScheduler.this) {
                if (!payerLevel.select(payer, payers.debtOf(payer))) {
                    return Turn.PAYER_DEFERRED;
                }
                senderLevel = senderLevels.computeIfAbsent(payer, none -> new Level(sendersOf(payer)));
                return senderLevel.select(senderOf(body), debtOf(senderLevel.accounts, body))
                        ? Turn.GRANTED
                        : Turn.SENDER_DEFERRED;
            }
        }

        /** Records that the call that was granted last is in the block, and took the given time. */
        public void include(long nanos) {
            long debt = debtFor(nanos, /* hasResult= */ true);
            payerLevel.include(debt);
            senderLevel.include(debt);
        }
    }

    /** One level of a {@link Round}. */
    private final class Level {
        private final TimeAccounts accounts;
        private final Map<Object, Long> added = new HashMap<>();
        private long floor;
        private Object selected;
        private long debtOfSelected;

        Level(TimeAccounts accounts) {
            this.accounts = accounts;
            this.floor = accounts.floor();
        }

        boolean select(Object party, long debt) {
            selected = party;
            debtOfSelected = debt;
            boolean hasCompetitor = added.size() > (added.containsKey(party) ? 1 : 0) || accounts.hasCompetitor(party);
            return !hasCompetitor || debtOfSelected + added.getOrDefault(party, 0L) <= floor + credit;
        }

        /** The party counts as active for the rest of the block. */
        void include(long debt) {
            added.merge(selected, debt, Long::sum);
            floor = Math.min(floor, debtOfSelected);
        }
    }
}
