package org.tallystick.examples.municipality.books;

import java.time.YearMonth;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Request;
import org.tallystick.contracts.agreement.InvoiceRecords.SettleInvoices;
import org.tallystick.contracts.agreement.InvoiceRecords.SettlementPlan;
import org.tallystick.contracts.agreement.InvoiceRecords.SettlementRow;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.TermsState;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.books.OwnBooks.Due;
import org.tallystick.examples.municipality.books.OwnBooks.Settled;
import org.tallystick.examples.municipality.books.SettlementOperations.BalanceSheet;
import org.tallystick.examples.municipality.books.SettlementOperations.OpenDiscrepancy;
import org.tallystick.examples.municipality.books.SettlementOperations.OpenItem;
import org.tallystick.examples.municipality.books.SettlementOperations.PartyBalance;
import org.tallystick.examples.municipality.books.SettlementOperations.SettlementDetails;
import org.tallystick.examples.municipality.books.SettlementOperations.SettlementStage;
import org.tallystick.examples.municipality.books.SettlementOperations.SettlementView;

/** Builds the UI views of debts and settlements. */
record SettlementViews(OwnBooks books) {
    private static final int NEWEST = 100;

    BalanceSheet sheet(Optional<YearMonth> until, List<SettleInvoices> prepared, Request reader) {
        SettlementPlans all = SettlementPlans.of(books);
        SettlementPlans plans = all.until(until);
        Party own = books.party();
        List<PartyBalance> parties = plans.counterparties().stream()
                .map(other -> new PartyBalance(
                        other.name(),
                        books.directory().nameOf(other),
                        plans.with(other).stream().map(this::itemOf).toList(),
                        plans.payment(other).map(this::centsOf),
                        plans.netting(other).map(this::centsOf),
                        prepared.stream()
                                .anyMatch(call -> call.plan().otherThan(own).equals(other))))
                .toList();
        Map<Long, Settled> listed = new TreeMap<>(Comparator.reverseOrder());
        Stream.concat(books.newestSettlements(NEWEST).stream(), books.unfinished().stream())
                .forEach(settled -> listed.put(settled.number(), settled));
        List<OpenDiscrepancy> discrepancies = Discrepancy.open(books.organisation()).stream()
                .map(version -> new OpenDiscrepancy(version.id(), version.value()))
                .toList();
        List<YearMonth> periods = all.unsettled().stream()
                .map(due -> due.row().period())
                .distinct()
                .sorted()
                .toList();
        return new BalanceSheet(
                parties, periods, listed.values().stream().map(this::viewOf).toList(), discrepancies, mayOrder(reader));
    }

    SettlementDetails details(long number, Request reader) {
        Settled settled = books.getSettlement(number);
        SettlementPlan plan = settled.plan();
        Party other = plan.otherThan(books.party());
        TransferFiles files = new TransferFiles(books);
        return new SettlementDetails(
                viewOf(settled),
                books.accountOf(plan.payee(), plan.profile()),
                settled.row().reportedBy(books.party()).units(),
                other.isOutside()
                        ? Optional.empty()
                        : Optional.of(settled.row().reportedBy(other).units()),
                files.handoutOf(settled.row().order())
                        .filter(found -> files.isHandedOut(settled))
                        .map(Version::at),
                duesOf(plan).stream().map(this::itemOf).toList(),
                mayOrder(reader));
    }

    private boolean mayOrder(Request reader) {
        return books.kit().hasRole(reader.caller(), Organisation.BUDGET_HOLDER);
    }

    private SettlementView viewOf(Settled settled) {
        return new SettlementView(
                settled.number(),
                books.references().ofSettlement(settled),
                settled.plan().netting(),
                books.directory().nameOf(settled.plan().otherThan(books.party())),
                centsOf(settled.plan()),
                settled.row().at(),
                stageOf(settled));
    }

    SettlementStage stageOf(Settled settled) {
        SettlementRow row = settled.row();
        if (row.state() == TermsState.DECLINED) {
            return SettlementStage.DECLINED;
        } else if (row.state() == TermsState.PROPOSED) {
            SettlementStage waiting =
                    row.by().equals(books.party()) ? SettlementStage.PROPOSED : SettlementStage.TO_SIGN;
            return isPossible(row.plan()) ? waiting : SettlementStage.OVERTAKEN;
        } else if (row.reportedBy(books.party()).equals(row.plan().amount())) {
            return SettlementStage.PAID;
        } else if (row.plan().payee().equals(books.party())) {
            return SettlementStage.AWAITED;
        }
        TransferFiles files = new TransferFiles(books);
        if (files.isHandedOut(settled)) {
            return SettlementStage.SENT;
        }
        return files.mayBeSent(settled) && files.handoutOf(row.order()).isEmpty()
                ? SettlementStage.TO_FETCH
                : SettlementStage.HELD;
    }

    /** Whether the contract would currently accept the plan. */
    boolean isPossible(SettlementPlan plan) {
        Set<InvoiceId> listed = Set.copyOf(plan.invoices());
        List<Due> dues = duesOf(plan);
        return books.directory().versionOf(plan.payee()) == plan.profile()
                && dues.size() == listed.size()
                && dues.stream()
                        .allMatch(due -> due.row().isOpenFor(plan.payer())
                                && (!plan.netting() || due.row().isOpenFor(plan.payee())))
                && books.unsettledCredits().stream()
                        .noneMatch(due -> !listed.contains(due.id())
                                && listed.contains(due.row().credits().orElseThrow())
                                && due.row().isOwedCredit());
    }

    private List<Due> duesOf(SettlementPlan plan) {
        return plan.invoices().stream().flatMap(id -> books.due(id).stream()).toList();
    }

    private OpenItem itemOf(Due due) {
        Party own = books.party();
        return new OpenItem(
                due.id(),
                BookReferences.of(due.id()),
                BookEntries.kindOf(due, own),
                due.row().payBy(),
                due.row().centsFor(own),
                due.row().reportedBy(own).paid().units(),
                due.row().reportedBy(due.otherThan(own)).paid().units());
    }

    private long centsOf(SettlementPlan plan) {
        return plan.payer().equals(books.party())
                ? -plan.amount().units()
                : plan.amount().units();
    }
}
