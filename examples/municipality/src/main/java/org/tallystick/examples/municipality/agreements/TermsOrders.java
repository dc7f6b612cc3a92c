package org.tallystick.examples.municipality.agreements;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.application.Orders.Content;
import org.tallystick.application.Orders.Note;
import org.tallystick.application.Orders.OrderKind;
import org.tallystick.application.Orders.Summary;
import org.tallystick.contracts.agreement.TermsRecords.AgreementOf;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.EndAgreement;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.ProposeTerms;
import org.tallystick.contracts.agreement.TermsRecords.SignTerms;
import org.tallystick.contracts.agreement.TermsRecords.TermsOf;
import org.tallystick.contracts.agreement.TermsRecords.TermsState;
import org.tallystick.contracts.agreement.TermsRecords.TermsVersion;
import org.tallystick.contracts.agreement.TermsRecords.YearBudgetOf;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.parties.PartyDirectory;
import org.tallystick.model.Hash;

/** Defines the order kinds that commit a member to terms and their approver warnings, and lists pending orders. Methods block. */
final class TermsOrders {
    final OrderKind propose = Organisation.orderKind("propose-terms").notes(this::notes);
    final OrderKind sign = Organisation.orderKind("sign-terms").notes(this::notes);
    final OrderKind notice = Organisation.orderKind("give-notice");

    private final Organisation organisation;

    /** A signed order that is still open, with its call if it proposes terms. */
    record OpenTermsOrder(Summary summary, Optional<ProposeTerms> proposal) {}

    TermsOrders(Organisation organisation) {
        this.organisation = organisation;
    }

    /** Returns pending orders by agreement, excluding stale ones that can only fail. */
    Map<Hash, OpenTermsOrder> waiting() {
        Map<Hash, OpenTermsOrder> found = new HashMap<>();
        for (OrderKind kind : List.of(notice, propose, sign)) {
            for (Content order : organisation.kit().orders().open(kind)) {
                OpenTermsOrder plain = new OpenTermsOrder(order.summary(), Optional.empty());
                order.calls(EndAgreement.class).forEach(call -> found.put(call.agreement(), plain));
                order.calls(ProposeTerms.class).stream()
                        .filter(this::isStillNext)
                        .forEach(call ->
                                found.put(call.agreement(), new OpenTermsOrder(order.summary(), Optional.of(call))));
                order.calls(SignTerms.class).stream()
                        .filter(call -> signedBy(call)
                                .filter(version -> version.awaits(call.by()))
                                .isPresent())
                        .forEach(call -> found.put(call.agreement(), plain));
            }
        }
        return found;
    }

    /** Returns the year of the next work if the client has no budget for it; the contract would reject that work. */
    Optional<Integer> yearWithoutBudget(AgreementTerms terms) {
        int year = Math.max(organisation.today().getYear(), terms.firstDay().getYear());
        boolean hasBudget =
                organisation.kit().query(new YearBudgetOf(terms.client(), year)).isPresent();
        return hasBudget || year > terms.lastDay().getYear() ? Optional.empty() : Optional.of(year);
    }

    private boolean isStillNext(ProposeTerms call) {
        Optional<TermsVersion> taken = organisation.kit().query(new TermsOf(call.agreement(), call.version()));
        return taken.isEmpty() || (call.version() > 1 && taken.orElseThrow().state() == TermsState.DECLINED);
    }

    private Optional<TermsVersion> signedBy(SignTerms call) {
        return organisation
                .kit()
                .query(new TermsOf(call.agreement(), call.version()))
                .filter(version -> version.hash().equals(call.hash()));
    }

    private List<Note> notes(Content order) {
        List<Note> notes = new ArrayList<>();
        if (!order.summary().state().hasEnded()) {
            order.calls(ProposeTerms.class).forEach(call -> warn(notes, call.agreement(), call.terms()));
            for (SignTerms call : order.calls(SignTerms.class)) {
                signedBy(call)
                        .filter(version -> version.awaits(call.by()))
                        .ifPresentOrElse(
                                version -> warn(notes, call.agreement(), version.terms()),
                                () -> notes.add(Note.warning("ProposalGone")));
            }
        }
        return notes;
    }

    private void warn(List<Note> notes, Hash agreement, AgreementTerms terms) {
        PartyDirectory directory = new PartyDirectory(organisation);
        for (Party party : List.of(terms.client(), terms.supplier())) {
            if (!party.equals(organisation.party())) {
                directory
                        .namesakeOf(party)
                        .ifPresent(other -> notes.add(Note.warning(
                                "PartyHasNamesake",
                                "name",
                                directory.nameOf(party),
                                "party",
                                party.name(),
                                "other",
                                other.name())));
            }
        }
        yearWithoutBudget(terms).ifPresent(year -> notes.add(Note.warning("ClientWithoutBudget", "year", year)));
        organisation
                .kit()
                .query(new AgreementOf(agreement))
                .map(row -> row.totals().reserved())
                .filter(reserved -> !reserved.isZero())
                .ifPresent(reserved -> notes.add(Note.warning("OpenStatementsLapse", "amount", reserved)));
    }
}
