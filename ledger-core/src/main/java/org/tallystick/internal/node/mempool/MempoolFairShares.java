package org.tallystick.internal.node.mempool;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.tallystick.api.Rejection;
import org.tallystick.api.Rejection.Reason;
import org.tallystick.contract.Payer;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.execution.PayerResolver;
import org.tallystick.model.AccountId;
import org.tallystick.model.Transaction;

/**
 * Divides mempool capacity fairly among payers. Half is a shared pool. The other half is divided equally among the
 * organisations, so each has capacity regardless of the others' load, without eviction. Reserved payers have additional
 * capacity of the same size: half is shared, and the other half guarantees each of them a minimum. Guarded by the mempool.
 */
public final class MempoolFairShares {
    /** Never adjusted. */
    private static final MempoolUsage NO_USAGE = new MempoolUsage(null);

    /** Maximum capacity of one reserved payer. */
    private static final Capacity RESERVED = new Capacity(64, 512 << 10);

    /**
     * Capacity guaranteed to each reserved payer. A ledger has at most about 2,900 of them: six for each of 400 organisations,
     * one for each of 400 validators, and two for each of 64 governors. The guarantees fit in half of the default limits.
     */
    private static final Capacity GUARANTEED = new Capacity(3, 8 << 10);

    /** Capacity guaranteed to a governor, whose proposals can be large. */
    private static final Capacity GUARANTEED_TO_GOVERNOR = new Capacity(8, 128 << 10);

    /**
     * How long a payer counts as active after its last transaction. Blocks stay small during that time, so with a long period
     * one organisation's occasional calls would throttle a busy one continuously.
     */
    private static final long ACTIVE_MS = 100;

    /** A limit on the number and total size of transactions. */
    private record Capacity(int count, long bytes) {
        Capacity dividedBy(int parts) {
            return new Capacity(count / parts, bytes / parts);
        }

        boolean fits(int transactions, long theirBytes) {
            return transactions <= count && theirBytes <= bytes;
        }

        boolean canAdd(MempoolUsage held, int size) {
            return fits(held.count() + 1, held.bytes() + size);
        }
    }

    /** One payer's usage. */
    record Share(Payer payer, MempoolUsage held, Map<AccountId, Sender> senders) {}

    /** One account's usage within its payer's share. */
    static final class Sender {
        final Share share;
        final MempoolUsage held;
        List<EncodedTransaction> collected; // only during candidates()
        long rank; // likewise

        Sender(Share share) {
            this.share = share;
            this.held = new MempoolUsage(share.held());
        }
    }

    private final Capacity maxCapacity;
    private Capacity capacity; // reduced while the host is short of memory
    private final int maxPerSender;
    private final boolean hasMembers;
    private final MempoolUsage ordinary = new MempoolUsage(null);
    private final MempoolUsage reserved = new MempoolUsage(null);
    private final Map<Payer, Share> shares = new HashMap<>();
    private final UnpaidSlots unpaid = new UnpaidSlots();
    private int organisations; // that have a share, as of the last transaction that was offered
    private Payer latest;
    private long latestAt;
    private long activeOtherUntil = Long.MIN_VALUE;

    MempoolFairShares(MempoolLimits limits, PayerResolver payers) {
        this(limits, payers.hasMembers());
    }

    MempoolFairShares(MempoolLimits limits, boolean hasMembers) {
        this.maxCapacity = new Capacity(limits.maxTransactions(), limits.maxBytes());
        this.capacity = maxCapacity;
        this.maxPerSender = limits.maxPerSender();
        this.hasMembers = hasMembers;
        this.organisations = hasMembers ? 1 : 0;
    }

    /** Sets the number of organisations that have a share; with zero, every payer may use the whole capacity. */
    void divideAmong(int count) {
        organisations = count;
    }

    /** Returns a rejection if there is no capacity for a transaction under the given payer. */
    public Optional<Rejection> check(AdmissionPolicy.Offer offer, Payer payer) {
        return check(offer.transaction(), payer, offer.isParked(), offer.monotonicMillis());
    }

    /** @param parked whether it would wait behind a sequence gap */
    Optional<Rejection> check(EncodedTransaction transaction, Payer payer, boolean parked, long monotonicMillis) {
        Transaction body = transaction.transaction().body();
        Share share = shares.containsKey(payer) ? shares.get(payer) : newShare(payer);
        Sender sender = share.senders().get(body.sender());
        MempoolUsage ofSender = sender == null ? NO_USAGE : sender.held;
        MempoolUsage held = share.held();
        int size = transaction.size();
        if (parked && !parkingCapacity(payer).fits(held.parked() + 1, held.parkedBytes() + size)) {
            return reject(
                    Reason.POOL_FULL,
                    "the mempool contains " + held.parked() + " transactions" + payerSuffix()
                            + " queued behind a sequence gap; submit the missing transactions first");
        }
        if (!(payer.isReserved() ? hasReservedCapacity(share, size, parked) : hasCapacity(share, size))) {
            return reject(
                    Reason.POOL_FULL,
                    "the mempool already contains " + held.count() + " transactions" + payerSuffix() + "; retry later");
        }
        unpaid.advanceTo(monotonicMillis);
        if (!unpaid.isEmpty() && isRestUnpaid(share, body.sender(), ofSender.count())) {
            return reject(
                    Reason.POOL_FULL,
                    "too many transactions of this sender or payer expired or were dropped recently; retry later");
        }
        int max = maxPerSender(payer);
        return ofSender.count() < max
                ? Optional.empty()
                : reject(Reason.SENDER_LIMIT, "the mempool already contains " + max + " transactions of this sender");
    }

    /** Returns the payers that have pending transactions, as a live view. */
    public Set<Payer> payers() {
        return Collections.unmodifiableSet(shares.keySet());
    }

    /** Returns the senders of a payer's pending transactions, as a live view. The payer must have some. */
    public Set<AccountId> sendersOf(Payer payer) {
        return Collections.unmodifiableSet(shares.get(payer).senders().keySet());
    }

    /** Returns a payer's pending transactions in numbers. */
    public MempoolUsage usageOf(Payer payer) {
        Share share = shares.get(payer);
        return share == null ? NO_USAGE : share.held();
    }

    /** Returns the part of a payer's usage that one account has sent. */
    public MempoolUsage usageOf(Payer payer, AccountId account) {
        Share share = shares.get(payer);
        Sender sender = share == null ? null : share.senders().get(account);
        return sender == null ? NO_USAGE : sender.held;
    }

    /** Returns whether an account has reached its transaction limit under a payer. */
    public boolean isAtSenderLimit(Payer payer, AccountId account) {
        Share share = shares.get(payer);
        Sender sender = share == null ? null : share.senders().get(account);
        return sender != null && sender.held.count() >= maxPerSender(payer);
    }

    /**
     * Returns whether unpaid slots occupy the sender's or payer's remaining capacity. A sender with a clean record retains one
     * slot.
     */
    private boolean isRestUnpaid(Share share, AccountId sender, int heldOfSender) {
        Payer payer = share.payer();
        long ofSender = unpaid.of(payer, sender);
        if (ofSender > 0 && heldOfSender + ofSender >= maxPerSender(payer)) {
            return true;
        }
        if (heldOfSender == 0 && unpaid.hasCleanRecord(payer, sender)) {
            return false;
        }
        long ofPayer = unpaid.of(payer);
        int maxOfPayer = payer.isReserved() ? RESERVED.count() : capacity.count() / 2;
        return ofPayer > 0 && share.held().count() + ofPayer >= maxOfPayer;
    }

    /** Keeps the slot of a verified transaction occupied although it will not become final; see {@link UnpaidSlots}. */
    void recordUnpaid(Payer payer, AccountId sender) {
        if (hasMembers) { // otherwise the sender would just use a new account
            unpaid.add(payer, sender);
        }
    }

    private int maxPerSender(Payer payer) {
        if (payer.purpose() == Payer.Purpose.OBJECTION) {
            return 1; // the first transaction uses up the exemption
        }
        return payer.isReserved() ? Math.min(maxPerSender, RESERVED.count() / 2) : maxPerSender;
    }

    private String payerSuffix() {
        return hasMembers ? " of this payer" : "";
    }

    private static Optional<Rejection> reject(Reason reason, String message) {
        return Optional.of(new Rejection(reason, message));
    }

    /** Parked transactions cannot use guaranteed capacity; otherwise payers could retain it after losing their role. */
    private boolean hasReservedCapacity(Share share, int size, boolean parked) {
        MempoolUsage held = share.held();
        Capacity guaranteed = share.payer().purpose() == Payer.Purpose.GOVERNANCE ? GUARANTEED_TO_GOVERNOR : GUARANTEED;
        if (!parked && guaranteed.canAdd(held, size)) {
            return maxCapacity.canAdd(reserved, size);
        }
        return maxCapacity.dividedBy(2).canAdd(reserved, size) && (held.count() == 0 || RESERVED.canAdd(held, size));
    }

    private boolean hasCapacity(Share share, int size) {
        MempoolUsage held = share.held();
        if (ownCapacity(share.payer()).canAdd(held, size)) {
            // Others may exceed the total after it has shrunk. An organisation still gets its own share.
            return (organisations > 0 ? maxCapacity : capacity).canAdd(ordinary, size);
        }
        return capacity.canAdd(ordinary, size)
                && (held.count() == 0 || capacity.dividedBy(2).canAdd(ordinary, size));
    }

    private Capacity ownCapacity(Payer payer) {
        if (payer.isReserved()) {
            return RESERVED;
        }
        return organisations > 0 ? capacity.dividedBy(2 * organisations) : capacity;
    }

    /** Parked transactions are free and may stay for their entire lifetime, so they get at most half of the capacity. */
    private Capacity parkingCapacity(Payer payer) {
        Capacity own = ownCapacity(payer);
        return own.dividedBy(payer.isReserved() ? 4 : 2); // one sender gets half of a reserved payer's capacity
    }

    /** Returns whether a transaction's payer exceeds its parking capacity because predecessors were removed. */
    boolean isOverParked(MempoolEntry transaction) {
        MempoolUsage held = transaction.sender().share.held();
        return !parkingCapacity(transaction.payer()).fits(held.parked(), held.parkedBytes());
    }

    private Share newShare(Payer payer) {
        return new Share(payer, new MempoolUsage(payer.isReserved() ? reserved : ordinary), new HashMap<>());
    }

    /** Accounts for a new transaction, initially not ready. */
    MempoolEntry add(EncodedTransaction transaction, Payer payer, long since) {
        Share share = shares.computeIfAbsent(payer, this::newShare);
        Sender sender =
                share.senders().computeIfAbsent(transaction.transaction().body().sender(), none -> new Sender(share));
        sender.held.adjust(1, transaction.size());
        if (!payer.isReserved()) {
            if (latest != null && !latest.equals(payer)) {
                activeOtherUntil = latestAt + ACTIVE_MS;
            }
            latest = payer;
            latestAt = since;
        }
        return new MempoolEntry(transaction, since, sender);
    }

    void remove(MempoolEntry removed) {
        removed.setReady(false);
        removed.sender().held.adjust(-1, removed.transaction().size());
        Share share = removed.sender().share;
        if (removed.sender().held.count() == 0) {
            share.senders().remove(removed.body().sender());
        }
        if (share.senders().isEmpty()) {
            shares.remove(share.payer());
        }
    }

    /**
     * Limits the capacity of ordinary payers to the given heap bytes, half for encodings and half for overhead. Evicts nothing.
     *
     * @param largest the maximum transaction size, which always fits
     * @return the current heap usage of all transactions
     */
    long limitMemory(long bytes, int largest) {
        capacity = new Capacity(
                (int) Math.min(
                        maxCapacity.count(),
                        Math.max(LoadShedder.MIN_QUEUE_SIZE, bytes / 2 / MempoolUsage.HEAP_OVERHEAD)),
                Math.min(maxCapacity.bytes(), Math.max(2L * largest, bytes / 2)));
        return ordinary.heapBytes() + reserved.heapBytes();
    }

    int ready() {
        return ordinary.ready() + reserved.ready();
    }

    /** Whether a second organisation has sent a transaction shortly before the latest one. */
    boolean isContended() {
        return organisations > 0 && latestAt < activeOtherUntil;
    }

    /**
     * Returns the number of ready transactions ahead of a sender's next one, given round-robin among payers and among each
     * payer's accounts.
     *
     * @param unchecked the payer's transactions that are still being admitted
     */
    int ahead(Payer payer, AccountId account, int unchecked) {
        Share own = shares.get(payer);
        long turns = unchecked;
        if (own != null) {
            Sender sender = own.senders().get(account);
            long rounds = 1L + (sender == null ? 0 : sender.held.ready());
            turns += Math.min(own.held().ready(), rounds * own.senders().size());
        }
        long ahead = turns;
        for (Share other : shares.values()) {
            ahead += other.payer().equals(payer) ? 0 : Math.min(other.held().ready(), turns);
        }
        return (int) ahead;
    }

    /** See {@link Mempool#candidates}. The result order depends only on the lane order and the ranks. */
    List<List<EncodedTransaction>> candidates(
            Collection<PendingLane> lanes, Set<MempoolEntry> withheld, ExecutionScheduler scheduler, int max) {
        Map<Payer, List<Sender>> byPayer = new LinkedHashMap<>();
        for (PendingLane lane : lanes) {
            for (MempoolEntry held : lane.ready()) {
                if (!withheld.isEmpty() && withheld.contains(held)) {
                    break;
                }
                Sender sender = held.sender();
                if (sender.collected == null) {
                    sender.collected = new ArrayList<>(sender.held.ready());
                    sender.rank = scheduler.rankOf(held.payer(), held.body());
                    byPayer.computeIfAbsent(held.payer(), none -> new ArrayList<>())
                            .add(sender);
                }
                sender.collected.add(held.transaction());
            }
        }
        Map<Payer, Long> ranks = new HashMap<>(); // fixed for the sort, since debts change concurrently
        byPayer.keySet().forEach(payer -> ranks.put(payer, scheduler.rankOf(payer)));
        return byPayer.keySet().stream()
                .sorted(Comparator.<Payer, Long>comparing(ranks::get).thenComparing(payer -> !payer.isReserved()))
                .map(payer -> roundRobin(byPayer.get(payer), max))
                .toList();
    }

    private static List<EncodedTransaction> roundRobin(List<Sender> senders, int max) {
        senders.sort(Comparator.comparingLong(sender -> sender.rank));
        List<List<EncodedTransaction>> queues = new ArrayList<>(senders.size());
        for (Sender sender : senders) {
            queues.add(sender.collected);
            sender.collected = null;
        }
        List<EncodedTransaction> ordered = new ArrayList<>();
        for (int round = 0; !queues.isEmpty() && ordered.size() < max; round++) {
            for (List<EncodedTransaction> queue : queues) {
                ordered.add(queue.get(round));
            }
            int taken = round + 1;
            queues.removeIf(queue -> queue.size() == taken);
        }
        return ordered.subList(0, Math.min(max, ordered.size()));
    }
}
