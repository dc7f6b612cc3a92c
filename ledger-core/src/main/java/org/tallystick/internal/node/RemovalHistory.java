package org.tallystick.internal.node;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.tallystick.api.HistoryQuery;
import org.tallystick.api.KeyChange;
import org.tallystick.api.KeyHistory;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.members.AccountRemovals;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** Finds an account's former organisations in the node's key history. Thread-safe. */
final class RemovalHistory implements AccountRemovals.History {
    /** A full cache is cleared. */
    private static final int MAX_CACHED_ACCOUNTS = 1_000;

    /** The organisations in an account's key history, up to the removal with that id. */
    private record Traced(Hash lastRemoval, Set<Long> organisations) {}

    private final Function<HistoryQuery<Long>, CompletableFuture<KeyHistory<Long>>> history;
    private final Map<AccountId, Traced> cache = new ConcurrentHashMap<>();

    /** @param history reads a page of the node's key history */
    RemovalHistory(Function<HistoryQuery<Long>, CompletableFuture<KeyHistory<Long>>> history) {
        this.history = history;
    }

    @Override
    public CompletableFuture<Optional<Set<Long>>> trace(
            StateMap<AccountId, Long> accounts, AccountId account, long removals, Hash lastRemoval) {
        Traced cached = cache.get(account);
        if (cached != null && cached.lastRemoval().equals(lastRemoval)) {
            return completedFuture(Optional.of(cached.organisations()));
        }
        HistoryQuery<Long> query =
                HistoryQuery.of(accounts, account).limit(HistoryQuery.MAX_LIMIT).allowPartial();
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
