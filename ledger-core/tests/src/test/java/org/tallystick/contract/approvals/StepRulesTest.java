package org.tallystick.contract.approvals;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.tallystick.contract.approvals.StaffedOffice.OFFICE;
import static org.tallystick.contract.approvals.StaffedOffice.person;
import static org.tallystick.contract.approvals.StaffedOffice.reasonOf;
import static org.tallystick.contract.approvals.StaffedOffice.step;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.example.approvals.Till;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.api.CallBatch;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.IndexBackfill;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.approvals.ApprovalsContract.FailureOf;
import org.tallystick.contract.approvals.ApprovalsContract.NeedsOwnTransaction;
import org.tallystick.contract.approvals.ApprovalsContract.NotAsPrepared;
import org.tallystick.contract.approvals.ApprovalsContract.NotNextStep;
import org.tallystick.contract.approvals.ApprovalsContract.OfficeNotAdmitted;
import org.tallystick.contract.approvals.ApprovalsContract.OrderState;
import org.tallystick.contract.approvals.ApprovalsContract.PrepareOrder;
import org.tallystick.contract.approvals.ApprovalsContract.Progress;
import org.tallystick.contract.approvals.ApprovalsContract.Run;
import org.tallystick.contract.approvals.ApprovalsContract.Step;
import org.tallystick.contract.approvals.ApprovalsContract.StepDone;
import org.tallystick.contract.approvals.ApprovalsContract.StepFailed;
import org.tallystick.contract.approvals.ApprovalsContract.StepFailure;
import org.tallystick.contract.approvals.ApprovalsContract.WrongOrderState;
import org.tallystick.contract.batch.BatchContract.FillIndex;
import org.tallystick.contract.batch.BatchContract.Part;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.QuotaRecords;
import org.tallystick.fixtures.Parcels;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.Outcome;
import org.tallystick.model.Transaction;
import org.tallystick.testkit.ContractTestHarness;

class StepRulesTest {
    private StaffedOffice town;
    private ContractTestHarness harness;

    @BeforeEach
    void createNetwork() throws ContractRevert {
        town = new StaffedOffice();
        harness = town.harness;
    }

    private static Step pay(long cents) {
        return step(new Till.Pay(cents));
    }

    /** Sends a run as the first transaction of a lane. */
    private Outcome send(Run run, int lane, long resourceLimit, List<Hash> attachments) {
        Transaction body = Transaction.builder(ContractTestHarness.CHAIN, town.relay)
                .laneAndSequence(lane, 0)
                .validUntil(harness.now().plusSeconds(30))
                .call(ApprovalsContract.ID, StaffedOffice.APPROVALS.encode(run))
                .resourceLimit(resourceLimit)
                .attachments(attachments)
                .build();
        return harness.executeForOutcome(TransactionCodec.sign(body, List.of(harness.signer(town.relay))))
                .outcome();
    }

    @Test
    void aContractSeesTheOfficeTheOrderAndBothPersons() throws ContractRevert {
        Run run = town.approved(pay(5)).get(0);

        town.run(run);

        Till.Ordered ordered = new Till.Ordered(run.order(), person("anna"), person("bram"));
        assertThat(harness.events())
                .containsExactly(
                        new Till.Paid(5, OFFICE.account(), Optional.of(ordered)),
                        new StepDone(run.order(), 0, 0, OFFICE.account()));
        assertThat(town.order(run.order()).state()).isEqualTo(OrderState.DONE);
    }

    @Test
    void aStepThatRevertsLeavesOnlyItsReasonAndTheOrderContinues() throws Exception {
        List<Run> runs = town.approved(step(new Till.Pay(1), new Till.Pay(-2)), pay(4));
        Hash id = runs.get(0).order();

        StepFailure failure = town.run(runs.get(0)).failure().orElseThrow();
        assertThat(harness.events()).containsExactly(new StepFailed(id, 0, 1, failure));
        town.run(runs.get(1));

        assertThat(failure.call()).isOne();
        assertThat(StaffedOffice.TILL.reason(failure.reverted())).isEqualTo(new Till.Negative(-2));
        assertThat(harness.query(new FailureOf(id, 0))).contains(failure);
        assertThat(town.total()).isEqualTo(4);
        assertThat(town.order(id).progress())
                .extracting(Progress::done, Progress::failed)
                .containsExactly(1, 1);
    }

    @Test
    void noStepIsSkippedRepeatedOrChanged() throws ContractRevert {
        List<Run> runs = town.approved(pay(1), pay(2));
        Run first = runs.get(0);
        Run second = runs.get(1);

        assertThat(reasonOf(() -> town.run(second))).isEqualTo(new NotNextStep(0));
        for (Run forged : List.of(
                new Run(first.order(), 0, second.step(), second.rest()),
                new Run(first.order(), 0, pay(100), first.rest()),
                new Run(first.order(), 0, first.step(), Hash.ZERO))) {
            assertThat(reasonOf(() -> town.run(forged))).isEqualTo(new NotAsPrepared());
        }
        town.run(first);
        assertThat(reasonOf(() -> town.run(first))).isEqualTo(new NotNextStep(1));
        town.run(second);
        assertThat(reasonOf(() -> town.run(second))).isEqualTo(new WrongOrderState(OrderState.DONE));
        assertThat(town.total()).isEqualTo(3);
    }

    @Test
    void anOrderThatLiesAboutItsLengthNeverStarts() throws ContractRevert {
        List<Step> steps = List.of(pay(1), pay(2));
        Hash id = town.prepare(
                town.anna,
                new PrepareOrder(
                        OFFICE,
                        "pay",
                        ApprovalsContract.hashOf(steps),
                        1,
                        town.tomorrow(),
                        -1,
                        town.tomorrow(),
                        Optional.empty()));
        town.approve(town.bram, id);

        assertThat(reasonOf(() -> town.run(ApprovalsContract.runsOf(id, steps).get(0))))
                .isEqualTo(new NotAsPrepared());
    }

    @Test
    void nothingRunsBeforeTheApprovalOrAfterARejection() throws ContractRevert {
        Hash id = town.prepare(town.anna, pay(1), pay(2));
        List<Run> runs = ApprovalsContract.runsOf(id, List.of(pay(1), pay(2)));
        assertThat(reasonOf(() -> town.run(runs.get(0)))).isEqualTo(new WrongOrderState(OrderState.PREPARED));

        town.approve(town.bram, id);
        town.run(runs.get(0));
        town.reject(town.anna, id);

        assertThat(reasonOf(() -> town.run(runs.get(1)))).isEqualTo(new WrongOrderState(OrderState.REJECTED));
        assertThat(town.total()).isOne();
    }

    @Test
    void noResourceLimitMakesAStepFail() throws ContractRevert {
        List<Run> runs = town.approved(pay(1), pay(1));
        town.run(runs.get(0));
        long needed = harness.receipt().resourcesUsed();
        assertThat(needed).as("a step is cheap").isLessThan(2_000);

        for (int lane = 1; lane <= 10; lane++) {
            assertThat(send(runs.get(1), lane, needed * lane / 11, List.of()))
                    .isEqualTo(new Outcome.Failed(Outcome.Cause.OUT_OF_RESOURCES));
        }

        assertThat(town.run(runs.get(1)).failure()).isEmpty();
    }

    @Test
    void aRunnerWithoutStateQuotaConsumesNoStep() throws ContractRevert {
        Run growing = town.approved(pay(1), pay(1)).get(0);
        AccountId poor = harness.admit(harness.account("poor"), "gouda");
        harness.call(poor, new Till.Noise(0, Bytes.EMPTY));
        harness.decide(new QuotaRecords.SetQuota("gouda", Optional.of(new QuotaRecords.Quota(10_000_000, 0))));

        assertThat(reasonOf(() -> harness.call(poor, growing))).isInstanceOf(QuotaRecords.StateQuotaExceeded.class);

        assertThat(town.order(growing.order()).progress().next()).isZero();
        assertThat(town.run(growing).failure()).isEmpty();
    }

    @Test
    void aStepWaitsWhileItsContractIsStopped() throws ContractRevert {
        Run run = town.approved(pay(1)).get(0);
        stop("till");

        assertThat(reasonOf(() -> town.run(run))).isInstanceOf(AccessContract.Stopped.class);
        harness.advance(Duration.ofHours(1));

        assertThat(town.run(run).failure()).isEmpty();
    }

    @Test
    void aStepWaitsWhileAnIndexThatItScansIsBuilt() throws ContractRevert {
        ContractTestHarness withoutIndex = new ContractTestHarness(new Parcels.First());
        withoutIndex.call(withoutIndex.account("clerk"), new Parcels.Load(0, IndexBackfill.MAX_UNINDEXED + 1, 0));
        Parcels withIndex = new Parcels.Second();
        StaffedOffice office = new StaffedOffice(new ContractTestHarness(withIndex));
        office.harness.replaceState(withoutIndex.state());
        Step scan = Step.of(List.of(new Parcels.Second.RequireFree(Parcels.DAYS)), type -> withIndex.codec());
        Run run = office.approved(scan).get(0);

        assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(() -> office.run(run))
                .extracting(ContractRevert::code)
                .isEqualTo("index-not-ready");
        office.harness.call(office.relay, new FillIndex("parcels", "parcels", 1, FillIndex.MAX_ROWS));

        assertThat(office.run(run).failure()).isEmpty();
    }

    @Test
    void aStopOfApprovalsHaltsOrdersButNotTheirRejection() throws ContractRevert {
        Run run = town.approved(pay(1)).get(0);
        stop("approvals");

        assertThat(reasonOf(() -> town.run(run))).isInstanceOf(AccessContract.Stopped.class);
        town.reject(town.bram, run.order());
    }

    private void stop(String contract) throws ContractRevert {
        AccessContract.Halt halt =
                new AccessContract.Halt("", "leak", harness.now().plus(Duration.ofHours(1)));
        harness.decide(new AccessContract.Stop(new AccessContract.Veto(contract, ""), halt));
    }

    @Test
    void aStepNeedsATransactionOfItsOwnWithoutAttachments() throws ContractRevert {
        Run run = town.approved(pay(1)).get(0);

        assertThat(reasonOf(() -> harness.decide(run))).isEqualTo(new NeedsOwnTransaction());
        assertThat(send(run, 1, 50_000, List.of(person("bytes"))))
                .isEqualTo(StaffedOffice.APPROVALS.reverted(new NeedsOwnTransaction()));
        assertThatIllegalArgumentException().isThrownBy(() -> harness.call(town.relay, CallBatch.of(run)));
    }

    @Test
    void anOfficeThatIsRemovedDoesNotAct() throws ContractRevert {
        Run run = town.approved(pay(1)).get(0);
        harness.decide(new MembersContract.RemoveAccount(StaffedOffice.SCOPE, OFFICE.account()));

        assertThat(reasonOf(() -> town.run(run))).isEqualTo(new OfficeNotAdmitted(OFFICE.account()));
    }

    @Test
    void aStepThatAReceiptCannotHoldFails() throws ContractRevert {
        Call<?>[] fullest = Collections.nCopies(32, new Till.Noise(1, Bytes.utf8("x".repeat(123))))
                .toArray(Call<?>[]::new);
        List<Run> runs = town.approved(
                step(fullest),
                step(new Till.Noise(63, Bytes.EMPTY)),
                step(new Till.Noise(64, Bytes.EMPTY)),
                step(new Till.Noise(0, Bytes.utf8("x".repeat(4_001)))));

        List<String> endings = new ArrayList<>();
        for (Run run : runs) {
            endings.add(town.run(run).failure().map(StepFailure::code).orElse("done"));
        }

        assertThat(endings).containsExactly("done", "done", "StepTooLarge", "StepTooLarge");
    }

    @Test
    void aCallThatCannotBeReadFailsItsStep() throws ContractRevert {
        List<Run> runs = town.approved(
                new Step(List.of(new Part("till", Bytes.EMPTY))), new Step(List.of(new Part("none", Bytes.EMPTY))));

        assertThat(town.run(runs.get(0)).failure().map(StepFailure::code)).contains("malformed-call");
        assertThat(town.run(runs.get(1)).failure().map(StepFailure::code)).contains("unknown-contract");
    }
}
