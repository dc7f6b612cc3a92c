package org.tallystick.examples.municipality.till;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Operation;
import org.tallystick.application.PendingTask;
import org.tallystick.application.WriteRequest;
import org.tallystick.contracts.entitlement.PaymentRecords.Booking;
import org.tallystick.contracts.entitlement.PaymentRecords.Cancel;
import org.tallystick.contracts.entitlement.PaymentRecords.Confirm;
import org.tallystick.contracts.entitlement.PaymentRecords.Payment;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentOf;
import org.tallystick.contracts.entitlement.PaymentRecords.Sale;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.till.SalesOperations.HeldPayment;
import org.tallystick.examples.municipality.till.SalesOperations.ReviewPayment;
import org.tallystick.examples.municipality.till.SalesOperations.SaleAtShop;

/** The officers' review of payments made within seconds of another from the same entitlement. Methods are blocking. */
record PaymentReview(Town town) {
    List<HeldPayment> held() {
        String sql =
                "select source, number from ledger_entitlement_payments where booking = 'HELD' order by sale_at_ms limit 100";
        return town.kit().lists().select(sql, ShopSales::idOf).stream()
                .filter(id -> paymentOf(id).sale().scheme().town().equals(town.id()))
                .map(id ->
                        new HeldPayment(atShop(id), before(paymentOf(id).sale()).map(this::atShop)))
                .toList();
    }

    List<PendingTask> pendingTasks() {
        List<Instant> times =
                held().stream().map(payment -> payment.held().sale().at()).toList();
        return PendingTask.ofAll("HeldPayments", "office/held", times);
    }

    private Optional<PaymentId> before(Sale sale) {
        String sql = """
                select source, number from ledger_entitlement_payments
                where sale_right = ? and sale_at_ms < ? order by sale_at_ms desc limit 1""";
        return town
                .kit()
                .lists()
                .select(sql, ShopSales::idOf, sale.right(), sale.at().toEpochMilli())
                .stream()
                .findFirst();
    }

    private SaleAtShop atShop(PaymentId id) {
        Payment payment = paymentOf(id);
        String name = town.shop(payment.sale().payee())
                .map(shop -> shop.value().name())
                .orElse("");
        return new SaleAtShop(new ShopSales(town).lineOf(id, payment), name);
    }

    /** A clerk can also cancel a claim, but claims are not decided here. */
    Booking review(ReviewPayment review, WriteRequest request) {
        PaymentId id = review.payment();
        Operation.require(paymentOf(id).booking() == Booking.HELD, "NoLongerHeld");
        request.call(review.release() ? new Confirm(id) : new Cancel(id));
        return paymentOf(id).booking();
    }

    private Payment paymentOf(PaymentId id) {
        return town.kit().query(new PaymentOf(id)).orElseThrow(() -> Operation.rejection("NotFound"));
    }
}
