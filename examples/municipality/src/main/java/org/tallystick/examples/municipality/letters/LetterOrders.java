package org.tallystick.examples.municipality.letters;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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
import org.tallystick.contract.Call;
import org.tallystick.contracts.entitlement.RightRecords.IssueLetter;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.contracts.entitlement.RightRecords.RightOf;
import org.tallystick.examples.municipality.Household;
import org.tallystick.examples.municipality.Household.Guardian;
import org.tallystick.examples.municipality.Households.Addressee;
import org.tallystick.examples.municipality.PrintRun;
import org.tallystick.examples.municipality.PrintRun.Envelope;
import org.tallystick.examples.municipality.Printings;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.beneficiary.Handsets;
import org.tallystick.examples.municipality.letters.LetterOperations.DecisionLetter;
import org.tallystick.examples.municipality.letters.LetterOperations.DueLetter;
import org.tallystick.examples.municipality.letters.LetterOperations.DueLetters;
import org.tallystick.examples.municipality.letters.LetterOperations.LetterWish;
import org.tallystick.examples.municipality.letters.LetterOperations.PrepareLetters;
import org.tallystick.examples.municipality.letters.LetterOperations.PreparedLetters;
import org.tallystick.examples.municipality.letters.LetterOperations.ReplaceLetter;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** Prepares the orders that print and replace letters, and describes them for the approver. */
final class LetterOrders {
    private static final Duration RECENT_MOVE = Duration.ofDays(30);

    /** Each household takes about 40 queries, and a request must finish well within the gateway timeout even under load. */
    private static final int HOUSEHOLDS_PER_REQUEST = 250;

    /** This many rights, with two parents each and their guards, fit in one step. */
    private static final int RIGHTS_PER_STEP = 8;

    /** A letter to print, with the rights that its order unlocks for the parent's code. */
    private record Mail(Addressee addressee, Envelope envelope, List<IssueLetter> openings) {}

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

    DueLetters due(long after) {
        Page<Household> page = town.dossiers().all(Household.class, after, HOUSEHOLDS_PER_REQUEST);
        Set<Hash> awaited = town.kit().orders().open(printing).stream()
                .flatMap(order -> envelopesOf(order).stream())
                .map(Envelope::decision)
                .collect(Collectors.toSet());
        List<DueLetter> letters = page.versions().stream()
                .flatMap(Decisions::addressees)
                .filter(addressee -> isDue(addressee, awaited))
                .map(addressee -> new DueLetter(
                        addressee.household().id(),
                        addressee.parent(),
                        addressee.guardian().letter()))
                .toList();
        return new DueLetters(letters, page.next());
    }

    /** A right stays locked if its household changed while the letter was awaiting approval. */
    private boolean isDue(Addressee addressee, Set<Hash> awaited) {
        return decisions
                .envelopeFor(addressee)
                .filter(envelope -> !awaited.contains(envelope.decision()))
                .filter(envelope -> !printings.isAnnounced(envelope)
                        || printings
                                .codeOf(envelope.letter())
                                .map(code ->
                                        !decisions.unopened(addressee, code).isEmpty())
                                .orElse(true))
                .isPresent();
    }

    PreparedLetters prepare(PrepareLetters wishes, WriteRequest request) {
        Set<AccountId> named = new HashSet<>();
        List<Mail> mails = new ArrayList<>();
        for (LetterWish requested : wishes.letters()) {
            Addressee addressee = decisions.addressee(requested.household(), requested.parent());
            Operation.require(named.add(addressee.guardian().letter()) && named.add(requested.code()), "AlreadyInUse");
            decisions.envelopeFor(addressee).ifPresent(envelope -> {
                Optional<AccountId> earlier = printings.codeOf(envelope.letter());
                AccountId code = earlier.orElse(requested.code());
                List<IssueLetter> openings = openings(decisions.unopened(addressee, code), requested.parent(), code);
                mails.add(new Mail(addressee, earlier.isPresent() ? envelope : withCode(envelope, code), openings));
            });
        }
        return prepareRuns(printing, Optional.empty(), mails, request);
    }

    private Envelope withCode(Envelope envelope, AccountId code) {
        Operation.require(new Handsets(town).byAnyCode(code).isEmpty(), "AlreadyInUse");
        return new Envelope(envelope.household(), envelope.letter(), envelope.decision(), Optional.of(code));
    }

    private static List<IssueLetter> openings(List<AccountId> rights, Parent parent, AccountId code) {
        return rights.stream()
                .map(right -> new IssueLetter(right, parent, code))
                .toList();
    }

    /** Applies the new letter to every right, including ended ones, so no key from the old phone can sign in. */
    PreparedLetters replace(ReplaceLetter requested, WriteRequest request) {
        Addressee old = decisions.addressee(requested.household(), requested.parent());
        Operation.require(!town.households().isBeingErased(old.household()), "BeingErased");
        Operation.require(!decisions.rightsOf(old).isEmpty(), "NoLetters");
        List<Guardian> parents = new ArrayList<>(old.household().value().parents());
        parents.set(
                requested.parent().ordinal(),
                Guardian.of(old.guardian().name(), old.guardian().address())
                        .withBsn(old.guardian().bsn()));
        Version<Household> draft =
                request.draft(old.household().revise(old.household().value().withParents(parents)));
        Addressee next = new Addressee(draft, requested.parent());
        List<AccountId> issued = old.rights().stream()
                .filter(right -> town.kit().query(new RightOf(right)).isPresent())
                .toList();
        List<Mail> mails = decisions.envelopeFor(next).stream()
                .map(envelope -> new Mail(
                        next,
                        withCode(envelope, requested.code()),
                        openings(issued, requested.parent(), requested.code())))
                .toList();
        return prepareRuns(replacing, Optional.of(town.dossiers().adoption(draft)), mails, request);
    }

    private PreparedLetters prepareRuns(OrderKind kind, Optional<Step> first, List<Mail> mails, WriteRequest request) {
        Operation.require(!mails.isEmpty(), "NoLetters");
        Hash printer = request.staff().orElseThrow().person();
        List<List<Mail>> piles = inBatches(mails, PrintRun.MAX_ENVELOPES);
        List<Version<PrintRun>> runs = request.draftAll(piles.stream()
                .map(pile -> Edit.create(
                        new PrintRun(printer, pile.stream().map(Mail::envelope).toList())))
                .toList());
        List<Step> steps = new ArrayList<>(first.stream().toList());
        for (int i = 0; i < runs.size(); i++) {
            steps.add(town.dossiers().adoption(runs.get(i)));
            steps.addAll(openingSteps(runs.get(i), piles.get(i)));
        }
        List<DecisionLetter> letters = mails.stream()
                .map(mail -> decisions.letterTo(
                        mail.addressee(), town.today(), mail.envelope().code().isPresent()))
                .toList();
        return new PreparedLetters(letters, runs.stream().map(Version::id).toList(), request.prepare(kind, steps));
    }

    /** Both parents' letters for an entitlement are issued in one step, so that neither counts as a further letter. */
    private List<Step> openingSteps(Version<PrintRun> run, List<Mail> pile) {
        Map<Hash, List<Mail>> byHousehold = pile.stream()
                .collect(Collectors.groupingBy(
                        mail -> mail.envelope().household(), LinkedHashMap::new, Collectors.toList()));
        List<Step> steps = new ArrayList<>();
        for (List<Mail> mails : byHousehold.values()) {
            Step guards = Step.of(
                    town.dossiers().whileCurrent(run),
                    town.dossiers().whileCurrent(mails.get(0).addressee().household()));
            Map<AccountId, List<IssueLetter>> byRight = mails.stream()
                    .flatMap(mail -> mail.openings().stream())
                    .collect(Collectors.groupingBy(IssueLetter::right, LinkedHashMap::new, Collectors.toList()));
            for (List<List<IssueLetter>> part : inBatches(List.copyOf(byRight.values()), RIGHTS_PER_STEP)) {
                steps.add(guards.and(
                        new Step(part.stream().<Call<?>>flatMap(List::stream).toList())));
            }
        }
        return steps;
    }

    private static <T> List<List<T>> inBatches(List<T> all, int size) {
        return IntStream.iterate(0, from -> from < all.size(), from -> from + size)
                .mapToObj(from -> all.subList(from, Math.min(all.size(), from + size)))
                .toList();
    }

    private static List<Envelope> envelopesOf(Content order) {
        return order.adoptions(PrintRun.class).stream()
                .flatMap(run -> run.after().value().envelopes().stream())
                .toList();
    }

    private List<Note> notesOfPrinting(Content order) {
        List<Envelope> envelopes = envelopesOf(order);
        List<Envelope> withCode = envelopes.stream()
                .filter(envelope -> envelope.code().isPresent())
                .toList();
        List<Note> notes =
                new ArrayList<>(List.of(Note.of("PrintLetters", "count", envelopes.size(), "codes", withCode.size())));
        if (order.summary().state().hasEnded()) {
            return notes;
        }
        long moved = withCode.stream()
                .filter(envelope -> hasJustMoved(envelope.household()))
                .count();
        if (moved > 0) {
            notes.add(Note.warning("LetterToNewAddress", "count", (int) moved));
        }
        return notes;
    }

    /** Always false on the auditor's node, which cannot read households. */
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
