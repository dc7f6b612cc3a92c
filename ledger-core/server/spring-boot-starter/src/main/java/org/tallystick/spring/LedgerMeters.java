package org.tallystick.spring;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.SmartLifecycle;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.Metrics;
import org.tallystick.internal.client.StoredHead;
import org.tallystick.internal.common.runtime.DedicatedThread;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.node.NodeHost;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.BackgroundTask;
import org.tallystick.support.Backoff;
import org.tallystick.support.RetryPolicy;
import org.tallystick.support.TaskWarnings;

/**
 * Publishes metrics to Micrometer, refreshed every five seconds. Meters are added and removed with validators and tenants, and
 * all are removed on shutdown.
 */
abstract class LedgerMeters implements SmartLifecycle {
    private static final Duration READ_INTERVAL = Duration.ofSeconds(5);

    private final ObjectProvider<MeterRegistry> registries;
    private final TaskWarnings warnings;
    private final Map<SeriesKey, Meter> meters = new HashMap<>();
    private volatile Map<SeriesKey, Metrics.Series> snapshot = Map.of();
    private volatile NodeRuntime timer;
    private volatile BackgroundTask reader;
    private MeterRegistry registry;

    /** The identity of a series. */
    private record SeriesKey(String family, String suffix, Map<String, String> labels) {
        static SeriesKey of(Metrics.Series series) {
            return new SeriesKey(series.family(), series.suffix(), series.labels());
        }
    }

    /** A bean of the starter that has metrics, with or without a node. */
    interface Source {
        List<Metrics.Series> series();
    }

    /** Metrics of an application without a node. */
    @ConditionalOnClass(name = "io.micrometer.core.instrument.MeterRegistry")
    static final class OfClient extends LedgerMeters {
        private final List<Source> sources;

        OfClient(ObjectProvider<Source> sources, ObjectProvider<MeterRegistry> registries) {
            super(registries, new TaskWarnings());
            this.sources = sources.stream().toList();
        }

        @Override
        List<Metrics.Series> series() {
            return sources.stream().flatMap(source -> source.series().stream()).toList();
        }
    }

    /** Metrics of a single node. */
    @ConditionalOnClass(name = "io.micrometer.core.instrument.MeterRegistry")
    static final class OfLedger extends LedgerMeters {
        private final Ledger ledger;
        private final List<Source> sources;

        OfLedger(Ledger ledger, List<Source> sources, ObjectProvider<MeterRegistry> registries) {
            super(registries, ledger.operations().taskWarnings());
            this.ledger = ledger;
            this.sources = sources;
        }

        @Override
        List<Metrics.Series> series() {
            List<Metrics.Series> all =
                    new ArrayList<>(ledger.operations().metrics().series());
            sources.forEach(source -> all.addAll(source.series()));
            return all;
        }
    }

    /** Metrics of a host, with only two series per tenant to limit cardinality. */
    @ConditionalOnClass(name = "io.micrometer.core.instrument.MeterRegistry")
    static final class OfHost extends LedgerMeters {
        private final NodeHost host;

        OfHost(NodeHost host, ObjectProvider<MeterRegistry> registries) {
            super(registries, host.taskWarnings());
            this.host = host;
        }

        @Override
        List<Metrics.Series> series() {
            List<Metrics.Series> all = new ArrayList<>(host.metrics());
            for (NodeHost.Tenant tenant : host.tenants()) {

                boolean isReady = tenant.health().filter(Health::isRunning).isPresent();
                all.add(Metrics.Series.of(
                        "tallystick_ready",
                        "1 when the node can finalize transactions",
                        isReady ? 1 : 0,
                        "ledger",
                        tenant.name()));
                host.ledger(tenant.name())
                        .map(ledger -> (double) StoredHead.of(ledger).height())
                        .ifPresent(height -> all.add(Metrics.Series.of(
                                "tallystick_block_height",
                                "Height of the last final block",
                                height,
                                "ledger",
                                tenant.name())));
            }
            return all;
        }
    }

    private LedgerMeters(ObjectProvider<MeterRegistry> registries, TaskWarnings warnings) {
        this.warnings = warnings;
        this.registries = registries;
    }

    /** Returns the current metrics. */
    abstract List<Metrics.Series> series();

    @Override
    public void start() {
        registry = registries.getIfUnique();
        if (registry != null) {
            timer = new SystemRuntime("tallystick-meters", warnings);
            RetryPolicy policy = RetryPolicy.of(Backoff.fixed(READ_INTERVAL), "updates the Micrometer meters")
                    .withTolerance(failure -> 1); // the node may be restarting
            reader = BackgroundTask.builder(policy, timer, Runnable::run)
                    .reportTo(warnings)
                    .startPeriodic(READ_INTERVAL, this::read);
            // A thread that has read the store keeps RocksDB loaded, and the deployment thread outlives the
            // application.
            DedicatedThread.call("meters", () -> {
                read();
                return null;
            });
        }
    }

    private void read() {
        publish(series());
    }

    /** Replaces the snapshot, removes obsolete meters, and registers new ones. */
    private synchronized void publish(List<Metrics.Series> all) {
        snapshot = all.stream().collect(Collectors.toMap(SeriesKey::of, Function.identity()));
        for (SeriesKey key : List.copyOf(meters.keySet())) {
            if (!snapshot.containsKey(key)) {
                registry.remove(meters.remove(key));
            }
        }
        snapshot.forEach((key, sample) -> meters.computeIfAbsent(key, unused -> register(key, sample)));
    }

    /** Micrometer cannot import a pre-aggregated histogram, so its components are exposed as gauges. */
    private Meter register(SeriesKey key, Metrics.Series first) {
        String name = (first.family().replaceFirst("_total$", "") + first.suffix()).replace('_', '.');
        Tags tags = Tags.of(first.labels().entrySet().stream()
                .flatMap(label -> Stream.of(label.getKey(), label.getValue()))
                .toArray(String[]::new));
        ToDoubleFunction<LedgerMeters> value =
                self -> self.snapshot.getOrDefault(key, first).value();
        if (first.type() == Metrics.MetricType.COUNTER) {
            return FunctionCounter.builder(name, this, value)
                    .description(first.help())
                    .tags(tags)
                    .register(registry);
        }
        return Gauge.builder(name, this, value)
                .description(first.help())
                .tags(tags)
                .register(registry);
    }

    @Override
    public void stop() {
        reader.close();
        timer.close();
        timer = null;
        publish(List.of());
    }

    @Override
    public boolean isRunning() {
        return timer != null;
    }
}
