package org.tallystick.examples.municipality.schemes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Rules;
import org.tallystick.contracts.entitlement.SchemeRecords.Terms;
import org.tallystick.examples.municipality.Offer;
import org.tallystick.examples.municipality.Offer.Form;
import org.tallystick.examples.municipality.demo.SchemeDesk;
import org.tallystick.examples.municipality.schemes.SchemesPart.CreateScheme;
import org.tallystick.model.Amount;

class SchemeTermsTest {
    private static final LocalDate TODAY = LocalDate.of(2027, 9, 1);
    private static final LocalDate LAST = TODAY.plusDays(100);

    private static Terms terms(Offer offer, LocalDate last, long budget, long price) {
        return SchemeTerms.of(new CreateScheme(offer, TODAY, last, budget, price, false, true), TODAY);
    }

    @Test
    void usesAreKeptInCentsAndTheLastDayCounts() {
        Terms terms = terms(SchemeDesk.uses("Pas"), LAST, 100_000, 450);
        assertThat(terms.each()).isEqualTo(Amount.of(2 * 10 * 450));
        assertThat(terms.until()).isEqualTo("2027-12-10T23:00:00Z");
        assertThat(terms.rules()).isEqualTo(Rules.uses(450));
        assertThat(terms(SchemeDesk.bills("School"), LAST, 100_000, 0).rules().claims())
                .isTrue();
    }

    @Test
    void whatCannotWorkIsRejected() {
        Offer pass = SchemeDesk.uses("Pas");
        assertThatThrownBy(() -> terms(pass, TODAY.minusDays(1), 100_000, 450)).hasMessage("BadPeriod");
        assertThatThrownBy(() -> terms(pass, LocalDate.MAX, 100_000, 450)).hasMessage("BadPeriod");
        assertThatThrownBy(() -> terms(pass, LAST, 4_499, 450)).hasMessage("BadBudget");
        assertThatThrownBy(() -> terms(pass, LAST, 100_000, 0)).hasMessage("BadBudget");
        assertThatThrownBy(() -> terms(pass, LAST, Long.MAX_VALUE, 450)).hasMessage("BadBudget");
        assertThatThrownBy(() -> terms(SchemeDesk.offer("Pas", Form.USES, Quantity.cents(5)), LAST, 100_000, 450))
                .hasMessage("BadBudget");
        Quantity euro = Quantity.cents(100);
        assertThatThrownBy(() -> terms(new Offer("A", Form.BUDGET, euro, euro, 0, 17, 1, 1, List.of()), LAST, 100, 1))
                .hasMessage("NoTrade");
        assertThatThrownBy(() -> terms(new Offer("A", Form.BILLS, euro, euro, 18, 17, 1, 1, List.of()), LAST, 100, 1))
                .hasMessage("BadLimits");
    }

    @Test
    void termsOnlyGrow() {
        Terms old = terms(SchemeDesk.budget("Pakket"), LAST, 100_000, 1);
        assertThat(SchemeTerms.extended(old, 100_001, LAST, TODAY).budget()).isEqualTo(Amount.of(100_001));
        assertThatThrownBy(() -> SchemeTerms.extended(old, 99_999, LAST, TODAY)).hasMessage("OnlyMore");
        assertThatThrownBy(() -> SchemeTerms.extended(old, 100_001, LAST.minusDays(1), TODAY))
                .hasMessage("OnlyMore");
        assertThatThrownBy(() -> SchemeTerms.extended(old, 100_000, LAST, TODAY))
                .hasMessage("NothingToDo");
    }

    @Test
    void aNameFollowsFromTownTitleAndYear() {
        assertThat(SchemeTerms.nameOf("delft", SchemeDesk.budget("Één pas!"), TODAY)
                        .name())
                .isEqualTo("delft/een-pas-/2027");
        assertThatThrownBy(() -> SchemeTerms.nameOf("delft", SchemeDesk.budget("a\u202eb"), TODAY))
                .hasMessage("BadText");
    }
}
