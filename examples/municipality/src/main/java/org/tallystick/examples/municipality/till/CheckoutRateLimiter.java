package org.tallystick.examples.municipality.till;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.tallystick.examples.municipality.HostDelays;
import org.tallystick.model.AccountId;

/** Fixed-window rate limiter per account. A window starts with the account's first attempt. Thread-safe. */
final class CheckoutRateLimiter {
    private record Window(Instant start, int count) {}

    private final int maxAttempts;
    private final Duration length;
    private final Map<AccountId, Window> windows = new HashMap<>();

    CheckoutRateLimiter(int maxAttempts, Duration length) {
        this.maxAttempts = maxAttempts;
        this.length = length;
    }

    synchronized boolean hasLeft(AccountId account, Instant now) {
        return windowOf(account, now).count() < maxAttempts;
    }

    /** Consumes one attempt if any is left, and returns whether it did. */
    synchronized boolean tryAcquire(AccountId account, Instant now) {
        Window window = windowOf(account, now);
        windows.put(account, new Window(window.start(), Math.min(maxAttempts, window.count() + 1)));
        return window.count() < maxAttempts;
    }

    /** Evicts expired windows. */
    synchronized void sweep(Instant now) {
        windows.values().removeIf(window -> HostDelays.hasElapsed(window.start(), length, now));
    }

    private Window windowOf(AccountId account, Instant now) {
        Window window = windows.get(account);
        return window != null && !HostDelays.hasElapsed(window.start(), length, now) ? window : new Window(now, 0);
    }
}
