package org.tallystick.attachments.internal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.tallystick.model.PublicKey;
import org.tallystick.spi.attachments.AttachmentLink;
import org.tallystick.spi.storage.AttachmentStore;

/**
 * The time up to which a custodian destroys data. Thread-safe.
 *
 * <p>Ledger time never goes back, so one wrong clock can leave it ahead for years. Destruction therefore also waits for the
 * host's clock. A sole validator's ledger time is that same clock, so there a forward jump counts only after it has lasted for
 * {@link #SETTLING}; until then the time advances with the monotonic clock. Downtime looks like a jump, and delays erasures by
 * at most that long. An application that shifts the node's clock on purpose, as a test does, waits only a few seconds.
 */
final class CustodianClock {
    static final Duration SETTLING = Duration.ofDays(1);

    private static final String FILE = "clock";
    private static final int FILE_BYTES = 2 * Long.BYTES;
    private static final long TOLERANCE_MS = Duration.ofMinutes(1).toMillis();
    private static final long SAVE_INTERVAL_MS = Duration.ofMinutes(10).toMillis();
    private static final long SHIFT_SETTLING_MS = Duration.ofSeconds(5).toMillis();
    private static final long NO_JUMP = Long.MIN_VALUE;

    /** In Unix milliseconds without the runtime's deliberate shift: the trusted time, and the host's time after a jump. */
    private record State(long trusted, long jumpedTo) {}

    private final AttachmentLink link;
    private final CustodianRuntime runtime;
    private final CustodianStore store;
    private State state; // guarded by this, as are the next four fields
    private long lastHost;
    private long lastMonotonic;
    private long trustedShift;
    private long shiftedAt = NO_JUMP; // by the monotonic clock
    private volatile Optional<State> saved;

    CustodianClock(AttachmentLink link, CustodianRuntime runtime, CustodianStore store) {
        this.link = link;
        this.runtime = runtime;
        this.store = store;
        this.lastHost = link.hostTime().toEpochMilli() - runtime.shiftMillis();
        this.lastMonotonic = monotonicMillis();
        this.trustedShift = runtime.shiftMillis();
        this.saved = load(store.volume());
        this.state = saved.orElse(new State(lastHost, NO_JUMP));
        if (state.jumpedTo() != NO_JUMP && lastHost - state.jumpedTo() >= SETTLING.toMillis()) {
            state = new State(state.jumpedTo() + SETTLING.toMillis(), NO_JUMP);
        }
    }

    private static Optional<State> load(AttachmentStore volume) {
        try {
            ByteBuffer stored = ByteBuffer.wrap(volume.read(FILE, 0, FILE_BYTES));
            return Optional.of(new State(stored.getLong(), stored.getLong()));
        } catch (IOException neverSaved) {
            return Optional.empty();
        }
    }

    /** Returns the time for read grants and the access log. Only the sole validator's own clock overrules ledger time. */
    static Instant accessTime(AttachmentLink link, PublicKey self) {
        boolean setsLedgerTime = link.validators().validators().stream()
                .allMatch(validator -> validator.node().key().equals(self));
        return setsLedgerTime ? earlier(link.now(), link.hostTime()) : link.now();
    }

    private static boolean hasSoleValidator(AttachmentLink link) {
        return link.validators().size() == 1;
    }

    static Instant earlier(Instant first, Instant second) {
        return first.isBefore(second) ? first : second;
    }

    /** Returns a time that has passed both on the ledger and on this host. */
    Instant elapsed() {
        return earlier(link.now(), hasSoleValidator(link) ? settledHostTime() : link.hostTime());
    }

    private synchronized Instant settledHostTime() {
        long shift = runtime.shiftMillis();
        long host = link.hostTime().toEpochMilli() - shift;
        if (Math.abs(runtime.shiftMillis() - shift) > TOLERANCE_MS) { // shifted between the two readings
            return Instant.ofEpochMilli(state.trusted() + Math.min(shift, trustedShift));
        }
        long monotonic = monotonicMillis();
        long passed = monotonic - lastMonotonic;
        long trusted = state.trusted() + passed;
        boolean isNewJump = state.jumpedTo() == NO_JUMP
                || host < state.jumpedTo() - TOLERANCE_MS
                || host - lastHost > passed + TOLERANCE_MS;
        long jumpedTo = isNewJump ? host : state.jumpedTo();
        boolean isSettled = host <= trusted + TOLERANCE_MS || host - jumpedTo >= SETTLING.toMillis();
        state = isSettled ? new State(host, NO_JUMP) : new State(trusted, jumpedTo);
        lastHost = host;
        lastMonotonic = monotonic;
        return Instant.ofEpochMilli(state.trusted() + settledShift(shift, monotonic));
    }

    private synchronized long settledShift(long shift, long monotonic) {
        if (shiftedAt == NO_JUMP) {
            shiftedAt = monotonic;
        }
        if (shift <= trustedShift + TOLERANCE_MS || monotonic - shiftedAt >= SHIFT_SETTLING_MS) {
            trustedShift = shift;
            shiftedAt = NO_JUMP;
        }
        return trustedShift;
    }

    private long monotonicMillis() {
        return Duration.ofNanos(runtime.nanoTime()).toMillis();
    }

    private synchronized State state() {
        return state;
    }

    /** Stores the trusted time now and then, so that a restart does not make a wrong clock trusted. Calls must not overlap. */
    void save() throws IOException {
        State now = state();
        boolean isRecent = saved.filter(last -> last.jumpedTo() == now.jumpedTo()
                        && Math.abs(now.trusted() - last.trusted()) < SAVE_INTERVAL_MS)
                .isPresent();
        if (hasSoleValidator(link) && !isRecent) {
            store.files().requireVolume();
            store.volume()
                    .write(
                            FILE,
                            0,
                            ByteBuffer.allocate(FILE_BYTES)
                                    .putLong(now.trusted())
                                    .putLong(now.jumpedTo())
                                    .array());
            saved = Optional.of(now);
        }
    }
}
