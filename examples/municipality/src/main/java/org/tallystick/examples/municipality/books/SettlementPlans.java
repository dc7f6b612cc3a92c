package org.tallystick.examples.municipality.books;

import java.time.YearMonth;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.tallystick.contracts.agreement.InvoiceRecords;
import org.tallystick.contracts.agreement.InvoiceRecords.SettlementPlan;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.examples.municipality.books.OwnBooks.Due;
import org.tallystick.model.Amount;

/**
 * Selects the documents for a payment or netting, oldest first. An invoice is included only together with all its open credit
 * notes.
 *
 * @param unsettled the organisation's documents that are not in a settlement, oldest first
 * @param profileOf returns the current version of a party's details
 * @param isReceived whether the organisation has received payment for an invoice it issued
 */
record SettlementPlans(
        Party own, List<Due> unsettled, ToIntFunction<Party> profileOf, Predicate<InvoiceId> isReceived) {
    static SettlementPlans of(OwnBooks books) {
        return new SettlementPlans(books.party(), books.unsettled(), books.directory()::versionOf, books::hasReceived);
    }

    /** Returns a copy limited to work up to the given period, if any. */
    SettlementPlans until(Optional<YearMonth> last) {
        List<Due> dues = unsettled.stream()
                .filter(due -> last.isEmpty() || !due.row().period().isAfter(last.get()))
                .toList();
        return new SettlementPlans(own, dues, profileOf, isReceived);
    }

    List<Party> counterparties() {
        return unsettled.stream().map(due -> due.otherThan(own)).distinct().toList();
    }

    List<Due> with(Party other) {
        return unsettled.stream()
                .filter(due -> due.otherThan(own).equals(other))
                .toList();
    }

    /** Covers purchases and our own credit notes on paid invoices. Returns empty if the other party is the net debtor. */
    Optional<SettlementPlan> payment(Party payee) {
        List<Due> chosen = choose(
                payee,
                List.of(own),
                group -> group.stream()
                        .allMatch(due -> due.row().client().equals(own)
                                || due.row().credits().filter(isReceived).isPresent()));
        long balance = balanceOf(chosen);
        return chosen.isEmpty() || balance > 0 ? Optional.empty() : Optional.of(plan(own, payee, chosen, false));
    }

    /** Returns empty unless both parties have invoiced each other. */
    Optional<SettlementPlan> netting(Party other) {
        List<Due> chosen = choose(other, List.of(own, other), group -> true);
        if (chosen.stream().map(due -> due.id().supplier()).distinct().count() < 2) {
            return Optional.empty();
        }
        return Optional.of(balanceOf(chosen) > 0 ? plan(other, own, chosen, true) : plan(own, other, chosen, true));
    }

    private List<Due> choose(Party other, List<Party> signers, Predicate<List<Due>> fits) {
        Map<InvoiceId, List<Due>> groups = with(other).stream()
                .collect(Collectors.groupingBy(
                        due -> due.row().credits().orElse(due.id()), LinkedHashMap::new, Collectors.toList()));
        List<Due> chosen = new ArrayList<>();
        for (List<Due> group : groups.values()) {
            List<Due> open = group.stream()
                    .filter(due -> signers.stream().allMatch(due.row()::isOpenFor))
                    .toList();
            boolean leavesCreditOut = group.stream().anyMatch(due -> due.row().isOwedCredit() && !open.contains(due));
            if (!leavesCreditOut && fits.test(group) && chosen.size() + open.size() <= InvoiceRecords.MAX_SETTLED) {
                chosen.addAll(open);
            }
        }
        return chosen;
    }

    private long balanceOf(List<Due> dues) {
        return dues.stream().mapToLong(due -> due.row().centsFor(own)).sum();
    }

    private SettlementPlan plan(Party payer, Party payee, List<Due> dues, boolean isNetting) {
        List<InvoiceId> ids = dues.stream().map(Due::id).toList();
        return new SettlementPlan(
                payer, payee, ids, Amount.of(Math.abs(balanceOf(dues))), profileOf.applyAsInt(payee), isNetting);
    }
}
