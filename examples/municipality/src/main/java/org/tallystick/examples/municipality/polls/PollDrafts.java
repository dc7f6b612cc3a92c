package org.tallystick.examples.municipality.polls;

import static org.tallystick.application.Operation.require;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.tallystick.application.Clerk;
import org.tallystick.application.Dossiers;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Secrets;
import org.tallystick.ballot.Registrar;
import org.tallystick.ballot.contract.PollRecords;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.examples.municipality.polls.PollOperations.ChooseVoters;
import org.tallystick.examples.municipality.polls.PollOperations.DropPollDraft;
import org.tallystick.examples.municipality.polls.PollOperations.FindVoters;
import org.tallystick.examples.municipality.polls.PollOperations.ListPolls;
import org.tallystick.examples.municipality.polls.PollOperations.ListedVoter;
import org.tallystick.examples.municipality.polls.PollOperations.PollPage;
import org.tallystick.examples.municipality.polls.PollOperations.PollView;
import org.tallystick.examples.municipality.polls.PollOperations.SavePollDraft;
import org.tallystick.examples.municipality.polls.PollStore.PollDraft;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Edits the questions and voters of a draft poll. Needs only one officer. */
record PollDrafts(PollStore store, PollOrders orders) {
    private static final int PAGE = 50;

    PollPage list(ListPolls query) {
        Dossiers.Page<PollDraft> page =
                store.kit().dossiers().newest(PollDraft.class, query.before().orElse(0L), PAGE);
        Map<String, Hash> waiting = orders.waiting();
        List<PollView> polls = page.versions().stream()
                .map(Version::value)
                .filter(draft -> !draft.isDropped())
                .map(draft -> viewOf(draft, waiting))
                .toList();
        return new PollPage(polls, page.next());
    }

    PollView show(String poll) {
        return viewOf(store.draft(poll).value(), orders.waiting());
    }

    private PollView viewOf(PollDraft draft, Map<String, Hash> waiting) {
        String poll = draft.poll();
        Optional<Head> head = store.head(poll);
        return head.isPresent()
                ? new PollView(poll, PollOutline.of(store.terms(poll)), Optional.empty(), head)
                : new PollView(poll, draft.outline(), Optional.ofNullable(waiting.get(poll)), head);
    }

    String save(SavePollDraft operation, Clerk clerk) {
        String poll = operation.poll().orElseGet(Registrar::newPollId);
        Optional<Version<PollDraft>> before = operation.poll().map(orders::changeableDraft);
        PollDraft draft = new PollDraft(poll, operation.outline().cleaned(), false);
        orders.checkOutline(poll, draft.outline(), PollRecords.MAX_CREDENTIALS);
        clerk.file(before.map(version -> version.revise(draft))
                .orElseGet(() -> Edit.create(PollStore.draftId(poll), draft)));
        return poll;
    }

    void drop(DropPollDraft operation, Clerk clerk) {
        Version<PollDraft> draft = orders.changeableDraft(operation.poll());
        store.roll(operation.poll()).ifPresent(clerk::discard);
        clerk.file(draft.revise(new PollDraft(operation.poll(), draft.value().outline(), true)));
    }

    VoterRoll chooseVoters(ChooseVoters operation, Clerk clerk) throws IOException {
        orders.changeableDraft(operation.poll());
        Set<String> districts = Set.copyOf(operation.districts());
        List<ListedVoter> voters = ResidentList.read(operation.list()).votersOf(districts);
        Bytes file = new RollFile(Secrets.random(), voters).toBytes();
        require(file.size() <= Dossiers.MAX_FILE_BYTES, "ListTOO_LARGE");
        store.roll(operation.poll()).ifPresent(clerk::discard); // an order that is not signed yet could still adopt it
        VoterRoll roll = VoterRoll.of(operation.poll(), districts, voters);
        return clerk.draft(Edit.create(PollStore.rollId(operation.poll()), roll).withFile(file))
                .value();
    }

    List<ListedVoter> find(FindVoters query) {
        return store.roll(query.poll())
                .map(roll -> store.fileOf(roll).find(query.text()))
                .orElse(List.of());
    }
}
