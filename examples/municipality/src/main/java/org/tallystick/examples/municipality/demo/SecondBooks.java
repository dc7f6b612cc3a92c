package org.tallystick.examples.municipality.demo;

import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import org.tallystick.examples.municipality.demo.Townsfolk.Purse;
import org.tallystick.gateway.WebApplication.OperationRejectedException;

/** What the people of the story saw happen, in cents. It decides by itself what must succeed and what must fail. Thread-safe. */
final class SecondBooks {
    /** Cents that were paid although they should have been refused. */
    final AtomicLong overspent = new AtomicLong();

    final AtomicLong wrongRefusals = new AtomicLong();
    final AtomicLong payments = new AtomicLong();
    final Map<String, Long> totals = new ConcurrentHashMap<>();
    final Map<String, Long> rightRefusals = new ConcurrentSkipListMap<>();
    final Map<String, Long> earned = new ConcurrentHashMap<>(); // by IBAN
    final Queue<String> differences = new ConcurrentLinkedQueue<>();
    private final Townsfolk folk;

    SecondBooks(Townsfolk folk) {
        this.folk = folk;
        totals.put("granted", left());
    }

    long left() {
        return folk.residents.stream()
                .flatMap(resident -> resident.purses.stream())
                .mapToLong(purse -> cents(purse, purse.left))
                .sum();
    }

    private long cents(Purse purse, long units) {
        return purse.owner.scheme().equals(folk.stadjerspas) ? units * Townsfolk.PRICE_OF_A_VISIT : units;
    }

    /** A payment, or with negative units a refund. */
    synchronized void book(Purse purse, String iban, long units) {
        purse.left -= units;
        boolean isPayment = units > 0;
        if (isPayment) {
            payments.incrementAndGet();
            long overdraft = Math.max(0, -purse.left);
            overspent.addAndGet(cents(purse, Math.min(units, overdraft)));
        }
        totals.merge(isPayment ? "paid" : "refunded", Math.abs(cents(purse, units)), Long::sum);
        earned.merge(iban, cents(purse, units), Long::sum);
    }

    /** Runs an attempt, and notes a difference if it is refused. */
    void mustWork(Runnable attempt) {
        try {
            attempt.run();
        } catch (OperationRejectedException e) {
            wrongRefusals.incrementAndGet();
            differences.add("refused with " + e.getMessage());
        }
    }

    /** Runs an attempt to pay some units, and notes a difference unless it is refused with this very reason. */
    void mustFail(String reason, Purse purse, long units, Runnable attempt) {
        mustWork(() -> {
            try {
                attempt.run();
                overspent.addAndGet(cents(purse, units));
                differences.add("not refused with " + reason);
            } catch (OperationRejectedException e) {
                if (!e.getMessage().equals(reason)) {
                    throw e;
                }
                rightRefusals.merge(reason, 1L, Long::sum);
            }
        });
    }

    void compare(String what, Object own, Object theirs) {
        if (!own.equals(theirs)) {
            differences.add(what + ": expected " + own + ", found " + theirs);
        }
    }
}
