package org.tallystick.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.tuple;

import brave.handler.MutableSpan;
import example.sales.Till;
import io.micrometer.core.instrument.observation.DefaultMeterObservationHandler;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.tallystick.api.AccountClient;
import org.tallystick.api.CallBatch;
import org.tallystick.api.LedgerClient;
import org.tallystick.node.NodeSettings;

@Timeout(240)
@Tag("slow")
class CallObservationsTest {
    private final Traces traces = new Traces();

    @AfterEach
    void closeTracer() {
        traces.close();
    }

    private ApplicationContextRunner traced(ApplicationContextRunner application) {
        return application.withBean(ObservationRegistry.class, () -> traces.registry);
    }

    @Test
    void theWritesOfAnEmbeddedNodeAreChildrenOfTheirRequests(@TempDir Path directory) {
        traced(Hosts.onDisk(directory).withBean(Till.class)).run(this::assertWritesAreTraced);
    }

    @Test
    void soAreThoseOfARemoteClient(@TempDir Path directory) {
        Hosts.withGateway(directory)
                .withBean(Till.class)
                .run(node -> traced(Hosts.clientOf(node, directory)).run(this::assertWritesAreTraced));
    }

    private void assertWritesAreTraced(ApplicationContext context) {
        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        traces.registry.observationConfig().observationHandler(new DefaultMeterObservationHandler(meters));
        LedgerClient ledger = context.getBean(LedgerClient.class);
        AccountClient bean = context.getBean(AccountClient.class);
        AccountClient own = ledger.account(context.getBean(NodeSettings.class).account());
        List<CompletableFuture<?>> writes = new ArrayList<>();

        traces.request(
                "chained",
                () -> writes.add(bean.withIdempotencyKey("first")
                        .call(new Till.Sell(1, 100))
                        .thenCompose(sold -> own.call(CallBatch.of(new Till.Sell(2, 100))))
                        .thenCompose(sold ->
                                own.callInOrderForOutcomes(List.of(new Till.Sell(3, 100), new Till.Sell(4, 0))))));
        for (String request : List.of("one", "two", "three")) { // these share transactions
            traces.request(request, () -> {
                writes.add(ledger.log("notes").as(bean).append(request));
                writes.add(ledger.keyValueStore("prices").as(own).put(request, "1"));
            });
        }
        writes.forEach(CompletableFuture::join);

        assertThat(traces.childrenOf("chained"))
                .allSatisfy(span -> assertThat(span.tag("transaction")).hasSize(64))
                .extracting(MutableSpan::name, span -> span.tag("outcome"), span -> span.error() != null)
                .containsExactly(
                        tuple("till.sell", "success", false),
                        tuple("batch.batch", "success", false),
                        tuple("till.sell", "reverted", true));
        for (String request : List.of("one", "two", "three")) {
            assertThat(traces.childrenOf(request))
                    .extracting(MutableSpan::name, span -> span.tag("name"))
                    .containsExactlyInAnyOrder(tuple("log.append", "notes"), tuple("kv.put", "prices"));
        }
        assertThat(meters.get("tallystick.call")
                        .tags("contract", "log", "call", "Append", "outcome", "success")
                        .timer()
                        .count())
                .isEqualTo(3);
    }

    @Test
    void anInvalidCallEndsItsSpan() {
        traced(Hosts.inMemory()).run(context -> {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> context.getBean(AccountClient.class).enqueue("notes", new Bell.Ring(1)));

            assertThat(traces.named("bell.ring").tag("outcome")).isEqualTo("error");
        });
    }

    @Test
    void aFailingHandlerDoesNotWithholdTheOutcome() {
        traces.registry.observationConfig().observationHandler(new ObservationHandler<>() {
            @Override
            public boolean supportsContext(Observation.Context context) {
                return true;
            }

            @Override
            public void onStop(Observation.Context context) {
                throw new IllegalStateException("the exporter is broken");
            }
        });

        traced(Hosts.inMemory()).run(context -> Hosts.ring(context, 1));
    }
}
