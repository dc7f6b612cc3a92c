package org.tallystick.examples.municipality.demo;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.Set;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.Operation;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.entitlement.Entitlement;
import org.tallystick.contracts.entitlement.PaymentRecords.Booking;
import org.tallystick.contracts.entitlement.PaymentRecords.Pass;
import org.tallystick.contracts.entitlement.PaymentRecords.Pay;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.PayoutRecords.Refund;
import org.tallystick.contracts.entitlement.SchemeRecords.Product;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.crypto.Signer;
import org.tallystick.examples.municipality.PassOffers.PassOffer;
import org.tallystick.examples.municipality.Trade;
import org.tallystick.examples.municipality.till.CheckoutOperations.AskHolder;
import org.tallystick.examples.municipality.till.CheckoutOperations.AwaitHolder;
import org.tallystick.examples.municipality.till.CheckoutOperations.PhoneView;
import org.tallystick.examples.municipality.till.CheckoutOperations.Stage;
import org.tallystick.examples.municipality.till.CheckoutOperations.TillView;
import org.tallystick.gateway.WebApplication.OperationRejectedException;

/**
 * HTTP client that simulates a shop's point of sale. Thread-safe; use one per shop. Methods throw
 * {@link OperationRejectedException} with the service's or the contract's reason.
 */
public final class Till {
    static final ContractCodec ENTITLEMENT = new Entitlement().codec();

    /** Restarting the town's node aborts all checkouts, after which the customer shows a new code. */
    private static final int MAX_SCANS = 3;

    private static final Set<String> RETRYABLE_REASONS = Set.of("NotShowing", "HolderDeclined");

    /** A sale recorded on the ledger. */
    public record BookedSale(PaymentId payment, Booking booking) {}

    private final ApplicationClient client;
    private final Product product;

    /** Creates a point of sale with a shop's key and trade. */
    public Till(DemoTown town, Signer key, Trade trade) {
        this.client = town.client(key);
        this.product = trade.product();
    }

    /** For other operations. */
    public ApplicationClient client() {
        return client;
    }

    /**
     * Runs a complete sale that the beneficiary confirms. Skips the two UI-only requests: {@code ScanPhone}, since the scheme
     * is known, and {@code EndCheckout}.
     */
    public BookedSale pay(PayingPhone phone, Scheme scheme, Quantity amount) {
        return book(sale(consent(phone, scheme, amount)));
    }

    /** Like {@link #pay}, for one of the shop's offers to the holders of a city pass. */
    public BookedSale sell(PayingPhone phone, Scheme scheme, PassOffer offer) {
        Quantity price = Quantity.cents(offer.cents());
        Signed<Pass> pass = consent(phone, scheme, price, Optional.of(offer.product()));
        return book(new Pay(pass, Optional.empty(), offer.product(), price, Optional.empty()));
    }

    /** Runs {@link #pay} up to obtaining the beneficiary's pass. */
    public Signed<Pass> consent(PayingPhone phone, Scheme scheme, Quantity amount) {
        return consent(phone, scheme, amount, Optional.empty());
    }

    private Signed<Pass> consent(PayingPhone phone, Scheme scheme, Quantity amount, Optional<Product> offer) {
        for (int scan = 1; ; scan++) {
            try {
                PhoneView shown = phone.show();
                client.call(new AskHolder(shown.code(), scheme, amount, offer));
                phone.agree(shown, phone.awaitPaymentRequest(shown), amount);
                return awaitResponse(shown.code()).orElseThrow(() -> Operation.rejection("HolderDeclined"));
            } catch (OperationRejectedException e) {
                if (scan == MAX_SCANS || !RETRYABLE_REASONS.contains(e.getMessage())) {
                    throw e;
                }
            }
        }
    }

    /** Waits for the beneficiary's pass; empty if they decline or leave. */
    public Optional<Signed<Pass>> awaitResponse(String code) {
        TillView view;
        do {
            view = client.call(new AwaitHolder(code));
        } while (view.stage() == Stage.ASKED);
        return view.pass();
    }

    /** Builds an immediate sale for the pass's exact amount. */
    public Pay sale(Signed<Pass> pass) {
        return new Pay(pass, Optional.empty(), product, pass.statement().amount(), Optional.empty());
    }

    /** Builds a coupon or offline-code sale, as stored in the outbox. */
    public Pay sale(Signed<Pass> pass, Quantity amount, Instant soldAt) {
        return new Pay(pass, Optional.empty(), product, amount, Optional.of(soldAt.truncatedTo(ChronoUnit.MILLIS)));
    }

    /** Submits a sale in a transaction signed by the shop. */
    public BookedSale book(Pay sale) {
        return new BookedSale(
                sale.id(),
                Booking.valueOf(client.transact(ENTITLEMENT, sale).orElseThrow().toString()));
    }

    /** Refunds all or part of a sale. */
    public void refund(PaymentId payment, Quantity amount) {
        send(new Refund(payment, amount));
    }

    /** Submits an arbitrary contract call in a transaction signed by the shop. */
    public void send(Call<Void> call) {
        client.transact(ENTITLEMENT, call);
    }
}
