package org.tallystick.gateway.internal.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.gateway.internal.TestRequests.CLIENT;
import static org.tallystick.gateway.internal.TestRequests.outcome;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.tallystick.crypto.SignatureProvider;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.internal.ManualRuntime;
import org.tallystick.gateway.internal.TestRequests;
import org.tallystick.gateway.internal.access.AccessScope;
import org.tallystick.gateway.internal.access.LocalReaders;
import org.tallystick.gateway.internal.access.ReaderAuthorizer;
import org.tallystick.gateway.internal.request.AuthorizedRequest;
import org.tallystick.gateway.internal.request.GatewayRequest;
import org.tallystick.gateway.internal.request.RequestProgress;
import org.tallystick.gateway.internal.response.ChainPosition;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.routes.Route;
import org.tallystick.gateway.internal.routes.RouteAccess;
import org.tallystick.gateway.internal.routes.RouteTable;
import org.tallystick.gateway.internal.routes.RouteWorker;
import org.tallystick.gateway.internal.routes.StaticFiles;
import org.tallystick.gateway.internal.shares.CacheShares;
import org.tallystick.gateway.internal.shares.GatewayCapacity;
import org.tallystick.gateway.internal.shares.GatewayPayer;
import org.tallystick.gateway.internal.shares.WorkBudgets;
import org.tallystick.model.Hash;

/** The clock is frozen, so a payer is charged only what {@link RequestCharges} adds. */
class DispatcherTest {
    /** A client can save up for 50 s, so it has 1,000 ms here. */
    private static final int WORK_MILLIS_PER_SECOND = 20;

    private static final int MAX_URGENT_BYTES = 100;
    private static final long HEAD_HEIGHT = 7;

    private static final GatewayPayer MEMBER = GatewayPayer.of(GatewayPayer.Tier.MEMBER, "delft", Town.id(Town.key(1)));

    private final ManualRuntime runtime = new ManualRuntime();
    private long height;
    private final WorkBudgets budgets =
            new WorkBudgets(WORK_MILLIS_PER_SECOND, runtime::nanoTime, CacheShares.ofDedicatedPort(), () -> height);
    private Consumer<AuthorizedRequest> handler = request -> {};
    private int handled;
    private GatewayPayer payer = CLIENT;

    private final List<Route> routes = List.of(
            route(Route.get("/health"), RouteAccess.PUBLIC, RouteWorker.INLINE),
            route(Route.get("/query"), RouteAccess.CLIENT, RouteWorker.QUERIES),
            route(Route.get("/lane"), RouteAccess.CLIENT, RouteWorker.INLINE),
            route(Route.get("/closed"), RouteAccess.ALL, RouteWorker.INLINE),
            route(Route.get("/app"), RouteAccess.SIGNED_IN_CLIENT, RouteWorker.INLINE),
            route(Route.post("/submit").mayBeUrgentUpTo(MAX_URGENT_BYTES), RouteAccess.CLIENT, RouteWorker.INLINE));
    private final Dispatcher dispatcher = new Dispatcher(
            new RouteTable(routes, new StaticFiles(Optional.empty())),
            new ReaderAuthorizer(
                    /* ledger= */ null,
                    LocalReaders.of(),
                    Set.of(AccessScope.CLIENT),
                    runtime,
                    budgets,
                    CacheShares.ofDedicatedPort(),
                    SignatureProvider.PORTABLE.verifier()), // no test signs in
            budgets,
            (minHeight, requiresSync) -> {
                if (minHeight > HEAD_HEIGHT) {
                    throw ChainPosition.behind("this node", HEAD_HEIGHT, minHeight);
                }
            },
            runtime);

    private Route route(Route.RouteBuilder builder, RouteAccess access, RouteWorker worker) {
        return builder.id("test").access(access).on(worker).respondJson(Object.class, request -> {
            handled++;
            handler.accept(request);
            return Map.of();
        });
    }

    /** Admits a request and begins its work, but runs no worker. */
    private RequestProgress begin(GatewayRequest head, int bodyBytes) {
        RequestProgress progress = new RequestProgress(payer);
        progress.setBodySize(bodyBytes);
        AuthorizedRequest asPayer = new AuthorizedRequest(head, Optional.empty(), payer, progress);
        dispatcher
                .admit(head, progress)
                .thenAccept(admitted -> dispatcher.work(
                        payer.isAnonymous() ? admitted : new Dispatcher.AdmittedRequest(admitted.match(), asPayer)));
        return progress;
    }

    private String send(GatewayRequest head, int bodyBytes) {
        RequestProgress progress = begin(head, bodyBytes);
        runtime.runTasks();
        return outcome(progress.reply());
    }

    private String get(String target) {
        return send(TestRequests.get(target), 0);
    }

    private String submit(int bodyBytes) {
        return send(TestRequests.head("POST", "/submit", Map.of()), bodyBytes);
    }

    private static HttpProblem reverted(String code) {
        return HttpProblem.reverted(code, "", Optional.empty());
    }

    /** How often a client can do something before its budget is gone; at most 2,000. */
    private int timesWithinBudget(Runnable request) {
        int times = 0;
        while (times < 2_000 && budgets.allows(payer)) {
            request.run();
            times++;
        }
        return times;
    }

    @Test
    void aQueryThatRunsOutOfResourcesCostsASecondAndAHalfMore() {
        handler = request -> {
            throw reverted("out-of-resources");
        };

        assertThat(List.of(get("/query"), get("/query")))
                .containsExactly("422 out-of-resources", "429 TOO_MANY_REQUESTS");
    }

    @Test
    void aQueryThatTimesOutCostsAsMuchButNoOtherRequestDoes() {
        handler = request -> {
            throw HttpProblem.timeout("");
        };

        assertThat(List.of(submit(1), get("/query"), get("/query")))
                .containsExactly("504 TIMEOUT", "504 TIMEOUT", "429 TOO_MANY_REQUESTS");
    }

    @Test
    void aClientCannotEscapeThatChargeByHangingUp() {
        handler = request -> {
            request.progress().end();
            throw reverted("out-of-resources");
        };

        assertThat(timesWithinBudget(() -> {
                    begin(TestRequests.get("/query"), 0);
                    runtime.runTasks();
                }))
                .isEqualTo(1);
    }

    @Test
    void aQueryThatRevertsForAnotherReasonCostsOneMillisecond() {
        handler = request -> {
            throw reverted("NoGrant");
        };

        assertThat(timesWithinBudget(() -> get("/query"))).isBetween(1_000, 1_001);
    }

    @Test
    void aTransactionCostsFiveMillisecondsUnlessItBecomesFinal() {
        handler = request -> {
            request.progress().setTransaction(Hash.ZERO);
            request.progress().setMadeFinal(true);
        };
        assertThat(timesWithinBudget(() -> submit(100))).isEqualTo(2_000);

        handler = request -> request.progress().setTransaction(Hash.ZERO);
        assertThat(timesWithinBudget(() -> submit(100))).isEqualTo(200);
    }

    @Test
    void aLargeTransactionThatBecomesFinalCostsAsMuchAsAnyRequestOfItsSize() {
        handler = request -> {
            request.progress().setTransaction(Hash.ZERO);
            request.progress().setMadeFinal(true);
        };

        assertThat(timesWithinBudget(() -> submit(64_000))).isBetween(500, 501);
    }

    @Test
    void aMemberPaysNothingForAnAnswerOrALargeFinalTransaction() {
        payer = MEMBER;
        assertThat(timesWithinBudget(() -> get("/query"))).isEqualTo(2_000);

        for (HttpProblem answer : List.of(reverted("NoGrant"), HttpProblem.notFound("row"), HttpProblem.busy(""))) {
            handler = request -> {
                throw answer;
            };
            assertThat(timesWithinBudget(() -> get("/query"))).isEqualTo(2_000);
        }

        handler = request -> {
            request.progress().setTransaction(Hash.ZERO);
            request.progress().setMadeFinal(true);
        };
        assertThat(timesWithinBudget(() -> submit(64_000))).isEqualTo(2_000);
    }

    @Test
    void aMemberPaysForTransactionsThatDoNotBecomeFinal() {
        payer = MEMBER;
        handler = request -> request.progress().setTransaction(Hash.ZERO);

        assertThat(timesWithinBudget(() -> submit(100))).isEqualTo(200);
    }

    @Test
    void besideConsensusAMemberAlsoPaysForTheTimeOfAnAbortedQuery() {
        payer = MEMBER;
        handler = request -> {
            runtime.advance(Duration.ofMillis(1_200));
            request.progress().markWasted();
        };
        assertThat(get("/query")).isEqualTo("ok");
        assertThat(budgets.allows(payer)).isTrue();

        height++;
        assertThat(get("/query")).isEqualTo("ok");
        assertThat(budgets.allows(payer)).isFalse();
    }

    @Test
    void aMemberPaysForMalformedRequests() {
        payer = MEMBER;
        handler = request -> {
            throw HttpProblem.malformed("");
        };

        assertThat(timesWithinBudget(() -> get("/query"))).isBetween(1_000, 1_001);
    }

    @Test
    void aMemberPaysForRequestsThatItAbandons() {
        payer = MEMBER;

        assertThat(timesWithinBudget(() -> begin(TestRequests.get("/query"), 0).end()))
                .isBetween(1_000, 1_001);
    }

    @Test
    void aMembersInlineReadsLeaveTheirThreadOnlyBeyondItsShareBesideConsensus() {
        payer = MEMBER;
        assertThat(timesWithinBudget(() -> begin(TestRequests.get("/lane"), 0))).isEqualTo(2_000);
        assertThat(handled).isEqualTo(2_000);

        height++;
        RequestProgress last = begin(TestRequests.get("/lane"), 0);
        for (int read = 0; read < 2_000 && last.reply().isDone(); read++) {
            last = begin(TestRequests.get("/lane"), 0);
        }
        runtime.runTasks();
        assertThat(last.reply()).isNotDone();
        assertThat(begin(TestRequests.head("POST", "/submit", Map.of()), 1).reply())
                .isDone();

        runtime.advance(Duration.ofSeconds(1));
        runtime.runTasks();
        assertThat(outcome(last.reply())).isEqualTo("ok");
    }

    @Test
    void withoutBudgetOnlyPublicRoutesAndSmallSubmissionsReachTheirHandlers() {
        budgets.charge(CLIENT, Double.MAX_VALUE);
        GatewayRequest announcedLarge = TestRequests.head("POST", "/submit", Map.of("content-length", "101"));

        assertThat(List.of(get("/health"), submit(MAX_URGENT_BYTES))).containsOnly("ok");
        assertThat(List.of(get("/query"), submit(MAX_URGENT_BYTES + 1), send(announcedLarge, 0)))
                .containsOnly("429 TOO_MANY_REQUESTS");
        assertThat(handled).isEqualTo(2);
    }

    @Test
    void aRequestThatWaitedWhileItsBudgetRanOutIsRejected() {
        RequestProgress waiting = begin(TestRequests.get("/query"), 0);
        budgets.charge(CLIENT, Double.MAX_VALUE);
        runtime.runTasks();

        assertThat(outcome(waiting.reply())).isEqualTo("429 TOO_MANY_REQUESTS");
        assertThat(handled).isZero();
    }

    @Test
    void aRequestWhoseClientHasGoneLeavesItsQueue() {
        begin(TestRequests.get("/query"), 0).end();
        runtime.runTasks();

        assertThat(handled).isZero();
    }

    @Test
    void aLargeBodyIsNotParsedOnTheThreadOfItsConnection() {
        GatewayRequest head = TestRequests.head("POST", "/submit", Map.of());

        assertThat(begin(head, GatewayCapacity.FREE_BYTES).reply()).isDone();
        assertThat(begin(head, GatewayCapacity.FREE_BYTES + 1).reply()).isNotDone();
        assertThat(runtime.waitingExecutors()).containsExactly("bodies");
    }

    @Test
    void noHandlerRunsForAClientThatMayNotUseItOrHasSeenALaterBlock() {
        GatewayRequest ahead = TestRequests.head("GET", "/query", Map.of("ledger-min-height", "8"));

        assertThat(List.of(get("/closed"), get("/app"), send(ahead, 0)))
                .containsExactly("401 NO_STATEMENT", "401 NO_STATEMENT", "503 BEHIND");
        assertThat(handled).isZero();
    }
}
