package org.tallystick.contracts.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contracts.agreement.InvoiceRecords.IssueInvoice;
import org.tallystick.contracts.agreement.WorkRecords.AcceptBySilence;
import org.tallystick.contracts.agreement.WorkRecords.AnnounceSilence;
import org.tallystick.contracts.agreement.WorkRecords.Errand;
import org.tallystick.contracts.agreement.WorkRecords.ErrandsOf;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.model.Hash;

class ErrandsTest extends WorkBench {
    private List<Errand> due() throws ContractRevert {
        return bench.query(new ErrandsOf(supplier.party, bench.now()));
    }

    private void runAll() throws ContractRevert {
        for (Errand errand : due()) {
            supplier.send(errand);
        }
    }

    @Test
    void theyLeadAnUnansweredStatementToItsInvoice() throws ContractRevert {
        Hash work = acknowledged(hours("Anna"));
        assertThat(due()).isEmpty();

        goTo("2027-03-12");
        assertThat(due()).containsExactly(new AnnounceSilence(List.of(work)));
        assertThat(bench.query(new ErrandsOf(client.party, bench.now()))).isEmpty();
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
