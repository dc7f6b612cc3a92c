package org.tallystick.p2p;

import java.util.function.LongSupplier;
import org.slf4j.Logger;

/**
 * Limits the lines that peers cause in the log, since any peer can connect a hundred times a second. Lines beyond the limit have
 * the level DEBUG. Peers that the ledger knows have a limit of their own, so that strangers cannot hide them. I/O thread only.
 */
final class PeerLog {
    /** Enough for all peers to come and go. */
    static final int BURST = 256;

    static final int SECONDS_A_LINE = 10;

    private final Logger log;
    private final LongSupplier nanoTime;
    private final TokenBucket ofKnown;
    private final TokenBucket ofOthers;
    private long leftOut;

    PeerLog(Logger log, LongSupplier nanoTime) {
        this.log = log;
        this.nanoTime = nanoTime;
        this.ofKnown = new TokenBucket(1, (long) BURST * SECONDS_A_LINE, nanoTime.getAsLong());
        this.ofOthers = new TokenBucket(1, (long) BURST * SECONDS_A_LINE, nanoTime.getAsLong());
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
        if ((isKnown ? ofKnown : ofOthers).tryTake(SECONDS_A_LINE, nanoTime.getAsLong())) {
            return true;
        }
        leftOut++;
        log.debug(format, arguments);
        return false;
    }

    private String withCount(String format) {
        String line =
                leftOut == 0 ? format : format + " (" + leftOut + " earlier lines about peers have the level DEBUG)";
        leftOut = 0;
        return line;
    }
}
