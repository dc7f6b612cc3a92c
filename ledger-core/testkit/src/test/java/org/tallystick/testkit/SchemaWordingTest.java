package org.tallystick.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.Signed;
import org.tallystick.contract.Statement;
import org.tallystick.contract.Unit;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

class SchemaWordingTest {
    private static final String DUTCH = """
            Collect = Innen: {consent}
            Consent = {sender} betaalt {price.amount}.
            Paid = Betaald: {consent.statement.price.amount}.
            Closed = Gesloten.
            Last = Laatste prijs
            Measure.MONEY = geld
            Measure.USES = bezoeken
            collect = innen
            paid = betaald
            prices = prijzen
            consent = toestemming
            price = prijs
            number = nummer
            validUntil = geldig tot
            measure = maat
            Price.amount = bedrag
            uses = keer
            """;

    static final class Pool extends RecordContract {
        enum Measure {
            MONEY,
            USES
        }

        record Price(
                Measure measure,
                @Unit("measure: MONEY=EUR/100, USES=uses") Amount amount) {}

        record Consent(Optional<Price> price, long number, Instant validUntil) implements Statement {
            @Override
            public Optional<AccountId> submitter() {
                return Optional.empty();
            }
        }

        record Collect(Signed<Consent> consent) implements Call<Void> {}

        record Last() implements Query<Optional<Price>> {}

        record Paid(Signed<Consent> consent) implements Event {}

        record Closed() implements Reason {}

        Pool(String dutch) {
            super("pool", 1);
            labels("nl", dutch);
            table("prices", Long.class, Price.class);
            voidCall(Collect.class, (collect, context) -> {});
            query(Last.class, (last, state) -> Optional.empty());
        }
    }

    static final class Unitless extends RecordContract {
        record Pay(
                Amount price,
                Pool.Measure measure,
                @Unit("measure: MONEY=EUR/100") Amount tip) implements Call<Amount> {}

        Unitless() {
            super("unitless", 1);
            call(Pay.class, (pay, context) -> pay.price());
        }
    }

    static final class Market extends RecordContract {
        record Offer(
                Hash currency,
                @Unit("{currency}") Amount price,
                String symbol,
                @Unit("{symbol}") Amount reward,
                TokenContract.Asset described)
                implements Call<Void> {}

        Market() {
            super("market", 1);
            voidCall(Offer.class, (offer, context) -> {});
        }
    }

    static List<String> lines() {
        return DUTCH.lines().toList();
    }

    @Test
    void aContractWithAllItsWordsPasses() {
        assertThatCode(() -> SchemaWording.check(new Pool(DUTCH), "nl")).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @MethodSource("lines")
    void noLineCanBeLeftOut(String line) {
        Pool pool = new Pool(("\n" + DUTCH).replace("\n" + line, ""));
        assertThatThrownBy(() -> SchemaWording.check(pool, "nl")).hasMessageContaining(" needs a ");
    }

    @Test
    void inEnglishNamesAreWordsButNoSentences() {
        assertThatThrownBy(() -> SchemaWording.check(new Pool(DUTCH), "en"))
                .hasMessageContaining("en: Consent needs a sentence")
                .hasMessageNotContaining("needs a word");
    }

    @Test
    void placeholdersAndLabelsMustNameSomething() {
        Pool pool = new Pool(DUTCH.replace("{price.amount}", "{price.amout}") + "colour = kleur");
        assertThatThrownBy(() -> SchemaWording.check(pool, "nl"))
                .hasMessageContaining("Consent has no field for {price.amout}")
                .hasMessageContaining("colour has a label, but names nothing");
    }

    @Test
    void everyAmountNeedsAUnitUnlessItIsExcused() {
        assertThatThrownBy(() -> SchemaWording.check(new Unitless()))
                .hasMessageContaining("Pay.price needs a @Unit")
                .hasMessageContaining("Pay has an amount without a unit")
                .hasMessageContaining("the unit of Pay.tip must name each value");
        assertThatThrownBy(() -> SchemaWording.check(new Unitless(), Set.of("Pay.price", "Pay")))
                .satisfies(error -> assertThat(error.getMessage()).hasLineCount(2));
    }

    @Test
    void theUnitOfATokenMustNameTheFieldWithItsId() {
        assertThatThrownBy(() -> SchemaWording.check(new Market()))
                .hasMessageContaining("the unit of Offer.reward needs an asset id at symbol")
                .hasMessageNotContaining("Offer.price")
                .hasMessageNotContaining("the unit of Asset.");
    }

    @Test
    void malformedAndRepeatedLinesAreRejected() {
        assertThatThrownBy(() -> new Pool("price: prijs")).hasMessageContaining("a label is a line such as");
        assertThatThrownBy(() -> new Pool(DUTCH + "price = kosten")).hasMessageContaining("price has two labels");
    }
}
