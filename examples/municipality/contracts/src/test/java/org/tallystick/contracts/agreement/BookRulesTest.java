package org.tallystick.contracts.agreement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.tallystick.contracts.agreement.InvoiceRecords.PostingKind.ACCRUAL;
import static org.tallystick.contracts.agreement.InvoiceRecords.PostingKind.INVOICE;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contracts.agreement.InvoiceRecords.AccrueYear;
import org.tallystick.contracts.agreement.InvoiceRecords.BookPosting;
import org.tallystick.contracts.agreement.InvoiceRecords.BookProgress;
import org.tallystick.contracts.agreement.InvoiceRecords.BooksOf;
import org.tallystick.contracts.agreement.InvoiceRecords.NoteBooked;
import org.tallystick.contracts.agreement.InvoiceRecords.NoteDelivery;
import org.tallystick.contracts.agreement.TermsRecords.NotAParty;
import org.tallystick.contracts.agreement.TermsRecords.OutOfDate;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.contracts.agreement.WorkRecords.NotYetDue;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.model.Hash;

@Tag("slow")
class BookRulesTest extends BooksFixture {
    private static final YearMonth DECEMBER = YearMonth.of(2027, 12);

    @Test
    void eachSideGetsAnEntryForEachDocument() throws ContractRevert {
        InvoiceId invoice = invoice();
        InvoiceId credit = creditNote(invoice, 1);
        assertThat(postings(supplier)).map(BookPosting::cents).containsExactly(gross(invoice), -gross(credit));
        assertThat(postings(client)).map(BookPosting::cents).containsExactly(-gross(invoice), gross(credit));
        assertThat(postings(third)).isEmpty();
    }

    @Test
    void aSideSpeaksOnlyForItself() throws ContractRevert {
        InvoiceId invoice = invoice();
        client.send(new NoteBooked(client.party, List.of(invoice, invoice)));
        assertThat(dues(invoice).clientWord().booked()).isTrue();
        assertThat(dues(invoice).supplierWord().booked()).isFalse();
        assertNeedsRole(Agreement.CLERK, () -> client.send(new NoteBooked(supplier.party, List.of(invoice))));
        assertNeedsRole(Agreement.CLERK, () -> client.send(new NoteDelivery(supplier.party, 1, false)));
        assertReverts(new NotAParty(), () -> third.send(new NoteBooked(third.party, List.of(invoice))));
    }

    @Test
    void aNoteOfDeliveryNeverMovesBackOrAhead() throws ContractRevert {
        creditNote(invoice(), 1);
        assertReverts(new OutOfDate(), () -> client.send(new NoteDelivery(client.party, 3, false)));
        for (int repeat = 0; repeat < 2; repeat++) {
            client.send(new NoteDelivery(client.party, 1, true));
            client.send(new NoteDelivery(client.party, 2, false));
        }
        assertThat(harness.query(new BooksOf(client.party))).isEqualTo(new BookProgress(2, 2, 1));
        client.send(new NoteDelivery(client.party, 1, false));
        assertThat(harness.query(new BooksOf(client.party))).isEqualTo(new BookProgress(2, 2, 0));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theAccrualIsTheSameWhetherItsCallOrALateInvoiceComesFirst(boolean isCalledFirst) throws ContractRevert {
        begin(draft -> draft.lastDay = LocalDate.of(2028, 6, 30));
        goTo(terms.terms().cutOff(2027).toString());
        billed(hours(DECEMBER, "in time", 10));
        WorkEntry late = hours(DECEMBER, "late", 10);
        approved(late);
        approved(hours(DECEMBER, "unanswered", 10));
        dispute(approved(hours(DECEMBER, "disputed", 10)));
        approved(hours(YearMonth.of(2028, 1), "next year", 10));
        AccrueYear accrue = new AccrueYear(agreement, 2027);
        assertThat(reasonOf(() -> harness.call(thirdParty, accrue))).isInstanceOf(NotYetDue.class);

        goTo(terms.terms().cutOff(2027).plusDays(1).toString());
        if (isCalledFirst) {
            harness.call(thirdParty, accrue);
        }
        accept(late.id());
        issue(late);
        harness.call(thirdParty, accrue);

        long gross = invoiceOf(late.id()).gross().units();
        assertThat(postings(supplier))
                .map(BookPosting::kind, BookPosting::cents, BookPosting::year)
                .containsExactly(
                        tuple(INVOICE, gross, 2027), tuple(ACCRUAL, 2 * TEN_HOURS, 2027), tuple(INVOICE, gross, 2028));
        assertThat(postings(client).get(1).cents()).isEqualTo(-2 * TEN_HOURS);
    }

    @Test
    void anAccrualSumsMoreThanOnePage() throws ContractRevert {
        WorkEntry[] entries = new WorkEntry[40];
        for (int list = 0; list < 5; list++) {
            for (int i = 0; i < entries.length; i++) {
                entries[i] = hours(JANUARY, "worker " + nextNumber(), 1);
            }
            supplier.send(preparing(supplier.teamLead, entries));
            Hash[] ids = Stream.of(entries).map(WorkEntry::id).toArray(Hash[]::new);
            supplier.send(deciding(supplier.manager, WorkRecords.WorkDecision.APPROVE, ids));
        }
        goTo("2028-12-01");
        harness.call(thirdParty, new AccrueYear(agreement, 2027));
        assertThat(postings(supplier)).map(BookPosting::cents).containsExactly(20 * TEN_HOURS);
    }
}
