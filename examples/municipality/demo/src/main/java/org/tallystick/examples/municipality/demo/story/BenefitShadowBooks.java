package org.tallystick.examples.municipality.demo.story;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.tallystick.contracts.entitlement.SchemeRecords.Budget;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.Amount;

/**
 * Shadow accounts for the school year, in cents. Independently determines what must succeed, what must fail, and what the bank
 * must pay to whom. Thread-safe.
 */
final class BenefitShadowBooks {
    private static final int MAX_DIFFERENCES = 20;

    /** A refund that a shop owes a beneficiary for one sale. */
    private record AwaitedRefund(ShadowBalance pocket, long cents) {}

    /** A sale. {@code serial} is a town-wide sequence number. */
    record BookedPayment(ShadowBalance pocket, String iban, long serial) {}

    private final List<ShadowBalance> balances = new ArrayList<>();
    private final Map<String, Long> owed = new HashMap<>(); // by the payee's own IBAN
    private final Map<String, NavigableMap<Long, AwaitedRefund>> refunds = new HashMap<>(); // by IBAN and serial
    private final Map<String, Long> atBank = new TreeMap<>();
    private final Set<String> unpayable = new HashSet<>();
    private final Map<String, Long> expectedRejections = new TreeMap<>();
    private final List<String> differences = new ArrayList<>();
    private long granted;
    private long paid;
    private long refunded;
    private long paidTwice;
    private long payments;
    private long overspent;
    private long unexpectedRejections;

    synchronized void grant(ShadowBalance pocket) {
        balances.add(pocket);
        granted += pocket.left();
    }

    /** Records a sale or bill. */
    synchronized BookedPayment pay(ShadowBalance pocket, String iban, long cents) {
        overspent += Math.max(0, cents - Math.max(0, pocket.left()));
        pocket.take(cents);
        paid += cents;
        owe(iban, cents);
        return new BookedPayment(pocket, iban, ++payments);
    }

    /** Credits the beneficiary up to the shop's unpaid earnings; the rest stays pending. */
    synchronized void refund(BookedPayment sale, long cents) {
        sale.pocket().expect(cents);
        refunds.computeIfAbsent(sale.iban(), any -> new TreeMap<>())
                .merge(
                        sale.serial(),
                        new AwaitedRefund(sale.pocket(), cents),
                        (first, next) -> new AwaitedRefund(sale.pocket(), first.cents() + cents));
        owe(sale.iban(), 0);
    }

    /** Credits a payee's earnings, which first cover its pending refunds, oldest sale first. */
    private void owe(String iban, long cents) {
        long rest = owed.getOrDefault(iban, 0L) + cents;
        NavigableMap<Long, AwaitedRefund> waiting = refunds.getOrDefault(iban, Collections.emptyNavigableMap());
        while (rest > 0 && !waiting.isEmpty()) {
            Map.Entry<Long, AwaitedRefund> oldest = waiting.pollFirstEntry();
            AwaitedRefund refund = oldest.getValue();
            long covered = Math.min(rest, refund.cents());
            refund.pocket().credit(covered);
            refunded += covered;
            rest -= covered;
            if (covered < refund.cents()) {
                waiting.put(oldest.getKey(), new AwaitedRefund(refund.pocket(), refund.cents() - covered));
            }
        }
        owed.put(iban, rest);
    }

    /** Records a fictitious return booked by two officers. */
    synchronized void oweAgain(String iban, long cents) {
        paidTwice += cents;
        owe(iban, cents);
    }

    synchronized long paidTwice() {
        return paidTwice;
    }

    /** Sets whether a payee can be paid; false while it is suspended or its account is closed. */
    synchronized void setPayable(String iban, boolean isPayable) {
        if (isPayable) {
            unpayable.remove(iban);
        } else {
            unpayable.add(iban);
        }
    }

    /** Diverts a payee's balance to another account in the next payout. */
    synchronized void divert(String from, String to) {
        owed.merge(to, owed.getOrDefault(from, 0L), Long::sum);
        owed.remove(from);
    }

    /** Pays out all balances. Returns the expected cumulative total for each account. */
    synchronized Map<String, Long> payOut() {
        owed.forEach((iban, cents) -> {
            if (cents > 0 && !unpayable.contains(iban)) {
                atBank.merge(iban, cents, Long::sum);
            }
        });
        owed.keySet().retainAll(unpayable);
        return new TreeMap<>(atBank);
    }

    /** Runs an attempt and records a difference if it is rejected. */
    void mustWork(Runnable attempt) {
        try {
            attempt.run();
        } catch (OperationRejectedException e) {
            synchronized (this) {
                unexpectedRejections++;
                differences.add("refused with " + e.getMessage());
            }
        }
    }

    /** Runs a payment attempt and records a difference unless it is rejected with exactly this reason. */
    void mustFail(String reason, long cents, Runnable attempt) {
        mustWork(() -> {
            try {
                attempt.run();
            } catch (OperationRejectedException e) {
                if (!e.getMessage().equals(reason)) {
                    throw e;
                }
                synchronized (this) {
                    expectedRejections.merge(reason, 1L, Long::sum);
                }
                return;
            }
            synchronized (this) {
                overspent += cents;
                differences.add("not refused with " + reason);
            }
        });
    }

    synchronized void compare(String what, Object own, Object theirs) {
        if (!own.equals(theirs)) {
            differences.add(what + ": expected " + own + ", found " + theirs);
        }
    }

    synchronized List<ShadowBalance> pockets() {
        return List.copyOf(balances);
    }

    /** Returns the totals across all schemes. */
    synchronized Budget totals() {
        return new Budget(Amount.of(granted), Amount.ZERO, Amount.of(paid), Amount.of(refunded));
    }

    synchronized long payments() {
        return payments;
    }

    /** The cents paid in attempts that should have been rejected. */
    synchronized long overspent() {
        return overspent;
    }

    synchronized long unexpectedRejections() {
        return unexpectedRejections;
    }

    /** Returns the number of expected rejections per reason. */
    synchronized Map<String, Long> expectedRejections() {
        return new TreeMap<>(expectedRejections);
    }

    /** Returns the first differences recorded. */
    synchronized List<String> differences() {
        return differences.stream().limit(MAX_DIFFERENCES).toList();
    }
}
