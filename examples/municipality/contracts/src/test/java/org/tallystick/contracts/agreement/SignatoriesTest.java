package org.tallystick.contracts.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contracts.agreement.TermsRecords.BothSides;
import org.tallystick.contracts.agreement.TermsRecords.NotAParty;
import org.tallystick.contracts.agreement.TermsRecords.SigningLimits;
import org.tallystick.contracts.agreement.WorkRecords.BeyondMandate;
import org.tallystick.contracts.agreement.WorkRecords.DecideWork;
import org.tallystick.contracts.agreement.WorkRecords.NotInFunction;
import org.tallystick.contracts.agreement.WorkRecords.PreparerApproves;
import org.tallystick.contracts.agreement.WorkRecords.UnconfirmedDevice;
import org.tallystick.contracts.agreement.WorkRecords.WorkDecision;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

@Tag("slow")
class SignatoriesTest extends WorkFixture {
    private void approveBy(AccountId key, Hash work) throws ContractRevert {
        supplier.send(deciding(key, WorkDecision.APPROVE, work));
    }

    private void acceptBy(AccountId key, Hash work) throws ContractRevert {
        client.send(deciding(key, WorkDecision.ACCEPT, work));
    }

    @Test
    void thePreparerDoesNotApproveNotEvenInASecondBrowser() throws ContractRevert {
        WorkEntry entry = hours("Anna");
        supplier.send(preparing(supplier.manager, entry));
        AccountId second = supplier.hire(thirdParty, Agreement.MANAGER, supplier.manager.hash());

        assertReverts(new PreparerApproves(), () -> approveBy(supplier.manager, entry.id()));
        assertReverts(new PreparerApproves(), () -> approveBy(second, entry.id()));
        approveBy(supplier.budgetHolder, entry.id());
    }

    @Test
    void eachFunctionSignsUpToItsMandateOnBothSides() throws ContractRevert {
        begin(draft -> {
            draft.supplierMandates = new SigningLimits(Amount.of(TEN_HOURS), Amount.UNLIMITED);
            draft.clientMandates = new SigningLimits(Amount.of(TEN_HOURS - 1), Amount.of(TEN_HOURS));
        });
        Hash small = prepared(hours("Anna"));
        Hash large = prepared(hours(JANUARY, "Bram", 11));

        approveBy(supplier.budgetHolder, small);
        assertReverts(new BeyondMandate(Amount.of(TEN_HOURS)), () -> approveBy(supplier.budgetHolder, large));
        approveBy(supplier.manager, large);

        assertReverts(new BeyondMandate(Amount.of(TEN_HOURS - 1)), () -> acceptBy(client.budgetHolder, small));
        acceptBy(client.manager, small);
        assertReverts(new BeyondMandate(Amount.of(TEN_HOURS)), () -> acceptBy(client.manager, large));
        dispute(large);
    }

    @Test
    void aMandateCoversTheTotalOfAPeriodSoSplittingDoesNotEvadeIt() throws ContractRevert {
        begin(draft -> {
            draft.supplierMandates = new SigningLimits(Amount.UNLIMITED, Amount.of(TEN_HOURS));
            draft.clientMandates = draft.supplierMandates;
        });
        Hash first = prepared(hours(JANUARY, "Anna", 6));
        Hash second = prepared(hours(JANUARY, "A.", 6));
        Hash third = prepared(hours(JANUARY, "An", 6));
        BeyondMandate beyond = new BeyondMandate(Amount.of(TEN_HOURS));

        approveBy(supplier.manager, first);
        assertReverts(beyond, () -> approveBy(supplier.manager, second));
        dispute(first);
        approveBy(supplier.manager, second);
        approveBy(supplier.budgetHolder, third);

        acceptBy(client.manager, second);
        assertReverts(beyond, () -> acceptBy(client.manager, third));
        acceptBy(client.budgetHolder, third);
    }

    @Test
    void aFunctionNeedsNoAmountOfItsOwnSinceSignInGivesNone() throws ContractRevert {
        Hash work = approved(hours("Anna"));
        harness.decide(new AccessContract.Grant(
                new AccessContract.Holder(Agreement.MANAGER, client.manager, "delft"),
                new AccessContract.Terms(Optional.empty(), Amount.ZERO)));

        accept(work);

        assertThat(work(work).trail().decider()).isPresent();
    }

    @Test
    void aTeamLeadOnlyPrepares() throws ContractRevert {
        WorkEntry entry = hours("Anna");
        supplier.send(preparing(supplier.manager, entry));
        assertReverts(new NotInFunction(supplier.party), () -> approveBy(supplier.teamLead, entry.id()));
        approveBy(supplier.budgetHolder, entry.id());

        assertReverts(new NotInFunction(client.party), () -> acceptBy(client.teamLead, entry.id()));
        assertReverts(
                new NotInFunction(client.party),
                () -> client.send(deciding(client.teamLead, WorkDecision.DISPUTE, entry.id())));
    }

    @Test
    void anApproverWhoHasLeftSignsNothingButWhatArrivedEarlierStays() throws ContractRevert {
        Hash first = approved(hours("Anna"));
        Hash second = prepared(hours("Bram"));
        DecideWork signedBeforeLeaving = deciding(client.manager, WorkDecision.ACCEPT, first);

        supplier.dismiss(supplier.manager, Agreement.MANAGER);
        client.dismiss(client.manager, Agreement.MANAGER);

        assertReverts(new NotInFunction(supplier.party), () -> approve(second));
        assertReverts(new NotInFunction(client.party), () -> client.send(signedBeforeLeaving));
        acceptBy(client.budgetHolder, first);
    }

    @Test
    void aRegistrarCannotMakeUpAPersonWhoSigns() throws ContractRevert {
        Hash work = prepared(hours("Anna"));
        supplier.enrol(thirdParty, Agreement.MANAGER, hash("fake"));
        client.enrol(thirdParty, Agreement.MANAGER, hash("fake too"));

        assertReverts(new UnconfirmedDevice(), () -> supplier.send(preparing(thirdParty, hours("Bram"))));
        assertReverts(new UnconfirmedDevice(), () -> approveBy(thirdParty, work));
        approve(work);
        assertReverts(new UnconfirmedDevice(), () -> acceptBy(thirdParty, work));
    }

    @Test
    void aClerksKeyAndTheStaffOfOthersSignNothing() throws ContractRevert {
        Hash work = approved(hours("Anna"));

        for (AccountId key : List.of(supplier.clerk, client.manager, third.manager, thirdParty)) {
            assertReverts(new NotInFunction(supplier.party), () -> supplier.send(preparing(key, hours("Bram"))));
            assertReverts(
                    new NotInFunction(supplier.party), () -> supplier.send(deciding(key, WorkDecision.WITHDRAW, work)));
        }
        for (AccountId key : List.of(client.clerk, supplier.manager, third.manager, thirdParty)) {
            assertReverts(new NotInFunction(client.party), () -> acceptBy(key, work));
        }
    }

    @Test
    void aYesPassesTheSignersOwnNodeAndANoNeedsNone() throws ContractRevert {
        assertNeedsRole(Agreement.CLERK, () -> client.send(preparing(supplier.teamLead, hours("Anna"))));
        Hash work = prepared(hours("Anna"));
        assertNeedsRole(Agreement.CLERK, () -> client.send(deciding(supplier.manager, WorkDecision.APPROVE, work)));
        approve(work);
        assertNeedsRole(Agreement.CLERK, () -> supplier.send(deciding(client.manager, WorkDecision.ACCEPT, work)));

        harness.call(thirdParty, deciding(client.manager, WorkDecision.DISPUTE, work));
        harness.call(thirdParty, deciding(supplier.teamLead, WorkDecision.WITHDRAW, work));

        assertThat(work(work).state()).isEqualTo(WorkState.WITHDRAWN);
    }

    @Test
    void oneKeyOrPersonDoesNotSignForBothSidesButCanAlwaysDispute() throws ContractRevert {
        Hash work = approved(hours("Anna"));
        AccountId approver = client.hire(supplier.manager, Agreement.MANAGER, hash("another pseudonym"));
        AccountId preparer = client.hire(thirdParty, Agreement.MANAGER, supplier.teamLead.hash());

        assertReverts(new BothSides(), () -> acceptBy(approver, work));
        assertReverts(new BothSides(), () -> acceptBy(preparer, work));
        client.send(deciding(preparer, WorkDecision.DISPUTE, work));
    }

    @Test
    void anOutsideSupplierSignsAloneAndNeverAsStaffOfItsClient() throws ContractRevert {
        admitOutside();
        begin(draft -> draft.supplier = outside);
        WorkEntry entry = hours("Anna");
        assertReverts(new NotAParty(), () -> client.send(preparing(client.manager, entry)));

        client.send(preparing(outsideKey, entry));

        assertThat(totals()).isEqualTo(totals(TEN_HOURS, 0, 0, 0));
        assertReverts(new NotAParty(), () -> client.send(deciding(client.manager, WorkDecision.WITHDRAW, entry.id())));
        client.hire(outsideKey, Agreement.MANAGER, hash("person"));
        assertReverts(new BothSides(), () -> acceptBy(outsideKey, entry.id()));
        assertReverts(new BothSides(), () -> client.send(preparing(outsideKey, hours("Bram"))));
    }
}
