package org.tallystick.ballot;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;
import org.tallystick.api.Metrics;
import org.tallystick.ballot.contract.Poll;
import org.tallystick.ballot.contract.TrusteeRecords;
import org.tallystick.ballot.internal.trustee.NodeTrusteeLedger;
import org.tallystick.ballot.internal.trustee.TrusteeScheduler;
import org.tallystick.internal.common.runtime.HostLibrary;
import org.tallystick.internal.common.runtime.ServiceThreads;
import org.tallystick.model.LedgerException;

/**
 * The service that holds an organisation's key shares for polls. Once the organisation has designated its account in a
 * {@link TrusteeRecords.Consent}, it runs distributed key generation, verifies the credentials and every ballot, closes the poll,
 * decrypts, announces the result, and erases its seed.
 *
 * <p>It decrypts only one tally per poll: its own sum of valid first ballots, after the closing time and at or above the
 * minimum turnout of the approved terms.
 *
 * <p>The node needs the {@link Poll} contract. The service uses one thread, and never delays block production. Failures are
 * retried, also after a restart, and appear in the node's health report meanwhile. Times come from {@link Ledger#now()}.
 * Thread-safe.
 */
public final class Trustee implements LedgerService {
    private static final Duration MIN_INTERVAL = Duration.ofMillis(10);
    private static final Duration MAX_INTERVAL = Duration.ofMinutes(1);

    private final Function<Ledger, AccountClient> account;
    private final Path seeds;
    private final Duration interval;
    private volatile Optional<Running> running = Optional.empty();
    private boolean closed; // guarded by this

    private record Running(Ledger node, TrusteeScheduler scheduler, ServiceThreads thread) {}

    /** Creates a trustee that checks the ledger every second; see the other constructor. */
    public Trustee(Function<Ledger, AccountClient> account, Path seeds) {
        this(account, seeds, Duration.ofSeconds(1));
    }

    /**
     * Creates a trustee for {@link org.tallystick.api.bootstrap.LedgerBuilder#service}. Does no I/O.
     *
     * @param account signs its calls; the governor's account, or one admitted to the organisation
     * @param seeds a directory exclusive to this service, created on demand. Exclude it from all backups
     * @param interval the wall-clock interval between checks of the ledger when idle
     * @throws IllegalArgumentException unless the interval is from 10 ms to a minute
     */
    public Trustee(Function<Ledger, AccountClient> account, Path seeds, Duration interval) {
        HostLibrary.RECENT_BOUNCY_CASTLE.require();
        if (interval.compareTo(MIN_INTERVAL) < 0 || interval.compareTo(MAX_INTERVAL) > 0) {
            throw new IllegalArgumentException("a trustee's interval must be 10 ms to 60 s");
        }
        this.account = Objects.requireNonNull(account, "account");
        this.seeds = seeds.toAbsolutePath();
        this.interval = interval;
    }

    @Override
    public synchronized void start(Ledger node) {
        if (closed || running.isPresent()) {
            throw new IllegalStateException("a trustee can be started only once");
        }
        TrusteeScheduler scheduler = new TrusteeScheduler(new NodeTrusteeLedger(node, account.apply(node)), seeds);
        ServiceThreads thread = new ServiceThreads(
                node.operations()::newRuntime,
                node.operations().taskWarnings(),
                "trustee",
                List.of(scheduler),
                interval);
        running = Optional.of(new Running(node, scheduler, thread));
        thread.start();
    }

    @Override
    public List<String> warnings() {
        try {
            return running.map(service ->
                            service.scheduler().warnings(service.node().now()))
                    .orElse(List.of());
        } catch (LedgerException nodeIsAway) {
            return List.of();
        }
    }

    @Override
    public List<Metrics.Series> metrics() {
        return running.map(service -> service.scheduler().metrics()).orElse(List.of());
    }

    /** Stops the thread. The next trustee with the same directory resumes the work. */
    @Override
    public synchronized void close() {
        closed = true;
        running.ifPresent(service -> service.thread().close());
        running = Optional.empty();
    }
}
