package org.tallystick.p2p;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.tallystick.support.RateLimit;
import org.tallystick.support.RateLimiter;

/**
 * Rate-limits log messages caused by peers, since any peer can connect a hundred times per second. Messages over the limit are
 * logged at DEBUG. Known peers have a separate limit, so that unknown peers cannot suppress their messages. I/O thread only.
 */
final class PeerLog {
    /** Enough for all peers to connect and disconnect. */
    static final int BURST = 256;

    static final int SECONDS_PER_MESSAGE = 10;

    private static final RateLimit MESSAGE_LIMIT =
            RateLimit.of(1, Duration.ofSeconds(SECONDS_PER_MESSAGE)).withBurst(BURST);

    private final Logger log;
    private final LongSupplier nanoTime;
    private final RateLimiter knownPeerLimit = new RateLimiter(MESSAGE_LIMIT);
    private final RateLimiter unknownPeerLimit = new RateLimiter(MESSAGE_LIMIT);
    private long suppressed;

    PeerLog(Logger log, LongSupplier nanoTime) {
        this.log = log;
        this.nanoTime = nanoTime;
    }

    void info(boolean isKnown, String format, Object... arguments) {
        if (isWithinLimit(isKnown, format, arguments)) {
            log.info(withCount(format), arguments);
        }
    }

    void warn(boolean isKnown, String format, Object... arguments) {
        if (isWithinLimit(isKnown, format, arguments)) {
            log.warn(withCount(format), arguments);
        }
    }

    private boolean isWithinLimit(boolean isKnown, String format, Object... arguments) {
        if ((isKnown ? knownPeerLimit : unknownPeerLimit).tryAcquire(1, nanoTime.getAsLong())) {
            return true;
        }
        suppressed++;
        log.debug(format, arguments);
        return false;
    }

    private String withCount(String format) {
        String line =
                suppressed == 0 ? format : format + " (" + suppressed + " earlier peer messages were logged at DEBUG)";
        suppressed = 0;
        return line;
    }
}
