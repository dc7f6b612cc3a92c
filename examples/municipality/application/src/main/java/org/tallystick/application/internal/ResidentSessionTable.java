package org.tallystick.application.internal;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.tallystick.application.Clerk;
import org.tallystick.application.ResidentSessions;
import org.tallystick.application.SignedInResident;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.support.WallClockDelay;

/**
 * The in-memory table of resident sessions. A resident has one session: a new sign-in ends the previous one. When the table is
 * full, the session that has been idle longest ends. Thread-safe.
 */
public final class ResidentSessionTable implements ResidentSessions {
    static final int MAX_SESSIONS = 50_000;

    private final Supplier<Instant> clock;
    private final Function<String, Hash> secrets;
    private final List<BiConsumer<String, Clerk>> listeners = new CopyOnWriteArrayList<>();

    // Both are guarded by this. The sessions are in the order of their last use.
    private final Map<AccountId, ResidentSession> sessions = new LinkedHashMap<>();
    private final Map<Hash, AccountId> keysByResident = new HashMap<>();

    /** A session ends after {@code maxIdle} without use, and at {@code endsAt} in any case. */
    public record ResidentSession(SignedInResident resident, Duration maxIdle, Instant usedAt, Instant endsAt) {
        boolean hasEnded(Instant now) {
            return !now.isBefore(endsAt) || new WallClockDelay(usedAt, maxIdle).hasElapsed(now);
        }
    }

    /** @param secrets derives a keyed hash from a text */
    public ResidentSessionTable(Supplier<Instant> clock, Function<String, Hash> secrets) {
        this.clock = clock;
        this.secrets = secrets;
    }

    /** Binds a key to a resident, in place of the earlier sessions of both. */
    public synchronized void start(AccountId key, String bsn, Duration maxIdle, Duration lifetime) {
        SignedInResident resident = new SignedInResident(bsn, pseudonymOf(bsn));
        end(key);
        Optional.ofNullable(keysByResident.get(resident.pseudonym())).ifPresent(this::end);
        if (sessions.size() == MAX_SESSIONS) {
            end(sessions.keySet().iterator().next());
        }
        Instant now = clock.get();
        sessions.put(key, new ResidentSession(resident, maxIdle, now, now.plus(lifetime)));
        keysByResident.put(resident.pseudonym(), key);
    }

    /** Ends a key's session, if it has one. */
    public synchronized void end(AccountId key) {
        ResidentSession ended = sessions.remove(key);
        if (ended != null) {
            keysByResident.remove(ended.resident().pseudonym());
        }
    }

    /** Removes the sessions that have ended, so that their numbers do not stay in memory. */
    public synchronized void removeEnded() {
        Instant now = clock.get();
        sessions.values().removeIf(session -> session.hasEnded(now));
        keysByResident.values().removeIf(key -> !sessions.containsKey(key));
    }

    /** Returns a key's running session, and restarts its idle time. */
    public synchronized Optional<ResidentSession> use(AccountId key) {
        ResidentSession session = sessions.get(key);
        if (session == null) {
            return Optional.empty();
        }
        Instant now = clock.get();
        if (session.hasEnded(now)) {
            end(key);
            return Optional.empty();
        }
        ResidentSession used = new ResidentSession(session.resident(), session.maxIdle(), now, session.endsAt());
        sessions.remove(key);
        sessions.put(key, used);
        return Optional.of(used);
    }

    @Override
    public Optional<SignedInResident> signedIn(AccountId key) {
        return use(key).map(ResidentSession::resident);
    }

    @Override
    public Hash pseudonymOf(String bsn) {
        return secrets.apply("kit resident " + bsn);
    }

    @Override
    public void beforeSignIn(BiConsumer<String, Clerk> listener) {
        listeners.add(listener);
    }

    /** Calls the listeners of {@link #beforeSignIn}. */
    public void notifyListeners(String bsn, Clerk clerk) {
        listeners.forEach(listener -> listener.accept(bsn, clerk));
    }
}
