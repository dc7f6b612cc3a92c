package org.tallystick.spring;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.util.concurrent.Executor;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.tallystick.api.AccountClient;
import org.tallystick.api.LedgerClient;
import org.tallystick.api.bootstrap.LedgerBuilder;

/** Connects account clients to the application's {@link ObservationRegistry}, if it has one. Thread-safe. */
@ConditionalOnClass(name = "io.micrometer.observation.ObservationRegistry")
final class CallObservations implements LedgerCustomizer, SmartInitializingSingleton {
    private final ObjectProvider<ObservationRegistry> registries;
    private volatile ObservationRegistry registry = ObservationRegistry.NOOP;

    CallObservations(ObjectProvider<ObservationRegistry> registries) {
        this.registries = registries;
    }

    /** Resolved last, since the registry's handlers can depend on the ledger. */
    @Override
    public void afterSingletonsInstantiated() {
        registries.ifUnique(found -> registry = found);
    }

    @Override
    public void customize(LedgerBuilder builder) {
        builder.accountDecorator(this::observe);
    }

    /** Returns a client whose calls are observed, once. */
    AccountClient observe(LedgerClient ledger, AccountClient account) {
        return account instanceof ObservedAccountClient ? account : new ObservedAccountClient(account, ledger, this);
    }

    ObservationRegistry registry() {
        return registry;
    }

    /** Returns a direct executor whose tasks have this thread's current observation, wherever they run. */
    Executor inCurrentScope() {
        Observation current = registry.getCurrentObservation();
        return current == null ? Runnable::run : current::scoped;
    }
}
