package org.tallystick.examples.municipality.payouts;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Orders.Draft;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.examples.municipality.HarnessPeople;
import org.tallystick.examples.municipality.HarnessStreet;
import org.tallystick.examples.municipality.HarnessTown;
import org.tallystick.examples.municipality.payouts.PayoutOperations.BookRepayment;
import org.tallystick.examples.municipality.payouts.PayoutOperations.Owed;
import org.tallystick.examples.municipality.payouts.PayoutOperations.WriteOffClaims;

class CounterClaimsTest {
    private final HarnessTown town = new HarnessTown();
    private final HarnessStreet street = HarnessStreet.in(town);
    private final PaymentId older = street.sell(6_000);
    private final PaymentId newer = street.sell(3_000);

    @BeforeEach
    void refundAfterThePayout() {
        street.closePeriod();
        street.refund(older, 6_000);
        street.refund(newer, 3_000);
    }

    private BookRepayment repayment(long cents, String bankReference) {
        return new BookRepayment(street.payee(), cents, town.today(), bankReference);
    }

    @Test
    void aBankEntryRepaysOnceAndNoMoreThanIsClaimed() {
        town.rejects("MoreThanClaimed", repayment(9_001, "R1"));
        town.rejects("MoreThanClaimed", repayment(0, "R1"));
        town.rejects(
                "OutOfRange",
                new BookRepayment(street.payee(), 100, town.today().plusDays(1), "R1"));

        town.carryOut(repayment(4_000, "R1"));

        assertThat(town.tryToApprove(town.officer(repayment(4_000, " r1")))).containsExactly("EntryUsed");
        assertThat(street.owed().map(Owed::repayable)).contains(5_000L);
    }

    @Test
    void aWriteOffCreditsTheFamilyWithAllThatTheShopHasNotRepaid() {
        town.carryOut(repayment(4_000, "R1"));

        Draft order = town.carryOut(new WriteOffClaims(street.payee(), "Bankrupt"));

        assertThat(town.notes(order).get(1).values())
                .containsEntry("name", "De Tol")
                .containsEntry("cents", 5_000L);
        assertThat(street.owed()).isEmpty();
        assertThat(new HarnessPeople(town).left(street.family().right(street.scheme())))
                .isEqualTo(30_000);
        town.rejects("NothingToDo", new WriteOffClaims(street.payee(), "Again"));
    }
}
