package org.tallystick.contract.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.GovernedHarnessFixture;
import org.tallystick.contract.access.AccessContract.Held;
import org.tallystick.contract.access.AccessContract.HoldersOf;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.approvals.ApprovalsContract.Office;
import org.tallystick.contract.approvals.ApprovalsContract.Run;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.MembersContract.AdmitAccount;
import org.tallystick.contract.members.MembersContract.AdmitOrganisation;
import org.tallystick.contract.members.MembersContract.RemoveAccount;
import org.tallystick.contract.members.MembersContract.RemoveOrganisation;
import org.tallystick.model.AccountId;

/** The roles of an account that is removed and admitted more than once. */
class RoleBasisTest extends GovernedHarnessFixture {
    private static final Office ADMINS = new Office("admin", "assen");

    private final AccountId clerk = account("clerk");
    private final AccountId runner = account("runner");

    RoleBasisTest() {
        super(
                genesisBuilder("assen").closedNetwork().contract(ApprovalsContract.ID, 1),
                new MembersContract(),
                new AccessContract());
    }

    @BeforeEach
    void admitTheClerkAndAnOfficeThatGrants() throws ContractRevert {
        decide(
                new AdmitOrganisation("delft"),
                new AdmitAccount("delft", clerk),
                new AdmitAccount("assen", runner),
                new AdmitAccount("assen", ADMINS.account()),
                new AccessContract.SetAdminRole("payer", "admin"),
                role("admin", ADMINS.account(), "assen"));
    }

    private void removeAndAdmit(boolean withOrganisation) throws ContractRevert {
        decide(withOrganisation ? new RemoveOrganisation("delft") : new RemoveAccount("delft", clerk));
        decide(new AdmitOrganisation("delft"), new AdmitAccount("delft", clerk));
    }

    private Run approvedGrant() throws ContractRevert {
        return harness.approve(ADMINS, role("payer", clerk, "assen"));
    }

    @Test
    void afterRemovalsOfEitherKindOnlyTheLatestRoleHolds() throws ContractRevert {
        int granted = 0;
        for (boolean withOrganisation : new boolean[] {true, true, false, false, true}) {
            removeAndAdmit(withOrganisation);
            String scope = "round" + granted++;
            decide(role("payer", clerk, scope));

            assertThat(harness.query(new HoldersOf("payer", Optional.empty())))
                    .hasSize(granted)
                    .filteredOn(Held::lapsed, false)
                    .extracting(held -> held.holder().scope())
                    .containsExactly(scope);
        }
    }

    @Test
    void anOrderFromBeforeARemovalOfEitherKindGrantsNothing() throws ContractRevert {
        for (boolean withOrganisation : new boolean[] {false, true}) {
            Run waiting = approvedGrant();
            removeAndAdmit(withOrganisation);

            assertOvertaken(runner, waiting);
        }
        assertThat(harness.call(runner, approvedGrant()).failure()).isEmpty();
    }

    @Test
    void theRemovalOfAnotherOrganisationStopsNoOrderForAnAccountThatWasNeverRemoved() throws ContractRevert {
        decide(new AdmitOrganisation("ede"));
        Run waiting = approvedGrant();

        decide(new RemoveOrganisation("ede"));

        assertThat(harness.call(runner, waiting).failure()).isEmpty();
    }
}
