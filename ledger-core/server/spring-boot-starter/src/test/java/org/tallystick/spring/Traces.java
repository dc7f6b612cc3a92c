package org.tallystick.spring;

import brave.Tracing;
import brave.handler.MutableSpan;
import brave.handler.SpanHandler;
import brave.propagation.TraceContext;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.brave.bridge.BraveCurrentTraceContext;
import io.micrometer.tracing.brave.bridge.BraveTracer;
import io.micrometer.tracing.handler.DefaultTracingObservationHandler;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Micrometer's bridge to the Brave tracer, and the spans that it has finished. */
final class Traces extends SpanHandler implements AutoCloseable {
    final ObservationRegistry registry = ObservationRegistry.create();
    private final List<MutableSpan> spans = new CopyOnWriteArrayList<>();
    private final Tracing tracing = Tracing.newBuilder().addSpanHandler(this).build();

    Traces() {
        registry.observationConfig()
                .observationHandler(new DefaultTracingObservationHandler(new BraveTracer(
                        tracing.tracer(), new BraveCurrentTraceContext(tracing.currentTraceContext()))));
    }

    @Override
    public boolean end(TraceContext context, MutableSpan span, Cause cause) {
        spans.add(span);
        return true;
    }

    /** Runs work in a root span. */
    void request(String name, Runnable work) {
        Observation.createNotStarted(name, registry).observe(work);
    }

    List<MutableSpan> childrenOf(String request) {
        MutableSpan parent = named(request);
        return spans.stream()
                .filter(span ->
                        span.traceId().equals(parent.traceId()) && parent.id().equals(span.parentId()))
                .toList();
    }

    MutableSpan named(String name) {
        return spans.stream()
                .filter(span -> span.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public void close() {
        tracing.close();
    }
}
