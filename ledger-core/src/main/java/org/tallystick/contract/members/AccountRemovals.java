package org.tallystick.contract.members;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.internal.common.contract.ActionTracker;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.support.Experimental;

/**
 * Implements {@link org.tallystick.api.LedgerState#isRemoved}. Thread-safe.
 *
 * <p>The removal count cannot decide it, because any gatekeeper can admit and remove any key. What counts is the organisations
 * that the account has left. A removed one counts even if the account left it first; otherwise its gatekeeper could forestall the
 * governors.
 */
@Experimental
public final class AccountRemovals {
    private static final MembersContract TABLES = new MembersContract();

    /** Finds the organisations that an account left before protocol 3. */
    public interface History {
        /**
         * Returns their numbers; empty if the node lacks a part of the history that may name another.
         *
         * @param accounts the table of each account's organisation number
         * @param lastRemoval the id of the account's last removal
         */
        CompletableFuture<Optional<Set<Long>>> trace(
                StateMap<AccountId, Long> accounts, AccountId account, long removals, Hash lastRemoval);
    }

    private final History history;

    /** Creates the check of one node. */
    public AccountRemovals(History history) {
        this.history = history;
    }

    /**
     * Returns whether an account counts as removed at a node.
     *
     * @param state of the members contract; read only before this method returns
     */
    public CompletableFuture<Boolean> isRemoved(StateReader state, NodeId node, AccountId account) {
        Optional<Long> number = TABLES.accounts.get(state, account);
        if (number.isPresent() && TABLES.names.get(state, number.get()).isEmpty()) {
            return completedFuture(true);
        }
        long removals = TABLES.removals.get(state, account).orElse(0L);
        if (removals == 0 || FormerOrganisations.isReadmitted(state, account, removals)) {
            return completedFuture(false);
        }
        Set<Long> others = otherOrganisations(MembersState.directory(state), node);
        if (number.isPresent() && !others.contains(number.get())) { // the node's own organisation has admitted it again
            return completedFuture(false);
        }
        Bytes subject = TABLES.accounts.stateKey(account);
        if (ActionTracker.wasRecordedByGovernors(state, MembersContract.ACCOUNT_REMOVED, subject)) {
            return completedFuture(true);
        }
        Predicate<Collection<Long>> counts = former -> !others.containsAll(former);
        Optional<List<Long>> recorded = FormerOrganisations.of(state, account);
        if (recorded.isPresent()) {
            return completedFuture(counts.test(recorded.get()));
        }
        return history.trace(
                        TABLES.accounts,
                        account,
                        removals,
                        ActionTracker.lastId(state, MembersContract.ACCOUNT_REMOVED, subject))
                .thenApply(former -> former.isEmpty() || counts.test(former.get()));
    }

    private static Set<Long> otherOrganisations(Directory all, NodeId node) {
        Set<Long> numbers = all.numbers();
        all.organisationOf(node).flatMap(all::find).ifPresent(own -> numbers.remove(own.number()));
        return numbers;
    }
}
