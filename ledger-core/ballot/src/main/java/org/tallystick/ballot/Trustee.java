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
import org.tallystick.ballot.internal.trustee.NodeTrusteeLedger;
import org.tallystick.ballot.internal.trustee.TrusteeRound;
import org.tallystick.contracts.poll.Poll;
import org.tallystick.internal.runtime.ServiceThreads;
import org.tallystick.model.LedgerException;

/**
 * Holds an organisation's share of the keys of polls. Once that organisation has named its account in a {@link Poll.Consent}, it
 * makes the key with the other trustees, checks the credentials and every ballot, closes, decrypts, announces, and erases its seed.
 *
 * <p>It decrypts one tally of a poll, and only this one: the sum that it has itself made of valid first ballots, after the end and
 * at the minimum turnout of the approved terms.
 *
 * <p>The node needs {@link Poll} among its contracts. The service has one thread, and no block waits for it. What fails is tried
 * again, also after a restart, and stands in the node's health meanwhile. Times are those of {@link Ledger#now()}. Safe for use by
 * several threads.
 */
public final class Trustee implements LedgerService {
    private static final Duration MIN_PAUSE = Duration.ofMillis(10);
    private static final Duration MAX_PAUSE = Duration.ofMinutes(1);

    private final Function<Ledger, AccountClient> account;
    private final Path seeds;
    private final Duration pause;
    private volatile Optional<Running> running = Optional.empty();
    private boolean closed; // guarded by this

    private record Running(Ledger node, TrusteeRound round, ServiceThreads thread) {}

    /** A trustee that looks at the ledger every second; see the other constructor. */
    public Trustee(Function<Ledger, AccountClient> account, Path seeds) {
        this(account, seeds, Duration.ofSeconds(1));
    }

    /**
     * A trustee, for {@link org.tallystick.api.LedgerBuilder#service}. Does no I/O.
     *
     * @param account signs its calls; the governor's, or one that is admitted to the organisation
     * @param seeds a directory for this service alone, made when it is needed. Keep it out of all backups
     * @param pause the real time between two looks at the ledger when there is nothing to do
     * @throws IllegalArgumentException unless the pause is from 10 ms to a minute
     */
    public Trustee(Function<Ledger, AccountClient> account, Path seeds, Duration pause) {
        if (pause.compareTo(MIN_PAUSE) < 0 || pause.compareTo(MAX_PAUSE) > 0) {
            throw new IllegalArgumentException("a trustee looks every 10 ms to 60 s");
        }
        this.account = Objects.requireNonNull(account, "account");
        this.seeds = seeds.toAbsolutePath();
        this.pause = pause;
    }

    @Override
    public synchronized void start(Ledger node) {
        if (closed || running.isPresent()) {
            throw new IllegalStateException("a trustee serves one node, once");
        }
        TrusteeRound round = new TrusteeRound(new NodeTrusteeLedger(node, account.apply(node)), seeds);
        ServiceThreads thread = new ServiceThreads(node.operations()::newRuntime, "trustee", List.of(round), pause);
        running = Optional.of(new Running(node, round, thread));
        thread.start();
    }

    @Override
    public List<String> warnings() {
        try {
            return running.map(
                            service -> service.round().warnings(service.node().now()))
                    .orElse(List.of());
        } catch (LedgerException nodeIsAway) {
            return List.of();
        }
    }

    @Override
    public List<Metrics.Series> metrics() {
        return running.map(service -> service.round().metrics()).orElse(List.of());
    }

    /** Ends the thread. The next trustee with the same directory goes on where this one was. */
    @Override
    public synchronized void close() {
        closed = true;
        running.ifPresent(service -> service.thread().close());
        running = Optional.empty();
    }
}
