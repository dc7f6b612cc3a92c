package org.tallystick.examples.municipality.till;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Secrets;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.entitlement.Entitlement;
import org.tallystick.contracts.entitlement.PaymentRecords.Mode;
import org.tallystick.contracts.entitlement.PaymentRecords.Pass;
import org.tallystick.contracts.entitlement.SchemeRecords.Product;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.municipality.Address;
import org.tallystick.examples.municipality.LongPolls;
import org.tallystick.examples.municipality.till.CheckoutOperations.OfferRefusal;
import org.tallystick.examples.municipality.till.CheckoutOperations.PhoneView;
import org.tallystick.examples.municipality.till.CheckoutOperations.Stage;
import org.tallystick.examples.municipality.till.CheckoutOperations.TillQuestion;
import org.tallystick.examples.municipality.till.CheckoutOperations.TillView;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

class CheckoutsTest {
    private static final Instant NOW = Instant.parse("2027-03-08T10:00:00Z");
    private static final PrivateKey KEY = PrivateKey.fromSeed(new byte[32]);
    private static final AccountId PHONE = AccountCodec.idOf(KEY.publicKey());
    private static final AccountId SHOP = new AccountId(Secrets.random());
    private static final AccountId OTHER = new AccountId(Secrets.random());
    private static final ContractCodec CODEC = new Entitlement().codec();

    @AutoClose
    private final LongPolls polls = new LongPolls(Duration.ofHours(1));

    private Instant ledgerTime = NOW;
    private final Checkouts checkouts = new Checkouts(() -> ledgerTime);
    private final PhoneCheckout checkout = checkouts.open(PHONE, List.of(PHONE), NOW);
    private final PhoneView shown = checkout.phoneView();

    private static TillQuestion question(long cents) {
        Address address = new Address("Markt", "2", "9999 AA", "Kerfstede");
        return new TillQuestion(
                SHOP, "Van Dam", address, PHONE, new Scheme("town/kids"), Quantity.cents(cents), 7, Optional.empty());
    }

    private static Signed<Pass> pass(Mode mode, AccountId shop, Quantity amount, long number) {
        Pass pass = new Pass(mode, Optional.of(shop), Product.ANY, amount, number, NOW.plusSeconds(600));
        return CODEC.sign(Hash.of(new byte[32]), pass, PHONE, KEY);
    }

    private void agree() {
        checkout.ask(question(80));
        checkout.agree(pass(Mode.EXACT, SHOP, Quantity.cents(80), 7));
    }

    @Test
    void aQuestionWakesThePhoneAndAnAnswerTheTill() {
        CompletableFuture<PhoneView> phone = checkout.watch(Stage.SHOWING, NOW, polls);
        checkout.ask(question(80));
        assertThat(phone).isCompletedWithValueMatching(view -> view.stage() == Stage.ASKED);

        CompletableFuture<TillView> till = checkout.awaitResponse(polls);
        checkout.agree(pass(Mode.EXACT, SHOP, Quantity.cents(50), 7));
        assertThat(till).isCompletedWithValueMatching(view -> view.pass().isPresent());
    }

    @Test
    void eachSideHasOnePollAtATime() {
        CompletableFuture<PhoneView> first = checkout.watch(Stage.SHOWING, NOW, polls);
        checkout.watch(Stage.SHOWING, NOW, polls);

        assertThat(first).isCompleted();
    }

    @Test
    void aCodeTakesOneQuestionAlsoAfterTheTillHasGivenUp() {
        checkout.ask(question(80));
        assertThatThrownBy(() -> checkout.ask(question(800))).hasMessage("NotShowing");

        checkout.abandon(Optional.empty());
        assertThatThrownBy(() -> checkouts.shownTo(SHOP, shown.code(), NOW)).hasMessage("NotShowing");
        assertThatThrownBy(() -> checkout.agree(pass(Mode.EXACT, SHOP, Quantity.cents(80), 7)))
                .hasMessage("QuestionGone");
    }

    @Test
    void onlyThePassThatWasAskedForIsHandedOn() {
        checkout.ask(question(80));

        for (Signed<Pass> wrong : List.of(
                pass(Mode.UP_TO, SHOP, Quantity.cents(80), 7),
                pass(Mode.EXACT, OTHER, Quantity.cents(80), 7),
                pass(Mode.EXACT, SHOP, Quantity.cents(81), 7),
                pass(Mode.EXACT, SHOP, Quantity.uses(80), 7),
                pass(Mode.EXACT, SHOP, Quantity.cents(80), 6))) {
            assertThatThrownBy(() -> checkout.agree(wrong)).hasMessage("NotThePassAskedFor");
        }
    }

    @Test
    void aPassThatNoCallCanHoldIsNotHandedOn() {
        checkout.ask(question(80));
        Signed<Pass> right = pass(Mode.EXACT, SHOP, Quantity.cents(80), 7);
        Signed<Pass> unsendable =
                new Signed<>(right.ledger(), "é".repeat(64), right.statement(), PHONE, right.signatures());
        assertThatThrownBy(() -> checkout.agree(unsendable)).hasMessage("NotThePassAskedFor");
        Pass wordy = new Pass(
                Mode.EXACT,
                Optional.of(SHOP),
                new Product("a".repeat(33)),
                Quantity.cents(80),
                7,
                NOW.plusSeconds(600));
        Signed<Pass> tooLong = new Signed<>(right.ledger(), right.contract(), wordy, PHONE, right.signatures());
        assertThatThrownBy(() -> checkout.agree(tooLong)).hasMessage("NotThePassAskedFor");
    }

    @Test
    void onlyTheTillThatAskedGetsTheAnswer() {
        agree();

        assertThat(checkouts.requestedBy(OTHER, shown.digits())).isEmpty();
        assertThat(checkouts.requestedBy(SHOP, shown.digits())).contains(checkout);
        assertThatThrownBy(() -> checkouts.ofPhone(OTHER, shown.code(), NOW)).hasMessage("NotShowing");
    }

    @Test
    void aPhoneGetsNoNewCodeWhileAShopCanUseItsYes() {
        agree();
        checkout.abandon(Optional.of(OfferRefusal.ONCE_PER_DAY));
        assertThat(checkout.phoneView().refusal()).contains(OfferRefusal.ONCE_PER_DAY);
        assertThat(checkouts.open(PHONE, List.of(PHONE), NOW.plusSeconds(599))).isSameAs(checkout);

        checkout.settle(Optional.empty());
        assertThat(checkouts.open(PHONE, List.of(PHONE), NOW).phoneView().code())
                .isNotEqualTo(shown.code());
    }

    @Test
    void aPassExpiresByLedgerTime() {
        agree();
        Instant later = NOW.plusSeconds(601);
        assertThat(checkouts.open(PHONE, List.of(PHONE), later)).isSameAs(checkout);

        ledgerTime = later;
        assertThat(checkouts.open(PHONE, List.of(PHONE), later)).isNotSameAs(checkout);
    }

    @Test
    void aCodeEndsWhenItsPhoneIsSilentOrShowsAnother() {
        Instant later = NOW.plus(PhoneCheckout.IDLE_TIMEOUT).plusSeconds(1);
        assertThatThrownBy(() -> checkouts.shownTo(SHOP, shown.code(), later)).hasMessage("NotShowing");

        checkouts.open(PHONE, List.of(PHONE), NOW);
        assertThatThrownBy(() -> checkouts.shownTo(SHOP, shown.digits(), NOW)).hasMessage("NotShowing");
        checkouts.sweep(later);
        assertThat(checkouts.lastOf(PHONE)).isEmpty();
    }

    @Test
    void aShopThatGuessesDigitsLosesThemForAnHourAndHarmsNoOther() {
        String wrong = shown.digits().equals("00000000") ? "00000001" : "00000000";
        for (int guess = 0; guess < Checkouts.MAX_WRONG_DIGITS_PER_HOUR; guess++) {
            assertThatThrownBy(() -> checkouts.shownTo(SHOP, wrong, NOW)).hasMessage("NotShowing");
        }

        assertThatThrownBy(() -> checkouts.shownTo(SHOP, shown.digits(), NOW)).hasMessage("TooManyWrongDigits");
        assertThat(checkouts.shownTo(SHOP, shown.code(), NOW)).isSameAs(checkout);
        assertThat(checkouts.shownTo(OTHER, shown.digits(), NOW)).isSameAs(checkout);
        assertThatThrownBy(() -> checkouts.shownTo(SHOP, wrong, NOW.plusSeconds(3_600)))
                .hasMessage("NotShowing");
    }

    @Test
    void settingTheClockBackExtendsNeitherACodeNorALimit() {
        Instant corrected = NOW.minus(Duration.ofDays(30));
        for (int i = 0; i < Checkouts.MAX_WRONG_DIGITS_PER_HOUR; i++) {
            assertThatThrownBy(() -> checkouts.shownTo(SHOP, "no digit", NOW)).hasMessage("NotShowing");
        }

        assertThatThrownBy(() -> checkouts.shownTo(SHOP, shown.digits(), corrected))
                .hasMessage("NotShowing");
    }
}
