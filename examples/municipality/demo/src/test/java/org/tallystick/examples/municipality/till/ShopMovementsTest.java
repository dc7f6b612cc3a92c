package org.tallystick.examples.municipality.till;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.PayoutRecords.Balance;
import org.tallystick.contracts.entitlement.PayoutRecords.BalanceOf;
import org.tallystick.contracts.entitlement.PayoutRecords.PayoutId;
import org.tallystick.contracts.entitlement.PayoutRecords.Settlement;
import org.tallystick.examples.municipality.HarnessStreet;
import org.tallystick.examples.municipality.HarnessTown;
import org.tallystick.examples.municipality.payouts.PayoutOperations.BookRepayment;
import org.tallystick.examples.municipality.payouts.PayoutOperations.WriteOffClaims;
import org.tallystick.examples.municipality.till.SalesOperations.ListMovements;
import org.tallystick.examples.municipality.till.SalesOperations.Movement;
import org.tallystick.examples.municipality.till.SalesOperations.MovementKind;
import org.tallystick.examples.municipality.till.SalesOperations.MovementsPage;

class ShopMovementsTest {
    private final HarnessTown town = new HarnessTown();
    private final HarnessStreet street = HarnessStreet.in(town);

    private MovementsPage today() {
        return town.call(street.shop(), new ListMovements(town.today(), town.today(), 0));
    }

    private void assertThatTomorrowOpensWithTheBalance() {
        Balance balance = town.query(new BalanceOf(street.payee()));
        town.advance(Duration.ofDays(1));
        assertThat(today().opening())
                .isEqualTo(balance.owed().units() - balance.debt().units());
    }

    @Test
    void aNodeThatLacksEventsStatesNoBalance() {
        street.sell(5_000);
        town.skipEvents();

        HarnessTown.assertRejected("EventsMissing", this::today);
    }

    @Test
    void everyKindOfMovementIsListedInOrder() {
        PaymentId sale = street.sell(5_000);
        street.settle(street.closePeriod(), Settlement.REJECTED);
        street.settle(street.closePeriod(), Settlement.DEBITED);
        street.refund(sale, 2_000);
        town.carryOut(new BookRepayment(street.payee(), 500, town.today(), "R1"));
        town.carryOut(new WriteOffClaims(street.payee(), "Goodwill"));

        assertThat(today().movements())
                .extracting(Movement::kind, Movement::cents)
                .containsExactly(
                        tuple(MovementKind.SALE, 5_000L),
                        tuple(MovementKind.PAYOUT, -5_000L),
                        tuple(MovementKind.PAYOUT_FAILED, 5_000L),
                        tuple(MovementKind.PAYOUT, -5_000L),
                        tuple(MovementKind.REFUND, -2_000L),
                        tuple(MovementKind.REPAYMENT, 500L),
                        tuple(MovementKind.WRITE_OFF, 1_500L));
        assertThatTomorrowOpensWithTheBalance();
    }

    @Test
    void aRejectedPayoutThatTheBankPaysAfterAllIsAPayoutAgain() {
        street.sell(5_000);
        PayoutId payout = street.closePeriod();
        street.settle(payout, Settlement.REJECTED);

        street.settle(payout, Settlement.DEBITED);

        assertThatTomorrowOpensWithTheBalance();
    }
}
