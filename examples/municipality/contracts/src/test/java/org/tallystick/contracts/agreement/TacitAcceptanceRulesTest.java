package org.tallystick.contracts.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.CallBatch;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.members.MembersContract.AdmitOrganisation;
import org.tallystick.contract.members.MembersContract.RemoveAccount;
import org.tallystick.contract.members.MembersContract.RemoveOrganisation;
import org.tallystick.contracts.agreement.TermsRecords.Silence;
import org.tallystick.contracts.agreement.TermsRecords.SupplierSuspended;
import org.tallystick.contracts.agreement.TermsRecords.SuspendSupplier;
import org.tallystick.contracts.agreement.TermsRecords.WorkTotals;
import org.tallystick.contracts.agreement.WorkRecords.AcceptBySilence;
import org.tallystick.contracts.agreement.WorkRecords.AcknowledgeWork;
import org.tallystick.contracts.agreement.WorkRecords.AnnounceSilence;
import org.tallystick.contracts.agreement.WorkRecords.BeyondSilence;
import org.tallystick.contracts.agreement.WorkRecords.DisputeGround;
import org.tallystick.contracts.agreement.WorkRecords.ErrandsOf;
import org.tallystick.contracts.agreement.WorkRecords.NotYetDue;
import org.tallystick.contracts.agreement.WorkRecords.RejectLines;
import org.tallystick.contracts.agreement.WorkRecords.TimeStopped;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkItem;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.contracts.agreement.WorkRecords.WorkTrail;
import org.tallystick.contracts.agreement.WorkRecords.WrongWorkState;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

@Tag("slow")
class TacitAcceptanceRulesTest extends WorkFixture {
    private static final Duration TERM = Duration.ofDays(14);

    private void announce(Hash work) throws ContractRevert {
        supplier.send(new AnnounceSilence(List.of(work)));
    }

    private void acceptBySilence(Hash work) throws ContractRevert {
        harness.call(thirdParty, new AcceptBySilence(List.of(work)));
    }

    private Instant endOf(Hash work) throws ContractRevert {
        return work(work).trail().noticed().orElseThrow().plus(TERM);
    }

    @Test
    void anyAccountAcceptsOnceTheTermAfterANoticeIsOverAndTheInvoiceShowsThat() throws ContractRevert {
        Hash work = noticed(hours("Anna"));
        Instant end = endOf(work);

        harness.advanceTo(end.minusSeconds(1));
        assertReverts(new NotYetDue(end), () -> acceptBySilence(work));
        harness.advanceTo(end);
        acceptBySilence(work);
        issue(work(work).entry());

        WorkTrail trail = invoiceOf(work).works().get(0).trail();
        assertThat(trail.decider()).isEmpty();
        assertThat(trail.acknowledged()).isPresent();
        assertThat(trail.noticed()).contains(end.minus(TERM));
        assertThat(trail.decided()).contains(end);
    }

    @Test
    void silenceAcceptsNothingWhoseLinesTheClientLacksOrWithoutANotice() throws ContractRevert {
        Hash withheld = approved(hours("Anna"));
        Hash unannounced = acknowledged(hours("Bram"));
        goTo("2027-12-01");

        assertNeedsRole(Agreement.CLERK, () -> supplier.send(new AcknowledgeWork(List.of(withheld))));
        assertReverts(new WrongWorkState(WorkState.APPROVED), () -> announce(withheld));
        assertReverts(new WrongWorkState(WorkState.APPROVED), () -> acceptBySilence(withheld));
        assertReverts(new WrongWorkState(WorkState.ACKNOWLEDGED), () -> acceptBySilence(unannounced));
        assertNeedsRole(Agreement.CLERK, () -> third.send(new AnnounceSilence(List.of(unannounced))));
    }

    @Test
    void theClientsNodeDisputesLinesThatAreWithheldOrChangedButNoneThatItHasAcknowledged() throws ContractRevert {
        Hash withheld = approved(hours("Anna"));
        Hash changed = approved(hours("Bram"));
        assertNeedsRole(Agreement.CLERK, () -> third.send(new RejectLines(List.of(withheld), true)));

        client.send(new RejectLines(List.of(withheld), true));
        client.send(new RejectLines(List.of(changed), false));

        assertThat(work(withheld).objection().orElseThrow().ground()).isEqualTo(DisputeGround.LINES_MISSING);
        assertThat(work(changed).objection().orElseThrow().ground()).isEqualTo(DisputeGround.LINES_DIFFER);
        assertThat(totals()).isEqualTo(WorkTotals.NONE);
        Hash again = acknowledged(hours("Anna"));
        assertReverts(
                new WrongWorkState(WorkState.ACKNOWLEDGED), () -> client.send(new RejectLines(List.of(again), true)));
    }

    @Test
    void theDeadlineIsSuspendedDuringAPauseAndAnEarlierPauseAddsNothing() throws ContractRevert {
        stopFor(Duration.ofDays(2));
        goTo("2027-03-15");
        Hash work = noticed(hours("Anna"));
        Duration earlier = harness.query(new TimeStopped(harness.now()));
        goTo("2027-03-25");
        stopFor(Duration.ofDays(10));

        goTo("2027-04-01");
        assertThat(reasonOf(() -> acceptBySilence(work))).isInstanceOf(AccessContract.Stopped.class);
        goTo("2027-04-05");
        Instant end =
                endOf(work).plus(harness.query(new TimeStopped(harness.now())).minus(earlier));
        assertThat(end).isBetween(startOf("2027-04-07"), startOf("2027-04-09"));
        assertReverts(new NotYetDue(end), () -> acceptBySilence(work));
        harness.advanceTo(end);
        acceptBySilence(work);
    }

    @Test
    void stoppingOnlyTheDisputesDoesNotLetTheTermRun() throws ContractRevert {
        Hash work = noticed(hours("Anna"));
        harness.decide(new AccessContract.Stop(
                new AccessContract.Veto("agreement", ""),
                new AccessContract.Halt("DecideWork", "leak", startOf("2027-04-05"))));

        goTo("2027-04-01");

        assertThat(reasonOf(() -> acceptBySilence(work))).isInstanceOf(NotYetDue.class);
    }

    @Test
    void aDisputeEndsTheTermAndACorrectionStartsItAgain() throws ContractRevert {
        Hash work = noticed(hours("Anna"));
        assertReverts(new WrongWorkState(WorkState.NOTICED), () -> announce(work));
        goTo("2027-04-01");

        dispute(work);

        assertReverts(new WrongWorkState(WorkState.DISPUTED), () -> acceptBySilence(work));
        Hash correction = noticed(hours("Anna"));
        assertReverts(new NotYetDue(endOf(correction)), () -> acceptBySilence(correction));
    }

    @Test
    void theLimitHoldsForAllWorkOfAPeriodSoSplittingGainsNothing() throws ContractRevert {
        Hash silent = noticed(hours("Anna"));
        Hash answered = noticed(hours("Bram"));
        Hash over = acknowledged(hours("Cas"));
        goTo("2027-04-01");
        acceptBySilence(silent);

        assertReverts(new BeyondSilence(), () -> announce(over));
        noticed(hours(FEBRUARY, "Cas", 10));
        accept(answered);
        announce(over);
    }

    @Test
    void silenceAcceptsNoCreditAndNothingWhereTheTermsSayNever() throws ContractRevert {
        assertReverts(new BeyondSilence(), () -> noticed(credit(billed(hours("Anna")), WorkItem.rate(0, 100))));
        begin(draft -> draft.silence = new Silence(0, Amount.UNLIMITED));
        assertReverts(new BeyondSilence(), () -> noticed(hours("Anna")));
    }

    @Test
    void silenceBindsNoClientThatWasRemovedSinceItAcknowledged() throws ContractRevert {
        Hash announced = approved(hours("Anna"));
        Hash unannounced = approved(hours("Bram"));
        harness.admit(client.clerk, "delft");
        harness.admit(supplier.clerk, "gouda");
        harness.admit(thirdParty, "leiden");
        client.send(new AcknowledgeWork(List.of(announced, unannounced)));
        announce(announced);
        goTo("2027-04-01");
        harness.decide(new RemoveAccount("delft", client.clerk)); // a replaced key ends nothing
        assertThat(harness.query(new ErrandsOf(supplier.party, harness.now())))
                .containsExactly(new AnnounceSilence(List.of(unannounced)), new AcceptBySilence(List.of(announced)));

        for (Call<Void> change : List.of(new RemoveOrganisation("delft"), new AdmitOrganisation("delft"))) {
            harness.decide(change);

            assertReverts(new BeyondSilence(), () -> acceptBySilence(announced));
            assertReverts(new BeyondSilence(), () -> announce(unannounced));
            assertThat(harness.query(new ErrandsOf(supplier.party, harness.now())))
                    .isEmpty();
        }
    }

    @Test
    void silenceAcceptsNothingOfASuspendedSupplier() throws ContractRevert {
        admitOutside();
        begin(draft -> draft.supplier = outside);
        WorkEntry entry = hours("Anna");
        List<Hash> works = List.of(entry.id());
        harness.call(
                client.clerk,
                CallBatch.of(preparing(outsideKey, entry), new AcknowledgeWork(works), new AnnounceSilence(works)));

        client.send(new SuspendSupplier(outside));
        goTo("2027-04-01");

        assertReverts(new SupplierSuspended(), () -> acceptBySilence(entry.id()));
        assertThat(harness.query(new ErrandsOf(client.party, harness.now()))).isEmpty();
    }
}
