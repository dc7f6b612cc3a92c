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
import org.tallystick.internal.execution.Payers;
import org.tallystick.internal.mempool.MempoolGate.Verdict;
import org.tallystick.internal.mempool.MempoolShares.Held;
import org.tallystick.internal.state.HashedKey;
import org.tallystick.internal.state.StateReads;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.Transaction;

/**
 * The transactions that have been accepted and are not final. They leave when they, or others with their sequence numbers,
 * are final, or when no block may include them. Bounded by {@link MempoolLimits} and shared by payer ({@link MempoolShares});
 * at a bound new ones are rejected, unless they outbid others in the {@link FeeMarket}. Safe for use by several threads.
 */
public final class Mempool {
    /** The result of offering a transaction. */
    public sealed interface Admission {
        /** It is held now, in place of the {@code displaced}; {@code ready} when it could be ordered at once. */
        record Added(boolean ready, List<Dropped> displaced) implements Admission {
            public Added(boolean ready) {
                this(ready, List.of());
            }
        }

        /** It was held already. */
        record Known() implements Admission {}

        /** It is not held. */
        record Rejected(Rejection rejection) implements Admission {}
    }

    /**
     * A transaction that was let go without having become final, and why.
     *
     * @param forGood false when it may become valid again, so that a node which still holds it may yet include it
     */
    public record Dropped(EncodedTransaction transaction, String reason, boolean forGood) {}

    private static final int MAX_LEFT_OUT = 10_000;
    private static final long GIVE_AGAIN_MS = 10_000;
    private static final String OVER_QUOTA =
            "its payer's quota was used up while it waited; send the same transaction again when the quota has refilled";
    private static final String UNPAYABLE =
            "the price rose above its offer, or its payer's balance fell, while it waited";
    private static final String NO_ROOM_TO_PARK =
            "an earlier transaction of its lane was dropped, and too many wait for earlier ones; send both again";

    private final FeeMarket market;
    private final MempoolGate gate;
    private final AccountValidator rules;
    private final Payers payers;
    private final MempoolShares shares;
    private final Map<Hash, Held> byId = new HashMap<>();
    private final Map<Hash, Held> byLeaf = new HashMap<>();
    private final Map<PendingLane.Key, PendingLane> lanes = new LinkedHashMap<>(); // in order of arrival
    private final Map<Hash, String> leftOut = new LinkedHashMap<>(); // why, by id; the oldest first
    private int organisations = 1; // as of the last transaction that was offered
    private long earliestExpiry = Long.MAX_VALUE; // a lower bound

    /** For a ledger on which all transactions have one payer. */
    public Mempool(MempoolLimits limits, AccountValidator rules) {
        this(limits, rules, Payers.NONE);
    }

    public Mempool(MempoolLimits limits, AccountValidator rules, Payers payers) {
        this.rules = rules;
        this.payers = payers;
        this.shares = new MempoolShares(limits, payers.hasMembers());
        this.market = new FeeMarket(limits.maxPerSender());
        this.gate = new MempoolGate(limits, rules, payers, shares, market, leftOut);
    }

    /** Offers a transaction that has come from a peer or a discarded block. */
    public Admission add(EncodedTransaction transaction, Supplier<? extends StateReads> head, long now, long since) {
        return add(transaction, false, head, now, since);
    }

    /**
     * Offers a transaction whose signatures are good.
     *
     * @param isOwn whether it comes from this node's application or clients
     * @param head gives the state after the last final block; asked while the pool is locked, so that no block can become
     *     final unnoticed between the look at the state and the change of the pool
     * @param now the present, or the last block's time if that is later
     * @param since milliseconds on a clock that never jumps, for {@link #overdue} and {@link #heldSince}
     */
    public synchronized Admission add(
            EncodedTransaction transaction, boolean isOwn, Supplier<? extends StateReads> head, long now, long since) {
        StateReads state = head.get();
        if (byId.containsKey(transaction.id())) {
            return new Admission.Known();
        }
        Transaction body = transaction.transaction().body();
        Verdict offer = judge(transaction, isOwn, state, now, since);
        if (offer.rejection() != null) {
            return new Admission.Rejected(offer.rejection());
        }
        List<Dropped> displaced = offer.prices() == null ? List.of() : displace(offer);
        Held held = shares.add(transaction, offer.payer(), since);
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

    /** Other nodes may still hold what is displaced here, so it may yet become final. */
    private List<Dropped> displace(Verdict verdict) {
        List<Dropped> dropped = new ArrayList<>();
        for (Held outbid : verdict.evicted()) {
            dropped.add(new Dropped(
                    outbid.transaction, "the mempool was full, and another transaction offered more", false));
        }
        dropped.addAll(remove(verdict.evicted(), this::forget)); // no fault of their payers
        Held replaced = verdict.replaced();
        if (replaced != null) {
            verdict.lane().remove(replaced.sequence());
            forgetUnpaid(replaced);
            dropped.add(new Dropped(replaced.transaction, "a transaction with a higher tip replaced it", false));
        }
        return dropped;
    }

    /** Why {@link #add} would reject a transaction even if its signatures are good; empty also for one that is held. */
    synchronized Optional<Rejection> objection(
            EncodedTransaction transaction, Supplier<? extends StateReads> head, long now, long since) {
        return byId.containsKey(transaction.id())
                ? Optional.empty()
                : Optional.ofNullable(
                        judge(transaction, false, head.get(), now, since).rejection());
    }

    /** Whether {@link #add} would take a transaction if its signatures are good; far cheaper than checking those. */
    synchronized boolean wouldAdd(
            EncodedTransaction transaction, Supplier<? extends StateReads> head, long now, long since) {
        return !byId.containsKey(transaction.id())
                && judge(transaction, false, head.get(), now, since).rejection() == null;
    }

    /** Counts a transaction that {@link #wouldAdd} passed and {@link #add} rejected: a whole batch can race for one place. */
    synchronized void verifiedInVain(Payer payer, AccountId sender) {
        shares.leftUnpaid(payer, sender);
    }

    /** The same with the credit of the account that would have paid its fee. */
    synchronized void verifiedInVain(Payer payer, Transaction body) {
        verifiedInVain(payer, body.sender());
        if (body.fee().isPresent()) {
            market.credit().leftUnpaid(body.feePayer());
        }
    }

    private Verdict judge(EncodedTransaction transaction, boolean isOwn, StateReads state, long now, long since) {
        organisations = payers.organisations(state);
        PendingLane lane = lanes.get(PendingLane.Key.of(transaction));
        return gate.judge(transaction, lane, isOwn, state, organisations, now, since);
    }

    /**
     * The transactions that could be ordered now: a list for each payer, reserved ones first, with at most {@code max}
     * each. Within a list the accounts take turns; lanes are in order of arrival, and a lane in order of sequence.
     * With fees, higher tips go before all that.
     */
    public synchronized List<List<EncodedTransaction>> candidates(int max) {
        if (payers.fees().isEmpty()) {
            return shares.candidates(lanes.values(), max);
        }
        return shares.candidates(lanes.values(), Integer.MAX_VALUE).stream()
                .map(ofPayer -> FeeMarket.byTip(ofPayer).subList(0, Math.min(max, ofPayer.size())))
                .toList();
    }

    /** Whether several organisations have sent transactions lately, even if only one has some pending now. */
    public synchronized boolean isContended() {
        return shares.isContended();
    }

    /** See {@link MempoolShares#ahead}. */
    synchronized int ahead(Payer payer, AccountId sender, int unchecked) {
        return shares.ahead(payer, sender, unchecked);
    }

    /** The same for a transaction, which with a fee goes before those with a lower tip. */
    synchronized int ahead(Payer payer, Transaction body, int unchecked) {
        int inTurns = ahead(payer, body.sender(), unchecked);
        return body.fee().isPresent() ? market.ahead(body, inTurns) : inTurns;
    }

    /**
     * Forgets what has become final, and what can no longer become so.
     *
     * @param transactions those of newly final blocks, in order
     * @param time the last block's timestamp
     * @return what was dropped
     */
    public synchronized List<Dropped> becameFinal(Collection<EncodedTransaction> transactions, long time) {
        List<Dropped> dropped = new ArrayList<>();
        Set<PendingLane.Key> touched = new HashSet<>();
        for (EncodedTransaction transaction : transactions) {
            PendingLane.Key key = PendingLane.Key.of(transaction);
            PendingLane lane = lanes.get(key);
            if (lane != null) {
                long sequence = transaction.transaction().body().sequence();
                Held own = lane.held.get(sequence);
                if (own != null && !own.transaction.id().equals(transaction.id())) {
                    dropped.add(new Dropped(own.transaction, "another transaction took its sequence number", true));
                    verifiedInVain(own.payer(), own.body());
                } else if (own != null && own.bid != null) {
                    market.credit().paid(own.body().feePayer());
                }
                lane.passed(sequence);
                forget(own);
                touched.add(key);
            }
        }
        for (PendingLane.Key key :
                touched) { // to the back of the queue; order within the pool decides nothing that is hashed
            PendingLane lane = lanes.remove(key);
            if (!lane.held.isEmpty()) {
                lanes.put(key, lane);
            }
        }
        dropped.addAll(dropExpired(time));
        return dropped;
    }

    /**
     * Continues from a state that was not reached block by block. Sequence numbers that have been used by then may have
     * been used by what is held here, or by others: this node cannot tell.
     *
     * @return what had such a number, and is not held any more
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
                for (Held held : List.copyOf(lane.held.headMap(next).values())) {
                    lane.remove(held.sequence());
                    forget(held);
                    passed.add(held.transaction);
                }
                lane.passed(next - 1);
            }
            if (lane.held.isEmpty()) {
                all.remove();
            }
        }
        return passed;
    }

    /** Drops what may no longer be included at a time. */
    public synchronized List<Dropped> dropExpired(long time) {
        if (earliestExpiry >= time) {
            return List.of();
        }
        earliestExpiry = Long.MAX_VALUE;
        return keepOnly("it expired before a block included it", true, held -> {
            long validUntil = held.body().validUntil();
            earliestExpiry = validUntil < time ? earliestExpiry : Math.min(earliestExpiry, validUntil);
            return validUntil >= time;
        });
    }

    /**
     * Drops what some accounts have signed with keys that they no longer have, or may no longer write. Calls that may rest
     * on an exemption from admission are checked for every sender.
     */
    public synchronized List<Dropped> dropForeign(Predicate<AccountId> changed, StateReads state) {
        return keepOnly(
                "its account has other keys now, or is no longer admitted",
                true,
                held -> !(changed.test(held.body().sender())
                                || changed.test(held.body().feePayer())
                                || mayBeExempt(held))
                        || rules.checkSender(held.transaction.transaction(), state)
                                .isEmpty());
    }

    private static boolean mayBeExempt(Held held) {
        ContractId contract = held.body().contract();
        return held.payer().purpose() != Payer.Purpose.CALLS
                || contract.equals(RegistryContract.ID)
                || contract.equals(AttachmentsContract.ID);
    }

    /** Drops what new parameters no longer allow, so that no sender waits for it. */
    public synchronized List<Dropped> dropUnfit(Predicate<EncodedTransaction> fits) {
        return keepOnly("the ledger's parameters no longer allow it", true, held -> fits.test(held.transaction));
    }

    /** Drops what is valid beyond a time in milliseconds, and so too long for a block now. It may fit a later block. */
    public synchronized List<Dropped> dropValidBeyond(long time) {
        return keepOnly(
                "it is valid for longer than the ledger's parameters now allow",
                false,
                held -> held.body().validUntil() <= time);
    }

    /**
     * Drops what a quota no longer covers, so that no engine waits for a block that cannot come. What this misses, such as
     * an account whose limit was lowered, is found when a block is built or the transaction is overdue.
     *
     * @param included the transactions of the blocks that have just become final
     */
    public synchronized List<Dropped> dropOverQuota(List<EncodedTransaction> included, StateReads state, long now) {
        if (!payers.hasMembers() || byId.isEmpty()) {
            return List.of();
        }
        return gate.withinQuota(included, state, now)
                .map(fits -> keepOnly(OVER_QUOTA, false, fits))
                .orElse(List.of());
    }

    /** Drops what the price or a balance no longer allows; {@code changed} says which state keys may have changed. */
    public synchronized List<Dropped> dropUnpayable(
            Predicate<HashedKey> changed, StateReads state, long now, long steady) {
        market.credit().advanceTo(steady);
        Set<Held> unpayable = market.unpayable(Prices.of(state, now), state, changed);
        return unpayable.isEmpty() ? List.of() : keepOnly(UNPAYABLE, false, held -> !unpayable.contains(held));
    }

    private List<Dropped> keepOnly(String reason, boolean forGood, Predicate<Held> fits) {
        List<Dropped> dropped = new ArrayList<>();
        List<Held> unfit = new ArrayList<>();
        for (PendingLane lane : lanes.values()) {
            for (Held held : lane.held.values()) {
                if (!fits.test(held)) {
                    unfit.add(held);
                    dropped.add(new Dropped(held.transaction, reason, forGood));
                }
            }
        }
        dropped.addAll(remove(unfit, this::forgetUnpaid));
        return dropped;
    }

    /**
     * Removes transactions that have not become final. That parks those after them, which stay as far as their payer has
     * room for parked ones: else a sender could fill the pool with lanes whose first transaction expires at once.
     *
     * @return the later ones that found no room
     */
    private List<Dropped> remove(List<Held> gone, Consumer<Held> forget) {
        Set<PendingLane.Key> broken = new LinkedHashSet<>();
        for (Held held : gone) {
            PendingLane.Key key = PendingLane.Key.of(held.transaction);
            lanes.get(key).remove(held.sequence());
            forget.accept(held);
            broken.add(key);
        }
        List<Dropped> dropped = new ArrayList<>();
        for (PendingLane.Key key : broken) {
            PendingLane lane = lanes.get(key);
            for (Held parked : List.copyOf(
                    lane.held.tailMap(lane.readyEnd(), true).descendingMap().values())) {
                if (shares.isOverParked(parked, organisations)) {
                    lane.remove(parked.sequence());
                    forgetUnpaid(parked);
                    dropped.add(new Dropped(parked.transaction, NO_ROOM_TO_PARK, false));
                }
            }
            if (lane.held.isEmpty()) {
                lanes.remove(key);
            }
        }
        return dropped;
    }

    /**
     * Drops a transaction that no block can include now.
     *
     * @return the later ones of its lane that were dropped with it
     */
    public synchronized List<Dropped> evict(Hash id) {
        Held gone = byId.get(id);
        return gone == null ? List.of() : remove(List.of(gone), this::forgetUnpaid);
    }

    /** The same for one that cannot be executed here; it is taken no more as long as it is remembered. */
    public synchronized List<Dropped> leaveOut(Hash id, String reason) {
        leftOut.put(id, reason);
        if (leftOut.size() > MAX_LEFT_OUT) {
            leftOut.remove(leftOut.keySet().iterator().next());
        }
        return evict(id);
    }

    /**
     * The first of each lane, in a list of its own, if it could be ordered since before a time; up to a limit, and each
     * only occasionally.
     */
    public synchronized List<List<EncodedTransaction>> overdue(long before, int most) {
        List<List<EncodedTransaction>> late = new ArrayList<>();
        for (PendingLane lane : lanes.values()) {
            Held first = lane.held.firstEntry().getValue();
            long since = Math.max(lane.notBefore, first.since);
            if (lane.readyEnd() > lane.expected() && since < before && late.size() < most) {
                lane.notBefore = before + GIVE_AGAIN_MS;
                late.add(List.of(first.transaction));
            }
        }
        return late;
    }

    private void forgetUnpaid(Held gone) {
        forget(gone);
        verifiedInVain(gone.payer(), gone.body());
    }

    private void forget(Held gone) {
        if (gone != null) {
            byId.remove(gone.transaction.id());
            byLeaf.remove(gone.transaction.leaf());
            shares.remove(gone);
            if (gone.bid != null) {
                market.remove(gone.bid);
            }
        }
    }

    public synchronized Optional<EncodedTransaction> find(Hash id) {
        return Optional.ofNullable(byId.get(id)).map(held -> held.transaction);
    }

    /** Those that are held of the transactions with some leaf hashes, by leaf hash; their signatures are good. */
    public synchronized Map<Hash, EncodedTransaction> withLeaves(List<Hash> leaves) {
        Map<Hash, EncodedTransaction> held = new HashMap<>();
        for (Hash leaf : leaves) {
            Held own = byLeaf.get(leaf);
            if (own != null) {
                held.put(leaf, own.transaction);
            }
        }
        return held;
    }

    /** The leaf hashes of those among some transactions that have been held since before a time, as {@link #add} counts it. */
    public synchronized Set<Hash> heldSince(long before, List<EncodedTransaction> transactions) {
        Set<Hash> old = new HashSet<>();
        for (EncodedTransaction transaction : transactions) {
            Held own = byLeaf.get(transaction.leaf());
            if (own != null && own.since < before) {
                old.add(transaction.leaf());
            }
        }
        return old;
    }

    /** How many could be ordered now, counted against the last final block. */
    public synchronized int ready() {
        return shares.ready();
    }

    public synchronized int size() {
        return byId.size();
    }

    /** See {@link MempoolShares#limitMemory}. */
    public synchronized long limitMemory(long bytes, int largest) {
        return shares.limitMemory(bytes, largest);
    }
}
