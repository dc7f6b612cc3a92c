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
     * A sale, without the customer's entitlement.
     *
     * @param serial a gapless sequence number starting at 1
     * @param price the unit price in cents
     * @param uncovered the refund amount that remains pending for the customer until the shop has earned or repaid it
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

    /** Lists up to 50 sales numbered below {@code before}, newest first, optionally filtered by day. */
    public record ListSales(Optional<LocalDate> day, Optional<Long> before) implements Operation.Read<SalesPage> {}

    /** A page of sales, with the {@code before} value for the next page, if any. */
    public record SalesPage(List<SaleLine> sales, Optional<Long> next) {}

    /** Totals for each day with sales, newest first. Both dates are inclusive and at most 366 days apart. */
    public record DayTotals(LocalDate first, LocalDate last) implements Operation.Read<List<DayTotal>> {}

    /** One day's paid sales, the amount since refunded from them, and the total of pending sales. */
    public record DayTotal(LocalDate day, long sales, long paid, long refunded, long waiting) {}

    /** Lists up to 2,000 changes to the amount that the town owes the caller, by booking date. Dates are as for {@link DayTotals}. */
    public record ListMovements(LocalDate first, LocalDate last, int skip) implements Operation.Read<MovementsPage> {}

    /**
     * A page of movements, oldest first.
     *
     * @param opening the amount that the town owed at the start of the first day; negative if the shop was in debt
     * @param next the {@code skip} value for the next page
     */
    public record MovementsPage(long opening, List<Movement> movements, Optional<Integer> next) {}

    /** The reason for a change in the amount that the town owes a shop. */
    public enum MovementKind {
        /** A sale has become final. */
        SALE,
        /** The shop or the town has refunded a sale. */
        REFUND,
        /** The town ordered a transfer, or the bank executed one that it had previously rejected. */
        PAYOUT,
        /** The bank rejected or returned a transfer. */
        PAYOUT_FAILED,
        /** The shop has transferred money back. */
        REPAYMENT,
        /** The town has absorbed the cost of a refund. */
        WRITE_OFF
    }

    /** A balance change. {@code number} is the sale number, the period number for a payout, or 0 for a repayment. */
    public record Movement(Instant at, MovementKind kind, String title, long number, long cents) {}

    /** Lists, for an officer, the 100 oldest payments on hold because they followed another within seconds. */
    public record HeldPayments() implements Operation.Read<List<HeldPayment>> {}

    /** A held payment, with the immediately preceding payment from the same entitlement. */
    public record HeldPayment(SaleAtShop held, Optional<SaleAtShop> previous) {}

    /** A sale with the name of its shop. */
    public record SaleAtShop(SaleLine sale, String shop) {}

    /** Releases a held payment to the shop, or returns it to the beneficiary. Needs one officer. Returns the new booking. */
    public record ReviewPayment(PaymentId payment, boolean release) implements Operation.Write<Booking> {}
}
