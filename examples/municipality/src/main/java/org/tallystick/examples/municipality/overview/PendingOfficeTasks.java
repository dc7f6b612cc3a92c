package org.tallystick.examples.municipality.overview;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.application.Kit;
import org.tallystick.application.Orders.Content;
import org.tallystick.application.Orders.Standing;
import org.tallystick.contract.Call;
import org.tallystick.contracts.agreement.InvoiceRecords.SettleInvoices;
import org.tallystick.contracts.agreement.InvoiceRecords.SettlementOf;
import org.tallystick.contracts.agreement.TermsRecords.SetYearBudget;
import org.tallystick.contracts.agreement.TermsRecords.SignTerms;
import org.tallystick.contracts.agreement.TermsRecords.TermsId;
import org.tallystick.contracts.agreement.TermsRecords.YearBudgetOf;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.agreements.Agreements;
import org.tallystick.examples.municipality.invoices.InvoiceBook.InvoiceEntry;
import org.tallystick.examples.municipality.invoices.PartyAgreements.PartyAgreement;
import org.tallystick.examples.municipality.overview.OverviewOperations.ChoreKind;
import org.tallystick.examples.municipality.overview.OverviewOperations.WaitingChore;
import org.tallystick.model.Hash;

/**
 * Collects pending tasks for a party's signatories: orders, terms, nettings, the budget and overdue invoices. Omits tasks
 * already covered by an open order, as those await its approver. Request-scoped.
 */
record PendingOfficeTasks(Organisation organisation, Agreements agreements, Viewer viewer, Portfolio portfolio) {
    private static final String OPEN_ORDERS = "select id from ledger_approvals_orders"
            + " where state in ('PREPARED', 'APPROVED') and office_scope = ? and office_approver_role = ? and expires_at > ?";
    private static final String NETTINGS = "select id from ledger_agreement_settlements"
            + " where state = 'PROPOSED' and by_name <> ? and (plan_payer_name = ? or plan_payee_name = ?)";

    /** Returns the budget holders' open orders. */
    static List<Content> openOrders(Organisation organisation) {
        Kit kit = organisation.kit();
        return kit
                .lists()
                .select(
                        OPEN_ORDERS,
                        row -> Hash.fromHex(row.getString(1)),
                        organisation.id(),
                        Organisation.BUDGET_HOLDER,
                        kit.now())
                .stream()
                .flatMap(order -> kit.orders().find(order).stream())
                .toList();
    }

    List<WaitingChore> all(List<Content> orders) {
        if (!viewer.signsTerms()) {
            return List.of();
        }
        List<WaitingChore> tasks = new ArrayList<>(terms(orders));
        overdue(ChoreKind.CHASE_OVERDUE, entry -> entry.id().supplier().equals(viewer.party()))
                .ifPresent(tasks::add);
        if (viewer.isBudgetHolder()) {
            tasks.addAll(approvals(orders));
            tasks.addAll(nettings(orders));
            budget(orders).ifPresent(tasks::add);
            unpaid(orders).ifPresent(tasks::add);
        }
        return tasks;
    }

    private static <C extends Call<?>> Stream<C> calls(List<Content> orders, Class<C> type) {
        return orders.stream().flatMap(order -> order.calls(type).stream());
    }

    private List<WaitingChore> approvals(List<Content> orders) {
        return orders.stream()
                .map(Content::summary)
                .filter(order -> order.state() == Standing.PREPARED)
                .filter(order ->
                        !order.preparer().map(by -> by.staff().person()).equals(viewer.person()))
                .map(order -> WaitingChore.about(ChoreKind.APPROVE_ORDER, Optional.of(order.order()), order.kind(), 0))
                .toList();
    }

    private List<WaitingChore> terms(List<Content> orders) {
        Set<TermsId> signing = calls(orders, SignTerms.class)
                .map(sign -> new TermsId(sign.agreement(), sign.version()))
                .collect(Collectors.toSet());
        return agreements.awaiting(viewer.party()).stream()
                .filter(id -> !signing.contains(id))
                .map(id -> WaitingChore.about(
                        ChoreKind.SIGN_TERMS,
                        Optional.of(id.agreement()),
                        agreements.titleOf(id.agreement(), id.version()).orElse(""),
                        0))
                .toList();
    }

    private List<WaitingChore> nettings(List<Content> orders) {
        Set<Long> signing = calls(orders, SettleInvoices.class)
                .map(SettleInvoices::settlement)
                .collect(Collectors.toSet());
        String party = viewer.party().name();
        return organisation.kit().lists().select(NETTINGS, row -> row.getLong(1), party, party, party).stream()
                .filter(number -> !signing.contains(number))
                .map(number ->
                        organisation.kit().query(new SettlementOf(number)).orElseThrow())
                .map(netting -> WaitingChore.about(
                        ChoreKind.SIGN_NETTING,
                        Optional.empty(),
                        agreements.directory().nameOf(netting.by()),
                        netting.plan().amount().units()))
                .toList();
    }

    private Optional<WaitingChore> budget(List<Content> orders) {
        int year = organisation.today().getYear();
        boolean isNeeded = portfolio.agreements().stream()
                .filter(agreement -> agreement.isClient() && !agreement.isTransferred())
                .map(PartyAgreement::row)
                .anyMatch(row -> row.firstDay().getYear() <= year
                        && year <= row.lastDay().getYear());
        boolean isSet =
                organisation.kit().query(new YearBudgetOf(viewer.party(), year)).isPresent()
                        || calls(orders, SetYearBudget.class).anyMatch(set -> set.year() == year);
        return isNeeded && !isSet ? Optional.of(WaitingChore.of(ChoreKind.SET_BUDGET, 1, 0)) : Optional.empty();
    }

    private Optional<WaitingChore> unpaid(List<Content> orders) {
        Set<InvoiceId> paying = calls(orders, SettleInvoices.class)
                .flatMap(settle -> settle.plan().invoices().stream())
                .collect(Collectors.toSet());
        return overdue(
                ChoreKind.PAY_OVERDUE, entry -> entry.client().equals(viewer.party()) && !paying.contains(entry.id()));
    }

    private Optional<WaitingChore> overdue(ChoreKind kind, Predicate<InvoiceEntry> counts) {
        return portfolio.invoices().stream()
                .filter(invoice -> invoice.overdue() > 0 && counts.test(invoice.entry()))
                .map(invoice -> WaitingChore.of(kind, 1, invoice.overdue()))
                .reduce((some, more) ->
                        WaitingChore.of(kind, some.count() + more.count(), some.cents() + more.cents()));
    }
}
