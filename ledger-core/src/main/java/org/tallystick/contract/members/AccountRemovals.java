package org.tallystick.contract.members;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.tallystick.api.HistoryQuery;
import org.tallystick.api.KeyChange;
import org.tallystick.api.KeyHistory;
import org.tallystick.contract.StateReader;
import org.tallystick.internal.contract.ActionTracker;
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

    /** A full cache is cleared. */
    private static final int MAX_CACHED_ACCOUNTS = 1_000;

    /** The organisations in an account's key history, up to the removal with that id. */
    private record Traced(Hash lastRemoval, Set<Long> organisations) {}

    private final Function<HistoryQuery<Long>, CompletableFuture<KeyHistory<Long>>> history;
    private final Map<AccountId, Traced> cache = new ConcurrentHashMap<>();

    /** @param history reads a page of the node's key history, for removals before protocol 3 */
    public AccountRemovals(Function<HistoryQuery<Long>, CompletableFuture<KeyHistory<Long>>> history) {
        this.history = history;
    }

    /**
     * Returns whether an account counts as removed at a node.
     *
     * @param state of the members contract; read only before this method returns
     */
    public CompletableFuture<Boolean> isRemoved(StateReader state, NodeId node, AccountId account) {
        Optional<Long> number = TABLES.accounts.get(state, account);
        if (number.isPresent()) {
            return completedFuture(TABLES.names.get(state, number.get()).isEmpty());
        }
        long removals = TABLES.removals.get(state, account).orElse(0L);
        if (removals == 0) {
            return completedFuture(false);
        }
        Bytes subject = TABLES.accounts.stateKey(account);
        if (ActionTracker.wasRecordedByGovernors(state, MembersContract.ACCOUNT_REMOVED, subject)) {
            return completedFuture(true);
        }
        Set<Long> others = otherOrganisations(MembersState.directory(state), node);
        Predicate<Collection<Long>> counts = former -> !others.containsAll(former);
        Optional<List<Long>> recorded = FormerOrganisations.of(state, account);
        if (recorded.isPresent()) {
            return completedFuture(counts.test(recorded.get()));
        }
        return trace(account, removals, ActionTracker.lastId(state, MembersContract.ACCOUNT_REMOVED, subject))
                .thenApply(former -> former.isEmpty() || counts.test(former.get()));
    }

    private static Set<Long> otherOrganisations(Directory all, NodeId node) {
        Set<Long> numbers = all.numbers();
        all.organisationOf(node).flatMap(all::find).ifPresent(own -> numbers.remove(own.number()));
        return numbers;
    }

    /** Finds an account's former organisations in the key history; empty if the node lacks a part that may name another. */
    private CompletableFuture<Optional<Set<Long>>> trace(AccountId account, long removals, Hash lastRemoval) {
        Traced cached = cache.get(account);
        if (cached != null && cached.lastRemoval().equals(lastRemoval)) {
            return completedFuture(Optional.of(cached.organisations()));
        }
        HistoryQuery<Long> query = HistoryQuery.of(TABLES.accounts, account).limit(HistoryQuery.MAX_LIMIT);
        return read(query, new Admissions()).thenApply(seen -> {
            if (seen.isTruncated && seen.ended < removals) {
                return Optional.empty();
            }
            if (cache.size() >= MAX_CACHED_ACCOUNTS) {
                cache.clear();
            }
            cache.put(account, new Traced(lastRemoval, seen.organisations));
            return Optional.of(seen.organisations);
        });
    }

    private CompletableFuture<Admissions> read(HistoryQuery<Long> query, Admissions seen) {
        return history.apply(query).thenCompose(page -> {
            seen.add(page);
            return page.next().map(next -> read(query.after(next), seen)).orElse(completedFuture(seen));
        });
    }

    /** Sums up the pages of an account's history, newest first. */
    private static final class Admissions {
        final Set<Long> organisations = new TreeSet<>();

        /** The number of removals that directly follow a known admission. */
        long ended;

        boolean isTruncated;
        private boolean isRemovalNext;

        void add(KeyHistory<Long> page) {
            isTruncated |= page.isTruncated();
            for (KeyChange<Long> change : page.changes()) {
                change.value().ifPresent(organisations::add);
                if (isRemovalNext && !change.isRemoval()) {
                    ended++;
                }
                isRemovalNext = change.isRemoval();
            }
        }
    }
}
