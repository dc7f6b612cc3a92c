package org.tallystick.internal.node.lifecycle;

import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.tallystick.api.LedgerService;
import org.tallystick.support.TaskWarnings;
import org.tallystick.support.ThrottledLogger;

/** The running services of a ledger, in the order in which they started. They survive node restarts. Thread-safe. */
public final class LedgerServices implements Iterable<LedgerService> {
    private static final ThrottledLogger LOG = ThrottledLogger.of(LedgerServices.class);

    private final Deque<LedgerService> services = new ConcurrentLinkedDeque<>();

    /** Adds a service, which {@link #close} will close. */
    public void add(LedgerService service) {
        services.add(service);
    }

    /** Returns the first service of a type. */
    public <S> Optional<S> find(Class<S> type) {
        return services.stream().filter(type::isInstance).map(type::cast).findFirst();
    }

    @Override
    public Iterator<LedgerService> iterator() {
        return services.iterator();
    }

    /** Returns the warnings of all services. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        for (LedgerService service : services) {
            warnings.addAll(TaskWarnings.readFrom(service.getClass().getName(), service::warnings));
        }
        return warnings;
    }

    /** Closes the services in reverse order, and logs their failures. A concurrent call waits until all are closed. */
    public synchronized void close() {
        for (LedgerService last = services.pollLast(); last != null; last = services.pollLast()) {
            try {
                last.close();
            } catch (RuntimeException | Error e) {
                LOG.error("a service failed to close", e);
            }
        }
    }
}
