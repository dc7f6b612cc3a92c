package org.tallystick.contract.approvals;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.contract.approvals.StaffedOffice.OFFICE;
import static org.tallystick.contract.approvals.StaffedOffice.SCOPE;
import static org.tallystick.contract.approvals.StaffedOffice.reasonOf;
import static org.tallystick.contract.approvals.StaffedOffice.step;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.example.approvals.Till;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.access.AccessContract.Holder;
import org.tallystick.contract.access.AccessContract.MissingRole;
import org.tallystick.contract.access.AccessContract.Terms;
import org.tallystick.contract.approvals.ApprovalsContract.Run;
import org.tallystick.contract.approvals.ApprovalsContract.Step;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;
import org.tallystick.testkit.ContractTestHarness;
import org.tallystick.testkit.MockSigner;

/** What happens to the open orders of an officer who loses the role. */
class DismissedOfficerTest {
    private static final Step PAY = step(new Till.Pay(5));

    private static PublicKey key(long number) {
        return MockSigner.numbered(number).publicKey();
    }

    private static StaffedOffice officeUnder(int protocol) throws ContractRevert {
        AccountId governor = new ContractTestHarness().account("governor");
        Genesis genesis = Genesis.builder("town", "none", Instant.EPOCH)
                .protocol(protocol)
                .validator(new Validator(SCOPE, key(1), new NodeId(key(2))))
                .governance(new Governance(List.of(new Governor(SCOPE, governor, key(3))), 1, 1))
                .closedNetwork()
                .contract(ApprovalsContract.ID, ApprovalsContract.VERSION)
                .build();
        ContractTestHarness harness = new ContractTestHarness(genesis, new Till());
        harness.account("governor"); // so that the harness signs for it
        return new StaffedOffice(harness);
    }

    private static void revoke(StaffedOffice town, AccountId officer) throws ContractRevert {
        town.harness.decide(new AccessContract.Revoke(new Holder(OFFICE.role(), officer, SCOPE)));
    }

    private static MissingRole missingRoleOf(AccountId officer) {
        return new MissingRole(officer, OFFICE.role(), SCOPE, Amount.ZERO);
    }

    @Test
    void theRemainingOfficerCannotApproveAlone() throws ContractRevert {
        StaffedOffice town = officeUnder(3);
        Hash order = town.prepare(town.anna, PAY);

        revoke(town, town.anna);

        assertThat(reasonOf(() -> town.approve(town.bram, order))).isEqualTo(missingRoleOf(town.anna));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStepWaitsWhileASignerLacksTheRole(boolean isPreparer) throws ContractRevert {
        StaffedOffice town = officeUnder(3);
        AccountId officer = isPreparer ? town.anna : town.bram;
        Run run = town.approved(PAY).get(0);

        revoke(town, officer);

        assertThat(reasonOf(() -> town.run(run))).isEqualTo(missingRoleOf(officer));
        assertThat(town.total()).isZero();

        town.harness.decide(
                new AccessContract.GrantToGuest(new Holder(OFFICE.role(), officer, SCOPE), Terms.UNLIMITED));
        town.run(run);
        assertThat(town.total()).isEqualTo(5);
    }

    @Test
    void theSignatureOfASessionKeyOutlastsItsSignOut() throws ContractRevert {
        StaffedOffice town = officeUnder(3);
        AccountId session = town.signedIn("anna's session", "anna", OFFICE.role(), Terms.UNLIMITED);
        town.harness.call(town.registrar, town.vouching(town.anna, session));
        Hash order = town.prepare(session, PAY);

        revoke(town, session);
        town.approve(town.bram, order);
        town.run(ApprovalsContract.runsOf(order, List.of(PAY)).get(0));

        assertThat(town.total()).isEqualTo(5);
    }

    @Test
    void beforeProtocol3EverySignatureOutlastsItsRole() throws ContractRevert {
        StaffedOffice town = officeUnder(2);
        Terms anHour = new Terms(Optional.of(town.harness.now().plus(Duration.ofHours(1))), Amount.UNLIMITED);
        Hash order = town.prepare(town.staff("carla's laptop", "carla", OFFICE.role(), anHour), PAY);
        town.harness.advance(Duration.ofHours(2));

        town.approve(town.bram, order);
        revoke(town, town.bram);
        town.run(ApprovalsContract.runsOf(order, List.of(PAY)).get(0));

        assertThat(town.total()).isEqualTo(5);
    }
}
