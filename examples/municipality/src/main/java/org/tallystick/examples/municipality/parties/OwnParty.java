package org.tallystick.examples.municipality.parties;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Content;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.application.Orders.OrderKind;
import org.tallystick.application.Orders.Step;
import org.tallystick.application.Orders.Summary;
import org.tallystick.application.Request;
import org.tallystick.application.WriteRequest;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.PublishParticulars;
import org.tallystick.contracts.agreement.TermsRecords.SetYearBudget;
import org.tallystick.contracts.agreement.TermsRecords.YearBudget;
import org.tallystick.contracts.agreement.TermsRecords.YearBudgetOf;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.parties.PartiesPart.ChangeParticulars;
import org.tallystick.examples.municipality.parties.PartiesPart.ChangeYearBudget;
import org.tallystick.examples.municipality.parties.PartiesPart.ListedBudget;
import org.tallystick.examples.municipality.parties.PartiesPart.ListedParty;
import org.tallystick.examples.municipality.parties.PartiesPart.OrganisationView;
import org.tallystick.examples.municipality.parties.PartiesPart.PartyList;
import org.tallystick.model.Amount;

/** Reads and changes this organisation's published details. Methods block. */
final class OwnParty {
    /** Budgets can be set for last year, whose work is open until its cut-off, and as far ahead as an agreement can run. */
    private static final int MAX_YEARS_AHEAD = 20;

    final OrderKind particularsOrder =
            Organisation.orderKind("publish-particulars").notes(this::changesOfParticulars);
    final OrderKind budgetOrder = Organisation.orderKind("set-budget").notes(this::changesOfBudget);

    private final Organisation organisation;
    private final PartyDirectory directory;

    OwnParty(Organisation organisation) {
        this.organisation = organisation;
        this.directory = new PartyDirectory(organisation);
    }

    PartyList directory(Request request) {
        List<ListedParty> others = directory.parties().stream()
                .filter(party -> !party.equals(organisation.party()))
                .flatMap(party -> listed(party).stream())
                .sorted(Comparator.comparing(listed -> listed.particulars().name(), String.CASE_INSENSITIVE_ORDER))
                .toList();
        return new PartyList(listed(organisation.party()), others, maySign(request), organisation.today());
    }

    OrganisationView view(Request request) {
        int thisYear = organisation.today().getYear();
        List<ListedBudget> budgets = IntStream.rangeClosed(thisYear - MAX_YEARS_AHEAD, thisYear + MAX_YEARS_AHEAD)
                .boxed()
                .flatMap(year -> budgetOf(year).map(budget -> new ListedBudget(year, budget)).stream())
                .toList();
        List<Summary> waiting = Stream.of(particularsOrder, budgetOrder)
                .flatMap(kind -> organisation.kit().orders().open(kind).stream())
                .map(Content::summary)
                .toList();
        return new OrganisationView(
                directory.find(organisation.party()), budgets, waiting, maySign(request), organisation.today());
    }

    Draft publish(ChangeParticulars operation, WriteRequest request) {
        Particulars next = ParticularsInput.checked(operation.particulars());
        Party own = organisation.party();
        directory.find(own).ifPresent(old -> {
            Operation.require(!old.equals(next), "NothingToDo");
            Operation.require(old.vatNumber().isEmpty() || !next.vatNumber().isEmpty(), "VatNumberStays");
        });
        directory.parties().stream()
                .filter(party -> !party.equals(own) && !party.isOutside())
                .flatMap(party -> directory.find(party).stream())
                .forEach(other -> Operation.require(
                        !other.number().equals(next.number()), "NumberOfOther", "name", other.name()));
        return request.prepare(
                particularsOrder, Step.of(new PublishParticulars(own, directory.versionOf(own) + 1, next)));
    }

    Draft setBudget(ChangeYearBudget operation, WriteRequest request) {
        int first = organisation.today().getYear() - 1;
        int last = organisation.today().getYear() + MAX_YEARS_AHEAD;
        Operation.require(
                operation.year() >= first && operation.year() <= last, "WrongBudgetYear", "first", first, "last", last);
        Amount taken = budgetOf(operation.year())
                .map(budget -> budget.reserved().plus(budget.spent()))
                .orElse(Amount.ZERO);
        Operation.require(taken.compareTo(operation.maximum()) <= 0, "BelowAccepted", "amount", taken);
        return request.prepare(
                budgetOrder, Step.of(new SetYearBudget(organisation.party(), operation.year(), operation.maximum())));
    }

    /** Clients pay into the published account, so changing it is a fraud risk. */
    private List<Note> changesOfParticulars(Content order) {
        List<Note> notes = new ArrayList<>();
        for (PublishParticulars call : order.calls(PublishParticulars.class)) {
            String next = call.particulars().iban();
            directory
                    .find(call.party(), call.version() - 1)
                    .filter(old -> !old.iban().equals(next))
                    .ifPresent(old -> notes.add(Note.warning("OwnIbanChanges", "before", old.iban(), "after", next)));
        }
        return notes;
    }

    private List<Note> changesOfBudget(Content order) {
        return order.calls(SetYearBudget.class).stream()
                .filter(call -> !order.summary().state().hasEnded())
                .flatMap(call -> budgetOf(call.year()).stream())
                .map(budget -> Note.of("PresentYearBudget", "maximum", budget.maximum(), "left", budget.left()))
                .toList();
    }

    private Optional<ListedParty> listed(Party party) {
        return directory.find(party).map(particulars -> new ListedParty(party, particulars));
    }

    private Optional<YearBudget> budgetOf(int year) {
        return organisation.kit().query(new YearBudgetOf(organisation.party(), year));
    }

    private boolean maySign(Request request) {
        return organisation.kit().hasRole(request.caller(), Organisation.BUDGET_HOLDER);
    }
}
