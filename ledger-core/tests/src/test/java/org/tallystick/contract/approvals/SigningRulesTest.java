package org.tallystick.contract.approvals;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.tallystick.contract.approvals.StaffedOffice.OFFICE;
import static org.tallystick.contract.approvals.StaffedOffice.SCOPE;
import static org.tallystick.contract.approvals.StaffedOffice.person;
import static org.tallystick.contract.approvals.StaffedOffice.reasonOf;
import static org.tallystick.contract.approvals.StaffedOffice.step;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.example.approvals.Till;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.api.CallBatch;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Signed;
import org.tallystick.contract.StatementRejected;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.access.AccessContract.Holder;
import org.tallystick.contract.access.AccessContract.MissingRole;
import org.tallystick.contract.access.AccessContract.Terms;
import org.tallystick.contract.approvals.ApprovalsContract.AlreadyEnrolled;
import org.tallystick.contract.approvals.ApprovalsContract.Approve;
import org.tallystick.contract.approvals.ApprovalsContract.ApproveOrder;
import org.tallystick.contract.approvals.ApprovalsContract.Enrol;
import org.tallystick.contract.approvals.ApprovalsContract.NotAsPrepared;
import org.tallystick.contract.approvals.ApprovalsContract.NotEnrolled;
import org.tallystick.contract.approvals.ApprovalsContract.Office;
import org.tallystick.contract.approvals.ApprovalsContract.OfficeOf;
import org.tallystick.contract.approvals.ApprovalsContract.OpenTooLong;
import org.tallystick.contract.approvals.ApprovalsContract.OrderApproved;
import org.tallystick.contract.approvals.ApprovalsContract.OrderExpired;
import org.tallystick.contract.approvals.ApprovalsContract.OrderPrepared;
import org.tallystick.contract.approvals.ApprovalsContract.OrderState;
import org.tallystick.contract.approvals.ApprovalsContract.PersonOf;
import org.tallystick.contract.approvals.ApprovalsContract.Prepare;
import org.tallystick.contract.approvals.ApprovalsContract.PrepareOrder;
import org.tallystick.contract.approvals.ApprovalsContract.SamePerson;
import org.tallystick.contract.approvals.ApprovalsContract.Signatory;
import org.tallystick.contract.approvals.ApprovalsContract.Step;
import org.tallystick.contract.approvals.ApprovalsContract.UnknownOrder;
import org.tallystick.contract.approvals.ApprovalsContract.WrongOrderState;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.testkit.ContractTestHarness;
import org.tallystick.testkit.SchemaWording;

class SigningRulesTest {
    private static final Step PAY = step(new Till.Pay(5));

    private StaffedOffice town;
    private ContractTestHarness harness;

    @BeforeEach
    void createNetwork() throws ContractRevert {
        town = new StaffedOffice();
        harness = town.harness;
    }

    @Test
    void anOrderRecordsBothPersons() throws ContractRevert {
        PrepareOrder statement = town.preparation(OFFICE, List.of(PAY), town.tomorrow());
        Instant preparedAt = harness.now();
        Hash id = town.prepare(town.anna, statement);
        assertThat(id).isEqualTo(statement.id(ContractTestHarness.CHAIN, town.anna));
        assertThat(harness.events()).containsExactly(new OrderPrepared(id, OFFICE, "pay", person("anna")));

        Instant approvedAt = harness.now();
        town.approve(town.bram, id);

        assertThat(harness.events()).containsExactly(new OrderApproved(id, person("bram")));
        assertThat(town.order(id).preparer()).isEqualTo(new Signatory(town.anna, person("anna"), preparedAt));
        assertThat(town.order(id).approver()).contains(new Signatory(town.bram, person("bram"), approvedAt));
        assertThat(harness.query(new OfficeOf(OFFICE.account()))).contains(OFFICE);
    }

    @Test
    void twoKeysOfOnePersonAreNotTwoPersons() throws ContractRevert {
        AccountId phone = town.officer("anna's phone", "anna");
        Hash id = town.prepare(town.anna, PAY);

        assertThat(reasonOf(() -> town.approve(town.anna, id))).isEqualTo(new SamePerson());
        assertThat(reasonOf(() -> town.approve(phone, id))).isEqualTo(new SamePerson());
    }

    @Test
    void onlyARegistrarEnrolsAndNeverAsAnotherPerson() throws ContractRevert {
        Enrol disguise = new Enrol(SCOPE, town.anna, person("nobody"));

        assertThat(reasonOf(() -> harness.call(town.relay, disguise))).isInstanceOf(MissingRole.class);
        assertThat(reasonOf(() -> harness.call(town.registrar, disguise))).isEqualTo(new AlreadyEnrolled(town.anna));
        harness.call(town.registrar, new Enrol(SCOPE, town.anna, person("anna")));

        assertThat(harness.events()).isEmpty();
        assertThat(harness.query(new PersonOf(SCOPE, town.anna))).contains(person("anna"));
    }

    @Test
    void anEnrolmentInAnotherScopeDoesNotCount() throws ContractRevert {
        AccountId nonMember = harness.grant(harness.admit(harness.account("stranger"), SCOPE), OFFICE.role(), SCOPE);
        harness.call(town.registrar, new Enrol("delft/sport", nonMember, person("stranger")));

        assertThat(reasonOf(() -> town.prepare(nonMember, PAY))).isEqualTo(new NotEnrolled(SCOPE, nonMember));
    }

    @Test
    void noSignatureIsGivenAfterItsRoleHasEnded() throws ContractRevert {
        Terms anHour = new Terms(Optional.of(harness.now().plus(Duration.ofHours(1))), Amount.UNLIMITED);
        AccountId carla = town.staff("carla's laptop", "carla", OFFICE.role(), anHour);
        Hash other = town.prepare(town.anna, PAY);
        harness.advance(Duration.ofHours(2));
        harness.decide(new AccessContract.Revoke(new Holder(OFFICE.role(), town.bram, SCOPE)));

        for (AccountId former : List.of(carla, town.bram)) {
            assertThat(reasonOf(() -> town.prepare(former, PAY))).isInstanceOf(MissingRole.class);
            assertThat(reasonOf(() -> town.approve(former, other))).isInstanceOf(MissingRole.class);
            assertThat(reasonOf(() -> town.reject(former, other))).isInstanceOf(MissingRole.class);
        }
    }

    @Test
    void anOfficeCanHaveARoleOfItsOwnForApprovers() throws ContractRevert {
        Office strict = new Office(OFFICE.role(), SCOPE, "manager");
        AccountId manager = town.staff("dirk's laptop", "dirk", "manager", Terms.UNLIMITED);
        Hash id = town.prepare(town.anna, town.preparation(strict, List.of(PAY), town.tomorrow()));

        assertThat(reasonOf(() -> town.approve(town.bram, id))).isInstanceOf(MissingRole.class);
        assertThat(reasonOf(() -> town.prepare(manager, town.preparation(strict, List.of(PAY), town.tomorrow()))))
                .isInstanceOf(MissingRole.class);
        town.approve(manager, id);
        town.reject(manager, id);

        assertThat(town.order(id).state()).isEqualTo(OrderState.REJECTED);
    }

    @Test
    void anApprovalCountsOnlyForItsOrderOfficeStepsAndLedger() throws ContractRevert {
        Hash id = town.prepare(town.anna, PAY);
        Hash hash = town.order(id).hash();
        Signed<ApproveOrder> ofOtherSteps = harness.sign(town.bram, town.approval(OFFICE, id, person("other")));
        Signed<ApproveOrder> ofOtherOffice =
                harness.sign(town.bram, town.approval(new Office("clerk", SCOPE), id, hash));
        Signed<ApproveOrder> ofOtherOrder = harness.sign(town.bram, town.approval(OFFICE, hash, hash));
        Signed<ApproveOrder> ofOtherLedger = StaffedOffice.APPROVALS.sign(
                hash, town.approval(OFFICE, id, hash), town.bram, harness.signer(town.bram));

        assertThat(Stream.of(ofOtherSteps, ofOtherOffice, ofOtherOrder, ofOtherLedger)
                        .map(signed -> reasonOf(() -> harness.call(town.relay, new Approve(signed)))))
                .containsExactly(
                        new NotAsPrepared(),
                        new NotAsPrepared(),
                        new UnknownOrder(hash),
                        new StatementRejected(StatementRejected.Cause.OTHER_LEDGER));
    }

    @Test
    void aPreparationIsNotReplayedAndARejectedOrderIsNotRevived() throws ContractRevert {
        PrepareOrder statement = town.preparation(OFFICE, List.of(PAY), town.tomorrow());
        Hash id = town.prepare(town.anna, statement);
        town.reject(town.anna, id);

        assertThat(reasonOf(() -> town.prepare(town.anna, statement)))
                .isEqualTo(new StatementRejected(StatementRejected.Cause.ALREADY_USED));
        assertThat(reasonOf(() -> town.approve(town.bram, id))).isEqualTo(new WrongOrderState(OrderState.REJECTED));
    }

    @Test
    void anOrderExpiresInTheFutureAndWithinThirtyDays() {
        Instant past = harness.now();
        Instant late = past.plus(Duration.ofDays(31));

        assertThat(reasonOf(() -> town.prepare(town.anna, town.preparation(OFFICE, List.of(PAY), past))))
                .isEqualTo(new OrderExpired(past));
        assertThat(reasonOf(() -> town.prepare(town.anna, town.preparation(OFFICE, List.of(PAY), late))))
                .isEqualTo(new OpenTooLong());
    }

    @Test
    void aBatchCanContainASignedStatement() throws ContractRevert {
        Prepare prepare = new Prepare(harness.sign(town.anna, town.preparation(OFFICE, List.of(PAY), town.tomorrow())));

        Hash id = harness.call(town.relay, CallBatch.of(new Till.Noise(1, Bytes.EMPTY), prepare))
                .of(prepare);

        assertThat(town.order(id).state()).isEqualTo(OrderState.PREPARED);
    }

    @Test
    void everyRecordCanBeReadInBothLanguages() {
        assertThatCode(() -> SchemaWording.check(new ApprovalsContract(), "en", "nl"))
                .doesNotThrowAnyException();
    }
}
