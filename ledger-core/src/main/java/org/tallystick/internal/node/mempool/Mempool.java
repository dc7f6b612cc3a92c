package org.tallystick.internal.node.mempool;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.tallystick.api.Rejection;
import org.tallystick.contract.Payer;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.execution.AccountValidator;
import org.tallystick.internal.execution.PayerResolver;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.internal.node.mempool.AdmissionPolicy.ChainUpdate;
import org.tallystick.internal.node.mempool.AdmissionPolicy.Displaced;
import org.tallystick.internal.node.mempool.AdmissionPolicy.Verdict;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;
import org.tallystick.model.Transaction;

/**
 * The mempool: verified transactions that are not yet final, by sender, lane and sequence number. A transaction is <em>ready</em>
 * if no sequence gap precedes it, and <em>parked</em> otherwise. It leaves when it or another with its sequence number is final,
 * or when no block may include it.
 *
 * <p>{@link MempoolFairShares} divides the {@linkplain MempoolLimits capacity} among payers. The ledger's {@link AdmissionPolicy}
 * has the last word on what enters, and in which order it is proposed.
 *
 * <p>Thread-safe, with one lock. Worker threads add transactions; the {@code ledger} thread selects and removes them. Methods
 * return what they drop, so that callers can notify the senders outside the lock.
 */
public final class Mempool {
    /** The result of offering a transaction. */
    public sealed interface Admission {
        /** The transaction was added, evicting the {@code displaced} ones; {@code ready} if it can be ordered immediately. */
        record Added(boolean ready, List<Dropped> displaced) implements Admission {
            public Added(boolean ready) {
                this(ready, List.of());
            }
        }

        /** The transaction was already in the mempool. */
        record Known() implements Admission {}

        /** The transaction was rejected. */
        record Rejected(Rejection rejection) implements Admission {}
    }

    /**
     * A transaction that was removed without becoming final, with the reason.
     *
     * @param isPermanent false if it, or a copy with other signatures, may become valid again, in which case another node may still include it
     */
    public record Dropped(EncodedTransaction transaction, String reason, boolean isPermanent) {}

    private static final int MAX_RECENTLY_FINAL = 2_048;
    private static final String PARKING_LIMIT_EXCEEDED =
            "an earlier transaction of its lane was dropped, and too many transactions are queued"
                    + " behind sequence gaps; resubmit both";

    private final MempoolFairShares shares;
    private final AdmissionPolicy policy;
    private final MempoolValidator validator;
    private final Map<Hash, MempoolEntry> byId = new HashMap<>();

    /** The same entries by leaf hash, which unlike the id also covers the signatures. */
    private final Map<Hash, MempoolEntry> byLeaf = new HashMap<>();

    /** The non-empty lanes, in the order in which they take turns. */
    private final Map<PendingLane.Key, PendingLane> lanes = new LinkedHashMap<>();

    private final Set<MempoolEntry> withheld = new HashSet<>();
    private final Set<Hash> recentlyFinal = new LinkedHashSet<>(); // ids and leaf hashes, oldest first
    private long earliestExpiry = Long.MAX_VALUE; // a lower bound

    /** Creates a mempool in which transactions are free, and all have the same payer. */
    public Mempool(MempoolLimits limits, AccountValidator accountValidator) {
        this(
                limits,
                accountValidator,
                PayerResolver.NONE,
                (sameLimits, payers, shares) -> new FreeAdmission(payers, shares));
    }

    public Mempool(
            MempoolLimits limits,
            AccountValidator accountValidator,
            PayerResolver payers,
            AdmissionPolicy.Factory admission) {
        this.shares = new MempoolFairShares(limits, payers);
        this.policy = admission.create(limits, payers, shares);
        this.validator = new MempoolValidator(limits, accountValidator, payers, shares, policy);
    }

    // Adding transactions

    /** Offers a transaction that has come from a peer or a discarded block. */
    public Admission add(
            EncodedTransaction transaction, Supplier<? extends StateReads> head, long now, long monotonicMillis) {
        return add(transaction, /* isLocal= */ false, head, now, monotonicMillis);
    }

    /**
     * Offers a transaction whose signatures are verified.
     *
     * @param isLocal whether it comes from this node's application or clients
     * @param head supplies the last final state; called under the mempool's lock, so that no commit is missed between reading
     *     the state and updating the mempool
     * @param now the current time, or the last block's timestamp if that is later
     */
    public synchronized Admission add(
            EncodedTransaction transaction,
            boolean isLocal,
            Supplier<? extends StateReads> head,
            long now,
            long monotonicMillis) {
        StateReads state = head.get();
        if (byId.containsKey(transaction.id())) {
            return new Admission.Known();
        }
        Verdict verdict = check(transaction, isLocal, state, now, monotonicMillis);
        return verdict instanceof Verdict.Rejected rejected
                ? new Admission.Rejected(rejected.rejection())
                : insert((Verdict.Accepted) verdict);
    }

    private Verdict check(
            EncodedTransaction transaction, boolean isLocal, StateReads state, long now, long monotonicMillis) {
        PendingLane lane = lanes.get(PendingLane.Key.of(transaction));
        return validator.check(transaction, lane, isLocal, state, now, monotonicMillis);
    }

    private Admission insert(Verdict.Accepted verdict) {
        EncodedTransaction transaction = verdict.offer().transaction();
        PendingLane lane = verdict.offer().lane();
        List<Dropped> displaced = verdict.displaced().isEmpty() ? List.of() : displace(verdict);
        MempoolEntry entry =
                shares.add(transaction, verdict.payer(), verdict.offer().monotonicMillis());
        entry.setExpiresAtMillis(entry.addedAtMillis()
                + entry.body().validUntil()
                - verdict.offer().now());
        entry.setReservation(verdict.reserve().apply(entry));
        lanes.putIfAbsent(PendingLane.Key.of(transaction), lane);
        lane.put(entry);
        byId.put(transaction.id(), entry);
        byLeaf.put(transaction.leaf(), entry);
        earliestExpiry = Math.min(earliestExpiry, entry.body().validUntil());
        return new Admission.Added(entry.sequence() < lane.readyEnd(), displaced);
    }

    /** Other nodes may still hold the displaced transactions, so they may still become final. */
    private List<Dropped> displace(Verdict.Accepted verdict) {
        Optional<MempoolEntry> replaced = verdict.offer().replaced();
        List<Dropped> dropped = new ArrayList<>();
        List<MempoolEntry> evicted = new ArrayList<>();
        for (Displaced displaced : verdict.displaced()) {
            dropped.add(new Dropped(displaced.entry().transaction(), displaced.reason(), /* isPermanent= */ false));
            evicted.add(displaced.entry());
        }
        replaced.ifPresent(evicted::remove);
        // An eviction is not the payer's doing, so it does not count as a wasted verification. A replacement does.
        dropped.addAll(remove(evicted, this::discard));
        replaced.ifPresent(entry -> removeReplaced(verdict.offer().lane(), entry));
        return dropped;
    }

    /** Unlike {@link #remove}, leaves the successors alone, since the new transaction closes the gap. */
    private void removeReplaced(PendingLane lane, MempoolEntry entry) {
        lane.remove(entry.sequence());
        discardAsWasted(entry);
    }

    /** Returns why {@link #add} would reject a transaction even with valid signatures; also empty if it is already present. */
    synchronized Optional<Rejection> precheck(
            EncodedTransaction transaction, Supplier<? extends StateReads> head, long now, long monotonicMillis) {
        return !byId.containsKey(transaction.id())
                        && check(transaction, /* isLocal= */ false, head.get(), now, monotonicMillis)
                                instanceof Verdict.Rejected rejected
                ? Optional.of(rejected.rejection())
                : Optional.empty();
    }

    /** Returns whether {@link #add} would accept a transaction with valid signatures; far cheaper than verifying them. */
    synchronized boolean wouldAdd(
            EncodedTransaction transaction, Supplier<? extends StateReads> head, long now, long monotonicMillis) {
        return !byId.containsKey(transaction.id())
                && precheck(transaction, head, now, monotonicMillis).isEmpty();
    }

    /**
     * Records that a transaction was verified but will not become final. No block charges its payer for that work, so the mempool
     * limits it, for example by keeping the payer's slot occupied for a while ({@link UnpaidSlots}).
     */
    public synchronized void recordWastedVerification(Payer payer, Transaction body) {
        shares.recordUnpaid(payer, body.sender());
        policy.onWastedVerification(body);
    }

    // Selecting transactions for a block

    /**
     * Returns the ready transactions as one list per payer, reserved payers first, with at most {@code max} each. Each lane is in
     * sequence order. Unless the policy has another order, accounts take turns, and an account's lanes are in arrival order.
     */
    public synchronized List<List<EncodedTransaction>> candidates(int max) {
        return candidates(max, ExecutionScheduler.disabled());
    }

    /** Like {@link #candidates(int)}, but omits the lanes that the scheduler defers, and puts the parties in debt last. */
    public synchronized List<List<EncodedTransaction>> candidates(int max, ExecutionScheduler scheduler) {
        Collection<PendingLane> eligible = scheduler.isRationing()
                ? lanes.values().stream().filter(isNotDeferredBy(scheduler)).toList()
                : lanes.values();
        return policy.order(limit -> shares.candidates(eligible, withheld, scheduler, limit), max);
    }

    /** Judges a lane by its next transaction. */
    private static Predicate<PendingLane> isNotDeferredBy(ExecutionScheduler scheduler) {
        Map<MempoolUsage, Predicate<Transaction>> byShare = new HashMap<>(); // cheaper than hashing the payer
        return lane -> {
            MempoolEntry next = lane.get(lane.expected());
            return next == null
                    || !byShare.computeIfAbsent(
                                    next.sender().share.held(), none -> scheduler.deferredCallsOf(next.payer()))
                            .test(next.body());
        };
    }

    /** Returns whether several payers have sent transactions recently, even if only one has any pending. */
    public synchronized boolean isContended() {
        return shares.isContended();
    }

    /**
     * Returns the number of ready transactions that would be ordered before a new one.
     *
     * @param unverified the payer's transactions that are still being admitted
     */
    public synchronized int ahead(Payer payer, Transaction body, int unverified) {
        return policy.ahead(body, shares.ahead(payer, body.sender(), unverified));
    }

    /** Sets whether a transaction is left out of the {@link #candidates}, because the validators have yet to receive it. */
    synchronized void setWithheld(Hash id, boolean isWithheld) {
        MempoolEntry entry = byId.get(id);
        if (entry != null && isWithheld) {
            withheld.add(entry);
        } else {
            withheld.remove(entry);
        }
    }

    /** Returns the number of ready transactions that are neither withheld nor deferred. */
    synchronized int proposable(ExecutionScheduler scheduler) {
        Predicate<PendingLane> isEligible = isNotDeferredBy(scheduler);
        int ready = scheduler.isRationing()
                ? lanes.values().stream()
                        .filter(isEligible)
                        .mapToInt(PendingLane::readyCount)
                        .sum()
                : shares.ready();
        for (MempoolEntry entry : withheld) {
            if (entry.isReady() && isEligible.test(lanes.get(PendingLane.Key.of(entry.transaction())))) {
                ready--;
            }
        }
        return Math.max(0, ready); // debts change concurrently
    }

    /** Returns the number of lanes with a pending transaction. */
    synchronized int laneCount() {
        return lanes.size();
    }

    /** Returns up to {@code limit} transactions that are {@linkplain PendingLane#pollOverdue overdue}, as singleton lists. */
    public synchronized List<List<EncodedTransaction>> overdue(long beforeMillis, int limit) {
        List<List<EncodedTransaction>> overdue = new ArrayList<>();
        for (Iterator<PendingLane> all = lanes.values().iterator(); all.hasNext() && overdue.size() < limit; ) {
            all.next().pollOverdue(beforeMillis).ifPresent(entry -> overdue.add(List.of(entry.transaction())));
        }
        return overdue;
    }

    // Following the chain

    /**
     * Removes final transactions, and those that can no longer become final.
     *
     * @param transactions the transactions of newly final blocks, in order
     * @param time the last block's timestamp
     * @return the dropped transactions
     */
    public synchronized List<Dropped> onFinalized(Collection<EncodedTransaction> transactions, long time) {
        List<Dropped> dropped = new ArrayList<>();
        Set<PendingLane.Key> served = new HashSet<>();
        for (EncodedTransaction transaction : transactions) {
            if (transaction.isLarge()) {
                rememberFinal(transaction.id());
                rememberFinal(transaction.leaf());
            }
            PendingLane.Key key = PendingLane.Key.of(transaction);
            PendingLane lane = lanes.get(key);
            if (lane != null) {
                useSequence(lane, transaction, dropped);
                served.add(key);
            }
        }
        served.forEach(this::moveToBack); // the order of the mempool affects no hashed data
        dropped.addAll(dropExpired(time));
        return dropped;
    }

    /** Removes the pending transaction that has a final one's sequence number. It is usually the same transaction. */
    private void useSequence(PendingLane lane, EncodedTransaction included, List<Dropped> dropped) {
        long sequence = included.transaction().body().sequence();
        MempoolEntry entry = lane.get(sequence);
        lane.markUsed(sequence);
        if (entry == null) {
            return;
        }
        if (entry.transaction().id().equals(included.id())) {
            entry.reservation().settle();
            discard(entry);
        } else {
            dropped.add(new Dropped(
                    entry.transaction(), "another transaction took its sequence number", /* isPermanent= */ true));
            discardAsWasted(entry);
        }
    }

    private void moveToBack(PendingLane.Key key) {
        PendingLane lane = lanes.remove(key);
        if (!lane.isEmpty()) {
            lanes.put(key, lane);
        }
    }

    private void rememberFinal(Hash idOrLeaf) {
        recentlyFinal.add(idOrLeaf);
        if (recentlyFinal.size() > MAX_RECENTLY_FINAL) {
            recentlyFinal.remove(recentlyFinal.iterator().next());
        }
    }

    /**
     * Resumes from a state that was not reached block by block, such as a snapshot. This node cannot determine whether its own
     * pending transactions or others consumed the used sequence numbers.
     *
     * @return the removed transactions with used sequence numbers
     */
    public synchronized List<EncodedTransaction> skipTo(StateReads state) {
        List<EncodedTransaction> passed = new ArrayList<>();
        lanes.forEach((key, lane) -> {
            long next = AccountValidator.nextSequence(state, key.account(), key.lane());
            if (next > lane.expected()) {
                for (MempoolEntry entry : List.copyOf(lane.before(next))) {
                    lane.remove(entry.sequence());
                    discard(entry);
                    passed.add(entry.transaction());
                }
                lane.markUsed(next - 1);
            }
        });
        lanes.values().removeIf(PendingLane::isEmpty);
        return passed;
    }

    // Dropping transactions

    /** Drops the transactions that have expired at the given time. */
    public synchronized List<Dropped> dropExpired(long time) {
        if (earliestExpiry >= time) {
            return List.of();
        }
        earliestExpiry = Long.MAX_VALUE; // recomputed by the same scan
        return dropIf(
                "it expired before a block included it",
                /* isPermanent= */ true,
                entry -> {
                    long validUntil = entry.body().validUntil();
                    earliestExpiry = validUntil < time ? earliestExpiry : Math.min(earliestExpiry, validUntil);
                    return validUntil < time;
                });
    }

    /** Drops the transactions that have waited for longer than their validity. Ledger time may still allow them. */
    synchronized List<Dropped> dropOutlived(long monotonicMillis) {
        return dropIf(
                "it has waited for longer than its validity, but ledger time is ahead and has not passed its expiry",
                /* isPermanent= */ false,
                entry -> entry.expiresAtMillis() < monotonicMillis);
    }

    /** Drops the transactions whose signers may no longer send them, given the accounts that may have changed. */
    public synchronized List<Dropped> dropUnauthorized(Predicate<AccountId> changed, StateReads state) {
        return dropIf(
                "its account's keys have changed, or the account is no longer admitted",
                /* isPermanent= */ false,
                entry -> !validator.isStillAuthorized(entry, changed, state));
    }

    /** Drops the transactions that new parameters no longer allow, so that their senders stop waiting. */
    synchronized List<Dropped> dropDisallowed(Parameters parameters) {
        return dropIf(
                "the ledger's parameters no longer allow it",
                /* isPermanent= */ false,
                entry -> entry.transaction().size() > parameters.maxTransactionBytes()
                        || entry.body().lane() >= parameters.maxLanes()
                        || entry.body().resourceLimit() > parameters.maxResourceLimit());
    }

    /** Drops the transactions that are valid beyond the given time, which exceeds the maximum lifetime. They may fit later. */
    synchronized List<Dropped> dropValidBeyond(long time) {
        return dropIf(
                "it is valid for longer than the ledger's parameters now allow",
                /* isPermanent= */ false,
                entry -> entry.body().validUntil() > time);
    }

    /** Drops the transactions that can no longer be paid for, so that the engine does not wait for a block with them. */
    public synchronized List<Dropped> dropUnpayable(ChainUpdate update) {
        return policy.afterBlocks(update)
                .map(eviction -> dropIf(eviction.reason(), /* isPermanent= */ false, eviction.evicts()))
                .orElse(List.of());
    }

    /**
     * Evicts a transaction that no block can currently include.
     *
     * @return the later transactions in its lane that were evicted with it
     */
    public synchronized List<Dropped> evict(Hash id) {
        MempoolEntry entry = byId.get(id);
        return entry == null ? List.of() : remove(List.of(entry), this::discardAsWasted);
    }

    /** Like {@link #evict} for a transaction that this node cannot execute. It is also rejected if it is offered again. */
    public synchronized List<Dropped> exclude(Hash id, String reason) {
        validator.exclude(id, reason);
        return evict(id);
    }

    private List<Dropped> dropIf(String reason, boolean isPermanent, Predicate<MempoolEntry> condition) {
        List<Dropped> dropped = new ArrayList<>();
        List<MempoolEntry> entries = new ArrayList<>();
        for (PendingLane lane : lanes.values()) {
            for (MempoolEntry entry : lane.entries()) {
                if (condition.test(entry)) {
                    entries.add(entry);
                    dropped.add(new Dropped(entry.transaction(), reason, isPermanent));
                }
            }
        }
        dropped.addAll(remove(entries, this::discardAsWasted));
        return dropped;
    }

    /**
     * Removes non-final transactions. Their successors become parked, and stay only within their payer's parking capacity;
     * otherwise a sender could fill the mempool with lanes whose first transaction expires immediately.
     *
     * @return the successors that exceeded that capacity
     */
    private List<Dropped> remove(List<MempoolEntry> entries, Consumer<MempoolEntry> onRemove) {
        Set<PendingLane.Key> withGap = new LinkedHashSet<>();
        for (MempoolEntry entry : entries) {
            PendingLane.Key key = PendingLane.Key.of(entry.transaction());
            lanes.get(key).remove(entry.sequence());
            onRemove.accept(entry);
            withGap.add(key);
        }
        List<Dropped> dropped = new ArrayList<>();
        withGap.forEach(key -> trimParked(key, dropped));
        return dropped;
    }

    private void trimParked(PendingLane.Key key, List<Dropped> dropped) {
        PendingLane lane = lanes.get(key);
        for (MempoolEntry parked : lane.parkedLastFirst()) {
            if (shares.isOverParked(parked)) {
                lane.remove(parked.sequence());
                discardAsWasted(parked);
                dropped.add(new Dropped(parked.transaction(), PARKING_LIMIT_EXCEEDED, /* isPermanent= */ false));
            }
        }
        if (lane.isEmpty()) {
            lanes.remove(key);
        }
    }

    /** Discards an entry that was verified in vain; see {@link #recordWastedVerification}. */
    private void discardAsWasted(MempoolEntry entry) {
        discard(entry);
        recordWastedVerification(entry.payer(), entry.body());
    }

    /** Removes an entry from the indexes and frees its capacity, once it has left its lane. */
    private void discard(MempoolEntry entry) {
        byId.remove(entry.transaction().id());
        byLeaf.remove(entry.transaction().leaf());
        if (!withheld.isEmpty()) { // avoids computing an identity hash code
            withheld.remove(entry);
        }
        shares.remove(entry);
        entry.reservation().release();
    }

    // Lookups

    public synchronized Optional<EncodedTransaction> find(Hash id) {
        return Optional.ofNullable(byId.get(id)).map(MempoolEntry::transaction);
    }

    /** Looks up transactions by leaf hash. The returned transactions have verified signatures. */
    public synchronized Map<Hash, EncodedTransaction> withLeaves(List<Hash> leaves) {
        Map<Hash, EncodedTransaction> found = new HashMap<>();
        for (Hash leaf : leaves) {
            MempoolEntry entry = byLeaf.get(leaf);
            if (entry != null) {
                found.put(leaf, entry.transaction());
            }
        }
        return found;
    }

    /** Returns the leaf hashes of those of the given transactions that were added before a time on the monotonic clock. */
    public synchronized Set<Hash> heldSince(long beforeMillis, List<EncodedTransaction> transactions) {
        Set<Hash> leaves = new HashSet<>();
        for (EncodedTransaction transaction : transactions) {
            MempoolEntry entry = byLeaf.get(transaction.leaf());
            if (entry != null && entry.addedAtMillis() < beforeMillis) {
                leaves.add(transaction.leaf());
            }
        }
        return leaves;
    }

    /** Returns whether an id or leaf hash belongs to one of the last large transactions that became final. */
    public synchronized boolean isRecentlyFinal(Hash idOrLeaf) {
        return recentlyFinal.contains(idOrLeaf);
    }

    /** Returns the number of ready transactions, relative to the last final block. */
    public synchronized int ready() {
        return shares.ready();
    }

    public synchronized int size() {
        return byId.size();
    }

    /** See {@link MempoolFairShares#limitMemory}. */
    public synchronized long limitMemory(long bytes, int largest) {
        return shares.limitMemory(bytes, largest);
    }
}
