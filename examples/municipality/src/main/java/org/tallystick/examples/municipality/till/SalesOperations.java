package org.tallystick.examples.municipality.till;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Operation;
import org.tallystick.contracts.entitlement.PaymentRecords.Basis;
import org.tallystick.contracts.entitlement.PaymentRecords.Booking;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;

/** Operations for a shop's sales reports and for officers' review of held payments. Amounts are in cents. */
public final class SalesOperations {
    private SalesOperations() {}

    /**
     * A sale, without the customer's right.
     *
     * @param serial from 1, without gaps
     * @param price the cents of one unit of the amount
     * @param uncovered the part of the refunds for which the customer waits, until the shop has earned or repaid it
     */
    public record SaleLine(
            PaymentId payment,
            long serial,
            String title,
            Quantity amount,
            long price,
            Instant at,
            Basis basis,
            Booking booking,
            long refunded,
            long uncovered) {}

    /** One of the caller's sales; {@code NotFound} for all other payments. */
    public record ShowSale(PaymentId payment) implements Operation.Read<SaleLine> {}

    /** 50 sales with a lower number than {@code before}, the latest first; of one day, or of all. */
    public record ListSales(Optional<LocalDate> day, Optional<Long> before) implements Operation.Read<SalesPage> {}

    /** With the {@code before} of the next page, if there is one. */
    public record SalesPage(List<SaleLine> sales, Optional<Long> next) {}

    /** The totals of the days with sales, the latest first. Both ends count, and lie at most 366 days apart. */
    public record DayTotals(LocalDate first, LocalDate last) implements Operation.Read<List<DayTotal>> {}

    /** The sales of one day that are paid, what has been refunded of these since, and the sum of those that still wait. */
    public record DayTotal(LocalDate day, long sales, long paid, long refunded, long waiting) {}

    /** 2,000 of the changes in what the town owes the caller, by the day of their booking. The days are as for {@link DayTotals}. */
    public record ListMovements(LocalDate first, LocalDate last, int skip) implements Operation.Read<MovementsPage> {}

    /**
     * The oldest first.
     *
     * @param opening what the town owed when the first day began; below zero if the shop owed
     * @param next the {@code skip} of the next page
     */
    public record MovementsPage(long opening, List<Movement> movements, Optional<Integer> next) {}

    /** Why the town owes a shop more or less. */
    public enum MovementKind {
        /** A sale has become final. */
        SALE,
        /** The shop or the town has refunded a sale. */
        REFUND,
        /** The town has ordered a transfer, or the bank has made one that it had rejected. */
        PAYOUT,
        /** The bank has rejected or returned that. */
        PAYOUT_FAILED,
        /** The shop has transferred money back. */
        REPAYMENT,
        /** The town has borne a refund. */
        WRITE_OFF
    }

    /** With the number of the sale, or for a payout that of its period; 0 for a repayment. */
    public record Movement(Instant at, MovementKind kind, String title, long number, long cents) {}

    /** An officer asks for the 100 oldest payments that are held, since they followed another within seconds. */
    public record HeldPayments() implements Operation.Read<List<HeldPayment>> {}

    /** With the payment of the same right that came just before it. */
    public record HeldPayment(SaleAtShop held, Optional<SaleAtShop> previous) {}

    /** A sale with the name of its shop. */
    public record SaleAtShop(SaleLine sale, String shop) {}

    /** Releases a held payment to the shop, or returns it to the beneficiary. Needs one officer. Returns the new booking. */
    public record ReviewPayment(PaymentId payment, boolean release) implements Operation.Write<Booking> {}
}
