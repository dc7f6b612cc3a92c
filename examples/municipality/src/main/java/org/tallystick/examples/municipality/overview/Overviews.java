package org.tallystick.examples.municipality.overview;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.application.Orders.Content;
import org.tallystick.application.PendingTask;
import org.tallystick.application.Request;
import org.tallystick.contract.Call;
import org.tallystick.contracts.agreement.InvoiceRecords.BookProgress;
import org.tallystick.contracts.agreement.InvoiceRecords.BooksOf;
import org.tallystick.contracts.agreement.TermsRecords.AgreementOf;
import org.tallystick.contracts.agreement.TermsRecords.ProposeTerms;
import org.tallystick.contracts.agreement.TermsRecords.PublishParticulars;
import org.tallystick.contracts.agreement.TermsRecords.SignTerms;
import org.tallystick.contracts.agreement.TermsRecords.TermsState;
import org.tallystick.contracts.agreement.TermsRecords.YearBudgetOf;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.agreements.Agreements;
import org.tallystick.examples.municipality.books.BooksBacklog;
import org.tallystick.examples.municipality.care.ContestedBills;
import org.tallystick.examples.municipality.invoices.PartyAgreements.PartyAgreement;
import org.tallystick.examples.municipality.overview.OverviewOperations.ChoreKind;
import org.tallystick.examples.municipality.overview.OverviewOperations.NextStep;
import org.tallystick.examples.municipality.overview.OverviewOperations.Overview;
import org.tallystick.examples.municipality.overview.OverviewOperations.StartingStep;
import org.tallystick.examples.municipality.overview.OverviewOperations.WaitingChore;
import org.tallystick.examples.municipality.statements.WaitingWork;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/**
 * Builds the overview. Its cost grows with the number of agreements and open work statements; only the SQL cost grows with all
 * work statements.
 */
record Overviews(Organisation organisation, Agreements agreements) {
    Overview of(Request request, Optional<Integer> chosen) {
        Viewer viewer = Viewer.of(organisation, request.caller());
        LocalDate today = organisation.today();
        Portfolio portfolio = Portfolio.read(organisation, agreements, viewer.party());
        List<Integer> years = portfolio.years(today);
        int year = chosen.filter(years::contains).orElse(today.getYear());
        BookProgress books = organisation.kit().query(new BooksOf(viewer.party()));
        List<Content> orders = viewer.isBudgetHolder() ? PendingOfficeTasks.openOrders(organisation) : List.of();
        return new Overview(
                today,
                year,
                years,
                organisation.kit().query(new YearBudgetOf(viewer.party(), year)),
                portfolio.figures(today, year),
                waitingTasks(request.caller(), viewer, portfolio, orders),
                viewer.keepsBooks() ? (int) (books.last() - books.handled()) : 0,
                nextStep(viewer, portfolio, orders));
    }

    /** One task for each kind, for the work queue, which has the approvals itself. The overview links to each item. */
    List<PendingTask> pendingTasks(AccountId key) {
        Viewer viewer = Viewer.of(organisation, key);
        Portfolio portfolio = Portfolio.read(organisation, agreements, viewer.party());
        List<Content> orders = viewer.isBudgetHolder() ? PendingOfficeTasks.openOrders(organisation) : List.of();
        Map<ChoreKind, Integer> counts = new EnumMap<>(ChoreKind.class);
        waitingTasks(key, viewer, portfolio, orders)
                .forEach(task -> counts.merge(task.kind(), task.count(), Integer::sum));
        counts.remove(ChoreKind.APPROVE_ORDER);
        return counts.entrySet().stream()
                .flatMap(kind ->
                        PendingTask.ofCount(kind.getKey().name(), "contracts/", kind.getValue(), Optional.empty())
                                .stream())
                .toList();
    }

    private List<WaitingChore> waitingTasks(AccountId key, Viewer viewer, Portfolio portfolio, List<Content> orders) {
        return Stream.of(
                        new PendingWorkTasks(portfolio, organisation.today()).of(new WaitingWork(organisation).of(key)),
                        new PendingOfficeTasks(organisation, agreements, viewer, portfolio).all(orders),
                        contestedCare(viewer, portfolio),
                        viewer.keepsBooks()
                                ? tasksOf(organisation.kit().query(new BooksOf(viewer.party())))
                                : List.<WaitingChore>of())
                .flatMap(List::stream)
                .sorted(Comparator.comparing(WaitingChore::kind)
                        .thenComparing(task -> task.day().orElse(LocalDate.MAX))
                        .thenComparing(WaitingChore::title)
                        .thenComparing(
                                task -> task.period().map(YearMonth::toString).orElse("")))
                .toList();
    }

    private List<WaitingChore> contestedCare(Viewer viewer, Portfolio portfolio) {
        Map<Hash, String> titles = portfolio.agreements().stream()
                .filter(agreement -> agreement.terms().minCases() > 0)
                .collect(Collectors.toMap(PartyAgreement::id, PartyAgreement::title));
        if (titles.isEmpty() || !(viewer.isBudgetHolder() || viewer.isManager())) {
            return List.of();
        }
        return new ContestedBills(organisation.kit())
                .uncreditedWork().stream()
                        .map(work -> new WaitingChore(
                                ChoreKind.CONTESTED_CARE,
                                Optional.of(work.entry().agreement()),
                                titles.getOrDefault(work.entry().agreement(), ""),
                                Optional.of(work.entry().period()),
                                1,
                                work.amount().units(),
                                Optional.empty()))
                        .toList();
    }

    private List<WaitingChore> tasksOf(BookProgress books) {
        BooksBacklog backlog = BooksBacklog.of(organisation);
        return Stream.of(
                        WaitingChore.of(ChoreKind.REFUSED_ENTRIES, (int) books.aside(), 0),
                        WaitingChore.of(ChoreKind.FETCH_TRANSFERS, backlog.transfers(), backlog.cents()),
                        WaitingChore.of(ChoreKind.CLEAR_DISCREPANCIES, backlog.discrepancies(), 0))
                .filter(task -> task.count() > 0)
                .toList();
    }

    private Optional<NextStep> nextStep(Viewer viewer, Portfolio portfolio, List<Content> orders) {
        if (!portfolio.invoices().isEmpty()) {
            return Optional.empty();
        } else if (!portfolio.work().isEmpty()) {
            return Optional.of(new NextStep(StartingStep.ACCEPT, false, Optional.empty()));
        } else if (!portfolio.agreements().isEmpty()) {
            boolean supplies = portfolio.agreements().stream().anyMatch(agreement -> !agreement.isClient());
            return Optional.of(new NextStep(StartingStep.STATE, supplies, Optional.empty()));
        } else if (agreements.idsOf(viewer.party()).stream().anyMatch(this::isProposed)) {
            return Optional.of(new NextStep(StartingStep.SIGN, false, orderWith(SignTerms.class, orders)));
        }
        boolean isPublished = agreements.directory().versionOf(viewer.party()) > 0;
        StartingStep step = isPublished ? StartingStep.PROPOSE : StartingStep.PARTICULARS;
        Optional<Hash> order = orderWith(isPublished ? ProposeTerms.class : PublishParticulars.class, orders);
        return Optional.of(new NextStep(step, viewer.isBudgetHolder(), order));
    }

    private static Optional<Hash> orderWith(Class<? extends Call<?>> call, List<Content> orders) {
        return orders.stream()
                .filter(order -> !order.calls(call).isEmpty())
                .map(order -> order.summary().order())
                .findFirst();
    }

    private boolean isProposed(Hash agreement) {
        return organisation
                        .kit()
                        .query(new AgreementOf(agreement))
                        .orElseThrow()
                        .state()
                != TermsState.DECLINED;
    }
}
