package org.tallystick.internal.mempool;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.tallystick.api.Rejection;
import org.tallystick.api.Rejection.Reason;
import org.tallystick.contract.members.Payer;
import org.tallystick.contract.members.QuotaRecords.QuotaUse;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.execution.Bill;
import org.tallystick.model.AccountId;
import org.tallystick.model.Transaction;

/**
 * Divides the room of the mempool among payers. Half of it is open to all. The other half is divided equally among the
 * organisations, so each finds room whatever the others send, and nothing is evicted to make room. Reserved payers have as
 * much again, divided in the same way: half is open to them all, and the other half holds a guaranteed room for each of them.
 * Guarded by the mempool.
 */
final class MempoolShares {
    /** The most that one reserved payer holds. */
    private static final Room RESERVED = new Room(64, 512 << 10);

    /**
     * What a reserved payer finds whatever the others hold. A ledger has about 2,900 such payers at most: six for each of 400
     * organisations, one for each of 400 validators, and two for each of 64 governors. These rooms fit half the default limits.
     */
    private static final Room GUARANTEED = new Room(3, 8 << 10);

    /** The same for a governor, whose proposals can be large. */
    private static final Room GUARANTEED_TO_GOVERNOR = new Room(8, 128 << 10);

    /**
     * For how long after its last transaction a payer is expected to send another. Blocks stay small meanwhile, so with a long
     * time a rare call of one organisation would hold back a busy one without pause.
     */
    private static final long ACTIVE_MS = 100;

    /** By how much the charge for a pending transaction is expected to exceed what is known before it runs. */
    private static final int PENDING_WEIGHT = 4;

    /** A bound on transactions and their bytes. */
    private record Room(int count, long bytes) {
        Room dividedBy(int parts) {
            return new Room(count / parts, bytes / parts);
        }

        boolean holds(int transactions, long theirBytes) {
            return transactions <= count && theirBytes <= bytes;
        }

        boolean takes(Holdings held, int size) {
            return holds(held.count() + 1, held.bytes() + size);
        }
    }

    /** What is held of one payer. */
    private record Share(Payer payer, Holdings held, Map<AccountId, Sender> senders) {}

    /** What is held of one account within a share. */
    private static final class Sender {
        final Share share;
        final Holdings held;
        List<EncodedTransaction> collected; // only during candidates()

        Sender(Share share) {
            this.share = share;
            this.held = new Holdings(share.held());
        }
    }

    /** A transaction in the mempool. */
    static final class Held {
        final EncodedTransaction transaction;
        final long since;
        FeeMarket.Bid bid; // null unless it offers a fee
        private final Sender sender;
        private boolean ready;

        private Held(EncodedTransaction transaction, long since, Sender sender) {
            this.transaction = transaction;
            this.since = since;
            this.sender = sender;
        }

        Transaction body() {
            return transaction.transaction().body();
        }

        long sequence() {
            return body().sequence();
        }

        Payer payer() {
            return sender.share.payer();
        }

        void setReady(boolean now) {
            if (ready != now) {
                ready = now;
                sender.held.makeReady(now ? 1 : -1, transaction.size());
                if (bid != null) {
                    bid.setReady(now);
                }
            }
        }
    }

    /** Gives the quotas of a sender as they are now. */
    interface Bills {
        Bill of(Payer payer, AccountId sender);
    }

    private final Room fullRoom;
    private Room room; // less than that while the host is short of memory
    private final int maxPerSender;
    private final boolean hasMembers;
    private final Holdings ordinary = new Holdings(null);
    private final Holdings reserved = new Holdings(null);
    private final Map<Payer, Share> shares = new HashMap<>();
    private final UnpaidPlaces unpaid = new UnpaidPlaces();
    private Payer latest;
    private long latestAt;
    private long activeOtherUntil = Long.MIN_VALUE;

    MempoolShares(MempoolLimits limits, boolean hasMembers) {
        this.fullRoom = new Room(limits.maxTransactions(), limits.maxBytes());
        this.room = fullRoom;
        this.maxPerSender = limits.maxPerSender();
        this.hasMembers = hasMembers;
    }

    /**
     * Why a transaction finds no room; empty when it does.
     *
     * @param parked whether it would wait behind a gap
     * @param isOwn whether it comes from this node's application or clients
     * @param organisations how many the ledger has
     * @param steady the present in milliseconds, on a clock that never jumps
     */
    Optional<Rejection> check(
            EncodedTransaction transaction, Bill bill, boolean parked, boolean isOwn, int organisations, long steady) {
        Transaction body = transaction.transaction().body();
        Payer payer = bill.payer();
        Share share = shares.containsKey(payer) ? shares.get(payer) : newShare(payer);
        Sender sender = share.senders().get(body.sender());
        Holdings ofSender = sender == null ? new Holdings(null) : sender.held;
        for (QuotaUse use : bill.quotas()) {
            long pending = payer.isReserved() ? 0 : cost(use.payer().equals(payer) ? share.held() : ofSender);
            if (isTooFast(use, pending, isOwn)) {
                return reject(Reason.BUSY, Bill.tooFast(use));
            }
            Optional<String> shortfall = Bill.shortfall(use, body, transaction.size(), pending);
            if (shortfall.isPresent()) {
                return reject(Reason.QUOTA_EXCEEDED, shortfall.get());
            }
        }
        Holdings held = share.held();
        int size = transaction.size();
        if (parked && !parkingRoom(payer, organisations).holds(held.parked() + 1, held.parkedBytes() + size)) {
            return reject(
                    Reason.POOL_FULL,
                    "the node holds " + held.parked() + " transactions" + whose()
                            + " that wait for earlier ones; send the missing ones first");
        }
        if (!(payer.isReserved() ? hasReservedRoom(share, size, parked) : hasRoom(share, size, organisations))) {
            return reject(
                    Reason.POOL_FULL,
                    "the node holds " + held.count() + " transactions" + whose() + " already; retry later");
        }
        unpaid.advanceTo(steady);
        if (!unpaid.isEmpty() && isRestUnpaid(share, body.sender(), ofSender.count())) {
            return reject(
                    Reason.POOL_FULL,
                    "too many transactions of this sender or payer expired or were dropped lately; retry later");
        }
        int max = maxPerSender(payer);
        return ofSender.count() < max
                ? Optional.empty()
                : reject(Reason.SENDER_LIMIT, "the node holds " + max + " transactions of this sender already");
    }

    /**
     * Whether a payer's limit of a minute has no room. A submission must leave half of it, and pending transactions count several
     * times, since their receipts and state are charged later. So peers and blocks take what this node has accepted.
     */
    private static boolean isTooFast(QuotaUse use, long pending, boolean isOwn) {
        long perMinute = use.quota().bytesPerMinute().orElse(0L);
        return use.minuteBytesLeft() < (isOwn ? perMinute / 2 + PENDING_WEIGHT * pending : pending);
    }

    /** Whether an account holds as many transactions of a payer as it may. */
    boolean isAtSenderLimit(Payer payer, AccountId account) {
        Share share = shares.get(payer);
        Sender sender = share == null ? null : share.senders().get(account);
        return sender != null && sender.held.count() >= maxPerSender(payer);
    }

    /** Whether unpaid places take what is left of the sender's or the payer's room. A blameless sender keeps one place. */
    private boolean isRestUnpaid(Share share, AccountId sender, int heldOfSender) {
        Payer payer = share.payer();
        long ofSender = unpaid.of(payer, sender);
        if (ofSender > 0 && heldOfSender + ofSender >= maxPerSender(payer)) {
            return true;
        }
        if (heldOfSender == 0 && unpaid.isBlameless(payer, sender)) {
            return false;
        }
        long ofPayer = unpaid.of(payer);
        int maxOfPayer = payer.isReserved() ? RESERVED.count() : room.count() / 2;
        return ofPayer > 0 && share.held().count() + ofPayer >= maxOfPayer;
    }

    /** Keeps the place of a verified transaction that will not become final; see {@link UnpaidPlaces}. */
    void leftUnpaid(Payer payer, AccountId sender) {
        if (hasMembers) { // else the sender would take a fresh account
            unpaid.add(payer, sender);
        }
    }

    private int maxPerSender(Payer payer) {
        if (payer.purpose() == Payer.Purpose.OBJECTION) {
            return 1; // the first ends the exemption
        }
        return payer.isReserved() ? Math.min(maxPerSender, RESERVED.count() / 2) : maxPerSender;
    }

    private String whose() {
        return hasMembers ? " of this payer" : "";
    }

    private static Optional<Rejection> reject(Reason reason, String message) {
        return Optional.of(new Rejection(reason, message));
    }

    /** The least that the ready transactions will be charged. Parked ones do not count, as they may never be. */
    private static long cost(Holdings held) {
        return held.readyBytes() + (long) held.ready() * Bill.OVERHEAD;
    }

    /** Nothing is parked in a guaranteed room, or payers that have lost their standing could keep theirs. */
    private boolean hasReservedRoom(Share share, int size, boolean parked) {
        Holdings held = share.held();
        Room guaranteed = share.payer().purpose() == Payer.Purpose.GOVERNANCE ? GUARANTEED_TO_GOVERNOR : GUARANTEED;
        if (!parked && guaranteed.takes(held, size)) {
            return fullRoom.takes(reserved, size);
        }
        return fullRoom.dividedBy(2).takes(reserved, size) && (held.count() == 0 || RESERVED.takes(held, size));
    }

    private boolean hasRoom(Share share, int size, int organisations) {
        Holdings held = share.held();
        if (ownRoom(share.payer(), organisations).takes(held, size)) {
            // Others may hold more than the whole room, from before it has shrunk. An organisation still finds its own.
            return (hasMembers ? fullRoom : room).takes(ordinary, size);
        }
        return room.takes(ordinary, size)
                && (held.count() == 0 || room.dividedBy(2).takes(ordinary, size));
    }

    private Room ownRoom(Payer payer, int organisations) {
        if (payer.isReserved()) {
            return RESERVED;
        }
        return hasMembers ? room.dividedBy(2 * organisations) : room;
    }

    /** Parked transactions cost their senders nothing and may stay for their whole lifetime, so they get half at most. */
    private Room parkingRoom(Payer payer, int organisations) {
        Room own = ownRoom(payer, organisations);
        return own.dividedBy(payer.isReserved() ? 4 : 2); // one sender gets half of a reserved room
    }

    /** Whether the payer of a transaction has more parked than it may, since transactions before them have left. */
    boolean isOverParked(Held transaction, int organisations) {
        Holdings held = transaction.sender.share.held();
        return !parkingRoom(transaction.payer(), organisations).holds(held.parked(), held.parkedBytes());
    }

    private Share newShare(Payer payer) {
        return new Share(payer, new Holdings(payer.isReserved() ? reserved : ordinary), new HashMap<>());
    }

    /** Counts a transaction, as not ready. */
    Held add(EncodedTransaction transaction, Payer payer, long since) {
        Share share = shares.computeIfAbsent(payer, this::newShare);
        Sender sender =
                share.senders().computeIfAbsent(transaction.transaction().body().sender(), none -> new Sender(share));
        sender.held.hold(1, transaction.size());
        if (!payer.isReserved()) {
            if (latest != null && !latest.equals(payer)) {
                activeOtherUntil = latestAt + ACTIVE_MS;
            }
            latest = payer;
            latestAt = since;
        }
        return new Held(transaction, since, sender);
    }

    void remove(Held gone) {
        gone.setReady(false);
        gone.sender.held.hold(-1, gone.transaction.size());
        Share share = gone.sender.share;
        if (gone.sender.held.count() == 0) {
            share.senders().remove(gone.body().sender());
        }
        if (share.senders().isEmpty()) {
            shares.remove(share.payer());
        }
    }

    /**
     * Fits the room of ordinary payers into some bytes of heap, half for the encodings and half for the rest. Nothing is evicted.
     *
     * @param largest the bytes of the largest transaction, for which there is always room
     * @return what all transactions take now
     */
    long limitMemory(long bytes, int largest) {
        room = new Room(
                (int) Math.min(fullRoom.count(), Math.max(LoadShedder.FEW, bytes / 2 / Holdings.HEAP_OVERHEAD)),
                Math.min(fullRoom.bytes(), Math.max(2L * largest, bytes / 2)));
        return ordinary.heapBytes() + reserved.heapBytes();
    }

    int ready() {
        return ordinary.ready() + reserved.ready();
    }

    /** Whether a second organisation has sent a transaction shortly before the latest one. */
    boolean isContended() {
        return latestAt < activeOtherUntil;
    }

    /**
     * How many ready transactions would be ordered before a sender's next one, since payers take turns, and so do the
     * accounts of a payer.
     *
     * @param unchecked transactions of the payer that are on their way into the mempool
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

    /**
     * The quotas that may no longer cover a transaction which is held, by their owner.
     *
     * @param charged the accounts that were charged lately. Only their own quotas are read, as a payer can have any number
     *     of accounts waiting
     */
    Map<Payer, QuotaUse> runningShort(Bills bills, Set<AccountId> charged) {
        Map<Payer, QuotaUse> found = new HashMap<>();
        for (Share share : shares.values()) {
            Set<AccountId> senders = new HashSet<>(charged);
            senders.retainAll(share.senders().keySet());
            senders.add(share.senders().keySet().iterator().next()); // any gives the payer's own quota
            for (AccountId sender : senders) {
                for (QuotaUse use : bills.of(share.payer(), sender).quotas()) {
                    boolean ofShare = use.payer().equals(share.payer());
                    Holdings held = ofShare ? share.held() : share.senders().get(sender).held;
                    if ((ofShare || charged.contains(sender)) && !covers(use, held)) {
                        found.put(use.payer(), use);
                    }
                }
            }
        }
        return found;
    }

    private static boolean covers(QuotaUse use, Holdings held) {
        return use.bytesLeft() >= held.bytes() + Bill.OVERHEAD
                && use.minuteBytesLeft() >= 0
                && use.stateLeft() >= Bill.LANE_BYTES;
    }

    /** See {@link Mempool#candidates}. The order depends on that of the lanes alone. */
    List<List<EncodedTransaction>> candidates(Collection<PendingLane> lanes, int max) {
        Map<Payer, List<Sender>> byPayer = new LinkedHashMap<>();
        for (PendingLane lane : lanes) {
            for (Held held : lane.ready()) {
                Sender sender = held.sender;
                if (sender.collected == null) {
                    sender.collected = new ArrayList<>(sender.held.ready());
                    byPayer.computeIfAbsent(held.payer(), none -> new ArrayList<>())
                            .add(sender);
                }
                sender.collected.add(held.transaction);
            }
        }
        return byPayer.entrySet().stream()
                .sorted(Comparator.comparing(share -> !share.getKey().isReserved()))
                .map(share -> inTurns(share.getValue(), max))
                .toList();
    }

    private static List<EncodedTransaction> inTurns(List<Sender> senders, int max) {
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
