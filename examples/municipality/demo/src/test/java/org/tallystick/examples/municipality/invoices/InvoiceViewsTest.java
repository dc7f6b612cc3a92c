package org.tallystick.examples.municipality.invoices;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.contracts.agreement.InvoiceRecords.NoteBooked;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkItem;
import org.tallystick.examples.municipality.HarnessOrganisation;
import org.tallystick.examples.municipality.HarnessRegion;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.InvoiceProgress;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.InvoiceView;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.ListInvoices;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.ListedInvoice;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.ShowInvoice;
import org.tallystick.model.Hash;

class InvoiceViewsTest {
    private static final long GROSS = 121_000;
    private static final LocalDate DUE = LocalDate.of(2027, 3, 31);

    private final HarnessRegion region = new HarnessRegion();
    private final HarnessDeal deal = HarnessDeal.signed(region, HarnessDeal.terms(region));
    private final WorkEntry work = deal.hours(2, 10);
    private final InvoiceId invoice = deal.billed(work);

    private List<ListedInvoice> list(
            HarnessOrganisation side, Optional<Integer> year, Optional<Hash> agreement, boolean overdue) {
        return side.call(side.teamLead(), new ListInvoices(year, agreement, overdue))
                .invoices();
    }

    private InvoiceView show(HarnessOrganisation side, InvoiceId id) {
        return side.call(side.teamLead(), new ShowInvoice(id));
    }

    /** As the client and as the supplier see it. */
    private List<InvoiceProgress> progress() {
        return Stream.of(deal.client(), deal.supplier())
                .map(side -> show(side, invoice).progress())
                .toList();
    }

    @Test
    void aCreditNoteIsListedBelowZeroAndLinkedBothWays() {
        InvoiceId note = deal.billed(deal.creditOn(work, WorkItem.rate(0, 100)));

        assertThat(list(deal.client(), Optional.empty(), Optional.empty(), false))
                .extracting(ListedInvoice::id, ListedInvoice::gross, ListedInvoice::isSent, ListedInvoice::counterpart)
                .containsExactly(
                        tuple(note, -12_100L, false, "Gemeente rivierstad"),
                        tuple(invoice, GROSS, false, "Gemeente rivierstad"));
        assertThat(show(deal.supplier(), invoice).creditNotes()).containsExactly(note);
        assertThat(show(deal.supplier(), note).credits()).contains(invoice);
    }

    @Test
    void theListHasOneYearUnlessItIsFiltered() {
        region.advanceTo(LocalDate.of(2028, 1, 1));
        InvoiceId next = deal.billed(deal.hours(12, 1));
        HarnessOrganisation side = deal.supplier();

        assertThat(list(side, Optional.empty(), Optional.empty(), false))
                .extracting(ListedInvoice::id)
                .containsExactly(next);
        assertThat(list(side, Optional.of(2027), Optional.empty(), false))
                .extracting(ListedInvoice::id)
                .containsExactly(invoice);
        assertThat(list(side, Optional.empty(), Optional.empty(), true))
                .extracting(ListedInvoice::id)
                .containsExactly(invoice);
        assertThat(list(side, Optional.empty(), Optional.of(deal.id()), false)).hasSize(2);
        assertThat(list(side, Optional.empty(), Optional.of(Hash.ZERO), false)).isEmpty();
    }

    @Test
    void aClientsWordThatItHasPaidDoesNotSatisfyTheSupplier() {
        deal.client().clerk().call(new NoteBooked(deal.client().organisation().party(), List.of(invoice)));
        region.advanceTo(DUE);
        assertThat(progress()).containsExactly(InvoiceProgress.BOOKED, InvoiceProgress.ISSUED);

        deal.notePayment(deal.client(), invoice, GROSS);
        assertThat(progress()).containsExactly(InvoiceProgress.PAID, InvoiceProgress.UNDERWAY);

        region.advanceTo(DUE.plusDays(1));
        assertThat(progress()).containsExactly(InvoiceProgress.PAID, InvoiceProgress.OVERDUE);
    }

    @Test
    void theSuppliersWordThatItWasPaidCountsForBoth() {
        region.advanceTo(DUE.plusDays(1));
        deal.notePayment(deal.supplier(), invoice, GROSS - 1);
        assertThat(progress()).containsOnly(InvoiceProgress.OVERDUE);

        deal.notePayment(deal.supplier(), invoice, 1);
        assertThat(progress()).containsOnly(InvoiceProgress.PAID);
    }

    @Test
    void anInvoiceThatIsWhollyCreditedIsNeverOverdue() {
        deal.billed(deal.creditOn(work, WorkItem.rate(0, 1_000)));
        region.advanceTo(DUE.plusMonths(2));

        assertThat(list(deal.client(), Optional.empty(), Optional.empty(), true))
                .isEmpty();
    }
}
