package org.tallystick.spring;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.Ordered;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.api.LedgerService;
import org.tallystick.api.bootstrap.LedgerBuilder;

/**
 * Keeps the application's nodes in standby until it has started, so that a deployment that aborts casts no vote. Thread-safe.
 *
 * <p>Nodes are activated before the application's runners, which may use the ledger. A runner can still fail the start, so
 * {@link #whenReady} waits for the runners too. A context without a {@code SpringApplication} has neither of these stages, and
 * counts as ready once it is refreshed.
 */
final class LedgerActivation implements ApplicationListener<ApplicationEvent>, Ordered {
    private final ApplicationContext context;
    private final Stage started = new Stage();
    private final Stage ready = new Stage();

    /** A point in the application's start, with the actions that wait for it. */
    private static final class Stage {
        private final Set<Runnable> waiting = new LinkedHashSet<>(); // guarded by this
        private boolean isReached; // guarded by this

        void then(Runnable action) {
            synchronized (this) {
                if (!isReached) {
                    waiting.add(action);
                    return;
                }
            }
            action.run();
        }

        synchronized void cancel(Runnable action) {
            waiting.remove(action);
        }

        void reach() {
            List<Runnable> due;
            synchronized (this) {
                isReached = true;
                due = List.copyOf(waiting);
                waiting.clear();
            }
            due.forEach(Runnable::run);
        }
    }

    /** Activates one node. A tenant can be closed before the application has started. */
    private final class Activator implements LedgerService, Runnable {
        private volatile Ledger ledger;

        @Override
        public void start(Ledger opened) {
            ledger = opened;
            started.then(this);
        }

        @Override
        public void run() {
            try {
                ledger.operations().activate();
            } catch (LedgerClosedException e) {
                // closed meanwhile; a tenant that opens again has a new activator
            }
        }

        @Override
        public void close() {
            started.cancel(this);
        }
    }

    LedgerActivation(ApplicationContext context) {
        this.context = context;
    }

    /** Makes a node open in standby, which ends when the application has started. */
    void holdUntilStarted(LedgerBuilder node) {
        node.standby().service(new Activator());
    }

    /** Runs an action when the start can no longer fail, or now if that point has passed. */
    void whenReady(Runnable action) {
        ready.then(action);
    }

    /** The events of a child context, such as that of the management server, arrive here too. */
    @Override
    public void onApplicationEvent(ApplicationEvent event) {
        if (event instanceof ApplicationStartedEvent own && context.equals(own.getApplicationContext())) {
            started.reach();
        } else if (event instanceof AvailabilityChangeEvent<?> change
                && context.equals(change.getSource())
                && change.getState() == ReadinessState.ACCEPTING_TRAFFIC) { // after all ApplicationReadyEvent listeners
            ready.reach();
        } else if (event instanceof ContextRefreshedEvent own
                && context.equals(own.getApplicationContext())
                && context.getBeanNamesForType(ApplicationArguments.class).length == 0) {
            started.reach();
            ready.reach();
        }
    }

    /** Before the application's own listeners of these events, which may wait for the ledger. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }
}
