package org.tallystick.contracts.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceIssued;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceOf;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceRow;
import org.tallystick.contracts.agreement.InvoiceRecords.NothingToBill;
import org.tallystick.contracts.agreement.TermsRecords.EndAgreement;
import org.tallystick.contracts.agreement.TermsRecords.PublishParticulars;
import org.tallystick.contracts.agreement.TermsRecords.Vat;
import org.tallystick.contracts.agreement.TermsRecords.VatCategory;
import org.tallystick.contracts.agreement.WorkRecords.AboveBilled;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.contracts.agreement.WorkRecords.ItemKind;
import org.tallystick.contracts.agreement.WorkRecords.NotBilled;
import org.tallystick.contracts.agreement.WorkRecords.NotYetDue;
import org.tallystick.contracts.agreement.WorkRecords.StatedTwice;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkItem;
import org.tallystick.contracts.agreement.WorkRecords.WrongItems;
import org.tallystick.model.Amount;
import org.tallystick.model.Decimal;
import org.tallystick.model.Hash;

@Tag("slow")
class InvoiceRulesTest extends WorkFixture {
    @Test
    void acceptedWorkBecomesAnInvoiceThatNamesAllWhoSigned() throws ContractRevert {
        Hash anna = accepted(entry(JANUARY, "Anna", WorkItem.rate(0, 750), WorkItem.rate(1, 1_250)));
        accepted(hours("Bram"));

        issue(work(anna).entry());

        InvoiceId id = new InvoiceId(supplier.party, 2027, 1);
        assertThat(harness.events()).containsExactly(new InvoiceIssued(id, client.party));
        InvoiceRow invoice = harness.query(new InvoiceOf(id)).orElseThrow();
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

    @Test
    void nothingIsBilledTwiceOrBeforeItIsAccepted() throws ContractRevert {
        WorkEntry entry = hours("Anna");
        approved(entry);
        assertReverts(new NothingToBill(), () -> issue(entry));

        accept(entry.id());
        issue(entry);

        assertReverts(new NothingToBill(), () -> issue(entry));
    }

    @Test
    void billingAfterThePeriodWaitsForItsEndInTheLedgersTimeZone() throws ContractRevert {
        harness.timeZone(ZoneId.of("Europe/Amsterdam"));
        begin(draft -> draft.billAtOnce = false);
        WorkEntry entry = hours(MARCH, "Anna", 1);
        accepted(entry);
        Instant midnight = Instant.parse("2027-03-31T22:00:00Z");

        assertReverts(new NotYetDue(midnight), () -> issue(entry));
        harness.advanceTo(midnight);
        issue(entry);

        assertThat(invoiceOf(entry.id()).issued()).isEqualTo("2027-04-01");
    }

    @Test
    void theLastPeriodEndsWithTheAgreement() throws ContractRevert {
        begin(draft -> {
            draft.billAtOnce = false;
            draft.firstDay = LocalDate.parse("2027-03-05");
            draft.noticeDays = 0;
        });
        WorkEntry entry = hours(MARCH, "Anna", 1);
        accepted(entry);
        client.order(new EndAgreement(client.party, agreement, LocalDate.parse("2027-03-15")));

        goTo("2027-03-16");
        issue(entry);

        assertThat(invoiceOf(entry.id()).firstDay()).isEqualTo("2027-03-05");
        assertThat(invoiceOf(entry.id()).lastDay()).isEqualTo("2027-03-15");
    }

    @Test
    void aSupplierHasOneSeriesAYearForAllItsInvoicesAndCreditNotes() throws ContractRevert {
        Hash first = billed(hours("Anna"));
        Hash credit = accepted(credit(first, WorkItem.rate(0, 100)));
        begin(draft -> {});
        Hash otherAgreement = billed(hours("Anna"));
        goTo("2028-01-01");
        Hash ofLastYear = billed(hours(YearMonth.of(2027, 12), "Anna", 1));

        List<String> numbers = new ArrayList<>();
        for (Hash work : List.of(first, credit, otherAgreement, ofLastYear)) {
            numbers.add(work(work).invoice().orElseThrow().printed());
        }
        assertThat(numbers).containsExactly("2027-00001", "2027-00002", "2027-00003", "2028-00001");
        assertThat(budget(client, 2028).spent()).isEqualTo(Amount.ZERO);
        assertThat(new InvoiceId(supplier.party, 2027, 123_456).printed()).isEqualTo("2027-123456");
    }

    @Test
    void anInvoiceStaysAsItWasAfterNewParticularsAndACredit() throws ContractRevert {
        Hash work = billed(hours("Anna"));
        InvoiceRow invoice = invoiceOf(work);

        supplier.order(new PublishParticulars(supplier.party, 2, particulars(oin(9), VAT_NUMBER)));
        InvoiceRow note = invoiceOf(accepted(credit(work, WorkItem.rate(0, 200))));

        assertThat(invoiceOf(work)).isEqualTo(invoice);
        assertThat(List.of(invoice.supplierProfile(), note.supplierProfile(), note.clientProfile()))
                .containsExactly(1, 2, 1);
        assertThat(note.credits()).isEqualTo(work(work).invoice());
        assertThat(List.of(note.net(), note.tax())).containsExactly(Amount.of(17_110), Amount.of(3_593));
        assertThat(totals()).isEqualTo(totals(0, TEN_HOURS, 17_110, TEN_HOURS - 17_110));
    }

    @Test
    void creditsNeverPassTheLineAndAddUpToItExactly() throws ContractRevert {
        Hash work = billed(hours(JANUARY, "Anna", 1));
        assertReverts(new AboveBilled(), () -> prepared(credit(work, WorkItem.rate(0, 101))));
        assertReverts(new AboveBilled(), () -> prepared(credit(work, WorkItem.rate(1, 100))));
        assertReverts(new AboveBilled(), () -> prepared(credit(work, WorkItem.milestone(0))));
        assertReverts(new WrongItems(), () -> prepared(credit(work, WorkItem.rate(0, -100))));

        Hash first = approved(credit(work, WorkItem.rate(0, 50)));
        assertReverts(new StatedTwice(), () -> prepared(credit(work, WorkItem.rate(0, 100))));
        accept(first);
        assertReverts(new AboveBilled(), () -> prepared(credit(work, WorkItem.rate(0, 51))));
        Hash second = accepted(credit(work, WorkItem.rate(0, 50)));

        assertThat(List.of(work(first).amount(), work(second).amount()))
                .containsExactly(Amount.of(4_278), Amount.of(4_277));
        assertThat(totals()).isEqualTo(totals(0, 8_555, 8_555, 0));
        assertReverts(new AboveBilled(), () -> prepared(credit(work, WorkItem.rate(0, 1))));
    }

    @Test
    void aCreditNamesABilledStatementOfItsOwnAgreement() throws ContractRevert {
        Hash work = accepted(hours("Anna"));
        assertReverts(new NotBilled(), () -> prepared(credit(work, WorkItem.rate(0, 100))));
        issue(work(work).entry());
        Hash credit = accepted(credit(work, WorkItem.rate(0, 100)));
        assertReverts(new NotBilled(), () -> prepared(credit(credit, WorkItem.rate(0, 100))));

        begin(draft -> {});
        List<WorkItem> items = List.of(WorkItem.rate(0, 100));
        WorkEntry elsewhere =
                new WorkEntry(agreement, 1, JANUARY, work, items, work, work, Optional.of(work), List.of());
        assertReverts(new NotBilled(), () -> prepared(elsewhere));
    }

    @Test
    void aCreditHasThePriceAndVatOfItsInvoiceAlsoAfterAnAmendmentAndTheCutOff() throws ContractRevert {
        Hash work = billed(hours("Anna"));
        DraftTerms next = draft().with(draft -> {
            draft.rates = List.of(Decimal.ONE);
            draft.vat = new Vat(VatCategory.O, Decimal.ZERO);
        });
        amend(agreement, next, supplier);
        goTo("2030-01-01");

        InvoiceRow note = invoiceOf(accepted(credit(work, WorkItem.rate(0, 1_000))));

        assertThat(note.gross()).isEqualTo(invoiceOf(work).gross());
        assertThat(budget(client, 2027).spent()).isEqualTo(Amount.ZERO);
    }

    @Test
    void aMistakeAfterAcceptanceIsWhollyCreditedAndStatedAgain() throws ContractRevert {
        Hash wrong = billed(entry(JANUARY, "", WorkItem.milestone(0)));
        accepted(credit(wrong, new WorkItem(ItemKind.MILESTONE, 0, 40)));
        assertReverts(new StatedTwice(), () -> prepared(entry(MARCH, "", WorkItem.milestone(0))));

        accepted(credit(wrong, new WorkItem(ItemKind.MILESTONE, 0, 60)));

        assertThat(work(billed(entry(MARCH, "", WorkItem.milestone(0)))).corrects())
                .contains(wrong);
        assertThat(totals()).isEqualTo(totals(0, 200_000, 100_000, 100_000));
    }
}
