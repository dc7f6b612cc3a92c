package org.tallystick.internal.common.runtime;

import java.util.function.Supplier;

/**
 * On whose behalf a thread asks for a future: the ledger's write path, a service, or a running callback. A callback acts for the
 * requester of the future that it follows, for as long as that one runs. Thread-safe.
 *
 * <p>Requesters of one {@link Kind} and depth share a pool of the {@link CallbackBypass}.
 */
public final class Requester {
    /** Requesters of different kinds never wait for each other's threads. */
    enum Kind {
        LEDGER,
        SERVICE,
        APPLICATION
    }

    /** Any task on the library's threads, other than a {@link Completion}. */
    static final Requester SERVICE = new Requester(Kind.SERVICE, 0, null);

    /** The client's write path, and other work that many requests share. */
    static final Requester LEDGER = new Requester(Kind.LEDGER, 0, null);

    /** Stands for a callback that has returned. */
    static final Requester UNKNOWN = new Requester(Kind.APPLICATION, 0, null).end();

    /** Bounds the number of pools. Callbacks that are nested more deeply share the last one. */
    private static final int MAX_DEPTH = 16;

    /** Has no value on a thread of the application. */
    private static final ThreadLocal<Requester> CURRENT = new ThreadLocal<>();

    final Kind kind;

    /** How many callbacks may be waiting for this one, each for the next. */
    final int depth;

    private volatile Requester parent;
    private volatile boolean hasEnded;

    private Requester(Kind kind, int depth, Requester parent) {
        this.kind = kind;
        this.depth = Math.min(depth, MAX_DEPTH);
        this.parent = parent;
    }

    /** Starts a step of the ledger's own work. The futures that it asks for must not be handed to the application. */
    public static <T> T asLedger(Supplier<T> step) {
        Requester outer = enter(LEDGER);
        try {
            return step.get();
        } finally {
            enter(outer);
        }
    }

    /** Runs the body of a thread that a service has started itself, so that its requests never wait for the application. */
    public static void runServiceThread(Runnable body) {
        enter(SERVICE);
        body.run();
    }

    /** Runs code of the application on a thread of the library, so that its callbacks take no threads of the services. */
    public static void runApplicationCode(Runnable code) {
        runCallback(code, null);
    }

    /** Returns whether the calling thread runs code of the application. */
    public static boolean isApplication() {
        Requester caller = current();
        return caller == null || caller.kind == Kind.APPLICATION;
    }

    static boolean isLedger() {
        Requester caller = current();
        return caller != null && caller.kind == Kind.LEDGER;
    }

    /** Returns the calling thread's requester; null on a thread of the application. */
    static Requester current() {
        return CURRENT.get();
    }

    /** Sets the calling thread's requester, and returns the previous one. */
    static Requester enter(Requester requester) {
        Requester outer = CURRENT.get();
        CURRENT.set(requester);
        return outer;
    }

    /** Returns a requester that never ends, for the calling thread, which is about to wait for a future. */
    static Requester ofWaitingThread() {
        Requester caller = current();
        return caller == null
                ? new Requester(Kind.APPLICATION, 0, null)
                : new Requester(caller.kind, caller.depth, null);
    }

    /** Returns a requester, or its nearest ancestor that has not ended; null if there is none. */
    static Requester running(Requester requester) {
        Requester candidate = requester;
        while (candidate != null && candidate.hasEnded) {
            candidate = candidate.parent;
        }
        return candidate;
    }

    /** Runs a callback as a requester of its own, which {@code parent} may be waiting for unless it is null. */
    static void runCallback(Runnable callback, Requester parent) {
        Requester own = parent == null
                ? new Requester(Kind.APPLICATION, 0, null)
                : new Requester(parent.kind, parent.depth + 1, parent);
        Requester outer = enter(own);
        try {
            callback.run();
        } finally {
            enter(outer);
            own.end();
        }
    }

    private Requester end() {
        parent = running(parent); // so that a loop of callbacks leaves no chain
        hasEnded = true;
        return this;
    }
}
