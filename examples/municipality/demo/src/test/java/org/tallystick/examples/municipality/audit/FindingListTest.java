package org.tallystick.examples.municipality.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Orders.Draft;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.PayoutRecords.PayoutId;
import org.tallystick.contracts.entitlement.PayoutRecords.Refund;
import org.tallystick.contracts.entitlement.PayoutRecords.Settlement;
import org.tallystick.contracts.entitlement.RightRecords.Ground;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.examples.municipality.HarnessPeople;
import org.tallystick.examples.municipality.HarnessStreet;
import org.tallystick.examples.municipality.HarnessTown;
import org.tallystick.examples.municipality.audit.AuditOperations.AuditedPayout;
import org.tallystick.examples.municipality.audit.AuditOperations.BankStep;
import org.tallystick.examples.municipality.audit.AuditOperations.FindingPage;
import org.tallystick.examples.municipality.audit.AuditOperations.ListAuditedPayouts;
import org.tallystick.examples.municipality.audit.AuditOperations.ListFindings;
import org.tallystick.examples.municipality.audit.AuditOperations.ListPeriodTotals;
import org.tallystick.examples.municipality.audit.AuditOperations.PeriodTotals;
import org.tallystick.examples.municipality.audit.AuditOperations.ShownAccount;
import org.tallystick.examples.municipality.audit.AuditOperations.ShownFinding;
import org.tallystick.examples.municipality.audit.AuditOperations.WhoErased;
import org.tallystick.examples.municipality.demo.Shopkeepers;
import org.tallystick.examples.municipality.families.FamilyOperations.BlockRights;
import org.tallystick.examples.municipality.families.FamilyOperations.CancelPendingErasure;
import org.tallystick.examples.municipality.families.FamilyOperations.CorrectRight;
import org.tallystick.examples.municipality.families.FamilyOperations.EraseFamily;
import org.tallystick.examples.municipality.families.FamilyOperations.ParentForm;
import org.tallystick.examples.municipality.families.FamilyOperations.ShowFamily;
import org.tallystick.examples.municipality.payouts.PayoutOperations.WriteOffClaims;
import org.tallystick.examples.municipality.shops.ShopOperations.ChangeShop;
import org.tallystick.model.AccountId;

/**
 * That the facts reach the rules: {@link YearRecords}, {@link ShopTrails}, {@link PayoutTrails} and {@link FamilyTrails} read them from
 * the ledger. The rules have tests of their own.
 */
class FindingListTest {
    private final HarnessTown town = new HarnessTown();
    private final HarnessStreet street = HarnessStreet.in(town);
    private final HarnessPeople people = new HarnessPeople(town);
    private final AccountId right = street.family().right(street.scheme());

    private List<AuditFinding> findings(FindingRule rule) {
        return town.auditor(new ListFindings(Optional.empty(), Optional.of(rule), 0)).findings().stream()
                .map(ShownFinding::finding)
                .toList();
    }

    @Test
    void aRaiseIsFoundForAYearAndAFirstGrantNever() {
        Draft raise = town.carryOut(new CorrectRight(right, Quantity.cents(31_000), Ground.OBJECTION));

        assertThat(findings(FindingRule.GRANT_RAISED))
                .extracting(AuditFinding::cents, AuditFinding::accounts, AuditFinding::orders)
                .containsExactly(tuple(1_000L, List.of(right), List.of(raise.draftOrder())));
        town.advance(Duration.ofDays(367));
        assertThat(findings(FindingRule.GRANT_RAISED)).isEmpty();
    }

    @Test
    void aRefundIsFoundWhileItIsUncoveredAndThenAsWrittenOff() {
        PaymentId sale = street.sell(5_000);
        street.closePeriod();
        street.refund(sale, 1_000);
        street.refund(sale, 500);
        assertThat(findings(FindingRule.REFUND_UNCOVERED))
                .extracting(AuditFinding::cents)
                .containsExactly(1_500L);

        town.carryOut(new WriteOffClaims(street.payee(), "Goodwill"));

        assertThat(findings(FindingRule.REFUND_UNCOVERED)).isEmpty();
        assertThat(findings(FindingRule.REFUND_WRITTEN_OFF))
                .extracting(AuditFinding::cents)
                .containsExactly(1_500L);
    }

    @Test
    void aCouponThatIsSpentAtANewShopIsFoundWithoutWhatWasRefunded() {
        town.advance(Duration.ofDays(100));
        AccountId newcomer = people.shop("Knikkerhuis", street.scheme());
        PaymentId sale = people.redeem(people.coupon(right, 20_000), newcomer, 20_000);
        town.send(newcomer, new Refund(sale, Quantity.cents(1_000)));

        assertThat(findings(FindingRule.SPENT_AT_NEW_SHOP))
                .extracting(AuditFinding::cents)
                .containsExactly(19_000L);
    }

    @Test
    void aPayoutKeepsTheAccountThatItWentToAndEachOfItsSettlements() {
        String detour = Shopkeepers.iban("6660000001");
        street.sell(5_000);
        town.carryOut(new ChangeShop(street.shop(), HarnessStreet.SHOP.withIban(detour)));
        PayoutId payout = street.closePeriod();
        town.carryOut(new ChangeShop(street.shop(), HarnessStreet.SHOP));
        street.settle(payout, Settlement.DEBITED);
        street.settle(payout, Settlement.RETURNED);

        AuditedPayout audited = town.auditor(new ListAuditedPayouts(Optional.empty(), Optional.of(street.shop()), 0))
                .payouts()
                .get(0);

        assertThat(audited.account().map(ShownAccount::iban)).contains(detour);
        assertThat(audited.steps())
                .extracting(BankStep::settlement)
                .containsExactly(Settlement.DEBITED, Settlement.RETURNED);
        assertThat(town.auditor(new ListPeriodTotals(Optional.empty())))
                .extracting(PeriodTotals::undone)
                .containsExactly(5_000L);
        assertThat(findings(FindingRule.ACCOUNT_CHANGED_BACK)).hasSize(1);
    }

    @Test
    void aFamilyThatIsErasedSoonAfterAChangeIsFoundUnlessThatIsCancelled() {
        town.carryOut(people.edit(street.family(), HarnessPeople.ADDRESS, new ParentForm("Q. Aal", "", false)));
        town.officer(new BlockRights(List.of(right)));
        Draft erasure = town.carryOut(new EraseFamily(street.family().id()));
        long number =
                town.officer(new ShowFamily(street.family().id())).erasure().orElseThrow();

        assertThat(findings(FindingRule.ERASED_SOON)).hasSize(1);
        assertThat(town.auditor(new WhoErased(List.of(number, 99L))))
                .extracting(erased -> erased.order().order())
                .containsExactly(erasure.draftOrder());
        town.carryOut(new CancelPendingErasure(number));
        assertThat(findings(FindingRule.ERASED_SOON)).isEmpty();
    }

    @Test
    void aShopThatIsPaidAtItsNewAccountWhileTheAuditorReadsIsNotPaidToAnUnknownOne() {
        int stepsToReadShopsAndPayouts = 6;
        ListFindings asked = new ListFindings(Optional.empty(), Optional.of(FindingRule.PAID_TO_UNKNOWN_ACCOUNT), 0);
        for (int step = 1; step <= stepsToReadShopsAndPayouts; step++) {
            HarnessTown busy = new HarnessTown();
            HarnessStreet street = HarnessStreet.in(busy);
            street.sell(100);

            FindingPage page = busy.race().atStep(step).run(() -> busy.auditor(asked), () -> {
                busy.carryOut(
                        new ChangeShop(street.shop(), HarnessStreet.SHOP.withIban(Shopkeepers.iban("5550000001"))));
                street.closePeriod();
            });

            assertThat(page.findings()).as("at step %d", step).isEmpty();
        }
    }
}
