package org.tallystick.application.internal.system;

import java.time.Clock;
import org.tallystick.crypto.RandomBytes;
import org.tallystick.model.Hash;
import org.tallystick.support.ThrottledLogger;

/** The operating system's time and randomness, for the parts of the kit that have no node's runtime. Thread-safe. */
public final class SystemAdapter {
    /** The wall clock. */
    public static final Clock CLOCK = Clock.systemUTC();

    private SystemAdapter() {}

    /** Returns the logger of an object that is called {@linkplain ThrottledLogger#forAnyThread on any thread}. */
    public static ThrottledLogger newLogger(Class<?> owner) {
        return ThrottledLogger.of(owner).forAnyThread(System::nanoTime);
    }

    /** Returns an unpredictable value. */
    public static Hash randomHash() {
        byte[] bytes = new byte[Hash.SIZE];
        RandomBytes.fill(bytes);
        return Hash.of(bytes);
    }
}
