package org.tallystick.internal.mempool;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.tallystick.api.Rejection;
import org.tallystick.api.Rejection.Reason;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.execution.FeeRules.Charge;
import org.tallystick.internal.execution.FeeRules.Prices;
import org.tallystick.internal.execution.TokenBalances;
import org.tallystick.internal.mempool.MempoolShares.Held;
import org.tallystick.internal.state.HashedKey;
import org.tallystick.internal.state.StateReads;
import org.tallystick.model.Amount;
import org.tallystick.model.Fee;
import org.tallystick.model.Transaction;

/**
 * The mempool's view of the transactions that offer a fee: who must cover them, and which gives way to which. Guarded by the
 * mempool.
 *
 * <p>Only a <em>firm</em> offer evicts others, and only firm ones enter while the node is under strain. An offer is firm if it
 * will almost surely be paid: it is ready, does not expire within seconds, outlasts a rise of the price by half, and is within
 * its payer's {@linkplain PayerCredit credit}. Those before it in its lane must last as well, and have the same payer.
 * Each condition answers a known way to empty a mempool free of charge.
 */
final class FeeMarket {
    static final int MAX_REPLACEMENTS = 8;
    static final long MIN_FIRM_LIFETIME_MS = 5_000;

    /** A replacement raises the tip by more than this part of it. */
    private static final int BUMP_DIVISOR = 10;

    /** Behind this many a transaction would wait too long anyway. */
    private static final int MAX_COUNTED = 4_096;

    /** The pending transactions that one account pays for, in order of arrival, and the sum of their highest fees. */
    private static final class Purse {
        final Set<Bid> bids = new LinkedHashSet<>();
        long committed;
    }

    /** A held transaction that offers a fee. */
    final class Bid {
        private final Held held;
        private final PendingLane lane;
        private final HashedKey purse;
        private final long arrival = arrivals++;
        private final int replacements;
        private long rank; // while it is ready: the lowest tip of its lane up to it

        private Bid(Held held, PendingLane lane, HashedKey purse, int replacements) {
            this.held = held;
            this.lane = lane;
            this.purse = purse;
            this.replacements = replacements;
        }

        void setReady(boolean isReady) {
            if (held.payer().isReserved()) {
                return; // it has room of its own, and is never evicted
            }
            if (isReady) {
                rank = rankOf(held.body(), lane);
                parked.remove(this);
                ready.add(this);
            } else {
                ready.remove(this);
                parked.add(this);
            }
        }
    }

    private final int maxPerPayer;
    private final PayerCredit credit = new PayerCredit();
    private final Map<HashedKey, Purse> purses = new LinkedHashMap<>(); // by the state key of the balance
    private final Set<Bid> parked = new LinkedHashSet<>();

    /** The cheapest first, and of equal ones the newest, which is the last of its lane. */
    private final NavigableSet<Bid> ready =
            new TreeSet<>(Comparator.<Bid>comparingLong(bid -> bid.rank).thenComparingLong(bid -> -bid.arrival));

    private long arrivals;
    private long coveredPrice = Long.MAX_VALUE; // every bid covers this base price
    private int unitsPerByte; // as of the last look at all bids

    FeeMarket(int maxPerPayer) {
        this.maxPerPayer = maxPerPayer;
    }

    PayerCredit credit() {
        return credit;
    }

    private static Fee feeOf(Transaction body) {
        return body.fee().orElseThrow();
    }

    private static long tipOf(Transaction body) {
        return body.fee().isPresent() ? body.fee().get().tip() : 0;
    }

    /** A transaction cannot be ordered before those ahead of it in its lane, so it counts for no more than they. */
    private static long rankOf(Transaction body, PendingLane lane) {
        Held before = lane.held.get(body.sequence() - 1);
        boolean isRanked =
                before != null && before.bid != null && !before.payer().isReserved();
        return isRanked ? Math.min(before.bid.rank, tipOf(body)) : tipOf(body);
    }

    /** The highest base price that a transaction's offer covers. */
    private static long maxBasePrice(EncodedTransaction transaction, Prices prices) {
        Transaction body = transaction.transaction().body();
        return feeOf(body).max().units() / prices.units(body.resourceLimit(), transaction.size()) - tipOf(body);
    }

    /** Whether a transaction may take the place of a held one with its lane and sequence number. */
    static boolean outbids(Transaction body, Held held) {
        long tip = tipOf(held.body());
        return held.bid != null
                && held.bid.replacements < MAX_REPLACEMENTS
                && tipOf(body) > tip + tip / BUMP_DIVISOR
                && body.validUntil() >= held.body().validUntil(); // or it would cancel the other for nothing
    }

    /** Why the payer cannot cover a transaction beside its other pending ones; {@code replaced} may be null. */
    Optional<Rejection> checkCover(Transaction body, Charge.Covered charge, Held replaced) {
        Purse purse = purses.getOrDefault(charge.key(), new Purse());
        boolean frees = replaced != null && replaced.bid.purse.equals(charge.key());
        long committed = purse.committed - (frees ? feeOf(replaced.body()).max().units() : 0);
        Amount max = feeOf(body).max();
        if (max.compareTo(charge.balance()) > 0) {
            return Optional.of(new Rejection(
                    Reason.INSUFFICIENT_FUNDS, "its payer has " + charge.balance() + ", but it offers up to " + max));
        } else if (charge.balance().units() - max.units() < committed) {
            return Optional.of(new Rejection(
                    Reason.SENDER_LIMIT,
                    "its payer has " + charge.balance() + ", of which pending transactions may take " + committed
                            + "; retry later"));
        } else if (!frees && purse.bids.size() >= maxPerPayer) {
            return Optional.of(new Rejection(
                    Reason.SENDER_LIMIT, "the node holds " + maxPerPayer + " transactions of this payer already"));
        }
        return Optional.empty();
    }

    boolean isFirm(EncodedTransaction transaction, PendingLane lane, Charge.Covered charge, Prices prices) {
        Transaction body = transaction.transaction().body();
        Purse purse = purses.get(charge.key());
        return body.sequence() <= lane.readyEnd()
                && lasts(transaction, prices)
                && (purse == null ? 0 : purse.bids.size()) < credit.of(body.feePayer())
                && lane.held.headMap(body.sequence()).values().stream()
                        .allMatch(before -> before.bid != null
                                && before.bid.purse.equals(charge.key())
                                && lasts(before.transaction, prices));
    }

    /** Whether an offer neither expires within seconds, nor is priced out by a rise of the price by half. */
    private static boolean lasts(EncodedTransaction transaction, Prices prices) {
        return transaction.transaction().body().validUntil() - prices.time().toEpochMilli() >= MIN_FIRM_LIFETIME_MS
                && maxBasePrice(transaction, prices) >= prices.basePrice() + prices.basePrice() / 2;
    }

    /**
     * What must go to free a place and some bytes for a firm offer: parked transactions first, then those that pay less.
     *
     * @return none when those do not suffice
     */
    List<Held> victimsFor(Transaction body, PendingLane lane, long bytes) {
        long rank = rankOf(body, lane);
        List<Held> victims = new ArrayList<>();
        long missing = bytes;
        for (Set<Bid> bids : List.of(parked, ready)) {
            for (Bid bid : bids) {
                if (bid.rank >= rank && !parked.contains(bid)) {
                    return List.of();
                } else if (bid.lane.equals(lane)) {
                    continue;
                }
                victims.add(bid.held);
                missing -= bid.held.transaction.size();
                if (missing <= 0) {
                    return victims;
                }
            }
        }
        return List.of();
    }

    /** Counts a transaction before it enters its lane; {@code replaced} may be null. */
    void add(Held held, PendingLane lane, Prices prices, Held replaced) {
        HashedKey key = prices.balanceKey(held.body().feePayer());
        held.bid = new Bid(held, lane, key, replaced == null ? 0 : replaced.bid.replacements + 1);
        held.bid.setReady(false);
        Purse purse = purses.computeIfAbsent(key, none -> new Purse());
        purse.bids.add(held.bid);
        purse.committed += feeOf(held.body()).max().units();
        coveredPrice = Math.min(coveredPrice, maxBasePrice(held.transaction, prices));
    }

    /** Forgets a transaction that is not ready any more. */
    void remove(Bid bid) {
        parked.remove(bid);
        Purse purse = purses.get(bid.purse);
        purse.bids.remove(bid);
        purse.committed -= feeOf(bid.held.body()).max().units();
        if (purse.bids.isEmpty()) {
            purses.remove(bid.purse);
        }
    }

    /**
     * What the price has risen above, and the newest transactions of payers whose balance no longer covers all.
     *
     * @param changed whether the value of a state key may have changed
     */
    Set<Held> unpayable(Prices prices, StateReads state, Predicate<HashedKey> changed) {
        int perByte = prices.tariff().terms().unitsPerByte();
        boolean isDearer = prices.basePrice() > coveredPrice || perByte != unitsPerByte;
        unitsPerByte = perByte;
        coveredPrice = isDearer ? Long.MAX_VALUE : coveredPrice;
        Set<Held> unpayable = new LinkedHashSet<>();
        purses.forEach((key, purse) -> {
            long left = changed.test(key) ? TokenBalances.get(state, key).units() : purse.committed;
            if (isDearer || left < purse.committed) {
                collectUnpayable(purse, left, prices, unpayable);
            }
        });
        return unpayable;
    }

    private void collectUnpayable(Purse purse, long balance, Prices prices, Set<Held> unpayable) {
        long left = balance;
        for (Bid bid : purse.bids) {
            long max = feeOf(bid.held.body()).max().units();
            long covered = maxBasePrice(bid.held.transaction, prices);
            if (max > left || covered < prices.basePrice()) {
                unpayable.add(bid.held);
            } else {
                left -= max;
                coveredPrice = Math.min(coveredPrice, covered);
            }
        }
    }

    /**
     * How many ready transactions would be ordered before one.
     *
     * @param inTurns how many would if all had its tip
     */
    int ahead(Transaction body, int inTurns) {
        long tip = tipOf(body);
        int higher = 0;
        int equal = tip == 0 ? inTurns : 0;
        for (Bid bid : ready.descendingSet()) {
            if (bid.rank > tip && higher < MAX_COUNTED) {
                higher++;
            } else if (bid.rank == tip && equal < inTurns) {
                equal++;
            } else {
                break;
            }
        }
        return higher == MAX_COUNTED ? ready.size() : higher + equal;
    }

    /** Sorts by tip transactions that are in the order of their lanes. Lanes keep their order, and so do equal tips. */
    static List<EncodedTransaction> byTip(List<EncodedTransaction> transactions) {
        record Ranked(EncodedTransaction transaction, long rank) {}
        Map<PendingLane.Key, Long> lowest = new HashMap<>();
        List<Ranked> ranked = new ArrayList<>(transactions.size());
        for (EncodedTransaction transaction : transactions) {
            long tip = tipOf(transaction.transaction().body());
            ranked.add(new Ranked(transaction, lowest.merge(PendingLane.Key.of(transaction), tip, Math::min)));
        }
        ranked.sort(Comparator.comparingLong(Ranked::rank).reversed());
        return ranked.stream().map(Ranked::transaction).toList();
    }
}
