package org.tallystick.examples.municipality.payouts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.contracts.entitlement.PayoutRecords.PayoutId;
import org.tallystick.contracts.entitlement.PayoutRecords.Settlement;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.HarnessPeople;
import org.tallystick.examples.municipality.HarnessStreet;
import org.tallystick.examples.municipality.HarnessTown;
import org.tallystick.examples.municipality.payouts.PayoutOperations.Caution;
import org.tallystick.examples.municipality.payouts.PayoutOperations.Hold;
import org.tallystick.examples.municipality.payouts.PayoutOperations.ListOwed;
import org.tallystick.examples.municipality.payouts.PayoutOperations.ListPeriods;
import org.tallystick.examples.municipality.payouts.PayoutOperations.Owed;
import org.tallystick.examples.municipality.payouts.PayoutOperations.PayoutRow;
import org.tallystick.examples.municipality.payouts.PayoutOperations.PeriodRow;
import org.tallystick.examples.municipality.payouts.PayoutOperations.PreparePeriod;
import org.tallystick.examples.municipality.payouts.PayoutOperations.PreparedPeriod;
import org.tallystick.examples.municipality.payouts.PayoutOperations.ShowPeriod;
import org.tallystick.examples.municipality.shops.ShopOperations.ChangeShop;
import org.tallystick.examples.municipality.shops.ShopOperations.ShopDetails;
import org.tallystick.examples.municipality.shops.ShopOperations.SuspendShop;

/** Also the holds of {@link OwedMoney}, the cautions of {@link Recipients}, and the rows of {@link PayoutBook}. */
class PeriodOrdersTest {
    private static final ShopDetails AT_FAMILYS_ACCOUNT = HarnessStreet.SHOP.withIban(HarnessPeople.IBAN);

    private final HarnessTown town = new HarnessTown();
    private final HarnessStreet street = HarnessStreet.in(town);

    private Optional<Hold> hold() {
        return street.owed().flatMap(Owed::hold);
    }

    @Test
    void aPeriodPaysOnlyWhatIsOwedAndWanted() {
        town.rejects("NothingDue", PreparePeriod.of());
        street.refund(street.sell(5_000), 2_000);
        town.rejects("NothingDue", PreparePeriod.of(new Scheme("bench/other")));
        town.rejects("NothingDue", new PreparePeriod(List.of(), List.of(street.payee()), List.of()));

        PreparedPeriod prepared = town.officer(PreparePeriod.of());
        assertThat(town.officer(new ListOwed()).waiting())
                .containsExactly(prepared.order().draftOrder());
        town.approve(prepared.order());

        assertThat(town.notes(prepared.order()))
                .extracting(Note::key)
                .containsExactly("payouts.period", "payouts.first");
        assertThat(town.auditor(new ListPeriods(Optional.empty())))
                .extracting(PeriodRow::period, PeriodRow::cents, PeriodRow::open)
                .containsExactly(tuple(1L, 3_000L, 1L));
        assertThat(town.officer(new ListPeriods(Optional.of(Long.MIN_VALUE)))).isEmpty();
        town.rejects("NotFound", new ShowPeriod(2));
    }

    @Test
    void aSuspendedShopIsNotPaidEvenOnARetry() {
        street.sell(100);

        town.officer(new SuspendShop(street.shop()));

        assertThat(hold()).contains(Hold.SUSPENDED);
        town.rejects("NothingDue", new PreparePeriod(List.of(), List.of(), List.of(street.payee())));
    }

    @Test
    void aReturnedPayoutWaitsForARetryOrAnotherAccount() {
        street.sell(100);
        PayoutId payout = street.closePeriod();
        street.settle(payout, Settlement.DEBITED);
        street.settle(payout, Settlement.RETURNED);

        assertThat(hold()).contains(Hold.RETURNED);
        town.rejects("NothingDue", PreparePeriod.of());
        Draft retry = town.officer(new PreparePeriod(List.of(), List.of(), List.of(street.payee())))
                .order();
        assertThat(town.warnings(retry)).containsExactly("payouts.again");

        town.carryOut(new ChangeShop(street.shop(), AT_FAMILYS_ACCOUNT));
        assertThat(hold()).isEmpty();
        assertThat(town.tryToApprove(retry)).startsWith("Overtaken");
    }

    @Test
    void aPayoutKeepsTheAccountThatWasApprovedAndSaysWhatIsOddAboutIt() {
        street.sell(100);
        town.carryOut(new ChangeShop(street.shop(), AT_FAMILYS_ACCOUNT));
        long period = street.closePeriod().period();
        town.carryOut(new ChangeShop(street.shop(), HarnessStreet.SHOP));

        PayoutRow row = town.officer(new ShowPeriod(period)).payouts().get(0);

        assertThat(row.creditor().iban()).isEqualTo(HarnessPeople.IBAN);
        assertThat(row.cautions()).containsExactlyInAnyOrder(Caution.values());
    }
}
