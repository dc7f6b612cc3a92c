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
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.tallystick.api.Rejection;
import org.tallystick.api.Rejection.Reason;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.members.Payer;
import org.tallystick.contract.members.QuotaRecords.QuotaUse;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.execution.AccountValidator;
import org.tallystick.internal.execution.AccountValidator.Violation;
import org.tallystick.internal.execution.Bill;
import org.tallystick.internal.execution.Payers;
import org.tallystick.internal.mempool.MempoolShares.Held;
import org.tallystick.internal.state.StateReads;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.Transaction;

/**
 * The transactions that have been accepted and are not final. They leave when they, or others with their sequence numbers,
 * are final, or when no block may include them. Bounded by {@link MempoolLimits} and shared by payer ({@link MempoolShares});
 * at a bound new ones are rejected and none is evicted for them. Safe for use by several threads.
 */
public final class Mempool {
    /** The result of offering a transaction. */
    public sealed interface Admission {
        /** It is held now; {@code ready} when it could be ordered at once. */
        record Added(boolean ready) implements Admission {}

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
    private static final String NO_ROOM_TO_PARK =
            "an earlier transaction of its lane was dropped, and too many wait for earlier ones; send both again";

    private final MempoolLimits limits;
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
        this.limits = limits;
        this.rules = rules;
        this.payers = payers;
        this.shares = new MempoolShares(limits, payers.hasMembers());
    }

    /**
     * Offers a transaction whose signatures are good.
     *
     * @param head gives the state after the last final block; asked while the pool is locked, so that no block can become
     *     final unnoticed between the look at the state and the change of the pool
     * @param now the present, or the last block's time if that is later
     * @param since milliseconds on a clock that never jumps, for {@link #overdue} and {@link #heldSince}
     */
    public synchronized Admission add(
            EncodedTransaction transaction, Supplier<? extends StateReads> head, long now, long since) {
        StateReads state = head.get();
        if (byId.containsKey(transaction.id())) {
            return new Admission.Known();
        }
        Transaction body = transaction.transaction().body();
        Offer offer = judge(transaction, state, now, since);
        if (offer.rejection() != null) {
            return new Admission.Rejected(offer.rejection());
        }
        Held held = shares.add(transaction, offer.payer(), since);
        lanes.putIfAbsent(PendingLane.Key.of(transaction), offer.lane());
        offer.lane().put(held);
        byId.put(transaction.id(), held);
        byLeaf.put(transaction.leaf(), held);
        earliestExpiry = Math.min(earliestExpiry, body.validUntil());
        return new Admission.Added(body.sequence() < offer.lane().readyEnd());
    }

    /** Whether {@link #add} would take a transaction if its signatures are good; far cheaper than checking those. */
    synchronized boolean wouldAdd(
            EncodedTransaction transaction, Supplier<? extends StateReads> head, long now, long since) {
        return !byId.containsKey(transaction.id())
                && judge(transaction, head.get(), now, since).rejection() == null;
    }

    /** Counts a transaction that {@link #wouldAdd} passed and {@link #add} rejected: a whole batch can race for one place. */
    synchronized void verifiedInVain(Payer payer, AccountId sender) {
        shares.leftUnpaid(payer, sender);
    }

    /** Either a rejection, or the lane that a transaction goes into and who pays for it; the other parts are null. */
    private record Offer(Rejection rejection, PendingLane lane, Payer payer) {
        static Offer rejected(Reason reason, String message) {
            return new Offer(new Rejection(reason, message), null, null);
        }
    }

    private Offer judge(EncodedTransaction transaction, StateReads state, long now, long since) {
        Transaction body = transaction.transaction().body();
        Optional<Violation> violation = rules.check(transaction.transaction(), state, now);
        long expected = body.sequence();
        if (violation.isPresent()) {
            if (!(violation.get() instanceof Violation.SequenceGap gap)
                    || body.sequence() - gap.expected() > limits.maxAhead()) {
                return Offer.rejected(reasonOf(violation.get()), violation.get().message());
            }
            expected = gap.expected();
        }
        if (leftOut.containsKey(transaction.id())) {
            return Offer.rejected(Reason.BAD_CALL, leftOut.get(transaction.id()));
        }
        PendingLane lane = lanes.get(PendingLane.Key.of(transaction));
        if (lane == null) {
            lane = new PendingLane(expected);
        } else if (lane.held.containsKey(body.sequence())) {
            return Offer.rejected(
                    Reason.SEQUENCE_TAKEN,
                    "another transaction with sequence " + body.sequence() + " of lane " + body.lane() + " is pending");
        }
        Bill bill = payers.bill(body, transaction.size(), state, now);
        organisations = payers.organisations(state);
        Optional<Rejection> noRoom =
                shares.check(transaction, bill, body.sequence() > lane.readyEnd(), organisations, since);
        return new Offer(noRoom.orElse(null), lane, bill.payer());
    }

    private static Reason reasonOf(Violation violation) {
        if (violation instanceof Violation.Expired) {
            return Reason.EXPIRED;
        } else if (violation instanceof Violation.ValidTooLong) {
            return Reason.VALID_TOO_LONG;
        } else if (violation instanceof Violation.LaneTooHigh) {
            return Reason.LANE_TOO_HIGH;
        } else if (violation instanceof Violation.ResourceLimit) {
            return Reason.RESOURCE_LIMIT;
        } else if (violation instanceof Violation.SequenceUsed) {
            return Reason.SEQUENCE_USED;
        } else if (violation instanceof Violation.SequenceGap) {
            return Reason.SEQUENCE_TOO_HIGH;
        }
        return violation instanceof Violation.NotAdmitted ? Reason.NOT_ADMITTED : Reason.WRONG_SIGNERS;
    }

    /**
     * The transactions that could be ordered now: a list for each payer, reserved ones first, with at most {@code max}
     * each. Within a list the accounts take turns; lanes are in order of arrival, and a lane in order of sequence.
     */
    public synchronized List<List<EncodedTransaction>> candidates(int max) {
        return shares.candidates(lanes.values(), max);
    }

    /** Whether several organisations have sent transactions lately, even if only one has some pending now. */
    public synchronized boolean isContended() {
        return shares.isContended();
    }

    /** See {@link MempoolShares#ahead}. */
    synchronized int ahead(Payer payer, AccountId sender, int unchecked) {
        return shares.ahead(payer, sender, unchecked);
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
                    shares.leftUnpaid(own.payer(), own.body().sender());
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
                held -> !(changed.test(held.body().sender()) || mayBeExempt(held))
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
        Set<AccountId> charged = new HashSet<>();
        included.forEach(
                transaction -> charged.add(transaction.transaction().body().sender()));
        Map<Payer, QuotaUse> low =
                shares.runningShort((payer, sender) -> payers.bill(payer, sender, state, now), charged);
        if (low.isEmpty()) {
            return List.of();
        }
        return keepOnly(OVER_QUOTA, false, held -> {
            Transaction body = held.body();
            Payer payer = held.payer();
            if (payer.isReserved()) { // its organisation may pay instead
                int size = held.transaction.size();
                return !low.containsKey(payer)
                        || payers.bill(body, size, state, now)
                                .shortfall(body, size)
                                .isEmpty();
            }
            Payer account = new Payer(payer.purpose(), payer.organisation(), Optional.of(body.sender()));
            return covers(low.get(payer), held) && covers(low.get(account), held);
        });
    }

    private static boolean covers(QuotaUse lowOrNull, Held held) {
        return lowOrNull == null
                || Bill.shortfall(lowOrNull, held.body(), held.transaction.size(), 0)
                        .isEmpty();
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
        dropped.addAll(remove(unfit));
        return dropped;
    }

    /**
     * Removes transactions that have not become final. That parks those after them, which stay as far as their payer has
     * room for parked ones: else a sender could fill the pool with lanes whose first transaction expires at once.
     *
     * @return the later ones that found no room
     */
    private List<Dropped> remove(List<Held> gone) {
        Set<PendingLane.Key> broken = new LinkedHashSet<>();
        for (Held held : gone) {
            PendingLane.Key key = PendingLane.Key.of(held.transaction);
            lanes.get(key).remove(held.sequence());
            forgetUnpaid(held);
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
        return gone == null ? List.of() : remove(List.of(gone));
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
        shares.leftUnpaid(gone.payer(), gone.body().sender());
    }

    private void forget(Held gone) {
        if (gone != null) {
            byId.remove(gone.transaction.id());
            byLeaf.remove(gone.transaction.leaf());
            shares.remove(gone);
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
}
