package org.tallystick.contracts.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.approvals.ApprovalsContract.Run;
import org.tallystick.contract.approvals.ApprovalsContract.StepFailure;
import org.tallystick.contracts.agreement.TermsRecords.AdmitSupplier;
import org.tallystick.contracts.agreement.TermsRecords.BelowAccepted;
import org.tallystick.contracts.agreement.TermsRecords.BothSides;
import org.tallystick.contracts.agreement.TermsRecords.KeyTaken;
import org.tallystick.contracts.agreement.TermsRecords.NotAParty;
import org.tallystick.contracts.agreement.TermsRecords.NumberTaken;
import org.tallystick.contracts.agreement.TermsRecords.OutOfDate;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.PartyOf;
import org.tallystick.contracts.agreement.TermsRecords.PartyRow;
import org.tallystick.contracts.agreement.TermsRecords.ProfileOf;
import org.tallystick.contracts.agreement.TermsRecords.PublishParticulars;
import org.tallystick.contracts.agreement.TermsRecords.ReinstateSupplier;
import org.tallystick.contracts.agreement.TermsRecords.SetYearBudget;
import org.tallystick.contracts.agreement.TermsRecords.SupplierSuspended;
import org.tallystick.contracts.agreement.TermsRecords.SupplierWithKey;
import org.tallystick.contracts.agreement.TermsRecords.SuspendSupplier;
import org.tallystick.contracts.agreement.TermsRecords.VatNumberNeeded;
import org.tallystick.contracts.agreement.TermsRecords.WrongDates;
import org.tallystick.contracts.agreement.TermsRecords.WrongOin;
import org.tallystick.contracts.agreement.TermsRecords.WrongParties;
import org.tallystick.contracts.agreement.TermsRecords.WrongPrices;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

@Tag("slow")
class PartyRulesTest extends WorkFixture {
    private PublishParticulars publishing(MemberFixture member, int version, String oin) {
        return new PublishParticulars(member.party, version, particulars(oin, VAT_NUMBER));
    }

    private PartyRow outsideRow() throws ContractRevert {
        return harness.query(new PartyOf(outside)).orElseThrow();
    }

    @Test
    void particularsHaveVersionsThatStay() throws ContractRevert {
        client.order(publishing(client, 2, oin(7)));

        assertThat(harness.query(new ProfileOf(client.party, 1)).orElseThrow().particulars())
                .contains(particulars(oin(1), VAT_NUMBER));
        assertThat(harness.query(new PartyOf(client.party)).orElseThrow().version())
                .isEqualTo(2);
        assertReverts(new OutOfDate(), () -> client.order(publishing(client, 2, oin(1))));
        assertReverts(new OutOfDate(), () -> client.order(publishing(client, 4, oin(1))));
    }

    @Test
    void anOinOfNineteenDigitsIsRejectedByName() {
        assertReverts(new WrongOin(), () -> client.order(publishing(client, 2, oin(1).substring(1))));
    }

    @Test
    void onlyAnOrderOfTheMemberItselfChangesWhereItsMoneyGoes() {
        PublishParticulars call = publishing(supplier, 2, oin(2));

        assertNeedsRole(Agreement.SIGNATORY, () -> supplier.send(call));
        assertNeedsRole(Agreement.SIGNATORY, () -> harness.call(supplier.budgetHolder, call));
        assertNeedsRole(Agreement.SIGNATORY, () -> client.order(call));
        harness.grant(thirdParty, Agreement.SIGNATORY, "gouda");
        assertThat(reasonOf(() -> harness.call(thirdParty, call))).isInstanceOf(ApprovalsContract.NeedsApproval.class);
    }

    @Test
    void aNumberHasOneOwnerAndTheGovernorsTakeItFromASquatter() throws ContractRevert {
        assertReverts(new NumberTaken(client.party), () -> third.order(publishing(third, 2, oin(1))));
        third.order(publishing(third, 2, oin(8)));
        assertReverts(new NumberTaken(third.party), () -> client.order(publishing(client, 2, oin(8))));

        harness.decide(publishing(third, 3, oin(3)), publishing(client, 2, oin(8)));

        assertReverts(new NumberTaken(client.party), () -> third.order(publishing(third, 4, oin(8))));
    }

    @Test
    void aSupplierCannotSpoilItsInvoicesByDroppingItsVatNumber() throws ContractRevert {
        assertReverts(
                new VatNumberNeeded(supplier.party),
                () -> supplier.order(new PublishParticulars(supplier.party, 2, particulars(oin(2), ""))));
        admitOutside();
        assertReverts(
                new VatNumberNeeded(outside),
                () -> client.order(new AdmitSupplier(outside, 2, outsideKey, Hash.ZERO, false)));
    }

    @Test
    void aBudgetIsBoundedAndNeverBelowWhatIsReservedAndSpent() throws ContractRevert {
        accepted(hours("Anna"));
        approved(hours("Bram"));
        Amount taken = Amount.of(2 * TEN_HOURS);

        assertReverts(
                new BelowAccepted(taken),
                () -> client.order(new SetYearBudget(client.party, 2027, taken.minus(Amount.of(1)))));
        assertReverts(new WrongDates(), () -> client.order(new SetYearBudget(client.party, -1, taken)));
        assertReverts(new WrongPrices(), () -> client.order(new SetYearBudget(client.party, 2027, Amount.UNLIMITED)));
        assertReverts(new WrongParties(), () -> client.order(new SetYearBudget(outside, 2027, taken)));
        assertNeedsRole(Agreement.SIGNATORY, () -> supplier.order(new SetYearBudget(client.party, 2027, taken)));
        client.order(new SetYearBudget(client.party, 2027, taken));
        assertThat(budget(client, 2027).left()).isEqualTo(Amount.ZERO);
    }

    @Test
    void onlyItsHostsOrderAdmitsAnOutsideSupplierAndTheLedgerHasNoWordOfIt() throws ContractRevert {
        AdmitSupplier admit = new AdmitSupplier(outside, 1, outsideKey, hash("particulars"), true);
        assertNeedsRole(Agreement.SIGNATORY, () -> client.send(admit));
        assertNeedsRole(Agreement.SIGNATORY, () -> supplier.order(admit));
        assertReverts(
                new WrongParties(),
                () -> client.order(new AdmitSupplier(client.party, 2, outsideKey, Hash.ZERO, true)));
        assertReverts(
                new WrongParties(), () -> client.order(new PublishParticulars(outside, 1, particulars(oin(9), ""))));

        client.order(admit);

        assertThat(harness.query(new ProfileOf(outside, 1)).orElseThrow().particulars())
                .isEmpty();
        assertThat(harness.query(new SupplierWithKey(client.party, outsideKey))).contains(outside);
        assertThat(harness.query(new SupplierWithKey(supplier.party, outsideKey)))
                .isEmpty();
        assertReverts(new OutOfDate(), () -> client.order(admit));
    }

    @Test
    void aKeyServesOneSupplierOfAHostAndNoneOfItsStaff() throws ContractRevert {
        admitOutside();
        Party second = Party.outside("delft", 18);

        assertReverts(new KeyTaken(), () -> client.order(new AdmitSupplier(second, 1, outsideKey, Hash.ZERO, true)));
        assertReverts(
                new BothSides(), () -> client.order(new AdmitSupplier(second, 1, client.manager, Hash.ZERO, true)));
        third.order(new AdmitSupplier(Party.outside("leiden", 17), 1, outsideKey, Hash.ZERO, true));
    }

    @Test
    void aLostKeyIsReplacedAndSignsNothingMore() throws ContractRevert {
        admitOutside();
        begin(draft -> draft.supplier = outside);

        client.order(new AdmitSupplier(outside, 2, thirdParty, hash("particulars"), true));

        assertThat(harness.query(new SupplierWithKey(client.party, outsideKey))).isEmpty();
        assertReverts(new NotAParty(), () -> client.send(preparing(outsideKey, hours("Anna"))));
        client.send(preparing(thirdParty, hours("Anna")));
    }

    @Test
    void aClerkSuspendsAloneAndOnlyAnOrderThatKnowsTheLastSuspensionEndsIt() throws ContractRevert {
        admitOutside();
        begin(draft -> draft.supplier = outside);
        assertNeedsRole(Agreement.SIGNATORY, () -> supplier.send(new SuspendSupplier(outside)));
        assertReverts(new WrongParties(), () -> client.send(new SuspendSupplier(client.party)));

        client.send(new SuspendSupplier(outside));
        ReinstateSupplier stale =
                new ReinstateSupplier(outside, outsideRow().suspended().orElseThrow());
        client.send(new SuspendSupplier(outside));
        client.order(new AdmitSupplier(outside, 2, outsideKey, hash("another IBAN"), true));

        assertReverts(new SupplierSuspended(), () -> client.send(preparing(outsideKey, hours("Anna"))));
        assertReverts(new OutOfDate(), () -> client.order(stale));
        ReinstateSupplier reinstate =
                new ReinstateSupplier(outside, outsideRow().suspended().orElseThrow());
        assertNeedsRole(Agreement.SIGNATORY, () -> client.send(reinstate));
        client.order(reinstate);
        client.send(preparing(outsideKey, hours("Anna")));
    }

    @Test
    void aSupplierCanBeSuspendedDuringAStop() throws ContractRevert {
        admitOutside();
        stopFor(Duration.ofDays(1));

        client.send(new SuspendSupplier(outside));

        assertThat(outsideRow().suspended()).isPresent();
    }

    @Test
    void anOldOrderReplacesNoLaterBudget() throws Exception {
        Run waiting = harness.approve(client.office, new SetYearBudget(client.party, 2027, Amount.of(900)));
        client.order(new SetYearBudget(client.party, 2027, Amount.of(100)));

        assertThat(harness.call(thirdParty, waiting).failure().map(StepFailure::code))
                .contains("overtaken");
    }
}
