package org.tallystick.examples.municipality.polls;

import org.tallystick.application.Clerk;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.ballot.contract.PollRecords;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.examples.municipality.polls.PollStore.CodesDestroyed;
import org.tallystick.model.Hash;

/** The registrar's background tasks: registering public credentials on the ledger, and destroying the seed after voting. */
record PollRegistrarTasks(PollStore store) {
    /** Waits for the trustees' consent, because the rows are permanent. After a failure, resumes from the ledger's position. */
    void listCredentials(Clerk clerk) {
        Clerk.forEach(
                store.seeds().polls(),
                poll -> store.head(poll)
                        .filter(head -> head.phase() == Phase.CEREMONY || head.phase() == Phase.KEYED)
                        .filter(head ->
                                head.listed() < store.terms(poll).credentials().size())
                        .ifPresent(head -> store.codes(poll).registrar().calls().stream()
                                .skip(head.listed() / PollRecords.BATCH_SIZE)
                                .forEachOrdered(clerk::call)));
    }

    void destroySeeds(Clerk clerk) {
        Clerk.forEach(store.seeds().polls(), poll -> {
            if (!isNeeded(poll)) {
                store.seeds().destroy(poll, () -> report(poll, clerk));
            }
        });
    }

    /**
     * If no poll exists, the seed is needed until its draft is dropped and no order can adopt the roll. A missing roll alone is
     * inconclusive: the node may lack the latest blocks.
     */
    private boolean isNeeded(String poll) {
        return store.head(poll)
                .map(head -> head.phase().isPreparing() || head.phase() == Phase.OPEN)
                .orElseGet(() -> !store.isDropped(poll)
                        || store.roll(poll).isPresent()
                        || store.head(poll).isPresent()); // it may have just been proposed
    }

    private void report(String poll, Clerk clerk) {
        Hash id = PollStore.destructionId(poll);
        if (store.head(poll).isPresent()
                && store.kit().dossiers().find(id, CodesDestroyed.class).isEmpty()) {
            clerk.file(Edit.create(id, new CodesDestroyed(poll)));
        }
    }
}
