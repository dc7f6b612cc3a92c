package org.tallystick.gateway.internal.routes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.gateway.internal.TestRequests.outcome;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.internal.ManualRuntime;
import org.tallystick.gateway.internal.TestRequests;
import org.tallystick.gateway.internal.request.AuthorizedRequest;
import org.tallystick.gateway.internal.request.RequestProgress;
import org.tallystick.gateway.internal.response.ChainPosition;
import org.tallystick.gateway.internal.response.EventStream;
import org.tallystick.gateway.internal.response.EventStream.StreamKind;
import org.tallystick.gateway.internal.routes.EventFeed.StreamChunk;
import org.tallystick.gateway.internal.shares.CacheShares;
import org.tallystick.gateway.internal.shares.GatewayPayer;
import org.tallystick.gateway.internal.shares.WorkBudgets;
import org.tallystick.model.Hash;

/** Against one chain: block 1 has a small grant, and the blocks after it have more large ones than fit in a piece. */
@Timeout(120)
class EventFeedTest {
    private static final int LARGE_GRANTS = 15;

    private static Ledger ledger;

    private final ManualRuntime runtime = new ManualRuntime();
    private final WorkBudgets budgets = new WorkBudgets(100, runtime::nanoTime);
    private final EventFeed feed = new EventFeed(ledger, runtime, budgets, CacheShares.ofDedicatedPort());

    @BeforeAll
    static void makeChain(@TempDir Path directory) {
        ledger = Town.node(directory).open();
        Town.call(ledger, Town.grant(0, 1, "small"));
        IntStream.rangeClosed(1, LARGE_GRANTS)
                .mapToObj(order ->
                        ledger.account(Town.FAMILY).callForOutcome(Town.grant(order, order, "x".repeat(3_000))))
                .toList()
                .forEach(call -> call.join().resultOrThrow());
    }

    @AfterAll
    static void closeChain() {
        ledger.close();
    }

    private static EventStream all(StreamKind kind, ChainPosition from) {
        return new EventStream(kind, Optional.empty(), Optional.empty(), from);
    }

    private CompletableFuture<StreamChunk> ask(EventStream stream) {
        CompletableFuture<StreamChunk> piece =
                feed.nextChunk(stream, stream.from(), TestRequests.anonymous(TestRequests.get("/")));
        runtime.runTasks();
        return piece;
    }

    private static List<String> fields(String name, StreamChunk piece) {
        String prefix = name + ": ";
        return piece.text()
                .lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }

    @Test
    void aFullPieceEndsAndTheNextContinuesWithoutGapOrRepetition() {
        StreamChunk first =
                ask(all(StreamKind.EVENTS, ChainPosition.startOf(1))).join();
        StreamChunk second = ask(all(StreamKind.EVENTS, first.next())).join();

        assertThat(feed.isFollowedByMore(first)).isTrue();
        assertThat(feed.isFollowedByMore(second)).isFalse();
        assertThat(Stream.concat(fields("data", first).stream(), fields("data", second).stream()))
                .hasSize(1 + LARGE_GRANTS)
                .doesNotHaveDuplicates();
        assertThat(second.next()).isEqualTo(ChainPosition.after(ledger.head()));
    }

    @Test
    void theIdOfEachMessageResumesAtTheNextMessage() {
        StreamChunk piece =
                ask(all(StreamKind.EVENTS, ChainPosition.startOf(1))).join();
        List<String> messages = fields("data", piece);
        List<String> ids = fields("id", piece);

        for (int i = 0; i + 1 < messages.size(); i++) {
            StreamChunk resumed =
                    ask(all(StreamKind.EVENTS, ChainPosition.parse(ids.get(i)))).join();
            assertThat(fields("data", resumed)).startsWith(messages.get(i + 1));
        }
    }

    @Test
    void aFilterThatMatchesNothingStillMovesThePosition() {
        ChainPosition start = ChainPosition.startOf(1);
        EventStream otherContract = new EventStream(StreamKind.EVENTS, Optional.of("token"), Optional.empty(), start);
        EventStream otherName = new EventStream(StreamKind.EVENTS, Optional.of("grants"), Optional.of("Other"), start);

        for (EventStream stream : List.of(otherContract, otherName)) {
            assertThat(ask(stream).join().text()).isEqualTo("id: " + ChainPosition.after(ledger.head()) + "\n\n");
        }
    }

    @Test
    @Tag("slow")
    void aFilterThatMatchesNothingReadsFewLargeBlocksInOneTurn(@TempDir Path directory) {
        try (Ledger busy = Town.node(directory).open()) {
            IntStream.range(0, 100)
                    .mapToObj(
                            order -> busy.account(Town.FAMILY).callForOutcome(Town.grant(order, 1, "x".repeat(3_000))))
                    .toList()
                    .forEach(call -> call.join().resultOrThrow());
            Town.call(busy, Town.grant(100, 1, "small"));
            EventFeed busyFeed = new EventFeed(busy, runtime, budgets, CacheShares.ofDedicatedPort());
            EventStream silent = new EventStream(
                    StreamKind.EVENTS, Optional.of("token"), Optional.empty(), ChainPosition.startOf(1));

            CompletableFuture<StreamChunk> piece =
                    busyFeed.nextChunk(silent, silent.from(), TestRequests.anonymous(TestRequests.get("/")));
            runtime.runTasks();

            assertThat(piece.join().next().height()).isBetween(2L, busy.head().height());
            assertThat(busyFeed.isFollowedByMore(piece.join())).isTrue();
        }
    }

    @Test
    void aBareHeightAfterTheLastBlockGainsThatBlocksHash() {
        ChainPosition bare = ChainPosition.startOf(ledger.head().height() + 1);

        assertThat(feed.hasNewData(bare, TestRequests.CLIENT)).isFalse();
        assertThat(ask(all(StreamKind.BLOCKS, bare)).join().next()).isEqualTo(ChainPosition.after(ledger.head()));
    }

    @Test
    void aReaderWithoutBudgetKeepsItsPositionAndGetsNoMessage() {
        ChainPosition start = ChainPosition.startOf(1);
        assertThat(feed.hasNewData(start, TestRequests.CLIENT)).isTrue();

        budgets.charge(TestRequests.CLIENT, Double.MAX_VALUE);

        assertThat(feed.hasNewData(start, TestRequests.CLIENT)).isFalse();
        assertThat(ask(all(StreamKind.BLOCKS, start)).join())
                .isEqualTo(new StreamChunk("id: 1\n\n", start, true, false));
    }

    @Test
    void aMemberStreamsWithoutAPauseFarBeyondItsBudget() {
        WorkBudgets tiny = new WorkBudgets(1, runtime::nanoTime); // for fewer than 1,000 chunks
        EventFeed ofTiny = new EventFeed(ledger, runtime, tiny, CacheShares.ofDedicatedPort());
        GatewayPayer member = GatewayPayer.of(GatewayPayer.Tier.MEMBER, "delft", Town.id(Town.FAMILY));
        AuthorizedRequest request =
                new AuthorizedRequest(TestRequests.get("/"), Optional.empty(), member, new RequestProgress(member));
        EventStream stream = all(StreamKind.BLOCKS, ChainPosition.startOf(1));

        for (int chunk = 0; chunk < 1_100; chunk++) {
            CompletableFuture<StreamChunk> next = ofTiny.nextChunk(stream, stream.from(), request);
            runtime.runTasks();
            assertThat(next).isCompletedWithValueMatching(built -> !built.isThrottled());
        }
    }

    @Test
    void aPositionOfAnotherHistoryGetsNoMessage() {
        long head = ledger.head().height();

        assertThat(outcome(ask(all(StreamKind.BLOCKS, ChainPosition.after(1, Hash.ZERO)))))
                .isEqualTo("409 LOST_HISTORY");
        assertThat(outcome(ask(all(StreamKind.BLOCKS, ChainPosition.after(head, Hash.ZERO)))))
                .isEqualTo("409 LOST_HISTORY");
        assertThat(outcome(ask(all(StreamKind.BLOCKS, ChainPosition.after(head + 1, Hash.ZERO)))))
                .isEqualTo("503 BEHIND");
    }
}
