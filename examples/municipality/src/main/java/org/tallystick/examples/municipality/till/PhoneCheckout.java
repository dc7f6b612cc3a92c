package org.tallystick.examples.municipality.till;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.application.Operation;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.entitlement.PaymentRecords.Booking;
import org.tallystick.contracts.entitlement.PaymentRecords.Mode;
import org.tallystick.contracts.entitlement.PaymentRecords.Pass;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.SchemeRecords.Product;
import org.tallystick.examples.municipality.HostDelays;
import org.tallystick.examples.municipality.LongPolls;
import org.tallystick.examples.municipality.till.CheckoutOperations.OfferRefusal;
import org.tallystick.examples.municipality.till.CheckoutOperations.PhoneView;
import org.tallystick.examples.municipality.till.CheckoutOperations.Stage;
import org.tallystick.examples.municipality.till.CheckoutOperations.TillQuestion;
import org.tallystick.examples.municipality.till.CheckoutOperations.TillView;
import org.tallystick.model.AccountId;

/**
 * State machine for one code on one phone. It accepts one request and one response, so a shop can neither change the amount
 * during confirmation nor retry after a decline. Thread-safe; never blocks.
 */
final class PhoneCheckout {
    /** Well within the gateway's timeout. */
    static final Duration LONG_POLL = Duration.ofSeconds(4);

    /** How long a code stays valid after the phone's last request. */
    static final Duration IDLE_TIMEOUT = Duration.ofMinutes(2);

    /** The contract rejects an exact-amount pass with a longer lifetime. */
    static final Duration MAX_PASS_LIFETIME = Duration.ofMinutes(15);

    private static final String CONTRACT = "entitlement";

    private final String code;
    private final String digits;
    private final List<AccountId> cards;
    private final InstantSource ledgerTime;

    private Stage stage = Stage.SHOWING;
    private Instant seenAt;
    private Optional<TillQuestion> question = Optional.empty();
    private Optional<Signed<Pass>> pass = Optional.empty();
    private Optional<Booking> booking = Optional.empty();
    private Optional<OfferRefusal> refusal = Optional.empty();

    // Each side has one long poll at a time; a new poll completes the previous one.
    private CompletableFuture<Void> phoneWaits = new CompletableFuture<>();
    private CompletableFuture<Void> tillWaits = new CompletableFuture<>();

    PhoneCheckout(String code, String digits, List<AccountId> cards, InstantSource ledgerTime, Instant now) {
        this.code = code;
        this.digits = digits;
        this.cards = List.copyOf(cards);
        this.ledgerTime = ledgerTime;
        this.seenAt = now;
    }

    List<String> codes() {
        return List.of(code, digits);
    }

    List<AccountId> cards() {
        return cards;
    }

    synchronized boolean isShowing() {
        return stage == Stage.SHOWING;
    }

    synchronized boolean isRequestedBy(AccountId shop) {
        return question.filter(paymentRequest -> paymentRequest.shop().equals(shop))
                .isPresent();
    }

    /** A code expires by the host's clock, and a pass when the contract no longer accepts it. */
    synchronized boolean isExpired(Instant now) {
        return pass.map(signed ->
                        ledgerTime.instant().isAfter(signed.statement().validUntil()))
                .orElseGet(() -> HostDelays.hasElapsed(seenAt, IDLE_TIMEOUT, now));
    }

    /** Returns the payment that the shop can still make with the beneficiary's pass. */
    synchronized Optional<PaymentId> openPayment() {
        boolean isOpen = stage == Stage.AGREED || stage == Stage.ABANDONED;
        return question.filter(paymentRequest -> isOpen).map(TillQuestion::payment);
    }

    synchronized void ask(TillQuestion paymentRequest) {
        Operation.require(stage == Stage.SHOWING, "NotShowing");
        question = Optional.of(paymentRequest);
        moveTo(Stage.ASKED);
    }

    /** The ledger checks the signature. */
    synchronized void agree(Signed<Pass> signed) {
        Operation.require(stage == Stage.ASKED, "QuestionGone");
        Operation.require(matches(signed, question.orElseThrow()), "NotThePassAskedFor");
        Instant now = ledgerTime.instant();
        Instant end = signed.statement().validUntil();
        Operation.require(end.isAfter(now) && !end.isAfter(now.plus(MAX_PASS_LIFETIME)), "RequestExpired");
        pass = Optional.of(signed);
        moveTo(Stage.AGREED);
    }

    /** The phone may not choose any field: the point of sale must never receive a pass that it cannot submit. */
    private static boolean matches(Signed<Pass> signed, TillQuestion paymentRequest) {
        Pass terms = signed.statement();
        return signed.signer().equals(paymentRequest.card())
                && signed.signatures().size() == 1
                && signed.contract().equals(CONTRACT)
                && terms.product().equals(Product.ANY)
                && terms.mode() == Mode.EXACT
                && terms.number() == paymentRequest.number()
                && terms.submitter().equals(Optional.of(paymentRequest.shop()))
                && terms.amount().measure() == paymentRequest.amount().measure()
                && terms.amount().units().units()
                        <= paymentRequest.amount().units().units();
    }

    /** Closes the checkout, unless the beneficiary has signed. */
    synchronized void end() {
        if (pass.isEmpty()) {
            moveTo(Stage.ENDED);
        }
    }

    /** Called when the point of sale abandons the checkout. */
    synchronized void abandon(Optional<OfferRefusal> reason) {
        end();
        if (stage == Stage.AGREED) {
            refusal = reason;
            moveTo(Stage.ABANDONED);
        }
    }

    /** Called when the ledger has consumed the pass number, with or without a payment. */
    synchronized void settle(Optional<Booking> outcome) {
        if (openPayment().isPresent()) {
            booking = outcome;
            moveTo(outcome.isPresent() ? Stage.BOOKED : Stage.ENDED);
        }
    }

    private void moveTo(Stage next) {
        stage = next;
        phoneWaits.complete(null);
        tillWaits.complete(null);
    }

    synchronized PhoneView phoneView() {
        return new PhoneView(
                code,
                digits,
                stage,
                question,
                pass.map(signed -> signed.statement().amount()),
                booking,
                refusal);
    }

    private synchronized TillView tillView() {
        return new TillView(stage, stage == Stage.ENDED ? Optional.empty() : pass);
    }

    /** Completes with the phone's view when the stage changes or the poll times out. Keeps the code alive. */
    synchronized CompletableFuture<PhoneView> watch(Stage seen, Instant now, LongPolls polls) {
        seenAt = now;
        phoneWaits = nextPoll(phoneWaits, stage == seen, polls);
        return phoneWaits.thenApply(woken -> phoneView());
    }

    /** Completes with the point of sale's view when the beneficiary responds or the poll times out. */
    synchronized CompletableFuture<TillView> awaitResponse(LongPolls polls) {
        tillWaits = nextPoll(tillWaits, stage == Stage.ASKED, polls);
        return tillWaits.thenApply(woken -> tillView());
    }

    private static CompletableFuture<Void> nextPoll(
            CompletableFuture<Void> earlier, boolean mustWait, LongPolls polls) {
        earlier.complete(null);
        return mustWait ? polls.start() : CompletableFuture.completedFuture(null);
    }
}
