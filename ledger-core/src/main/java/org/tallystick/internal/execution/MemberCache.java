package org.tallystick.internal.execution;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.tallystick.contract.Payer;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.MembersState;
import org.tallystick.contract.members.QuotaState;
import org.tallystick.internal.execution.PrivilegedSenders.Roster;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.model.AccountId;

/**
 * Caches what admission and execution look up in the members contract for every transaction. Consecutive blocks share an
 * instance until one of them changes the members, so an entry is never stale. Thread-safe.
 */
final class MemberCache {
    /** The cache starts again above this number of accounts. */
    private static final int MAX_ACCOUNTS = 2_048;

    private final Map<AccountId, Payer> payers = new ConcurrentHashMap<>();
    private final Map<AccountId, Boolean> limited = new ConcurrentHashMap<>();
    private volatile Roster roster; // null until the first lookup

    /** Returns whether a change of this key needs a new cache. */
    static boolean dependsOn(StateKey key) {
        return key.space().equals(MembersContract.ID.name()) && !QuotaState.isUsage(key.key());
    }

    /** Returns the payer of an account's organisation; empty if it is not admitted. Absence is not cached. */
    static Optional<Payer> payerOf(AccountId account, StateReads state) {
        return lookUp(
                account,
                of(state).map(cache -> cache.payers),
                () -> MembersState.organisationOf(state.of(MembersContract.ID), account)
                        .map(Payer::of));
    }

    /** Returns whether an account is admitted under the given payer, and has no limit of its own. */
    static boolean isUnlimited(Payer payer, AccountId account, StateReads state) {
        if (!payerOf(account, state).equals(Optional.of(payer))) {
            return false;
        }
        Supplier<Optional<Boolean>> reader = () -> Optional.of(
                QuotaState.of(state.of(MembersContract.ID), payer, account).size() > 1);
        return !lookUp(account, of(state).map(cache -> cache.limited), reader).orElseThrow();
    }

    /** Returns the roster of a state, which {@code reader} reads unless it is cached. */
    static Roster roster(StateReads state, Function<StateReads, Roster> reader) {
        Optional<MemberCache> cache = of(state);
        if (cache.isEmpty()) {
            return reader.apply(state);
        }
        if (cache.get().roster == null) {
            cache.get().roster = reader.apply(state);
        }
        return cache.get().roster;
    }

    private static Optional<MemberCache> of(StateReads state) {
        if (state instanceof StateOverlay overlay) {
            return overlay.changesMembers() ? Optional.empty() : of(overlay.below());
        }
        return state instanceof BlockState block ? Optional.of(block.memberCache()) : Optional.empty();
    }

    private static <T> Optional<T> lookUp(
            AccountId account, Optional<Map<AccountId, T>> cache, Supplier<Optional<T>> reader) {
        Optional<T> known = cache.map(entries -> entries.get(account));
        if (known.isPresent()) {
            return known;
        }
        Optional<T> value = reader.get();
        if (value.isPresent() && cache.isPresent()) {
            if (cache.get().size() >= MAX_ACCOUNTS) {
                cache.get().clear();
            }
            cache.get().put(account, value.get());
        }
        return value;
    }
}
