package org.tallystick.bridge.relay;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;
import org.tallystick.api.Metrics;
import org.tallystick.contract.Call;
import org.tallystick.contract.Proven;
import org.tallystick.model.ContractId;

/**
 * Carries events from a source ledger to the ledger that it is a service of, the target. It also keeps the target's light
 * client of the source up to date, and reports a fork when that client trusts a block that the source does not have.
 *
 * <ul>
 *   <li>It needs no trust and no role: the target verifies everything. Several relays may carry the same events.
 *   <li>It has no files. Its position is a bookmark on the target, so after a crash, a move or a restore it goes on from there.
 *   <li>Events arrive in no particular order. One that reverts is parked and tried again, after pauses that double up to an
 *       hour. Beyond 256 parked events it gives up the oldest, and says so in health.
 *   <li>On a shared host it holds a thread only while it works.
 * </ul>
 *
 * <p>Configure it on one thread before it starts; after that any thread may call it.
 */
public final class EventRelay implements LedgerService {
    private final String sourceName;
    private final Supplier<Optional<Ledger>> source;
    private final Function<Ledger, AccountClient> account;
    private final List<Function<Ledger, RelayRoute.Names>> routes = new ArrayList<>();
    private final RelayStatus status;
    private RelayLoop loop;
    private boolean isClosed;

    private EventRelay(String sourceName, Supplier<Optional<Ledger>> source, Function<Ledger, AccountClient> account) {
        this.sourceName = new ContractId(sourceName).name();
        this.source = Objects.requireNonNull(source, "source");
        this.account = Objects.requireNonNull(account, "account");
        this.status = new RelayStatus(sourceName);
    }

    /**
     * A relay that carries no events yet.
     *
     * @param name under which the target's governors register the source
     * @param source gives this process's node of it, or nothing while that is not open; asked before each round of work
     * @param account gives the account that sends on the target, as in {@code ledger -> ledger.account(key)}; asked at the start
     * @throws IllegalArgumentException when the name has not the form of a contract's id
     */
    public static EventRelay from(
            String name, Supplier<Optional<Ledger>> source, Function<Ledger, AccountClient> account) {
        return new EventRelay(name, source, account);
    }

    /**
     * Adds a route: each event of a source contract becomes a call on the target. An event with a field {@code Hash destination}
     * is carried only if that is the target's chain id. With other routes than before, a relay reads the source from its
     * first block again, and skips what was accepted.
     *
     * @param call of a contract on the target; its only field is a {@link Proven} of the event
     */
    public EventRelay carry(String sourceContract, Class<? extends Call<?>> call) {
        ContractId emitter = new ContractId(sourceContract);
        return add(target ->
                new RelayRoute.Names(emitter, target.state().codec(call).id(), call.getSimpleName()));
    }

    /** The same by names, for a process that has no classes of the contracts. */
    public EventRelay carry(String sourceContract, String targetContract, String call) {
        RelayRoute.Names names = new RelayRoute.Names(
                new ContractId(sourceContract), new ContractId(targetContract), Objects.requireNonNull(call, "call"));
        return add(target -> names);
    }

    private synchronized EventRelay add(Function<Ledger, RelayRoute.Names> route) {
        if (loop != null) {
            throw new IllegalStateException("a relay gets its routes before it starts");
        }
        routes.add(route);
        return this;
    }

    @Override
    public synchronized void start(Ledger target) {
        if (loop != null || isClosed) {
            throw new IllegalStateException("a relay serves one node, once");
        }
        RelayRound round = new RelayRound(sourceName, target, account.apply(target), List.copyOf(routes), status);
        loop = new RelayLoop(source, target, round, status);
        loop.start();
    }

    @Override
    public List<String> warnings() {
        return status.warnings();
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
