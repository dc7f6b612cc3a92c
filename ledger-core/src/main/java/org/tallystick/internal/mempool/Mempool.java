package org.tallystick.internal.mempool;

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
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.members.Payer;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.execution.AccountValidator;
import org.tallystick.internal.execution.FeeRules.Prices;
import org.tallystick.internal.execution.PayerResolver;
import org.tallystick.internal.mempool.MempoolFairShares.MempoolEntry;
import org.tallystick.internal.mempool.MempoolPolicy.Verdict;
import org.tallystick.internal.state.HashedKey;
import org.tallystick.internal.state.StateReads;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.Transaction;

/**
 * The mempool: accepted transactions that are not yet final. A transaction is removed when it, or another with its sequence
 * number, is final, or when no block may include it. Bounded by {@link MempoolLimits} and shared fairly among payers
 * ({@link MempoolFairShares}). At a limit, new transactions are rejected unless they outbid others in the {@link FeeMarket}.
 * Thread-safe.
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
     * @param isPermanent false if it may become valid again, in which case another node may still include it
     */
    public record Dropped(EncodedTransaction transaction, String reason, boolean isPermanent) {}

    private static final int MAX_EXCLUDED = 10_000;
    private static final int MAX_RECENTLY_FINAL = 2_048;
    private static final long OVERDUE_RETRY_MS = 10_000;
    private static final long MAX_OVERDUE_RETRY_MS = 120_000;
    private static final String OVER_QUOTA =
            "its payer's quota was used up while it was pending; resubmit the same transaction when the quota has refilled";
    private static final String UNPAYABLE =
            "the price rose above its offer, or its payer's balance fell, while it was pending";
    private static final String PARKING_LIMIT_EXCEEDED =
            "an earlier transaction of its lane was dropped, and too many transactions are queued"
                    + " behind sequence gaps; resubmit both";

    private final FeeMarket market;
    private final MempoolPolicy policy;
    private final AccountValidator rules;
    private final PayerResolver payers;
    private final MempoolFairShares shares;
    private final Map<Hash, MempoolEntry> byId = new HashMap<>();
    private final Map<Hash, MempoolEntry> byLeaf = new HashMap<>();
    private final Map<PendingLane.Key, PendingLane> lanes = new LinkedHashMap<>(); // in order of arrival
    private final Map<Hash, String> excluded = new LinkedHashMap<>(); // exclusion reasons by id, oldest first
    private final Set<MempoolEntry> withheld = new HashSet<>();
    private final Set<Hash> recentlyFinal = new LinkedHashSet<>(); // ids and leaf hashes, oldest first
    private Set<AccountId> deferred = Set.of(); // senders
    private int organisations = 1; // as of the last transaction that was offered
    private long earliestExpiry = Long.MAX_VALUE; // a lower bound

    /** Creates a mempool in which all transactions share one payer. */
    public Mempool(MempoolLimits limits, AccountValidator rules) {
        this(limits, rules, PayerResolver.NONE);
    }

    public Mempool(MempoolLimits limits, AccountValidator rules, PayerResolver payers) {
        this.rules = rules;
        this.payers = payers;
        this.shares = new MempoolFairShares(limits, payers.hasMembers());
        this.market = new FeeMarket(limits.maxPerSender());
        this.policy = new MempoolPolicy(limits, rules, payers, shares, market, excluded);
    }

    /** Offers a transaction that has come from a peer or a discarded block. */
    public Admission add(EncodedTransaction transaction, Supplier<? extends StateReads> head, long now, long since) {
        return add(transaction, false, head, now, since);
    }

    /**
     * Offers a transaction whose signatures are verified.
     *
     * @param isOwn whether it comes from this node's application or clients
     * @param head supplies the last final state; called under the mempool's lock, so that no commit is missed between reading
     *     the state and updating the mempool
     * @param now the current time, or the last block's timestamp if that is later
     * @param since monotonic milliseconds, for {@link #overdue} and {@link #heldSince}
     */
    public synchronized Admission add(
            EncodedTransaction transaction, boolean isOwn, Supplier<? extends StateReads> head, long now, long since) {
        StateReads state = head.get();
        if (byId.containsKey(transaction.id())) {
            return new Admission.Known();
        }
        Transaction body = transaction.transaction().body();
        Verdict offer = evaluate(transaction, isOwn, state, now, since);
        if (offer.rejection() != null) {
            return new Admission.Rejected(offer.rejection());
        }
        List<Dropped> displaced = offer.prices() == null ? List.of() : displace(offer);
        MempoolEntry held = shares.add(transaction, offer.payer(), since);
        if (offer.prices() != null) {
            market.add(held, offer.lane(), offer.prices(), offer.replaced());
        }
        lanes.putIfAbsent(PendingLane.Key.of(transaction), offer.lane());
        offer.lane().put(held);
        byId.put(transaction.id(), held);
        byLeaf.put(transaction.leaf(), held);
        earliestExpiry = Math.min(earliestExpiry, body.validUntil());
        return new Admission.Added(body.sequence() < offer.lane().readyEnd(), displaced);
    }

    /** Other nodes may still hold the evicted transactions, so they may still become final. */
    private List<Dropped> displace(Verdict verdict) {
        List<Dropped> dropped = new ArrayList<>();
        for (MempoolEntry outbid : verdict.evicted()) {
            dropped.add(new Dropped(
                    outbid.transaction, "the mempool was full, and another transaction offered more", false));
        }
        dropped.addAll(remove(verdict.evicted(), this::discard)); // not counted against their payers
        MempoolEntry replaced = verdict.replaced();
        if (replaced != null) {
            verdict.lane().remove(replaced.sequence());
            discardUnpaid(replaced);
            dropped.add(new Dropped(replaced.transaction, "a transaction with a higher tip replaced it", false));
        }
        return dropped;
    }

    /** Returns why {@link #add} would reject a transaction even with valid signatures; also empty if it is already present. */
    synchronized Optional<Rejection> precheck(
            EncodedTransaction transaction, Supplier<? extends StateReads> head, long now, long since) {
        return byId.containsKey(transaction.id())
                ? Optional.empty()
                : Optional.ofNullable(
                        evaluate(transaction, false, head.get(), now, since).rejection());
    }

    /** Returns whether {@link #add} would accept a transaction with valid signatures; far cheaper than verifying them. */
    synchronized boolean wouldAdd(
            EncodedTransaction transaction, Supplier<? extends StateReads> head, long now, long since) {
        return !byId.containsKey(transaction.id())
                && evaluate(transaction, false, head.get(), now, since).rejection() == null;
    }

    /** Records a transaction that {@link #wouldAdd} passed but {@link #add} rejected: an entire batch can race for one slot. */
    synchronized void recordWastedVerification(Payer payer, AccountId sender) {
        shares.recordUnpaid(payer, sender);
    }

    /** Overload that also reduces the credit of the account that would have paid the fee. */
    synchronized void recordWastedVerification(Payer payer, Transaction body) {
        recordWastedVerification(payer, body.sender());
        if (body.fee().isPresent()) {
            market.credit().recordUnpaid(body.feePayer());
        }
    }

    private Verdict evaluate(EncodedTransaction transaction, boolean isOwn, StateReads state, long now, long since) {
        organisations = payers.organisations(state);
        PendingLane lane = lanes.get(PendingLane.Key.of(transaction));
        return policy.evaluate(transaction, lane, isOwn, state, organisations, now, since);
    }

    /**
     * Returns the ready transactions as one list per payer, reserved payers first, with at most {@code max} each. Within a
     * list, accounts are interleaved round-robin, lanes are in arrival order, and each lane is in sequence order. With fees,
     * higher tips take precedence.
     */
    public synchronized List<List<EncodedTransaction>> candidates(int max) {
        Collection<PendingLane> eligible = deferred.isEmpty() ? lanes.values() : lanesExcept(deferred);
        if (payers.fees().isEmpty()) {
            return shares.candidates(eligible, withheld, max);
        }
        return shares.candidates(eligible, withheld, Integer.MAX_VALUE).stream()
                .map(ofPayer -> FeeMarket.byTip(ofPayer).subList(0, Math.min(max, ofPayer.size())))
                .toList();
    }

    /** Returns whether several organisations have sent transactions recently, even if only one has any pending. */
    public synchronized boolean isContended() {
        return shares.isContended();
    }

    /** See {@link MempoolFairShares#ahead}. */
    synchronized int ahead(Payer payer, AccountId sender, int unchecked) {
        return shares.ahead(payer, sender, unchecked);
    }

    /** Overload that accounts for the transaction's tip, which puts it ahead of lower tips. */
    synchronized int ahead(Payer payer, Transaction body, int unchecked) {
        int aheadAtEqualTip = ahead(payer, body.sender(), unchecked);
        return body.fee().isPresent() ? market.ahead(body, aheadAtEqualTip) : aheadAtEqualTip;
    }

    /**
     * Removes finalized transactions, and those that can no longer become final.
     *
     * @param transactions the transactions of newly final blocks, in order
     * @param time the last block's timestamp
     * @return the dropped transactions
     */
    public synchronized List<Dropped> onFinalized(Collection<EncodedTransaction> transactions, long time) {
        List<Dropped> dropped = new ArrayList<>();
        Set<PendingLane.Key> touched = new HashSet<>();
        for (EncodedTransaction transaction : transactions) {
            if (transaction.isLarge()) {
                rememberFinal(transaction.id());
                rememberFinal(transaction.leaf());
            }
            PendingLane.Key key = PendingLane.Key.of(transaction);
            PendingLane lane = lanes.get(key);
            if (lane != null) {
                long sequence = transaction.transaction().body().sequence();
                MempoolEntry own = lane.held.get(sequence);
                if (own != null && !own.transaction.id().equals(transaction.id())) {
                    dropped.add(new Dropped(own.transaction, "another transaction took its sequence number", true));
                    recordWastedVerification(own.payer(), own.body());
                } else if (own != null && own.bid != null) {
                    market.credit().recordPaid(own.body().feePayer());
                }
                lane.markUsed(sequence);
                discard(own);
                touched.add(key);
            }
        }
        for (PendingLane.Key key : touched) { // move to the back of the queue; mempool order affects no hashed data
            PendingLane lane = lanes.remove(key);
            if (!lane.held.isEmpty()) {
                lanes.put(key, lane);
            }
        }
        dropped.addAll(dropExpired(time));
        return dropped;
    }

    /**
     * Resumes from a state that was not reached block by block, such as a snapshot. This node cannot determine whether its own
     * pending transactions or others consumed the used sequence numbers.
     *
     * @return the removed transactions with used sequence numbers
     */
    public synchronized List<EncodedTransaction> skipTo(StateReads state) {
        List<EncodedTransaction> passed = new ArrayList<>();
        for (Iterator<Map.Entry<PendingLane.Key, PendingLane>> all =
                        lanes.entrySet().iterator();
                all.hasNext(); ) {
            Map.Entry<PendingLane.Key, PendingLane> entry = all.next();
            PendingLane lane = entry.getValue();
            long next = AccountValidator.nextSequence(
                    state, entry.getKey().account(), entry.getKey().lane());
            if (next > lane.expected()) {
                for (MempoolEntry held : List.copyOf(lane.held.headMap(next).values())) {
                    lane.remove(held.sequence());
                    discard(held);
                    passed.add(held.transaction);
                }
                lane.markUsed(next - 1);
            }
            if (lane.held.isEmpty()) {
                all.remove();
            }
        }
        return passed;
    }

    /** Drops the transactions that have expired at the given time. */
    public synchronized List<Dropped> dropExpired(long time) {
        if (earliestExpiry >= time) {
            return List.of();
        }
        earliestExpiry = Long.MAX_VALUE;
        return retainOnly("it expired before a block included it", true, held -> {
            long validUntil = held.body().validUntil();
            earliestExpiry = validUntil < time ? earliestExpiry : Math.min(earliestExpiry, validUntil);
            return validUntil >= time;
        });
    }

    /**
     * Drops transactions of changed accounts that have replaced their keys or lost write permission. Calls that may rely on an
     * admission exemption are checked for every sender.
     */
    public synchronized List<Dropped> dropUnauthorized(Predicate<AccountId> changed, StateReads state) {
        return retainOnly(
                "its account's keys have changed, or the account is no longer admitted",
                true,
                held -> !(changed.test(held.body().sender())
                                || changed.test(held.body().feePayer())
                                || mayBeExempt(held))
                        || rules.checkSender(held.transaction.transaction(), state)
                                .isEmpty());
    }

    private static boolean mayBeExempt(MempoolEntry held) {
        ContractId contract = held.body().contract();
        return held.payer().purpose() != Payer.Purpose.CALLS
                || contract.equals(RegistryContract.ID)
                || contract.equals(AttachmentsContract.ID);
    }

    /** Drops transactions that new parameters no longer allow, so that their senders stop waiting. */
    public synchronized List<Dropped> dropDisallowed(Predicate<EncodedTransaction> fits) {
        return retainOnly("the ledger's parameters no longer allow it", true, held -> fits.test(held.transaction));
    }

    /**
     * Drops transactions that are valid beyond the given time in milliseconds, and thus exceed the maximum lifetime. They may
     * fit a later block.
     */
    public synchronized List<Dropped> dropValidBeyond(long time) {
        return retainOnly(
                "it is valid for longer than the ledger's parameters now allow",
                false,
                held -> held.body().validUntil() <= time);
    }

    /**
     * Drops transactions that a quota no longer covers, so that the engine does not wait for a block that cannot be built.
     * Cases that this misses, such as a lowered account limit, are detected when a block is built or the transaction is
     * overdue.
     *
     * @param included the transactions of the blocks that have just become final
     */
    public synchronized List<Dropped> dropOverQuota(List<EncodedTransaction> included, StateReads state, long now) {
        if (!payers.hasMembers() || byId.isEmpty()) {
            return List.of();
        }
        return policy.withinQuota(included, state, now)
                .map(fits -> retainOnly(OVER_QUOTA, false, fits))
                .orElse(List.of());
    }

    /** Drops underpriced and unfunded transactions; {@code changed} tests whether a state key may have changed. */
    public synchronized List<Dropped> dropUnpayable(
            Predicate<HashedKey> changed, StateReads state, long now, long steady) {
        market.credit().advanceTo(steady);
        Set<MempoolEntry> unpayable = market.unpayable(Prices.of(state, now), state, changed);
        return unpayable.isEmpty() ? List.of() : retainOnly(UNPAYABLE, false, held -> !unpayable.contains(held));
    }

    private List<Dropped> retainOnly(String reason, boolean isPermanent, Predicate<MempoolEntry> fits) {
        List<Dropped> dropped = new ArrayList<>();
        List<MempoolEntry> unfit = new ArrayList<>();
        for (PendingLane lane : lanes.values()) {
            for (MempoolEntry held : lane.held.values()) {
                if (!fits.test(held)) {
                    unfit.add(held);
                    dropped.add(new Dropped(held.transaction, reason, isPermanent));
                }
            }
        }
        dropped.addAll(remove(unfit, this::discardUnpaid));
        return dropped;
    }

    /**
     * Removes non-final transactions. Their successors become parked, and stay only within their payer's parking capacity;
     * otherwise a sender could fill the mempool with lanes whose first transaction expires immediately.
     *
     * @return the successors that exceeded that capacity
     */
    private List<Dropped> remove(List<MempoolEntry> removed, Consumer<MempoolEntry> onRemove) {
        Set<PendingLane.Key> broken = new LinkedHashSet<>();
        for (MempoolEntry held : removed) {
            PendingLane.Key key = PendingLane.Key.of(held.transaction);
            lanes.get(key).remove(held.sequence());
            onRemove.accept(held);
            broken.add(key);
        }
        List<Dropped> dropped = new ArrayList<>();
        for (PendingLane.Key key : broken) {
            PendingLane lane = lanes.get(key);
            for (MempoolEntry parked : List.copyOf(
                    lane.held.tailMap(lane.readyEnd(), true).descendingMap().values())) {
                if (shares.isOverParked(parked, organisations)) {
                    lane.remove(parked.sequence());
                    discardUnpaid(parked);
                    dropped.add(new Dropped(parked.transaction, PARKING_LIMIT_EXCEEDED, false));
                }
            }
            if (lane.held.isEmpty()) {
                lanes.remove(key);
            }
        }
        return dropped;
    }

    /**
     * Evicts a transaction that no block can currently include.
     *
     * @return the later transactions in its lane that were evicted with it
     */
    public synchronized List<Dropped> evict(Hash id) {
        MempoolEntry removed = byId.get(id);
        return removed == null ? List.of() : remove(List.of(removed), this::discardUnpaid);
    }

    /** Drops a transaction that this node cannot execute, and rejects it for as long as its id is cached. */
    public synchronized List<Dropped> exclude(Hash id, String reason) {
        excluded.put(id, reason);
        if (excluded.size() > MAX_EXCLUDED) {
            excluded.remove(excluded.keySet().iterator().next());
        }
        return evict(id);
    }

    /**
     * Returns, as singleton lists, the first transaction of each lane that has been ready since before the given time. The
     * result size is limited, and a lane is returned again after a tenth of its waiting time, within fixed bounds.
     */
    public synchronized List<List<EncodedTransaction>> overdue(long before, int limit) {
        List<List<EncodedTransaction>> late = new ArrayList<>();
        for (PendingLane lane : lanes.values()) {
            MempoolEntry first = lane.held.firstEntry().getValue();
            long since = Math.max(lane.notBefore, first.since);
            if (lane.readyEnd() > lane.expected() && since < before && late.size() < limit) {
                long backoff = Math.min((before - first.since) / 10, MAX_OVERDUE_RETRY_MS);
                lane.notBefore = before + Math.max(OVERDUE_RETRY_MS, backoff);
                late.add(List.of(first.transaction));
            }
        }
        return late;
    }

    private void discardUnpaid(MempoolEntry removed) {
        discard(removed);
        recordWastedVerification(removed.payer(), removed.body());
    }

    private void discard(MempoolEntry removed) {
        if (removed != null) {
            byId.remove(removed.transaction.id());
            if (!withheld.isEmpty()) {
                withheld.remove(removed);
            }
            byLeaf.remove(removed.transaction.leaf());
            shares.remove(removed);
            if (removed.bid != null) {
                market.remove(removed.bid);
            }
        }
    }

    public synchronized Optional<EncodedTransaction> find(Hash id) {
        return Optional.ofNullable(byId.get(id)).map(held -> held.transaction);
    }

    /** Looks up transactions by leaf hash. The returned transactions have verified signatures. */
    public synchronized Map<Hash, EncodedTransaction> withLeaves(List<Hash> leaves) {
        Map<Hash, EncodedTransaction> held = new HashMap<>();
        for (Hash leaf : leaves) {
            MempoolEntry own = byLeaf.get(leaf);
            if (own != null) {
                held.put(leaf, own.transaction);
            }
        }
        return held;
    }

    /**
     * Returns the leaf hashes of the given transactions that were added before the given time, on the clock passed to
     * {@link #add}.
     */
    public synchronized Set<Hash> heldSince(long before, List<EncodedTransaction> transactions) {
        Set<Hash> old = new HashSet<>();
        for (EncodedTransaction transaction : transactions) {
            MempoolEntry own = byLeaf.get(transaction.leaf());
            if (own != null && own.since < before) {
                old.add(transaction.leaf());
            }
        }
        return old;
    }

    /** Returns the number of ready transactions, relative to the last final block. */
    public synchronized int ready() {
        return shares.ready();
    }

    /** Returns the number of ready transactions that are neither withheld nor deferred. */
    synchronized int proposable() {
        return proposableExcept(deferred);
    }

    /** Returns the number of ready transactions of all other senders that are not withheld. */
    synchronized int proposableExcept(Set<AccountId> senders) {
        long ready = senders.isEmpty()
                ? shares.ready()
                : lanesExcept(senders).stream()
                        .mapToLong(lane -> lane.readyEnd() - lane.expected())
                        .sum();
        long readyButWithheld = withheld.stream()
                .filter(entry ->
                        entry.isReady() && !senders.contains(entry.body().sender()))
                .count();
        return (int) (ready - readyButWithheld);
    }

    private List<PendingLane> lanesExcept(Set<AccountId> senders) {
        return lanes.entrySet().stream()
                .filter(lane -> !senders.contains(lane.getKey().account()))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** Sets the senders whose transactions are left out of the {@link #candidates}; see {@link ExpensiveCallPacer}. */
    synchronized void setDeferred(Set<AccountId> senders) {
        deferred = senders;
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

    /** Whether an id or leaf hash belongs to one of the last large transactions that became final. */
    public synchronized boolean isRecentlyFinal(Hash idOrLeaf) {
        return recentlyFinal.contains(idOrLeaf);
    }

    private void rememberFinal(Hash idOrLeaf) {
        recentlyFinal.add(idOrLeaf);
        if (recentlyFinal.size() > MAX_RECENTLY_FINAL) {
            recentlyFinal.remove(recentlyFinal.iterator().next());
        }
    }

    public synchronized int size() {
        return byId.size();
    }

    /** See {@link MempoolFairShares#limitMemory}. */
    public synchronized long limitMemory(long bytes, int largest) {
        return shares.limitMemory(bytes, largest);
    }
}
