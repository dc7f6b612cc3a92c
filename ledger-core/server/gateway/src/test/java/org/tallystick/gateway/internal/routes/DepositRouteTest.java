package org.tallystick.gateway.internal.routes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerAttachments;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.internal.TestRequests;
import org.tallystick.gateway.internal.request.AuthorizedRequest;
import org.tallystick.gateway.internal.request.GatewayRequest;
import org.tallystick.gateway.internal.request.RequestProgress;
import org.tallystick.gateway.internal.shares.CacheShares;
import org.tallystick.gateway.internal.shares.WorkBudgets;
import org.tallystick.internal.common.contract.CopiesLeftException;
import org.tallystick.testkit.store.InMemoryStorage;

/** The cost of a failed deposit to its payer. The custodians are stubbed; {@code GatewayDepositTest} uses real ones. */
class DepositRouteTest {
    private static final String FORM = part("name") + part("scan") + "--edge--\r\n";

    /** Each of the maximum size; together more than one payer's disk quota. */
    private static final int ATTEMPTS = 20;

    private static Ledger ledger;

    private Throwable fault;

    @BeforeAll
    static void open(@TempDir Path directory) {
        ledger = Town.node(directory).storage(new InMemoryStorage()).open();
    }

    @AfterAll
    static void close() {
        ledger.close();
    }

    private static String part(String name) {
        return "--edge\r\nContent-Disposition: form-data; name=\"" + name + "\"\r\n\r\ntext\r\n";
    }

    private <T> T played(Class<T> type, InvocationHandler responses) {
        return type.cast(Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {type}, responses));
    }

    private Route route() {
        LedgerAttachments custodians =
                played(LedgerAttachments.class, (proxy, method, values) -> CompletableFuture.failedFuture(fault));
        Ledger node = played(
                Ledger.class,
                (proxy, method, values) ->
                        method.getName().equals("service") ? Optional.of(custodians) : method.invoke(ledger, values));
        return new DepositRoute(node, new WorkBudgets(100, () -> 0), CacheShares.ofDedicatedPort(), account -> {})
                .route();
    }

    private static void depositOften(Route route) throws Exception {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            GatewayRequest head = TestRequests.head(
                            "POST",
                            "/v1/deposits/grants/Bill",
                            Map.of("content-type", "multipart/form-data; boundary=edge"))
                    .withPathParameters(Map.of("contract", "grants", "name", "Bill"));
            RequestProgress progress = new RequestProgress(head.address());
            progress.setBodySize(DepositRoute.MAX_BODY_BYTES);
            progress.setBody(FORM.getBytes(StandardCharsets.UTF_8));
            AuthorizedRequest request =
                    new AuthorizedRequest(head, Optional.of(Town.id(Town.FAMILY)), head.address(), progress);
            assertThat(route.handler().handle(request)).isCompletedExceptionally();
        }
    }

    @Test
    void aFailureThatLeavesCopiesKeepsItsDiskReservation() {
        fault = new IllegalStateException("too few holders", new CopiesLeftException());
        assertThatThrownBy(() -> depositOften(route())).hasMessageContaining("no final call references");
    }

    @Test
    void anyOtherFailureReleasesItsReservation() throws Exception {
        fault = new IllegalStateException("no holder");
        depositOften(route());
    }
}
