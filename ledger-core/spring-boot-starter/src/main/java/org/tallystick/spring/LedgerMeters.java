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
import org.tallystick.api.Ledger;
import org.tallystick.api.Metrics;
import org.tallystick.internal.runtime.SystemRuntime;
import org.tallystick.spi.runtime.NodeRuntime;

/** The node's figures in Micrometer, read every five seconds. Meters come and go with validators, and all go with the node. */
@ConditionalOnClass(name = "io.micrometer.core.instrument.MeterRegistry")
final class LedgerMeters implements SmartLifecycle {
    private static final Duration READ_INTERVAL = Duration.ofSeconds(5);

    private final Ledger ledger;
    private final LedgerListeners listeners;
    private final ObjectProvider<MeterRegistry> registries;
    private final Map<SeriesKey, Meter> meters = new HashMap<>();
    private volatile Map<SeriesKey, Metrics.Series> figures = Map.of();
    private volatile NodeRuntime timer;
    private MeterRegistry registry;

    /** What tells one series from another. */
    private record SeriesKey(String family, String suffix, Map<String, String> labels) {
        static SeriesKey of(Metrics.Series series) {
            return new SeriesKey(series.family(), series.suffix(), series.labels());
        }
    }

    LedgerMeters(Ledger ledger, LedgerListeners listeners, ObjectProvider<MeterRegistry> registries) {
        this.ledger = ledger;
        this.listeners = listeners;
        this.registries = registries;
    }

    @Override
    public void start() {
        registry = registries.getIfUnique();
        if (registry != null) {
            timer = new SystemRuntime("tallystick-meters", (thread, thrown) -> {});
            read();
        }
    }

    private void read() {
        timer.schedule(READ_INTERVAL, this::read);
        List<Metrics.Series> all = new ArrayList<>(ledger.operations().metrics().series());
        all.add(new Metrics.Series(
                "tallystick_listeners_failing",
                Metrics.MetricType.GAUGE,
                "Listeners whose last attempt failed",
                "",
                Map.of(),
                listeners.failing().size()));
        publish(all);
    }

    /** Replaces the figures, removes the meters of series that are gone, and registers those of new ones. */
    private synchronized void publish(List<Metrics.Series> all) {
        figures = all.stream().collect(Collectors.toMap(SeriesKey::of, Function.identity()));
        for (SeriesKey key : List.copyOf(meters.keySet())) {
            if (!figures.containsKey(key)) {
                registry.remove(meters.remove(key));
            }
        }
        figures.forEach((key, figure) -> meters.computeIfAbsent(key, unused -> register(key, figure)));
    }

    /** Micrometer cannot take a histogram that was counted elsewhere, so its parts are gauges. */
    private Meter register(SeriesKey key, Metrics.Series first) {
        String name = (first.family().replaceFirst("_total$", "") + first.suffix()).replace('_', '.');
        Tags tags = Tags.of(first.labels().entrySet().stream()
                .flatMap(label -> Stream.of(label.getKey(), label.getValue()))
                .toArray(String[]::new));
        ToDoubleFunction<LedgerMeters> value =
                self -> self.figures.getOrDefault(key, first).value();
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
        timer.close();
        timer = null;
        publish(List.of());
    }

    @Override
    public boolean isRunning() {
        return timer != null;
    }
}
