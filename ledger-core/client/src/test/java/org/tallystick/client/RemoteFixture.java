package org.tallystick.client;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.LongStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.CallOutcome;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerClient;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.ContractCodec;
import org.tallystick.fixtures.Grants;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.GatewayLimits;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.Receipt;

/** A node with two gateways, and what tests need to break them. */
@Tag("slow")
@Timeout(180)
abstract class RemoteFixture {
    /** Gateways charge anonymous clients for elapsed time, so a busy machine would reach the default rate limit. */
    static final GatewayLimits GENEROUS = new GatewayLimits(1_000, 100_000, Duration.ofSeconds(30));

    @TempDir
    Path directory;

    final HttpGateway first = HttpGateway.listen("127.0.0.1", 0).limits(GENEROUS);
    final HttpGateway second = HttpGateway.listen("127.0.0.1", 0).limits(GENEROUS);
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    Ledger node;

    /** Opens the node with gateways that need no token, since a proxy has another origin. */
    void openPublic() {
        first.publicScope("");
        second.publicScope("");
        open(Town.node(directory));
    }

    void open(LedgerBuilder builder) {
        node = keep(builder.service(first).service(second).open());
        node.ready().join();
    }

    <T extends AutoCloseable> T keep(T resource) {
        resources.push(resource);
        return resource;
    }

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    FaultyProxy proxy(HttpGateway gateway) throws IOException {
        return keep(new FaultyProxy(gateway.uri()));
    }

    RemoteLedger.Builder builder(URI... gateways) {
        return RemoteLedger.builder(node.chainId()).gateways(List.of(gateways)).timeout(Duration.ofSeconds(90));
    }

    RemoteLedger connect(URI... gateways) {
        return keep(builder(gateways).connect());
    }

    /** Connects again if a busy machine misses the short timeout. */
    RemoteLedger connectWithTimeout(Duration timeout, URI... gateways) {
        return keep(Awaitility.await()
                .pollInSameThread()
                .atMost(Duration.ofMinutes(1))
                .ignoreException(GatewayException.class)
                .until(builder(gateways).timeout(timeout)::connect, Objects::nonNull));
    }

    static Grants.Give grant(long order) {
        return Town.grant(order, 1, Long.toString(order));
    }

    /** Returns the order number of each executed grant, in the order of execution. */
    static List<Long> executed(Ledger ledger) {
        List<Long> orders = new ArrayList<>();
        ContractCodec codec = ledger.state().codec(Grants.Given.class);
        for (long height = 1; height <= ledger.head().height(); height++) {
            for (Receipt receipt :
                    ledger.chain().block(height).join().orElseThrow().receipts()) {
                receipt.events().stream()
                        .filter(event -> event.contract().equals(codec.id()))
                        .forEach(event -> orders.add(orderOf(codec, event)));
            }
        }
        return orders;
    }

    private static long orderOf(ContractCodec codec, ContractEvent event) {
        try {
            return Long.parseLong(((Grants.Given) codec.event(event)).note());
        } catch (MalformedException e) {
            throw new AssertionError(e);
        }
    }

    static List<CompletableFuture<CallOutcome<Long>>> callInParallel(LedgerClient client, long from, long to) {
        return LongStream.range(from, to)
                .mapToObj(order -> client.account(Town.FAMILY)
                        .withValidity(Duration.ofMinutes(5))
                        .callForOutcome(grant(order)))
                .toList();
    }

    static List<Long> resultsOf(List<CompletableFuture<CallOutcome<Long>>> calls) {
        return calls.stream().map(call -> call.join().resultOrThrow()).toList();
    }

    static List<Long> range(long from, long to) {
        return LongStream.range(from, to).boxed().toList();
    }

    static GatewayException refusalOf(Runnable request) {
        try {
            request.run();
        } catch (GatewayException e) {
            return e;
        } catch (CompletionException e) {
            return (GatewayException) e.getCause();
        }
        throw new AssertionError("the request has succeeded");
    }
}
