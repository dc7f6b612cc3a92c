package org.tallystick.internal.client;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.api.Rejection;
import org.tallystick.api.SubmitException;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Fee;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.support.internal.Throwables;

/**
 * Nonce manager: allocates lanes and sequence numbers for all accounts that one ledger instance signs for. A lane carries one
 * transaction, or one sequence of them, until its outcome is known, the chain has used its sequence number, or it has expired.
 * Calls wait in FIFO order for a free lane. Transactions that are only signed get no more than a {@link SigningShare}.
 *
 * <p>At most one transaction per lane and sequence number becomes final. Reusing a lane too early can therefore delay a call,
 * but never execute one twice. Thread-safe.
 */
public final class AccountLanes {
    private static final int MAX_WAITING = 10_000; // per account
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final long MAX_DRIFT_MILLIS = 250;
    private static final long UNSIGNED = Long.MAX_VALUE;
    private static final int PROBING_LANES = 4;
    private static final long MAX_PROBING_MILLIS = 5_000;
    private static final String TOO_MANY = "too many calls of this account are waiting for a lane";
    private static final String EXPIRED_WAITING = TOO_MANY + ", or the ledger did not respond in time";

    /** The lane and sequence number allocated to a transaction. */
    static final class Slot {
        private final CompletableFuture<Slot> taken = new CompletableFuture<>();
        private final AccountId account;
        private final CallDeadline deadline;
        private final Optional<LanePin> pin;
        private final Map<Long, LocallySigned> signed = new HashMap<>(2); // by sequence number; guarded by the lanes
        volatile int lane;
        volatile long sequence;
        volatile long validUntil = UNSIGNED; // set once, before the slot is taken
        private volatile boolean submitted; // if set, its outcome will be reported here
        private volatile SubmitException expiry; // why its lane could not be read; null if no read has failed so

        private Slot(AccountId account, CallDeadline deadline, Optional<LanePin> pin) {
            this.account = account;
            this.deadline = deadline;
            this.pin = pin;
        }

        private boolean hasExpired(long now) {
            return deadline.hasPassed() || validUntil < now;
        }

        /** Whether it has its lane, and no submission of it is known to be in progress. */
        boolean isIdle() {
            return taken.isDone() && !submitted;
        }
    }

    /**
     * @param inUse the keys of {@code lanes}
     * @param waiting the calls that can use any lane
     * @param pinned the calls that wait for one particular lane
     */
    private record Account(
            Map<Integer, Slot> lanes, BitSet inUse, Deque<Slot> waiting, Deque<Slot> pinned, SigningShare signing) {
        Account() {
            this(new HashMap<>(), new BitSet(), new ArrayDeque<>(), new ArrayDeque<>(), new SigningShare());
        }

        boolean hasWaiting() {
            return !waiting.isEmpty() || !pinned.isEmpty() || !signing.waiting().isEmpty();
        }

        void put(int lane, Slot slot) {
            slot.lane = lane;
            lanes.put(lane, slot);
            inUse.set(lane);
        }

        /** Gives a pinned slot its lane if that is free, or still held by the round that has failed. */
        boolean tryPut(Slot slot) {
            LanePin pin = slot.pin.orElseThrow();
            Slot holder = lanes.get(pin.lane());
            boolean isAvailable =
                    holder == null || (holder.taken.isDone() && holder.validUntil == pin.roundValidUntil());
            if (isAvailable) {
                put(pin.lane(), slot);
            }
            return isAvailable;
        }

        /** Returns the first free lane of a range, which may wrap around; -1 if there is none. */
        int freeLane(int first, int count, int maxLanes) {
            int lane = inUse.nextClearBit(first);
            if (lane < Math.min(first + count, maxLanes)) {
                return lane;
            }
            int wrapped = inUse.nextClearBit(0);
            return wrapped < first + count - maxLanes ? wrapped : -1;
        }

        /** Frees a slot's lane; false if it no longer holds it. */
        boolean remove(Slot slot) {
            boolean wasHeld = lanes.remove(slot.lane, slot);
            if (wasHeld) {
                inUse.clear(slot.lane);
                signing.release(slot);
            }
            return wasHeld;
        }
    }

    private final SigningBackend backend;
    private final RetryDelays retryDelays;
    private final SubmissionQueues submissionQueues;
    private final WriteQueues writeQueues;
    private final Map<AccountId, Account> accounts = new HashMap<>(); // guarded by this; rounds run until it is empty
    private int firstLane; // guarded by this; see avoid

    /**
     * Until this time, or the next receipt, only a few lanes of the range are used: if another process has the same range, few
     * calls then collide. Guarded by this.
     */
    private Optional<CallDeadline> probing = Optional.empty();

    public AccountLanes(SigningBackend backend, RetryDelays retryDelays) {
        this.backend = backend;
        this.retryDelays = retryDelays;
        this.submissionQueues = new SubmissionQueues(backend, retryDelays);
        this.writeQueues = new WriteQueues(backend, retryDelays);
    }

    /** The queues of the writes to logs and stores, which all clients of this ledger instance share. */
    WriteQueues writeQueues() {
        return writeQueues;
    }

    long now() {
        return backend.now();
    }

    /** Leaves a margin for clock skew. */
    Duration maxValidity() {
        return Duration.ofMillis(backend.parameters().maxTransactionLifetimeMs() / 8 * 7);
    }

    /** Returns the deadline of a call made now. */
    CallDeadline deadline(Duration validFor) {
        Duration longest = maxValidity();
        long millis = (validFor.compareTo(longest) < 0 ? validFor : longest).toMillis();
        long validUntil = validUntilIn(millis);
        return CallDeadline.between(retryDelays.runtime(), validUntil - millis, validUntil);
    }

    /** Returns the deadline for a transaction that is already signed. */
    CallDeadline deadlineAt(long validUntil) {
        return CallDeadline.between(retryDelays.runtime(), now(), validUntil);
    }

    private long validUntilIn(long millis) {
        return Math.min(backend.networkTime() + millis, now() + maxValidity().toMillis());
    }

    /** Fixes a slot's valid-until time. If the time has jumped since the call was made, the rest of its validity counts from now. */
    private void fixValidity(Slot slot) {
        long planned = slot.deadline.validUntil();
        long remaining = slot.deadline.remainingMillis();
        long validUntil = Math.abs(now() + remaining - planned) > MAX_DRIFT_MILLIS ? validUntilIn(remaining) : planned;
        synchronized (this) {
            if (slot.validUntil == UNSIGNED) {
                slot.validUntil = validUntil;
            }
        }
    }

    /**
     * Returns a randomised resource limit near the maximum. Otherwise two processes that sign the same call with the same key
     * at the same time would create one transaction, which is executed once but reported to both.
     */
    long randomLimitNear(long highest) {
        return highest - retryDelays.runtime().random().nextLong(highest / 16 + 1);
    }

    /** Returns a random resource limit slightly above the quoted one, for the same reason. */
    long randomLimitAbove(long quoted) {
        return Fee.units(quoted, retryDelays.runtime().random().nextLong(1_024));
    }

    RandomGenerator random() {
        return retryDelays.runtime().random();
    }

    /** Acquires a lane as soon as one is free; fails with {@link SubmitException} on timeout. */
    CompletableFuture<Slot> acquire(AccountId id, long validUntil) {
        return acquire(id, deadlineAt(validUntil), Optional.empty());
    }

    /** Like {@link #acquire(AccountId, long)}, for a transaction that the application submits. Fails if too many are left unsubmitted. */
    CompletableFuture<Slot> acquireForSigning(AccountId id, CallDeadline deadline) {
        return enqueue(new Slot(id, deadline, Optional.empty()), true);
    }

    /** Like {@link #acquire(AccountId, long)}, but waits for the lane and sequence number that a pin requires. */
    CompletableFuture<Slot> acquire(AccountId id, CallDeadline deadline, Optional<LanePin> pin) {
        return enqueue(new Slot(id, deadline, pin), false);
    }

    private CompletableFuture<Slot> enqueue(Slot slot, boolean isForSigning) {
        AccountId id = slot.account;
        boolean first;
        synchronized (this) {
            first = accounts.isEmpty();
            if (first && ranges() > 1) {
                probing = Optional.of(CallDeadline.between(retryDelays.runtime(), 0, MAX_PROBING_MILLIS));
            }
            Account account = accounts.computeIfAbsent(id, none -> new Account());
            Deque<Slot> waiting = slot.pin.isPresent() ? account.pinned() : account.waiting();
            Deque<Slot> toSign = account.signing().waiting();
            if (waiting.size() + (isForSigning ? toSign.size() : 0) >= MAX_WAITING) {
                return CompletableFuture.failedFuture(rejected(Rejection.Reason.SENDER_LIMIT, TOO_MANY));
            } else if (isForSigning && account.signing().isExhausted()) {
                return CompletableFuture.failedFuture(tooManySigned());
            }
            (isForSigning ? toSign : waiting).add(slot);
        }
        assign(id);
        if (first) {
            retryDelays.after(POLL_INTERVAL).thenAccept(this::round);
        }
        return slot.taken;
    }

    private static SubmitException rejected(Rejection.Reason reason, String message) {
        return new SubmitException(new SubmitResult.Rejected(new Rejection(reason, message)));
    }

    private SubmitException tooManySigned() {
        return rejected(
                Rejection.Reason.SENDER_LIMIT,
                SigningShare.capacity(usableLanes())
                        + " transactions of this account were signed and not submitted, and its"
                        + " other lanes are kept for calls; submit one of them, or wait until one expires");
    }

    private int usableLanes() {
        return Math.min(backend.parameters().maxLanes(), backend.maxLanesInUse());
    }

    /** Assigns free lanes, lowest first, to the calls that have waited longest. Pinned calls go first. */
    private void assign(AccountId id) {
        int maxLanes = backend.parameters().maxLanes();
        List<Slot> started = new ArrayList<>();
        synchronized (this) {
            Account account = accounts.get(id);
            int limit = Math.min(maxLanes, backend.maxLanesInUse());
            if (account != null) {
                account.signing().admit(limit, account.waiting());
                if (probing.filter(until -> !until.hasPassed())
                        .isPresent()) { // what is only signed may never get a receipt
                    limit = Math.min(limit, PROBING_LANES + account.signing().size());
                }
                account.pinned().removeIf(slot -> account.tryPut(slot) && started.add(slot));
            }
            while (account != null && !account.waiting().isEmpty()) {
                int lane = account.freeLane(firstLane % maxLanes, limit, maxLanes);
                if (lane < 0) {
                    break;
                }
                Slot slot = account.waiting().remove();
                account.put(lane, slot);
                started.add(slot);
            }
        }
        started.forEach(this::read);
    }

    /**
     * Reports that another process uses a lane. If the ledger has more lanes than this instance uses at a time, later calls move
     * to another random range of them, so that the processes stop competing.
     */
    public synchronized void avoid(int lane) {
        if (ranges() > 1 && isInRange(lane)) {
            int width = backend.maxLanesInUse();
            int step = 1 + retryDelays.runtime().random().nextInt(ranges() - 1);
            firstLane = (firstLane / width + step) % ranges() * width;
            probing = Optional.of(CallDeadline.between(retryDelays.runtime(), 0, MAX_PROBING_MILLIS));
        }
    }

    /** At most 1 for an embedded node, which uses all lanes. */
    private int ranges() {
        return backend.parameters().maxLanes() / backend.maxLanesInUse();
    }

    private synchronized boolean isInRange(int lane) {
        return Math.floorMod(lane - firstLane, backend.parameters().maxLanes()) < backend.maxLanesInUse();
    }

    private synchronized void onReceipt(int lane) {
        if (probing.isPresent() && isInRange(lane)) {
            probing = Optional.empty();
        }
    }

    /** Reads a lane's next sequence number. A failed read is retried in the next round, unless the failure is permanent. */
    private void read(Slot slot) {
        backend.nextSequence(slot.account, slot.lane).whenComplete((next, failure) -> {
            if (failure != null) {
                Throwable cause = Throwables.unwrap(failure);
                if (cause instanceof SubmitException unavailable) {
                    slot.expiry = unavailable;
                } else if (backend.isPermanent(cause) && slot.taken.completeExceptionally(cause)) {
                    release(slot);
                }
            } else if (slot.pin.isPresent() && !holdsLane(slot)) {
                return; // it has lent its lane during this read
            } else if (!slot.taken.isDone()) {
                if (slot.pin.isEmpty()
                        || next >= slot.pin.get().minSequence()
                        || slot.pin.get().hasExpired(backend.provenTime())) {
                    slot.sequence = next;
                    fixValidity(slot);
                    slot.taken.complete(slot);
                } else {
                    lendLane(slot);
                }
            } else if (next > slot.sequence) {
                release(slot);
            }
        });
    }

    private synchronized boolean holdsLane(Slot slot) {
        Account account = accounts.get(slot.account);
        return account != null && slot.equals(account.lanes().get(slot.lane));
    }

    /**
     * Gives the lane of a pinned call that cannot be signed yet to a call that has found none, which may be the {@link BlockTimeProbe}
     * that ends the pin. The pinned call waits for its lane again.
     */
    private void lendLane(Slot pinned) {
        Slot borrower;
        synchronized (this) {
            Account account = accounts.get(pinned.account);
            if (account == null || account.waiting().isEmpty() || pinned.taken.isDone() || !account.remove(pinned)) {
                return;
            }
            borrower = account.waiting().remove();
            account.put(pinned.lane, borrower);
            account.pinned().add(pinned);
        }
        read(borrower);
    }

    /** Releases a lane, unless another call has since acquired it. */
    void release(Slot slot) {
        synchronized (this) {
            Account account = accounts.get(slot.account);
            if (account == null || !account.remove(slot)) {
                return;
            }
        }
        assign(slot.account);
    }

    /** Releases the lane of a signed transaction that will not be sent. */
    void abandon(Transaction body) {
        Slot slot = slotOf(body);
        if (slot != null && slot.validUntil == body.validUntil()) {
            release(slot);
        }
    }

    /** Signs a transaction. If it is {@link LocallySigned}, it is remembered for as long as its lane is held. */
    SignedTransaction sign(Transaction body, List<Signer> signers) {
        LocallySigned signed = LocallySigned.sign(body, signers).orElse(null);
        if (signed == null) {
            return TransactionCodec.sign(body, signers);
        }
        synchronized (this) {
            Slot slot = slotOf(body);
            if (slot != null) {
                slot.signed.put(body.sequence(), signed);
            }
        }
        return signed.transaction();
    }

    /** Returns what was signed here with a transaction's lane and sequence number. It may be a different transaction. */
    public synchronized Optional<LocallySigned> signedAt(Transaction body) {
        Slot slot = slotOf(body);
        return Optional.ofNullable(slot == null ? null : slot.signed.get(body.sequence()));
    }

    private synchronized Slot slotOf(Transaction body) {
        Account account = accounts.get(body.sender());
        return account == null ? null : account.lanes().get(body.lane());
    }

    /** Submits a transaction that holds a lane, and waits in order while the node has no capacity; see {@link SubmissionQueues}. */
    CompletableFuture<SubmitResult> submit(SignedTransaction transaction) {
        return submissionQueues.submit(transaction);
    }

    /** Releases a transaction's lane when its submission settles it, regardless of which part of the application submitted it. */
    public CompletableFuture<SubmitResult> watch(Transaction body, CompletableFuture<SubmitResult> outcome) {
        Slot slot = slotOf(body);
        if (slot == null || slot.sequence != body.sequence() || slot.validUntil != body.validUntil()) {
            return outcome;
        }
        slot.submitted = true;
        return outcome.whenComplete((result, fault) -> {
            slot.submitted = false;
            if (result instanceof SubmitResult.Final) {
                onReceipt(slot.lane);
            }
            if (result instanceof SubmitResult.Final
                    || result instanceof SubmitResult.Dropped
                    || (result != null
                            && result.refusal()
                                    .filter(why -> !why.isTransient())
                                    .isPresent())) {
                release(slot);
            }
        });
    }

    /** Runs twice per second while lanes are in use, to detect transactions that expired or became final unnoticed. */
    private void round(boolean open) {
        boolean closed = !open;
        long now = now();
        List<Slot> ended = new ArrayList<>();
        List<Slot> unheard = new ArrayList<>();
        List<Slot> refused = new ArrayList<>();
        List<AccountId> busy;
        synchronized (this) {
            for (Account account : accounts.values()) {
                account.waiting().removeIf(slot -> (closed || slot.hasExpired(now)) && ended.add(slot));
                account.pinned().removeIf(slot -> (closed || slot.hasExpired(now)) && ended.add(slot));
                account.signing().removeIf(slot -> closed || slot.hasExpired(now), ended);
                account.signing().onRound(refused);
                for (Slot slot : List.copyOf(account.lanes().values())) {
                    if ((closed || slot.hasExpired(now)) && account.remove(slot)) {
                        ended.add(slot);
                    }
                }
                account.lanes().values().stream()
                        .filter(slot -> !slot.taken.isDone() || (!slot.submitted && account.hasWaiting()))
                        .forEach(unheard::add);
            }
            accounts.values().removeIf(account -> account.lanes().isEmpty() && !account.hasWaiting());
            busy = List.copyOf(accounts.keySet());
        }
        if (!busy.isEmpty()) {
            retryDelays.after(POLL_INTERVAL).thenAccept(this::round);
        }
        unheard.forEach(this::read);
        busy.forEach(this::assign);
        refused.forEach(slot -> slot.taken.completeExceptionally(tooManySigned()));
        RuntimeException reason = closed ? closeReason() : rejected(Rejection.Reason.EXPIRED, EXPIRED_WAITING);
        for (Slot slot : ended) { // no-op if it already acquired its lane
            slot.taken.completeExceptionally(closed || slot.expiry == null ? reason : slot.expiry);
        }
    }

    /** A ledger that has failed permanently ends its retry delays too, but is not closed. */
    private RuntimeException closeReason() {
        return retryDelays
                .dispatcher()
                .failure()
                .<RuntimeException>map(failure -> rejected(Rejection.Reason.NOT_RUNNING, failure))
                .orElseGet(LedgerClosedException::new);
    }
}
