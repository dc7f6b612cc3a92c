package org.tallystick.examples.municipality.till;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.tallystick.model.AccountId;

/** Counts what each account tries, in a window that begins with its first try. Safe for use by several threads. */
final class Tries {
    private record Window(Instant end, int count) {}

    private final int most;
    private final Duration length;
    private final Map<AccountId, Window> windows = new HashMap<>();

    Tries(int most, Duration length) {
        this.most = most;
        this.length = length;
    }

    synchronized boolean hasLeft(AccountId account, Instant now) {
        return windowOf(account, now).count() < most;
    }

    /** Counts a try, unless none is left; returns whether one was. */
    synchronized boolean take(AccountId account, Instant now) {
        Window window = windowOf(account, now);
        windows.put(account, new Window(window.end(), Math.min(most, window.count() + 1)));
        return window.count() < most;
    }

    /** Forgets the windows that are over. */
    synchronized void sweep(Instant now) {
        windows.values().removeIf(window -> !now.isBefore(window.end()));
    }

    private Window windowOf(AccountId account, Instant now) {
        Window window = windows.get(account);
        return window != null && now.isBefore(window.end()) ? window : new Window(now.plus(length), 0);
    }
}
