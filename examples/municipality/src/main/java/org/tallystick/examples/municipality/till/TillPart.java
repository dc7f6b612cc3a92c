package org.tallystick.examples.municipality.till;

import java.time.Duration;
import org.tallystick.application.Access;
import org.tallystick.application.Definition;
import org.tallystick.contracts.entitlement.PaymentRecords.Due;
import org.tallystick.contracts.entitlement.PaymentRecords.WrongBooking;
import org.tallystick.contracts.entitlement.PayoutRecords.NotOpen;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.till.SalesOperations.DayTotals;
import org.tallystick.examples.municipality.till.SalesOperations.HeldPayments;
import org.tallystick.examples.municipality.till.SalesOperations.ListMovements;
import org.tallystick.examples.municipality.till.SalesOperations.ListSales;
import org.tallystick.examples.municipality.till.SalesOperations.ReviewPayment;
import org.tallystick.examples.municipality.till.SalesOperations.ShowSale;

/** Installs point-of-sale payments and shop bookkeeping. See {@code docs/kindpakket.md}. */
public final class TillPart {
    private static final String PAYMENTS = "ledger_entitlement_payments";

    private static final Duration KEEPER_INTERVAL = Duration.ofSeconds(2);

    private TillPart() {}

    /** Registers the operations, which are available only on the town's own node. */
    public static void install(Town town, Definition application) {
        if (!town.isOperator()) {
            return;
        }
        new CheckoutRelay(town).install(application);

        // A sale covers at most four pending refunds. Any account can process the rest, so another may get there first.
        application.every(
                KEEPER_INTERVAL,
                clerk ->
                        clerk.callEach(town.kit().query(new Due(town.kit().now())), NotOpen.class, WrongBooking.class));

        application.index(PAYMENTS, "sale_payee", "sale_serial desc");
        application.index(PAYMENTS, "sale_payee", "sale_day");
        application.index(PAYMENTS, "booking");
        application.index("ledger_entitlement_rights", "scheme_name");

        Access shops = town.shops();
        ShopSales sales = new ShopSales(town);
        ShopMovements movements = new ShopMovements(town);
        application.read(ShowSale.class, shops, (wish, request) -> sales.show(request.caller(), wish.payment()));
        application.read(ListSales.class, shops, (wish, request) -> sales.list(request.caller(), wish));
        application.read(DayTotals.class, shops, (wish, request) -> sales.totals(request.caller(), wish));
        application.read(ListMovements.class, shops, (wish, request) -> movements.list(request.caller(), wish));

        PaymentReview review = new PaymentReview(town);
        application.pendingTasks(Town.OFFICERS, key -> review.pendingTasks());
        application.read(HeldPayments.class, Town.OFFICERS, (wish, request) -> review.held());
        application.write(ReviewPayment.class, Town.OFFICERS, review::review);
    }
}
