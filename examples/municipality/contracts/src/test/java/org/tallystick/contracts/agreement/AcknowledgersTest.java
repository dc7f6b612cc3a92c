package org.tallystick.contracts.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.access.AccessContract.GrantToGuest;
import org.tallystick.contract.access.AccessContract.Holder;
import org.tallystick.contract.access.AccessContract.Terms;
import org.tallystick.contract.members.MembersContract.RemoveOrganisation;
import org.tallystick.contracts.agreement.WorkRecords.AcknowledgeWork;
import org.tallystick.contracts.agreement.WorkRecords.AnnounceSilence;
import org.tallystick.contracts.agreement.WorkRecords.BeyondSilence;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** Whose removal ends silence, when the clerk of the client Delft is not simply an account of Delft. */
@Tag("slow")
class AcknowledgersTest extends WorkFixture {
    private final AccountId service = harness.account("shared service");
    private final GrantToGuest asGuest =
            new GrantToGuest(new Holder(Agreement.CLERK, service, "delft"), Terms.UNLIMITED);
    private Hash work;

    @BeforeEach
    void approveWork() throws ContractRevert {
        work = approved(hours("Anna"));
        harness.admit(supplier.clerk, "gouda");
        harness.admit(client.clerk, "delft");
        harness.admit(service, "leiden");
    }

    private void acknowledgeAndRemove(AccountId clerk, String organisation) throws ContractRevert {
        harness.call(clerk, new AcknowledgeWork(List.of(work)));
        harness.decide(new RemoveOrganisation(organisation));
    }

    private void assertSilenceEnded() {
        assertReverts(new BeyondSilence(), () -> supplier.send(new AnnounceSilence(List.of(work))));
    }

    private void assertSilenceContinues() throws ContractRevert {
        supplier.send(new AnnounceSilence(List.of(work)));
        assertThat(work(work).state()).isEqualTo(WorkState.NOTICED);
    }

    @Test
    void aRemovedClientIsNotBoundThroughAClerkOfAnotherMember() throws ContractRevert {
        acknowledgeAndRemove(harness.grant(service, Agreement.CLERK, "delft"), "delft");

        assertSilenceEnded();
    }

    @Test
    void aRemovedClientIsNotBoundThroughAGuestOfTheGovernors() throws ContractRevert {
        harness.decide(asGuest);
        acknowledgeAndRemove(service, "delft");

        assertSilenceEnded();
    }

    @Test
    void aClerkThatAcknowledgesAfterTheRemovalBindsTheClientNoMore() throws ContractRevert {
        harness.admit(client.office.account(), "delft");
        harness.admit(supplier.office.account(), "gouda");
        begin(draft -> draft.maximum = draft.maximum.plus(Amount.of(1))); // signed by Delft as a member
        work = approved(hours("Anna"));
        harness.decide(asGuest, new RemoveOrganisation("delft"));
        harness.call(service, new AcknowledgeWork(List.of(work)));

        assertSilenceEnded();
    }

    @Test
    void aClientThatNeverSignedAsAMemberIsBoundThroughItsClerk() throws ContractRevert {
        harness.decide(asGuest, new RemoveOrganisation("delft"));
        harness.call(service, new AcknowledgeWork(List.of(work)));

        assertSilenceContinues();
    }

    @Test
    void silenceEndsAlsoWithTheMemberThatActsForTheClient() throws ContractRevert {
        acknowledgeAndRemove(harness.grant(service, Agreement.CLERK, "delft"), "leiden");

        assertSilenceEnded();
    }

    @Test
    void aGuestCountsForItsSponsorAndNotForTheMemberThatHasAdmittedIt() throws ContractRevert {
        harness.call(harness.grant(client.clerk, AccessContract.ROOT, "delft"), asGuest);
        acknowledgeAndRemove(service, "leiden");

        assertSilenceContinues();
    }

    @Test
    void theRemovalOfAnotherMemberEndsNothing() throws ContractRevert {
        acknowledgeAndRemove(client.clerk, "leiden");

        assertSilenceContinues();
    }
}
