package org.tallystick.examples.municipality.polls;

import static org.tallystick.application.Operation.require;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Content;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.application.Orders.OrderKind;
import org.tallystick.application.Orders.Step;
import org.tallystick.application.WriteRequest;
import org.tallystick.ballot.contract.PollRecords;
import org.tallystick.ballot.contract.PollRecords.Annul;
import org.tallystick.ballot.contract.PollRecords.ApproveCancellation;
import org.tallystick.ballot.contract.PollRecords.Cancellation;
import org.tallystick.ballot.contract.PollRecords.CancellationGround;
import org.tallystick.ballot.contract.PollRecords.CancellationOf;
import org.tallystick.ballot.contract.PollRecords.DeadlineOf;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.TypedText;
import org.tallystick.examples.municipality.polls.PollOperations.AnnulPoll;
import org.tallystick.examples.municipality.polls.PollOperations.CancelVotingCode;
import org.tallystick.examples.municipality.polls.RollFile.RollEntry;
import org.tallystick.examples.municipality.register.PersonField;
import org.tallystick.examples.municipality.register.PopulationRegister;
import org.tallystick.examples.municipality.register.RegisteredPerson;
import org.tallystick.examples.municipality.register.RegisteredPerson.RecordStatus;
import org.tallystick.model.Hash;

/** Orders that cancel a voter's code and annul a poll, with four-eyes approval. They never read the state of a credential. */
final class PollInterventions {
    final OrderKind cancelling =
            OrderKind.of("cancel-voting-code", Town.POLL_OFFICER).notes(this::notesOnCancellation);
    final OrderKind annulling = OrderKind.of("annul-poll", Town.POLL_OFFICER).notes(this::notesOnAnnulment);

    private final PollStore store;
    private final Kit kit;
    private final PopulationRegister register;

    PollInterventions(PollStore store, PopulationRegister register) {
        this.store = store;
        this.kit = store.kit();
        this.register = register;
    }

    Draft cancel(CancelVotingCode operation, WriteRequest request) {
        String poll = operation.poll();
        Head head = store.proposedHead(poll);
        require(head.phase() == Phase.OPEN, "PollNotOpen");
        Instant end = kit.query(new DeadlineOf(poll, kit.now())).minus(Duration.ofHours(PollRecords.REPLACEMENT_HOURS));
        require(kit.now().isBefore(end), "TooLateToReplace", "hours", PollRecords.REPLACEMENT_HOURS);
        int spares = store.terms(poll).credentials().spares();
        require(head.interventions().approved() < spares, "NoSpareCodes", "max", spares);
        RollFile roll = store.codes(poll).roll();
        RollEntry voter = roll.voter(operation.voter()).orElseThrow(() -> Operation.rejection("NotFound"));
        Optional<RegisteredPerson> person = register.person(voter.bsn(), PersonField.ADDRESSEE, PersonField.ADDRESS);
        if (operation.ground() == CancellationGround.DIED) {
            require(
                    person.map(RegisteredPerson::status).equals(Optional.of(RecordStatus.DECEASED)),
                    "VoterNotDeceased");
        } else {
            require(person.flatMap(PollPost::recipientOf).isPresent(), "VoterUnreachable");
        }
        Cancellation cancellation = new Cancellation(roll.pseudonymOf(voter), operation.ground());
        return request.prepare(cancelling, Step.of(new ApproveCancellation(poll, cancellation)));
    }

    private List<Note> notesOnCancellation(Content order) {
        List<Note> notes = new ArrayList<>();
        for (ApproveCancellation call : order.calls(ApproveCancellation.class)) {
            Optional<Head> head = store.head(call.poll());
            if (head.isEmpty() || order.summary().state().hasEnded()) {
                continue;
            }
            Hash pseudonym = call.cancellation().voter();
            String key = call.cancellation().ground() == CancellationGround.DIED
                    ? "polls.cancelsCode"
                    : "polls.replacesCode";
            store.roll(call.poll())
                    .flatMap(roll -> store.fileOf(roll).voter(pseudonym))
                    .ifPresent(voter -> notes.add(Note.of(
                            key,
                            "voter",
                            voter.name(),
                            "name",
                            store.terms(call.poll()).name())));
            boolean isRepeated = IntStream.rangeClosed(
                            1, head.get().interventions().approved())
                    .mapToObj(number ->
                            kit.query(new CancellationOf(call.poll(), number)).orElseThrow())
                    .anyMatch(earlier -> earlier.voter().equals(pseudonym));
            if (isRepeated) {
                notes.add(Note.warning("polls.replacedBefore"));
            }
        }
        return notes;
    }

    Draft annul(AnnulPoll operation, WriteRequest request) {
        Head head = store.proposedHead(operation.poll());
        boolean canBeAnnulled = !head.phase().isOver() || head.phase() == Phase.COUNTED;
        require(canBeAnnulled && head.interventions().annulment().isEmpty(), "PollIsOver");
        String reason = TypedText.clean(operation.reason());
        require(!reason.isEmpty(), "NoPublicReason");
        return request.prepare(annulling, Step.of(new Annul(operation.poll(), reason)));
    }

    private List<Note> notesOnAnnulment(Content order) {
        return order.calls(Annul.class).stream()
                .filter(call -> store.head(call.poll()).isPresent())
                .map(call -> Note.warning(
                        "polls.annuls", "name", store.terms(call.poll()).name()))
                .toList();
    }
}
