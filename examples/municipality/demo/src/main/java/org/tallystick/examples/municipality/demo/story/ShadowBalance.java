package org.tallystick.examples.municipality.demo.story;

import java.util.concurrent.atomic.AtomicLong;
import org.tallystick.contracts.entitlement.SchemeRecords.Measure;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Rules;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.demo.SchemeDesk;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;

/** The expected balance of one entitlement, tracked independently of the application. Thread-safe. */
final class ShadowBalance {
    private final Scheme scheme;
    private final AccountId right;
    private final Rules rules;
    private final AtomicLong left;
    private final AtomicLong awaited = new AtomicLong();

    /** Starts with the full entitlement, in cents or visits. */
    ShadowBalance(Scheme scheme, AccountId right, Quantity promised) {
        this.scheme = scheme;
        this.right = right;
        this.rules = promised.measure() == Measure.USES ? Rules.uses(SchemeDesk.PRICE) : Rules.money();
        this.left = new AtomicLong(promised.units().units() * rules.price().units());
    }

    Scheme scheme() {
        return scheme;
    }

    AccountId right() {
        return right;
    }

    /** Converts cents to the unit that the beneficiary sees. */
    Quantity quantity(long cents) {
        return rules.quantity(Amount.of(cents));
    }

    /** Returns the balance in cents, even for visits. */
    long left() {
        return left.get();
    }

    /** Whether a shop has yet to cover a refund, leaving the family's balance uncertain. */
    boolean awaitsRefund() {
        return awaited.get() > 0;
    }

    void take(long cents) {
        left.addAndGet(-cents);
    }

    void expect(long refund) {
        awaited.addAndGet(refund);
    }

    void credit(long refund) {
        left.addAndGet(refund);
        awaited.addAndGet(-refund);
    }
}
