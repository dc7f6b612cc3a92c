package org.tallystick.relay;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;
import org.tallystick.api.Metrics;
import org.tallystick.contract.Call;
import org.tallystick.contract.Proven;
import org.tallystick.model.ContractId;
import org.tallystick.support.Experimental;

/**
 * A cross-chain relayer: forwards events from a source ledger to the target, the ledger on which this service runs. It also
 * updates the target's light client of the source, and reports a fork if that client trusts a block that the source lacks.
 *
 * <ul>
 * <li>It is untrusted and needs no role: the target verifies everything. Several relays may forward the same events.
 * <li>It stores no files. Its position is a bookmark on the target, from which it resumes after a crash, migration or restore.
 * <li>Delivery is unordered. An event that reverts is parked and retried with exponential backoff, up to an hour. Beyond 256
 *     parked events, the oldest is dropped with a health finding.
 * <li>On a shared host it occupies a thread only while working.
 * </ul>
 *
 * <p>Configure it on one thread before it starts; afterwards it is thread-safe.
 */
@Experimental
public final class EventRelay implements LedgerService {
    private final String sourceName;
    private final Supplier<Optional<Ledger>> source;
    private final Function<Ledger, AccountClient> account;
    private final List<Function<Ledger, RelayRoute.Names>> routes = new ArrayList<>();
    private final RelayStatus status;
    private volatile RelayLoop loop;
    private boolean isClosed;

    private EventRelay(String sourceName, Supplier<Optional<Ledger>> source, Function<Ledger, AccountClient> account) {
        this.sourceName = new ContractId(sourceName).name();
        this.source = Objects.requireNonNull(source, "source");
        this.account = Objects.requireNonNull(account, "account");
        this.status = new RelayStatus(sourceName);
    }

    /**
     * Creates a relay without routes.
     *
     * @param name the name under which the target's governors register the source
     * @param source supplies this process's source node, or empty while it is not open; called before each round
     * @param account supplies the sending account on the target, as in {@code ledger -> ledger.account(key)}; called at startup
     * @throws IllegalArgumentException if the name does not have the format of a contract id
     */
    public static EventRelay from(
            String name, Supplier<Optional<Ledger>> source, Function<Ledger, AccountClient> account) {
        return new EventRelay(name, source, account);
    }

    /**
     * Adds a route that turns each event of a source contract into a call on the target. An event with a field
     * {@code Hash destination} is forwarded only if that is the target's chain id. When its routes change, a relay rescans the
     * source from the first block, and skips accepted events.
     *
     * @param call of a contract on the target; its only field is a {@link Proven} of the event
     */
    public EventRelay carry(String sourceContract, Class<? extends Call<?>> call) {
        ContractId emitter = new ContractId(sourceContract);
        return add(target ->
                new RelayRoute.Names(emitter, target.state().codec(call).id(), call.getSimpleName()));
    }

    /** Adds a route by names, for a process without the contracts' classes. */
    public EventRelay carry(String sourceContract, String targetContract, String call) {
        RelayRoute.Names names = new RelayRoute.Names(
                new ContractId(sourceContract), new ContractId(targetContract), Objects.requireNonNull(call, "call"));
        return add(target -> names);
    }

    private synchronized EventRelay add(Function<Ledger, RelayRoute.Names> route) {
        if (loop != null) {
            throw new IllegalStateException("routes must be added before the relay starts");
        }
        routes.add(route);
        return this;
    }

    @Override
    public synchronized void start(Ledger target) {
        if (loop != null || isClosed) {
            throw new IllegalStateException("a relay can be started only once");
        }
        RelayRound round = new RelayRound(sourceName, target, account.apply(target), List.copyOf(routes), status);
        loop = new RelayLoop(source, target, round, status);
        loop.start();
    }

    @Override
    public List<String> warnings() {
        Optional<String> ofLoop = Optional.ofNullable(loop).flatMap(RelayLoop::warning);
        return Stream.concat(status.warnings().stream(), ofLoop.stream())
                .distinct()
                .toList();
    }

    @Override
    public List<Metrics.Series> metrics() {
        return status.series();
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        if (loop != null) {
            loop.close();
        }
    }
}
