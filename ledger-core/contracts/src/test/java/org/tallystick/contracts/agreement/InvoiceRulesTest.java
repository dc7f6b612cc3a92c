package org.tallystick.contracts.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceIssued;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceOf;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceRow;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.contracts.agreement.WorkRecords.WorkItem;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

class InvoiceRulesTest extends WorkBench {
    @Test
    void acceptedWorkBecomesAnInvoiceThatNamesAllWhoSigned() throws ContractRevert {
        Hash anna = accepted(entry(JANUARY, "Anna", WorkItem.rate(0, 750), WorkItem.rate(1, 1_250)));
        accepted(hours("Bram"));

        issue(work(anna).entry());

        InvoiceId id = new InvoiceId(supplier.party, 2027, 1);
        assertThat(bench.events()).containsExactly(new InvoiceIssued(id, client.party));
        InvoiceRow invoice = bench.query(new InvoiceOf(id)).orElseThrow();
        assertThat(invoice.net()).isEqualTo(Amount.of(64_163 + 288 + TEN_HOURS));
        assertThat(invoice.tax()).isEqualTo(Amount.of(31_500));
        assertThat(invoice.gross()).isEqualTo(Amount.of(181_501));
        assertThat(invoice.hash()).isEqualTo(terms.terms().hash());
        assertThat(List.of(invoice.firstDay(), invoice.lastDay(), invoice.issued(), invoice.payBy()))
                .hasToString("[2027-01-01, 2027-01-31, 2027-03-10, 2027-04-09]");
        assertThat(invoice.works()).hasSize(2).allSatisfy(line -> {
            assertThat(line.trail().preparer().key()).isEqualTo(supplier.teamLead);
            assertThat(line.trail().approver().orElseThrow().key()).isEqualTo(supplier.manager);
            assertThat(line.trail().decider().orElseThrow().key()).isEqualTo(client.manager);
        });
        assertThat(totals()).isEqualTo(totals(0, 150_001, 0, 150_001));
        assertThat(id.printed()).isEqualTo("2027-00001");
    }
}
