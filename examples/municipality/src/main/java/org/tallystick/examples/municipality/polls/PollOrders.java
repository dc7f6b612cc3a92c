package org.tallystick.examples.municipality.polls;

import static org.tallystick.application.Operation.require;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.tallystick.application.DossierContract.Adopt;
import org.tallystick.application.DossierContract.DossierId;
import org.tallystick.application.DossierContract.Shelf;
import org.tallystick.application.DossierContract.StatusOf;
import org.tallystick.application.DossierContract.VersionId;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders;
import org.tallystick.application.Orders.Content;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.application.Orders.OrderKind;
import org.tallystick.application.Orders.Step;
import org.tallystick.application.WriteRequest;
import org.tallystick.ballot.contract.Poll;
import org.tallystick.ballot.contract.PollRecords;
import org.tallystick.ballot.contract.PollRecords.CredentialList;
import org.tallystick.ballot.contract.PollRecords.FlawedTerms;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.Propose;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.ballot.contract.PollRecords.Withdraw;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.approvals.ApprovalsContract.Office;
import org.tallystick.contract.attachments.AttachmentRecords.KeepUntil;
import org.tallystick.contract.attachments.AttachmentRecords.RulesOf;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.polls.PollOperations.ProposePoll;
import org.tallystick.examples.municipality.polls.PollOperations.WithdrawPoll;
import org.tallystick.examples.municipality.polls.PollStore.PollDraft;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** Orders that propose and withdraw a poll, with four-eyes approval. */
final class PollOrders {
    /** More voters than this at one address warrant review: it may be a care home, or they may be fictitious. */
    static final int MANY_AT_ONE_ADDRESS = 10;

    final OrderKind proposing = OrderKind.of("propose-poll", Town.POLL_OFFICER).notes(this::notesOnProposal);
    final OrderKind withdrawing =
            OrderKind.of("withdraw-poll", Town.POLL_OFFICER).notes(this::notesOnWithdrawal);

    private final PollStore store;
    private final Kit kit;
    private final Supplier<List<String>> trustees;

    PollOrders(PollStore store, Supplier<List<String>> trustees) {
        this.store = store;
        this.kit = store.kit();
        this.trustees = trustees;
    }

    /** Returns the signed, unfinished proposals, keyed by poll. */
    Map<String, Hash> waiting() {
        Map<String, Hash> orders = new HashMap<>();
        for (Content order : kit.orders().open(proposing)) {
            order.calls(Propose.class)
                    .forEach(call ->
                            orders.put(call.terms().poll(), order.summary().order()));
        }
        return orders;
    }

    /** Rejects the operation once the draft is awaiting approval or proposed. */
    Version<PollDraft> changeableDraft(String poll) {
        Version<PollDraft> draft = store.draft(poll);
        require(!waiting().containsKey(poll), "PollWaits");
        require(store.head(poll).isEmpty(), "PollIsFixed");
        return draft;
    }

    /** Rejects the operation early for errors that the contract would detect only after two officers have signed. */
    void checkOutline(String poll, PollOutline outline, int voters) {
        CredentialList unmade = new CredentialList(voters, 0, Hash.ZERO, Hash.ZERO);
        try {
            Poll.checkForm(outline.terms(poll, kit.organisation(), trustees.get(), unmade), kit.now());
        } catch (ContractRevert revert) {
            throw Operation.rejection("Poll" + ((FlawedTerms) revert.reason().orElseThrow()).flaw());
        }
        AccountId office = new Office(Town.POLL_OFFICER, kit.organisation()).account();
        require(
                outline.minTurnout() >= PollRecords.DEFAULT_MIN_TURNOUT || kit.hasRole(office, Poll.SMALL_POLLS),
                "TurnoutBelowFloor",
                "min",
                PollRecords.DEFAULT_MIN_TURNOUT);
    }

    Draft propose(ProposePoll operation, WriteRequest request) {
        String poll = operation.poll();
        Version<PollDraft> draft = changeableDraft(poll);
        Version<VoterRoll> roll = store.roll(poll).orElseThrow(() -> Operation.rejection("NoVoters"));
        PollOutline outline = draft.value().outline();
        require(roll.value().isChecked(), "RollNotChecked");
        require(roll.value().firstDay().equals(Town.day(outline.opens())), "RollOfOtherDay");
        require(roll.value().voters() <= PollRecords.MAX_VOTERS, "TooManyVoters", "max", PollRecords.MAX_VOTERS);
        checkOutline(poll, outline, roll.value().voters());
        kit.printService().requireConfigured();
        store.seeds().generate(poll);
        PollCodes codes = store.codes(poll, roll);
        CredentialList credentials = codes.registrar().list(codes.spares());
        Step step = Step.of(
                kit.dossiers().whileCurrent(draft),
                new Propose(outline.terms(poll, kit.organisation(), trustees.get(), credentials)),
                new Adopt(
                        new VersionId(new DossierId(kit.organisation(), roll.id()), roll.number()), roll.commitment()),
                new KeepUntil(roll.commitment(), endOfNames(outline.closes())));
        List<Step> steps = new ArrayList<>(List.of(step));
        steps.addAll(endingEarlierUploads(roll, endOfNames(outline.closes())));
        return request.prepare(proposing, steps);
    }

    /** Earlier versions contain the same people, so they must not outlive the erasure receipt of the final list. */
    private List<Step> endingEarlierUploads(Version<VoterRoll> roll, Instant end) {
        DossierId dossier = new DossierId(kit.organisation(), roll.id());
        return IntStream.range(1, roll.number())
                .mapToObj(number ->
                        kit.query(new StatusOf(new VersionId(dossier, number))).orElseThrow())
                .filter(upload -> upload.keptUntil().filter(end::isBefore).isPresent())
                .map(upload -> Step.of(new KeepUntil(upload.stored().commitment(), end)))
                .toList();
    }

    /** Retention cannot end within the cancellation period, and a proposal can be approved until the poll ends. */
    private Instant endOfNames(Instant closes) {
        int cancellationHours = kit.query(new RulesOf(Shelf.PRIVATE_GUARDED.dataClass(kit.organisation())))
                .cancellationHours();
        return closes.plus(Duration.ofHours(cancellationHours));
    }

    Draft withdraw(WithdrawPoll operation, WriteRequest request) {
        Phase phase = store.proposedHead(operation.poll()).phase();
        boolean awaitsFirstDay = phase == Phase.OPEN
                && kit.now().isBefore(store.terms(operation.poll()).opens());
        require(phase.isPreparing() || awaitsFirstDay, "PollIsFixed");
        return request.prepare(withdrawing, Step.of(new Withdraw(operation.poll())));
    }

    private List<Note> notesOnWithdrawal(Content order) {
        return order.calls(Withdraw.class).stream()
                .filter(call -> store.head(call.poll()).isPresent())
                .map(call -> Note.of(
                        "polls.withdraws", "name", store.terms(call.poll()).name()))
                .toList();
    }

    private List<Note> notesOnProposal(Content order) {
        List<Note> notes = new ArrayList<>();
        for (Propose call : order.calls(Propose.class)) {
            Terms terms = call.terms();
            if (terms.minTurnout() < PollRecords.DEFAULT_MIN_TURNOUT) {
                notes.add(Note.warning(
                        "polls.lowTurnout", "min", terms.minTurnout(), "usual", PollRecords.DEFAULT_MIN_TURNOUT));
            }
            if (!order.summary().state().hasEnded()) {
                notes.addAll(notesOnRoll(terms, order));
            }
        }
        return notes;
    }

    /** Concurrent uploads leave two drafts, and the order must adopt the one that the approver uses to look up voters. */
    private List<Note> notesOnRoll(Terms terms, Content order) {
        Optional<Hash> shown = store.roll(terms.poll()).map(Version::commitment);
        Optional<Version<VoterRoll>> fitting = order.adoptions(VoterRoll.class).stream()
                .map(Orders.Adoption::after)
                .filter(roll -> shown.equals(Optional.of(roll.commitment())))
                .filter(roll -> roll.value().isChecked()
                        && roll.value().voters() == terms.credentials().voters())
                .findFirst();
        if (fitting.isEmpty()) {
            return List.of(
                    Note.warning("polls.noRoll", "codes", terms.credentials().voters()));
        }
        VoterRoll roll = fitting.get().value();
        List<Note> notes = new ArrayList<>(List.of(Note.of(
                "polls.voters",
                "voters",
                roll.voters(),
                "addresses",
                roll.addresses(),
                "minAge",
                roll.minAge(),
                "leftOut",
                roll.leftOut())));
        if (roll.mostAtOneAddress() > MANY_AT_ONE_ADDRESS) {
            notes.add(Note.warning("polls.crowdedAddress", "voters", roll.mostAtOneAddress()));
        }
        order.calls(KeepUntil.class).stream()
                .filter(term -> term.commitment().equals(fitting.get().commitment()))
                .forEach(term -> notes.add(Note.of("polls.namesUntil", "until", term.until())));
        return notes;
    }
}
