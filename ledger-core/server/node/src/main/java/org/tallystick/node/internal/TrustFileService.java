package org.tallystick.node.internal;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;
import org.tallystick.api.TrustFile;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Validator;
import org.tallystick.proof.Checkpoint;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.BackgroundTask;
import org.tallystick.support.Backoff;
import org.tallystick.support.RetryPolicy;
import org.tallystick.support.ThrottledLogger;

/**
 * Keeps the {@link TrustFile} in a node's directory current. The node itself never relies on that file. Thread-safe.
 *
 * <p>Until the node has caught up, it only replaces the file with a higher checkpoint, and writes none with a single validator,
 * since the ledger may have grown. From then on the file follows the node's chain, which is lower after a declared loss of blocks.
 */
public final class TrustFileService implements LedgerService {
    private static final ThrottledLogger LOG = ThrottledLogger.of(TrustFileService.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration MIN_WRITE_INTERVAL = Duration.ofSeconds(3);

    /** A genesis can have megabytes of code. This much of it adds a second to the interval between writes. */
    private static final long BYTES_PER_SECOND = 1 << 20;

    private final Path file;
    private final JoinCheckpoint join;
    private final List<String> peers;
    private final Optional<Checkpoint> trusted;
    private final boolean hasProofs;
    private volatile boolean hasCaughtUp;
    private volatile Ledger ledger;
    private volatile Optional<Checkpoint> stored = Optional.empty(); // written under the lock

    private NodeRuntime runtime; // guarded by this, as are the fields below
    private BackgroundTask task;
    private CompletableFuture<Void> ready;
    private boolean isLoaded;
    private boolean isClosed;
    private Optional<Checkpoint> joining = Optional.empty();
    private long nextWriteNanos;
    private long startHeight;

    /**
     * Creates the service of a node.
     *
     * @param peers the bootstrap peers of the genesis file
     * @param trusted the checkpoint that the node's chain must pass through
     * @param hasProofs whether the engine supports checkpoints; otherwise the file has only the genesis
     */
    public TrustFileService(Path directory, List<String> peers, Optional<Checkpoint> trusted, boolean hasProofs) {
        this.file = directory.resolve(TrustFile.NAME);
        this.join = new JoinCheckpoint(directory);
        this.peers = List.copyOf(peers);
        this.trusted = trusted;
        this.hasProofs = hasProofs;
    }

    /** Returns the service of a node; empty if the node was not built from settings, or is closed. */
    public static Optional<TrustFileService> of(Ledger ledger) {
        return ledger.service(TrustFileService.class);
    }

    @Override
    public synchronized void start(Ledger node) {
        ledger = node;
        startHeight = node.governance().checkpoint().height();
        runtime = node.operations().newRuntime("tallystick-trust");
        nextWriteNanos = runtime.nanoTime();
        RetryPolicy policy = RetryPolicy.of(
                        Backoff.fixed(MIN_WRITE_INTERVAL),
                        failure -> "The trust file " + file
                                + " cannot be updated. Make its directory writable, or free disk"
                                + " space. It is retried; see the log.")
                .withTolerance(failure -> 1); // on Windows, a reader blocks the replacement
        task = BackgroundTask.builder(policy, runtime::scheduleRoutine, runtime.serial("file"))
                .reportTo(node.operations().taskWarnings())
                .build(this::runRound);
        awaitReady();
        task.wake();
    }

    /** Returns the file's path, whether or not it exists. */
    public Path file() {
        return file;
    }

    /**
     * Brings the file up to date, and returns its path. Blocks on disk I/O.
     *
     * @throws LedgerException if it cannot be written, or the node has none yet
     */
    public synchronized Path update() {
        if (!isClosed) {
            checkReady();
            write(/* isUrgent= */ true);
        }
        if (stored.isEmpty()) {
            throw new LedgerException("this node has no trust file until it has caught up with its ledger; wait until"
                    + " it is ready, or use another member's");
        }
        return file;
    }

    /** Writes the file unless it has the node's epoch, and only then blocks. A failure becomes a health warning. */
    public void updateEpoch() {
        long epoch = ledger.governance().checkpoint().config().epoch();
        if (stored.filter(known -> known.config().epoch() == epoch).isEmpty()) {
            writeEpoch();
        }
    }

    private synchronized void writeEpoch() {
        if (isClosed) {
            return;
        }
        try {
            checkReady();
            write(/* isUrgent= */ false);
        } catch (RuntimeException e) {
            task.wake(); // fails likewise, and reports it
        }
    }

    private synchronized Duration runRound() {
        if (!isClosed) {
            if (ready.isCompletedExceptionally() && ledger.health().isLive()) {
                awaitReady(); // the node has restarted after a failure
            }
            write(runtime.nanoTime() - nextWriteNanos >= 0);
        }
        return POLL_INTERVAL;
    }

    private void awaitReady() {
        ready = ledger.ready().thenRun(() -> hasCaughtUp = true);
    }

    /** A caller may have seen that the node is ready before {@link #ready} completes. */
    private void checkReady() {
        if (!hasCaughtUp) {
            CompletableFuture<Void> now = ledger.ready();
            now.cancel(false);
            if (!now.isCompletedExceptionally()) {
                hasCaughtUp = true;
            }
        }
    }

    /** Writes the newest checkpoint. Unless that is urgent, a stored one of the same epoch stays. */
    private void write(boolean isUrgent) {
        load();
        boolean isCurrent = hasCaughtUp; // read before the head, which is then at least as new
        Checkpoint own = ledger.governance().checkpoint();
        Checkpoint newest =
                trusted.filter(given -> given.height() > own.height()).orElse(own);
        if (joining.filter(given -> given.height() <= own.height()).isPresent()
                && (isCurrent || ledger.health().isLive())) {
            join.delete();
            joining = Optional.empty();
        }
        if (!hasProofs) {
            if (stored.isEmpty()) {
                save(Checkpoint.of(ledger.genesis()));
            }
        } else if ((isCurrent || isSafeWhileBehind(newest)) && isOutdated(newest, isUrgent)) {
            save(newest);
        }
    }

    private boolean isSafeWhileBehind(Checkpoint newest) {
        List<Validator> validators = newest.config().validators().validators();
        // A sole validator may close after its first blocks, before it was seen to be ready.
        boolean hasWrittenAlone = isClosed
                && newest.height() > startHeight
                && validators.get(0).node().equals(ledger.nodeId());
        return (validators.size() > 1 || hasWrittenAlone)
                && stored.filter(known -> known.height() > newest.height()).isEmpty();
    }

    private boolean isOutdated(Checkpoint newest, boolean isUrgent) {
        return stored.map(known -> isUrgent
                        ? !known.equals(newest)
                        : known.config().epoch() != newest.config().epoch())
                .orElse(true);
    }

    /** Reads what an earlier run has left, once, and notices if the file has been deleted. */
    private void load() {
        if (!isLoaded) {
            joining = join.read();
            stored = readStored();
            isLoaded = true;
        } else if (Files.notExists(file)) {
            stored = Optional.empty();
        }
    }

    private Optional<Checkpoint> readStored() {
        try {
            return Optional.of(TrustFile.load(file).checkpoint())
                    .filter(found -> found.chainId().equals(ledger.chainId()));
        } catch (LedgerException missingOrInvalid) {
            return Optional.empty();
        }
    }

    private void save(Checkpoint checkpoint) {
        new TrustFile(ledger.genesis(), checkpoint, peers).save(file);
        stored = Optional.of(checkpoint);
        Duration interval = MIN_WRITE_INTERVAL.plusSeconds(file.toFile().length() / BYTES_PER_SECOND);
        nextWriteNanos = runtime.nanoTime() + interval.toNanos();
    }

    @Override
    public void close() {
        NodeRuntime threads;
        synchronized (this) {
            if (isClosed || task == null) {
                return;
            }
            isClosed = true;
            threads = runtime;
            task.close();
            try {
                write(/* isUrgent= */ true);
            } catch (RuntimeException e) {
                LOG.warn("the trust file {} is not up to date: {}", file, e.toString());
            }
        }
        threads.close(); // waits for a round, which needs the lock
    }
}
