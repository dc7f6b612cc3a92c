package org.tallystick.examples.municipality.letters;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Page;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Adoption;
import org.tallystick.application.Orders.Content;
import org.tallystick.application.Orders.Note;
import org.tallystick.application.Orders.OrderKind;
import org.tallystick.application.Orders.Step;
import org.tallystick.application.WriteRequest;
import org.tallystick.contracts.entitlement.RightRecords.IssueLetter;
import org.tallystick.contracts.entitlement.RightRecords.RightOf;
import org.tallystick.examples.municipality.Household;
import org.tallystick.examples.municipality.Household.Guardian;
import org.tallystick.examples.municipality.Households.Addressee;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.letters.LetterOperations.DueLetters;
import org.tallystick.examples.municipality.letters.LetterOperations.PrepareDueLetters;
import org.tallystick.examples.municipality.letters.LetterOperations.PrepareLetters;
import org.tallystick.examples.municipality.letters.LetterOperations.PreparedRuns;
import org.tallystick.examples.municipality.letters.LetterOperations.ReplaceLetter;
import org.tallystick.examples.municipality.letters.PrintRun.Envelope;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** Prepares the orders to print and to replace letters, and words them for the approver. */
final class LetterOrders {
    private static final Duration RECENT_MOVE = Duration.ofDays(30);

    /** Each takes some forty queries, and a request must end well within the gateway's timeout on a busy machine too. */
    private static final int HOUSEHOLDS_A_REQUEST = 250;

    private final Town town;
    private final Decisions decisions;
    private final Printings printings;
    private final OrderKind printing = Town.orderKind("print-letters").notes(this::notesOfPrinting);
    private final OrderKind replacing = Town.orderKind("replace-letter").notes(this::notesOfReplacing);

    LetterOrders(Town town, Decisions decisions, Printings printings) {
        this.town = town;
        this.decisions = decisions;
        this.printings = printings;
    }

    List<OrderKind> kinds() {
        return List.of(printing, replacing);
    }

    DueLetters countDue(long after) {
        Page<Household> page = town.dossiers().all(Household.class, after, HOUSEHOLDS_A_REQUEST);
        return new DueLetters(dueOf(page).size(), page.next());
    }

    PreparedRuns prepareDue(PrepareDueLetters wish, WriteRequest request) {
        return prepareRuns(
                printing,
                List.of(),
                dueOf(town.dossiers().all(Household.class, wish.after(), HOUSEHOLDS_A_REQUEST)),
                request);
    }

    private List<Envelope> dueOf(Page<Household> page) {
        Set<Envelope> awaited = town.kit().orders().open(printing).stream()
                .flatMap(order -> envelopesOf(order).stream())
                .collect(Collectors.toSet());
        return envelopesFor(page.versions()).stream()
                .filter(envelope -> !awaited.contains(envelope) && !printings.isAnnounced(envelope))
                .toList();
    }

    PreparedRuns prepare(PrepareLetters wish, WriteRequest request) {
        List<Version<Household>> households = wish.households().stream()
                .distinct()
                .map(id -> town.dossiers().get(id, Household.class))
                .toList();
        return prepareRuns(printing, List.of(), envelopesFor(households), request);
    }

    private List<Envelope> envelopesFor(List<Version<Household>> households) {
        return households.stream()
                .flatMap(Decisions::addressees)
                .flatMap(addressee -> decisions.envelopeFor(addressee).stream())
                .toList();
    }

    /** Every right gets the new letter, also one that has ended, so that no key of the old phone signs in. */
    PreparedRuns replace(ReplaceLetter wish, WriteRequest request) {
        Addressee old = decisions.addressee(wish.household(), wish.parent());
        Operation.require(!town.households().isBeingErased(old.household()), "BeingErased");
        Operation.require(!decisions.rightsOf(old).isEmpty(), "NoLetters");
        Guardian guardian =
                town.letters().guardian(old.guardian().name(), old.guardian().address());
        List<Guardian> parents = new ArrayList<>(old.household().value().parents());
        parents.set(wish.parent().ordinal(), guardian);
        Version<Household> draft =
                request.draft(old.household().revise(old.household().value().withParents(parents)));
        List<Step> steps = new ArrayList<>(List.of(town.dossiers().adoption(draft)));
        for (AccountId right : old.rights()) {
            if (town.kit().query(new RightOf(right)).isPresent()) {
                IssueLetter issue =
                        new IssueLetter(right, wish.parent(), town.letters().accountFor(guardian, right));
                steps.add(Step.of(town.dossiers().whileCurrent(draft), issue));
            }
        }
        return prepareRuns(
                replacing,
                steps,
                decisions.envelopeFor(new Addressee(draft, wish.parent())).stream()
                        .toList(),
                request);
    }

    private PreparedRuns prepareRuns(OrderKind kind, List<Step> first, List<Envelope> envelopes, WriteRequest request) {
        Operation.require(!envelopes.isEmpty(), "NoLetters");
        Hash printer = request.staff().orElseThrow().person();
        List<Edit<PrintRun>> edits = new ArrayList<>();
        for (int from = 0; from < envelopes.size(); from += PrintRun.MAX_ENVELOPES) {
            int to = Math.min(envelopes.size(), from + PrintRun.MAX_ENVELOPES);
            edits.add(Edit.create(new PrintRun(printer, envelopes.subList(from, to))));
        }
        List<Version<PrintRun>> runs = request.draftAll(edits);
        List<Step> steps = Stream.concat(first.stream(), runs.stream().map(town.dossiers()::adoption))
                .toList();
        return new PreparedRuns(runs.stream().map(Version::id).toList(), request.prepare(kind, steps));
    }

    private static List<Envelope> envelopesOf(Content order) {
        return order.adoptions(PrintRun.class).stream()
                .flatMap(run -> run.after().value().envelopes().stream())
                .toList();
    }

    private List<Note> notesOfPrinting(Content order) {
        List<Envelope> envelopes = envelopesOf(order);
        List<Envelope> withCode = envelopes.stream().filter(Envelope::hasCode).toList();
        List<Note> notes =
                new ArrayList<>(List.of(Note.of("PrintLetters", "count", envelopes.size(), "codes", withCode.size())));
        if (order.summary().state().hasEnded()) {
            return notes;
        }
        long again = withCode.stream()
                .filter(envelope -> !printings.seenBy(envelope.letter()).isEmpty())
                .count();
        if (again > 0) {
            notes.add(Note.warning("PrintedBefore", "count", (int) again));
        }
        long moved = withCode.stream()
                .filter(envelope -> hasJustMoved(envelope.household()))
                .count();
        if (moved > 0) {
            notes.add(Note.warning("LetterToNewAddress", "count", (int) moved));
        }
        return notes;
    }

    /** The auditor's node reads no household, and says no. */
    private boolean hasJustMoved(Hash household) {
        List<Version<Household>> versions = town.dossiers().history(household, Household.class);
        Instant since = town.kit().now().minus(RECENT_MOVE);
        long recent =
                versions.stream().filter(version -> version.at().isAfter(since)).count();
        return versions.stream()
                        .limit(recent + 1)
                        .map(Version::value)
                        .map(value -> value.parents().stream()
                                .map(parent -> parent.address().orElse(value.address()))
                                .toList())
                        .distinct()
                        .count()
                > 1;
    }

    private List<Note> notesOfReplacing(Content order) {
        List<IssueLetter> calls = order.calls(IssueLetter.class);
        List<Note> notes = new ArrayList<>(List.of(Note.warning("ReplaceLetter", "count", calls.size())));
        for (Adoption<Household> adoption : order.adoptions(Household.class)) {
            Household household = adoption.after().value();
            calls.stream()
                    .findFirst()
                    .flatMap(call -> household.guardian(call.parent()))
                    .ifPresent(guardian -> notes.add(
                            Note.of("LetterFor", "name", guardian.name(), "clientNumber", household.clientNumber())));
        }
        notes.addAll(notesOfPrinting(order));
        return notes;
    }
}
