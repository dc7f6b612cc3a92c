package org.tallystick.examples.municipality.payouts;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.KitOperations.ShowOrder;
import org.tallystick.application.Orders.Note;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.PayoutRecords.PayoutId;
import org.tallystick.contracts.entitlement.PayoutRecords.PayoutOf;
import org.tallystick.contracts.entitlement.PayoutRecords.Settlement;
import org.tallystick.contracts.entitlement.SchemeRecords.Payee;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.Offer.Form;
import org.tallystick.examples.municipality.Trade;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.PayingPhone;
import org.tallystick.examples.municipality.demo.Residents;
import org.tallystick.examples.municipality.demo.SchemeDesk;
import org.tallystick.examples.municipality.demo.Shopkeepers;
import org.tallystick.examples.municipality.demo.Till;
import org.tallystick.examples.municipality.demo.Treasury;
import org.tallystick.examples.municipality.payouts.BankOperations.TaskRow;
import org.tallystick.examples.municipality.payouts.BankOperations.UploadReport;
import org.tallystick.examples.municipality.payouts.PayoutOperations.Owed;
import org.tallystick.examples.municipality.payouts.PayoutOperations.PreparePeriod;
import org.tallystick.examples.municipality.shops.ShopOperations.ShopDetails;
import org.tallystick.model.Hash;

/** A scheme with one rich customer, in which a test opens shops and pays only these. */
final class HighStreet {
    /** A shop of a test. */
    record Seller(ShopDetails details, Till till, Payee payee) {
        String iban() {
            return details.iban();
        }

        PayoutId in(long period) {
            return new PayoutId(period, payee);
        }
    }

    private final DemoTown town;
    private final Scheme scheme;
    private final PayingPhone phone;

    HighStreet(DemoTown town, String title) {
        this.town = town;
        this.scheme = SchemeDesk.create(town, SchemeDesk.offer(title, Form.BUDGET, Quantity.cents(2_000_000)));
        this.phone = new PayingPhone(town, Residents.activate(town, Residents.household(town, scheme), scheme));
    }

    Seller open(String name) {
        ShopDetails details = Shopkeepers.details(name, Trade.TOYS);
        Till till = new Till(town, Shopkeepers.admitted(town, details, scheme), Trade.TOYS);
        return new Seller(details, till, new Payee(scheme, till.client().account()));
    }

    PaymentId sell(Seller shop, long cents) {
        Quantity amount = Quantity.cents(cents);
        return shop.till()
                .book(shop.till().sale(phone.offlineCode(amount), amount, town.now()))
                .payment();
    }

    PreparePeriod period(Seller... shops) {
        List<Payee> wanted = Stream.of(shops).map(Seller::payee).toList();
        List<Payee> others = new Treasury(town)
                .owed(scheme).stream()
                        .map(Owed::payee)
                        .filter(payee -> !wanted.contains(payee))
                        .toList();
        return new PreparePeriod(List.of(scheme), others, List.of());
    }

    long close(Seller... shops) {
        return town.carryOut(period(shops)).period();
    }

    Optional<Owed> owed(Seller shop) {
        return new Treasury(town)
                .owed(scheme).stream()
                        .filter(owed -> owed.payee().equals(shop.payee()))
                        .findFirst();
    }

    Settlement settlement(PayoutId payout) {
        return town.query(new PayoutOf(payout)).orElseThrow().settlement();
    }

    /** The one open task of an upload. */
    TaskRow task(UploadReport report) {
        assertThat(report.tasks()).hasSize(1);
        return new Treasury(town)
                .tasks().tasks().stream()
                        .filter(task -> report.tasks().contains(task.id()))
                        .findFirst()
                        .orElseThrow();
    }

    static List<String> warnings(ApplicationClient reader, Hash order) {
        return reader.call(new ShowOrder(order)).notes().stream()
                .filter(Note::isWarning)
                .map(Note::key)
                .toList();
    }

    static String text(byte[] file) {
        return new String(file, StandardCharsets.UTF_8);
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
