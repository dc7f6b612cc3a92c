package org.tallystick.contracts.agreement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.CallBatch;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contracts.agreement.InvoiceRecords.IssueInvoice;
import org.tallystick.contracts.agreement.TermsRecords.PartyOf;
import org.tallystick.contracts.agreement.TermsRecords.PartyRow;
import org.tallystick.contracts.agreement.TermsRecords.ReinstateSupplier;
import org.tallystick.contracts.agreement.TermsRecords.Silence;
import org.tallystick.contracts.agreement.TermsRecords.SuspendSupplier;
import org.tallystick.contracts.agreement.WorkRecords.AcceptBySilence;
import org.tallystick.contracts.agreement.WorkRecords.AcknowledgeWork;
import org.tallystick.contracts.agreement.WorkRecords.AnnounceSilence;
import org.tallystick.contracts.agreement.WorkRecords.ErrandsOf;
import org.tallystick.contracts.agreement.WorkRecords.PostponeSilence;
import org.tallystick.contracts.agreement.WorkRecords.ScheduledWorkCall;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

@Tag("slow")
class DueCallFinderTest extends WorkFixture {
    private List<ScheduledWorkCall> due() throws ContractRevert {
        return harness.query(new ErrandsOf(supplier.party, harness.now()));
    }

    private void runAll() throws ContractRevert {
        for (ScheduledWorkCall dueCall : due()) {
            supplier.send(dueCall);
        }
    }

    @Test
    void theyLeadAnUnansweredStatementToItsInvoice() throws ContractRevert {
        Hash work = acknowledged(hours("Anna"));
        assertThat(due()).isEmpty();

        goTo("2027-03-12");
        assertThat(due()).containsExactly(new AnnounceSilence(List.of(work)));
        assertThat(harness.query(new ErrandsOf(client.party, harness.now()))).isEmpty();
        runAll();
        assertThat(due()).isEmpty();

        goTo("2027-03-27");
        assertThat(due()).containsExactly(new AcceptBySilence(List.of(work)));
        runAll();
        assertThat(due()).containsExactly(new IssueInvoice(agreement, 1, JANUARY));
        runAll();

        assertThat(due()).isEmpty();
        assertThat(work(work).state()).isEqualTo(WorkState.BILLED);
    }

    @Test
    void theyAnnounceOnlyWhatFitsTheLimitOfItsPeriod() throws ContractRevert {
        List<Hash> fitting = List.of(acknowledged(hours("Anna")), acknowledged(hours("Bram")));
        acknowledged(hours("Cas"));
        acknowledged(hours(FEBRUARY, "Cas", 100));
        goTo("2027-03-12");

        assertThat(due()).containsExactly(new AnnounceSilence(fitting));
        runAll();
        assertThat(due()).isEmpty();
    }

    @Test
    void statementsThatSilenceCannotTakeHideNoOthers() throws ContractRevert {
        begin(draft -> draft.silence = new Silence(14, Amount.of(TEN_HOURS / 10)));
        for (int worker = 0; worker < 110; worker++) { // more than a query examines; only one fits the limit
            acknowledged(hours(JANUARY, "worker " + worker, 1));
        }
        goTo("2027-03-12");
        begin(draft -> {});
        Hash behindThem = acknowledged(hours("Anna"));
        goTo("2027-03-14");

        for (int round = 0; round < 10 && !due().isEmpty(); round++) {
            runAll();
        }

        assertThat(due()).isEmpty();
        assertThat(work(behindThem).state()).isEqualTo(WorkState.NOTICED);
    }

    @Test
    void onlyTheSuppliersClerkPostponesAndOnlyWhatIsDueAndHindered() throws ContractRevert {
        Hash announced = noticed(hours("Anna"));
        noticed(hours("Bram"));
        Hash aboveTheLimit = acknowledged(hours("Cas"));
        WorkRow notYetDue = work(aboveTheLimit);
        PostponeSilence both = new PostponeSilence(List.of(announced, aboveTheLimit));
        supplier.send(both);
        assertThat(work(aboveTheLimit)).isEqualTo(notYetDue);

        goTo("2027-04-01");
        WorkRow unhindered = work(announced);
        assertThatThrownBy(() -> client.send(both)).isInstanceOf(ContractRevert.class);
        supplier.send(both);

        assertThat(work(announced)).isEqualTo(unhindered);
        assertThat(work(aboveTheLimit).due().orElseThrow()).isAfter(harness.now());
    }

    @Test
    void aPostponedTermEndsADayLaterOnceTheSupplierIsReinstated() throws ContractRevert {
        admitOutside();
        begin(draft -> draft.supplier = outside);
        WorkEntry entry = hours("Anna");
        List<Hash> works = List.of(entry.id());
        harness.call(
                client.clerk,
                CallBatch.of(preparing(outsideKey, entry), new AcknowledgeWork(works), new AnnounceSilence(works)));
        client.send(new SuspendSupplier(outside));
        stopFor(Duration.ofDays(3));
        goTo("2027-04-01");

        client.send(new PostponeSilence(works));
        PartyRow suspended = harness.query(new PartyOf(outside)).orElseThrow();
        client.order(new ReinstateSupplier(outside, suspended.suspended().orElseThrow()));

        assertThat(harness.query(new ErrandsOf(client.party, harness.now()))).isEmpty();
        goTo("2027-04-03");
        assertThat(harness.query(new ErrandsOf(client.party, harness.now())))
                .containsExactly(new AcceptBySilence(works));
    }

    @Test
    void theyWaitForTheTermThatAStopHasMoved() throws ContractRevert {
        noticed(hours("Anna"));
        stopFor(Duration.ofDays(10));

        goTo("2027-03-30");
        assertThat(due()).isEmpty();
        goTo("2027-04-04");
        assertThat(due()).hasSize(1);
    }

    @Test
    void theyNameEachInvoiceOnceHoweverManyStatementsWait() throws ContractRevert {
        for (int worker = 0; worker < 11; worker++) {
            accepted(hours(JANUARY, "worker " + worker, 1));
        }
        accepted(hours(FEBRUARY, "Anna", 1));

        assertThat(due())
                .containsExactly(new IssueInvoice(agreement, 1, JANUARY), new IssueInvoice(agreement, 1, FEBRUARY));
    }
}
