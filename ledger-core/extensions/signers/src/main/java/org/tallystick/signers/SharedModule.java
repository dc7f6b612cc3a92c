package org.tallystick.signers;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reference-counted PKCS #11 library, shared by all signers in the process. Thread-safe.
 *
 * <p>{@code C_Initialize} and {@code C_Finalize} concern the whole process, and {@code C_Finalize} during another call can crash
 * it. So the signers must know of each other, which is the reason for the one static map; it is empty when all are closed. A
 * library that the host has initialised is never finalised here.
 */
final class SharedModule {
    private static final Logger LOG = LoggerFactory.getLogger(SharedModule.class);
    private static final Map<Path, SharedModule> IN_USE = new ConcurrentHashMap<>();

    /** Short, because other signers are blocked while a restart waits for a hung call. */
    private static final long RESTART_LOCK_TIMEOUT_MS = 200;

    private final Path file;
    private final Cryptoki library;
    private final ReentrantReadWriteLock calls = new ReentrantReadWriteLock();
    private int referenceCount; // guarded by the map's entry
    private boolean isInitializedHere; // guarded by this
    private volatile long generation;

    private SharedModule(Path file, Cryptoki library) {
        this.file = file;
        this.library = library;
    }

    /** Loads a library unless already in use. Each call must be paired with a {@link #release()}. */
    static SharedModule acquire(Path module, Function<Path, Cryptoki> loader) {
        return IN_USE.compute(realPath(module), (file, known) -> {
            SharedModule shared = known == null ? new SharedModule(file, loader.apply(file)) : known;
            shared.referenceCount++;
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

    /** Runs library calls, preventing a restart meanwhile. */
    <T> T use(Function<Cryptoki, T> work) {
        calls.readLock().lock();
        try {
            return work.apply(library);
        } finally {
            calls.readLock().unlock();
        }
    }

    /** Initialises the library if necessary. Call within {@link #use}. */
    synchronized void initialize() {
        if (library.initialize()) {
            isInitializedHere = true;
            generation++;
        }
    }

    /** Serialises logins, so that two signers cannot try the same wrong PIN concurrently. */
    synchronized void serializeLogin(Runnable login) {
        login.run();
    }

    /** Changes whenever all sessions are closed. A handle from an earlier generation may refer to another signer's session. */
    long generation() {
        return generation;
    }

    /** Finalises the library if that is currently safe. Many libraries detect a reconnected token only after this. */
    void restart() {
        try {
            if (calls.writeLock().tryLock(RESTART_LOCK_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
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
            } catch (Cryptoki.Pkcs11Exception e) {
                LOG.debug("{} could not be finalised", file, e);
            }
        }
    }

    /** Finalises and unloads the library when the last reference is released. */
    void release() {
        IN_USE.compute(file, (same, shared) -> {
            if (--referenceCount > 0) {
                return shared;
            }
            finish();
            library.unload();
            return null;
        });
    }
}
