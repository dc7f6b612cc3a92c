package org.tallystick.storage.rocksdb;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.rocksdb.Env;
import org.rocksdb.Priority;
import org.rocksdb.RocksDBException;
import org.rocksdb.ThreadType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces RocksDB's flush and compaction threads with fresh ones, so that its native library can be unloaded.
 *
 * <p>These threads terminate only when the library is unloaded. But a thread that has done any work holds thread-local objects
 * from the library, and the C runtime does not unload a library while such a thread is alive. Each redeployment of an
 * application would therefore leak a copy of the library and its threads. The pools also serve other databases in the process,
 * including the host's: their running jobs finish, and their queued jobs are delayed by about a second at most.
 */
final class BackgroundThreads {
    private static final Logger LOG = LoggerFactory.getLogger(BackgroundThreads.class);
    private static final Duration PAUSE = Duration.ofMillis(1);
    private static final int MAX_PAUSES = 1_000;

    private BackgroundThreads() {}

    /** To be called after a database was closed. */
    @SuppressWarnings("LockOnNonEnclosingClassLiteral") // RocksDB itself never locks it
    static void renew() {
        synchronized (Env.class) { // shared as widely as the pools, even across applications
            renew(Priority.HIGH, ThreadType.HIGH_PRIORITY);
            renew(Priority.LOW, ThreadType.LOW_PRIORITY);
        }
    }

    private static void renew(Priority pool, ThreadType type) {
        Env environment = Env.getDefault();
        int size = environment.getBackgroundThreads(pool);
        environment.setBackgroundThreads(0, pool);
        try {
            for (int i = 0; i < MAX_PAUSES && hasThreads(environment, type); i++) {
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        } catch (RocksDBException e) {
            LOG.debug("RocksDB does not list its threads; they may keep its library loaded", e);
        } finally {
            environment.incBackgroundThreadsIfNeeded(size, pool);
        }
    }

    private static boolean hasThreads(Env environment, ThreadType type) throws RocksDBException {
        return environment.getThreadList().stream().anyMatch(thread -> thread.getThreadType() == type);
    }
}
