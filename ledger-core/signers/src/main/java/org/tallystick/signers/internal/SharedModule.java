package org.tallystick.signers.internal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.signers.DeviceException;

/**
 * A vendor's library as all signers of this process share it. Safe for use by several threads.
 *
 * <p>{@code C_Initialize} and {@code C_Finalize} concern the whole process, and {@code C_Finalize} during another call can crash
 * it. So the signers must know of each other, which is the reason for the one static map; it is empty when all are closed. A
 * library that the host has initialised is never finalised here.
 */
final class SharedModule {
    private static final Logger LOG = LoggerFactory.getLogger(SharedModule.class);
    private static final Map<Path, SharedModule> IN_USE = new ConcurrentHashMap<>();

    /** Other signers wait while a restart waits for a call that hangs, so this is short. */
    private static final long RESTART_PATIENCE_MS = 200;

    private final Path file;
    private final Cryptoki library;
    private final ReentrantReadWriteLock calls = new ReentrantReadWriteLock();
    private int users; // guarded by the map's entry
    private boolean isInitializedHere; // guarded by this
    private volatile long generation;

    private SharedModule(Path file, Cryptoki library) {
        this.file = file;
        this.library = library;
    }

    /** Loads a library unless it is in use already; each call needs one {@link #release()}. */
    static SharedModule acquire(Path module, Function<Path, Cryptoki> loader) {
        return IN_USE.compute(realPath(module), (file, known) -> {
            SharedModule shared = known == null ? new SharedModule(file, loader.apply(file)) : known;
            shared.users++;
            return shared;
        });
    }

    private static Path realPath(Path module) {
        try {
            return module.toRealPath();
        } catch (IOException e) {
            throw new DeviceException("there is no library " + module + "; correct module-path", e);
        }
    }

    /** Makes calls, during which the library is not restarted. */
    <T> T use(Function<Cryptoki, T> work) {
        calls.readLock().lock();
        try {
            return work.apply(library);
        } finally {
            calls.readLock().unlock();
        }
    }

    /** Initialises the library if it is not; within {@link #use}. */
    synchronized void initialize() {
        if (library.initialize()) {
            isInitializedHere = true;
            generation++;
        }
    }

    /** Runs a login while no other runs, so that two signers do not try one wrong PIN at once. */
    synchronized void oneAtATime(Runnable login) {
        login.run();
    }

    /** Changes when all sessions have ended. A handle of an earlier generation may be that of another signer's session. */
    long generation() {
        return generation;
    }

    /** Finalises the library if that is safe now: many notice only after this that a token has come back. */
    void restart() {
        try {
            if (calls.writeLock().tryLock(RESTART_PATIENCE_MS, TimeUnit.MILLISECONDS)) {
                try {
                    finish();
                } finally {
                    calls.writeLock().unlock();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void finish() {
        if (isInitializedHere) {
            isInitializedHere = false;
            generation++;
            try {
                library.finish();
            } catch (Cryptoki.Fault e) {
                LOG.debug("{} could not be finalised", file, e);
            }
        }
    }

    /** The last user finalises and unloads the library. */
    void release() {
        IN_USE.compute(file, (same, shared) -> {
            if (--users > 0) {
                return shared;
            }
            finish();
            library.unload();
            return null;
        });
    }
}
