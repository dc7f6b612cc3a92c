package org.tallystick.examples.municipality.demo;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.Operation;
import org.tallystick.application.Secrets;
import org.tallystick.contract.Signed;
import org.tallystick.contract.Statement;
import org.tallystick.contracts.entitlement.HolderRecords.Decline;
import org.tallystick.contracts.entitlement.HolderRecords.Instruction;
import org.tallystick.contracts.entitlement.PaymentRecords.Booking;
import org.tallystick.contracts.entitlement.PaymentRecords.Mode;
import org.tallystick.contracts.entitlement.PaymentRecords.Pass;
import org.tallystick.contracts.entitlement.SchemeRecords.Product;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.crypto.Signer;
import org.tallystick.examples.municipality.till.CheckoutOperations.AnswerTill;
import org.tallystick.examples.municipality.till.CheckoutOperations.OpenCheckout;
import org.tallystick.examples.municipality.till.CheckoutOperations.PhoneView;
import org.tallystick.examples.municipality.till.CheckoutOperations.Stage;
import org.tallystick.examples.municipality.till.CheckoutOperations.TillQuestion;
import org.tallystick.examples.municipality.till.CheckoutOperations.VoidPass;
import org.tallystick.examples.municipality.till.CheckoutOperations.WatchCheckout;

/** HTTP client that simulates the parent's payment screen, with a phone key for one entitlement. Handles one payment at a time. */
public final class PayingPhone {
    private static final Duration PASS_LIFETIME = Duration.ofMinutes(10);
    private static final Duration OFFLINE_LIFETIME = Duration.ofDays(3);

    private final DemoTown town;
    private final Signer key;
    private final ApplicationClient client;

    /** Reuse the instance across payments to avoid signing in again. */
    public PayingPhone(DemoTown town, Signer key) {
        this.town = town;
        this.key = key;
        this.client = town.client(key);
    }

    /** For other operations. */
    public ApplicationClient client() {
        return client;
    }

    /** Opens the payment screen, first voiding any confirmation that no shop has booked. */
    public PhoneView show() {
        OpenCheckout open = new OpenCheckout(List.of(client.account()));
        PhoneView view = client.call(open);
        if (view.stage() == Stage.SHOWING) {
            return view;
        }
        voidPass(view.question().orElseThrow().number());
        return client.call(open);
    }

    /** Waits for a payment request from a point of sale. */
    public TillQuestion awaitPaymentRequest(PhoneView shown) {
        PhoneView view = shown;
        while (view.stage() == Stage.SHOWING) {
            view = client.call(new WatchCheckout(shown.code(), Stage.SHOWING));
        }
        return view.question().orElseThrow(() -> Operation.rejection("NotShowing"));
    }

    /** Confirms the requested amount, or less. */
    public void agree(PhoneView shown, TillQuestion question, Quantity amount) {
        Pass pass = new Pass(
                Mode.EXACT, Optional.of(question.shop()), Product.ANY, amount, question.number(), after(PASS_LIFETIME));
        client.call(new AnswerTill(shown.code(), Optional.of(sign(pass))));
    }

    /** Declines, or leaves the screen. */
    public void decline(PhoneView shown) {
        client.call(new AnswerTill(shown.code(), Optional.empty()));
    }

    /** Generates a single-use offline code, limited to {@code cap}. Needs no connection. */
    public Signed<Pass> offlineCode(Quantity cap) {
        long number = Secrets.random().word(0) & Long.MAX_VALUE;
        return sign(new Pass(Mode.UP_TO, Optional.empty(), Product.ANY, cap, number, after(OFFLINE_LIFETIME)));
    }

    /** Voids a pass. Returns the booking if a shop has already used it. */
    public Optional<Booking> voidPass(long number) {
        return client.call(new VoidPass(sign(new Instruction(new Decline(), number, after(PASS_LIFETIME)))));
    }

    /** Signs an arbitrary contract statement with the phone's key. */
    public <S extends Statement> Signed<S> sign(S statement) {
        return Till.ENTITLEMENT.sign(town.ledger().chainId(), statement, client.account(), key);
    }

    private Instant after(Duration lifetime) {
        return town.now().plus(lifetime).truncatedTo(ChronoUnit.MILLIS);
    }
}
