package org.tallystick.contracts.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contracts.agreement.InvoiceRecords.BilledWork;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceOf;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceRow;
import org.tallystick.contracts.agreement.TermsRecords.AgreementOf;
import org.tallystick.contracts.agreement.TermsRecords.AgreementRow;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.BudgetYear;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.YearBudget;
import org.tallystick.contracts.agreement.TermsRecords.YearBudgetOf;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.contracts.agreement.WorkRecords.WorkOf;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.testkit.ContractTestHarness;

/** Compares the contract with the second books of {@link AgreementSimulation}. */
record AgreementModelAudit(ContractTestHarness harness, AgreementModel books) {
    /** After every move: the totals are the same, and within each maximum and budget. */
    void checkTotals() throws ContractRevert {
        for (DealModel deal : books.deals.values()) {
            AgreementRow row = harness.query(new AgreementOf(deal.id)).orElseThrow();
            assertThat(row.version()).isEqualTo(deal.versions.size());
            if (!deal.versions.isEmpty()) {
                checkTotals(deal, row);
            }
        }
        for (Map.Entry<BudgetYear, Long> budget : books.budgets.entrySet()) {
            BudgetYear year = budget.getKey();
            List<WorkStatementModel> works = books.works.values().stream()
                    .filter(work -> year.equals(new BudgetYear(
                            work.terms.client(), work.entry.period().getYear())))
                    .toList();
            long reserved = sum(works, WorkStatementModel::reserved);
            long spent = sum(works, WorkStatementModel::spent);
            assertThat(harness.query(new YearBudgetOf(year.party(), year.year())))
                    .contains(new YearBudget(Amount.of(budget.getValue()), Amount.of(reserved), Amount.of(spent)));
            assertThat(reserved + spent).isLessThanOrEqualTo(budget.getValue());
        }
    }

    private void checkTotals(DealModel deal, AgreementRow row) {
        List<WorkStatementModel> works = books.worksOf(deal.id).toList();
        long reserved = sum(works, WorkStatementModel::reserved);
        long accepted = sum(works, work -> work.isAccepted() ? work.cents : 0);
        long credited = sum(works, work -> work.creditedCents);
        long waiting = sum(works, work -> work.state == WorkState.ACCEPTED ? work.cents : 0);
        assertThat(row.totals())
                .isEqualTo(WorkFixture.totals(reserved, accepted, credited, accepted - credited - waiting));
        assertThat(reserved + accepted - credited)
                .isLessThanOrEqualTo(deal.terms().maximum().units());
        assertThat(row.lastDay()).isEqualTo(deal.lastDay());
    }

    /**
     * Once all is billed: counting each series from 1 finds every accepted statement on exactly one invoice, so no number is
     * missing; and invoices less credit notes are what was accepted less what was credited.
     *
     * @return the number of invoices and credit notes
     */
    int checkInvoices(List<Party> suppliers, int lastYear) throws ContractRevert {
        List<InvoiceRow> invoices = new ArrayList<>();
        for (Party supplier : suppliers) {
            for (int year = 2027; year <= lastYear; year++) {
                invoices.addAll(series(supplier, year));
            }
        }
        List<Hash> billed = new ArrayList<>();
        for (Map.Entry<Hash, WorkStatementModel> work : books.works.entrySet()) {
            WorkState state = work.getValue().state;
            assertThat(harness.query(new WorkOf(work.getKey())).orElseThrow().state())
                    .isEqualTo(state)
                    .isNotEqualTo(WorkState.ACCEPTED);
            if (state == WorkState.BILLED) {
                billed.add(work.getKey());
            }
        }
        assertThat(invoices.stream()
                        .flatMap(invoice -> invoice.works().stream())
                        .map(BilledWork::work))
                .containsExactlyInAnyOrderElementsOf(billed);
        for (Hash id : books.deals.keySet()) {
            long net = invoices.stream()
                    .filter(invoice -> invoice.agreement().equals(id))
                    .mapToLong(invoice -> invoice.net().units() * (invoice.isCreditNote() ? -1 : 1))
                    .sum();
            assertThat(net).isEqualTo(sum(books.worksOf(id).toList(), WorkStatementModel::spent));
        }
        return invoices.size();
    }

    private List<InvoiceRow> series(Party supplier, int year) throws ContractRevert {
        List<InvoiceRow> series = new ArrayList<>();
        while (true) {
            Optional<InvoiceRow> next = harness.query(new InvoiceOf(new InvoiceId(supplier, year, series.size() + 1)));
            if (next.isEmpty()) {
                return series;
            }
            checkSums(supplier, next.get());
            series.add(next.get());
        }
    }

    private void checkSums(Party supplier, InvoiceRow invoice) {
        List<WorkStatementModel> works = invoice.works().stream()
                .map(line -> books.works.get(line.work()))
                .toList();
        AgreementTerms terms = works.get(0).terms;
        long net = sum(works, work -> work.cents);
        long tax = WorkStatementModel.part(net, terms.vat().percent().toBigDecimal());
        assertThat(List.of(invoice.net(), invoice.tax(), invoice.gross()))
                .containsExactly(Amount.of(net), Amount.of(tax), Amount.of(net + tax));
        assertThat(List.of(invoice.client(), supplier)).containsExactly(terms.client(), terms.supplier());
        assertThat(works)
                .allMatch(work -> work.terms.equals(terms) && work.lowers.isPresent() == invoice.isCreditNote());
    }

    private static long sum(List<WorkStatementModel> works, ToLongFunction<WorkStatementModel> cents) {
        return works.stream().mapToLong(cents).sum();
    }
}
