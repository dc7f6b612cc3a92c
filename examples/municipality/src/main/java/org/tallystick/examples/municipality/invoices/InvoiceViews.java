package org.tallystick.examples.municipality.invoices;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.contracts.agreement.InvoiceRecords.BilledWork;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceRow;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.TermsId;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.contracts.agreement.WorkRecords.WorkTrail;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.agreements.Agreements;
import org.tallystick.examples.municipality.invoices.InvoiceBook.InvoiceEntry;
import org.tallystick.examples.municipality.invoices.InvoiceBook.InvoiceStanding;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.InvoiceList;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.InvoiceProgress;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.InvoiceView;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.ListInvoices;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.ListedInvoice;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.WorkAcceptance;

/** Builds the UI views of a party's invoices. Thread-safe; methods block. */
record InvoiceViews(Organisation organisation, Invoices invoices) {
    InvoiceList list(Party party, ListInvoices query) {
        List<InvoiceStanding> all = new InvoiceBook(organisation).of(party);
        List<Integer> years = all.stream()
                .map(each -> each.entry().id().year())
                .distinct()
                .sorted()
                .toList();
        int latest = years.isEmpty() ? organisation.today().getYear() : years.get(years.size() - 1);
        int year = query.year().orElse(latest);
        boolean isFiltered = query.onlyOverdue() || query.agreement().isPresent();

        Map<TermsId, String> titles = new HashMap<>();
        Map<Party, String> names = new HashMap<>();
        List<ListedInvoice> listed = all.stream()
                .filter(each -> isFiltered || each.entry().id().year() == year)
                .filter(each -> !query.onlyOverdue() || each.progress() == InvoiceProgress.OVERDUE)
                .filter(each -> query.agreement()
                        .map(each.entry().terms().agreement()::equals)
                        .orElse(true))
                .map(each -> listed(party, each, titles, names))
                .toList();
        return new InvoiceList(year, years, listed);
    }

    private ListedInvoice listed(
            Party party, InvoiceStanding standing, Map<TermsId, String> titles, Map<Party, String> names) {
        Agreements agreements = invoices.agreements();
        InvoiceEntry entry = standing.entry();
        boolean isSent = entry.id().supplier().equals(party);
        return new ListedInvoice(
                entry.id(),
                entry.credits().isPresent(),
                isSent,
                entry.terms().agreement(),
                titles.computeIfAbsent(
                        entry.terms(),
                        id -> agreements.titleOf(id.agreement(), id.version()).orElse("")),
                names.computeIfAbsent(isSent ? entry.client() : entry.id().supplier(), agreements.directory()::nameOf),
                entry.dates().issued(),
                entry.dates().first(),
                entry.dates().last(),
                entry.net(),
                entry.gross(),
                entry.paid(),
                standing.progress());
    }

    InvoiceView show(Party party, InvoiceId id) {
        InvoiceRow row = invoices.getFor(party, id);
        List<InvoiceStanding> all = new InvoiceBook(organisation).of(party);
        return new InvoiceView(
                invoices.document(id),
                row.agreement(),
                row.period(),
                all.stream()
                        .filter(each -> each.entry().id().equals(id))
                        .map(InvoiceStanding::progress)
                        .findFirst()
                        .orElseThrow(),
                row.credits(),
                all.stream()
                        .map(InvoiceStanding::entry)
                        .filter(entry -> entry.credits().equals(Optional.of(id)))
                        .map(InvoiceEntry::id)
                        .toList(),
                row.works().stream().map(InvoiceViews::acceptance).toList());
    }

    private static WorkAcceptance acceptance(BilledWork work) {
        WorkTrail trail = work.trail();
        return new WorkAcceptance(
                work.work(),
                work.priced().stream().mapToLong(item -> item.amount().units()).sum(),
                trail.approver().orElseThrow().at(),
                trail.decided().orElseThrow(),
                trail.decider().isPresent() ? Optional.empty() : trail.noticed());
    }
}
