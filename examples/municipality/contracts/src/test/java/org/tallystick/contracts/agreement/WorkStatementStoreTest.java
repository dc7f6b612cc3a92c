package org.tallystick.contracts.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.Collections;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceOf;
import org.tallystick.contracts.agreement.TermsRecords.AgreementPhase;
import org.tallystick.contracts.agreement.TermsRecords.SetYearBudget;
import org.tallystick.contracts.agreement.TermsRecords.WorkTotals;
import org.tallystick.contracts.agreement.WorkRecords.AboveAgreed;
import org.tallystick.contracts.agreement.WorkRecords.AboveYearBudget;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.contracts.agreement.WorkRecords.TooManyOpen;
import org.tallystick.contracts.agreement.WorkRecords.WorkDecision;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkItem;
import org.tallystick.model.Amount;
import org.tallystick.model.Decimal;
import org.tallystick.model.Hash;

@Tag("slow")
class WorkStatementStoreTest extends WorkFixture {
    @Test
    void twoStatementsThatFitAloneDoNotPassTheMaximumTogether() throws ContractRevert {
        begin(draft -> draft.maximum = Amount.of(2 * TEN_HOURS - 1));
        Hash first = prepared(hours("Anna"));
        Hash second = prepared(hours("Bram"));

        approve(first);

        assertReverts(new AboveAgreed(Amount.of(TEN_HOURS - 1)), () -> approve(second));
        assertReverts(new AboveAgreed(Amount.of(TEN_HOURS - 1)), () -> prepared(hours(JANUARY, "Cas", 1_000_000)));
        supplier.send(deciding(supplier.teamLead, WorkDecision.WITHDRAW, first));
        approve(second);
    }

    @Test
    void allAgreementsOfAClientShareItsBudget() throws ContractRevert {
        client.order(new SetYearBudget(client.party, 2027, Amount.of(TEN_HOURS + 5)));
        Hash waiting = prepared(hours("Anna"));
        begin(draft -> {});

        Hash other = approved(hours("Anna"));

        assertReverts(new AboveYearBudget(2027, Amount.of(5)), () -> approve(waiting));
        dispute(other);
        approve(waiting);
    }

    @Test
    void anExhaustedAgreementAcceptsNothingUntilACreditFreesCapacity() throws ContractRevert {
        begin(draft -> draft.maximum = Amount.of(2 * TEN_HOURS));
        Hash all = billed(hours(JANUARY, "Anna", 20));
        LocalDate today = LocalDate.parse("2027-03-10");
        assertThat(agreement(agreement).phase(today)).isEqualTo(AgreementPhase.EXHAUSTED);

        Hash credit = approved(credit(all, WorkItem.rate(0, 1_000)));
        assertReverts(new AboveAgreed(Amount.ZERO), () -> prepared(hours("Bram")));
        accept(credit);

        assertThat(agreement(agreement).phase(today)).isEqualTo(AgreementPhase.RUNNING);
        billed(hours("Bram"));
        assertThat(totals()).isEqualTo(totals(0, 3 * TEN_HOURS, TEN_HOURS, 2 * TEN_HOURS));
        assertThat(budget(client, 2027).spent()).isEqualTo(Amount.of(2 * TEN_HOURS));
    }

    @Test
    void openStatementsAreBoundedSoThatOneCallCanOutdateThemAll() throws ContractRevert {
        begin(draft -> draft.rates = Collections.nCopies(16, Decimal.ONE));
        for (int call = 0; call < WorkStatementStore.MAX_OPEN / WorkRecords.MAX_WORKS; call++) {
            approvedAtLargest(call);
        }
        assertReverts(new TooManyOpen(), () -> prepared(hours("Anna")));

        amend(agreement, draft(), supplier);

        assertThat(totals()).isEqualTo(WorkTotals.NONE);
        prepared(hours("Anna"));
    }

    @Test
    void unbilledStatementsAreBoundedSoThatNothingBlocksAnInvoiceNotEvenAfterTheCutOff() throws ContractRevert {
        begin(draft -> draft.rates = Collections.nCopies(16, Decimal.ONE));
        for (int call = 0; call < WorkStatementStore.MAX_UNBILLED / WorkRecords.MAX_WORKS; call++) {
            client.send(deciding(client.manager, WorkDecision.ACCEPT, approvedAtLargest(call)));
        }
        assertReverts(new TooManyOpen(), () -> prepared(hours("Anna")));
        issue(hours("Anna"));
        prepared(hours("Anna"));
        goTo("2028-06-01");

        issue(hours("Anna"));

        InvoiceId second = new InvoiceId(supplier.party, 2028, 1);
        assertThat(harness.query(new InvoiceOf(second)).orElseThrow().works()).hasSize(WorkRecords.MAX_WORKS);
        assertThat(totals().billed()).isEqualTo(Amount.of(2L * WorkRecords.MAX_WORKS * 1_600));
    }

    /** As many statements as one call takes, each with as many items as it can have. */
    private Hash[] approvedAtLargest(int call) throws ContractRevert {
        WorkItem[] items = IntStream.range(0, 16)
                .mapToObj(rate -> WorkItem.rate(rate, 100))
                .toArray(WorkItem[]::new);
        WorkEntry[] entries = new WorkEntry[WorkRecords.MAX_WORKS];
        for (int i = 0; i < entries.length; i++) {
            entries[i] = entry(JANUARY, "worker " + call + " " + i, items);
        }
        supplier.send(preparing(supplier.teamLead, entries));
        Hash[] ids = Stream.of(entries).map(WorkEntry::id).toArray(Hash[]::new);
        supplier.send(deciding(supplier.manager, WorkDecision.APPROVE, ids));
        return ids;
    }
}
