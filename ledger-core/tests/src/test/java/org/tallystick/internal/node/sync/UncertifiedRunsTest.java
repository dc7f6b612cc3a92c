package org.tallystick.internal.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.internal.common.runtime.HeapBudget;
import org.tallystick.internal.node.chain.StoredBlock;
import org.tallystick.model.Bytes;
import org.tallystick.model.NodeId;
import org.tallystick.testkit.node.SoloLedger;

/** Block sync of blocks that one certificate finalizes, and that do not fit into one response. */
class UncertifiedRunsTest extends SynchronizerTestBase {
    private static final Duration MOMENT = Duration.ofMillis(10);
    private static final Duration GRACE = Duration.ofMillis(300);
    private static final long BUDGET = HeapBudget.DOWNLOADS.bytes(HeapBudget.MIN_HEAP_BYTES);

    private SentRequest lastTo(NodeId peer) {
        List<SentRequest> sent = sentRequests.stream()
                .filter(request -> request.peer().equals(peer))
                .toList();
        return sent.get(sent.size() - 1);
    }

    private void send(NodeId peer, StoredBlock... blocks) {
        respond(lastTo(peer), blocks);
        run(MOMENT);
    }

    private static StoredBlock garbage(long bytes) {
        return new StoredBlock(Bytes.utf8("header"), Bytes.wrap(new byte[(int) bytes]), Bytes.EMPTY);
    }

    @Test
    void aRunOfSeveralResponsesIsImportedWithItsCertificate() {
        StoredBlock[] blocks = chainOf(1, 1_500);
        connect(FIRST, blocks.length);
        run(GRACE);
        for (int responses = 0; responses < 10 && imported.isEmpty(); responses++) {
            int from = (int) lastTo(FIRST).request().from() - 1;
            send(FIRST, Arrays.copyOfRange(blocks, from, Math.min(blocks.length, from + 320)));
        }
        assertThat(imported).hasSize(1);
        assertThat(imported.get(0)).hasSize(blocks.length);
        assertThat(penalized).isEmpty();
    }

    @Test
    void aRunThatItsCertifiedBlockDoesNotExtendIsRejected() {
        connect(FIRST, 3);
        run(GRACE);
        send(FIRST, blockAt(1, false));
        send(FIRST, blockAt(2, true));
        assertThat(imported).isEmpty();
        assertThat(penalized).containsExactly(FIRST);
    }

    @Test
    void aRunEndsWithItsRequest() {
        StoredBlock[] blocks = chainOf(1, 3);
        connect(FIRST, 3);
        run(GRACE);
        send(FIRST, blocks[0]);
        run(Duration.ofSeconds(7));
        assertThat(lastTo(FIRST).request().from()).isEqualTo(1);
        send(FIRST, blocks);
        assertThat(imported.get(0)).hasSize(3);
    }

    @Test
    void theLargestRunIsEvictedWhenTheBudgetIsExceeded() {
        syncer.limitToHeap(HeapBudget.MIN_HEAP_BYTES, 0);
        StoredBlock[] blocks = chainOf(1, 100);
        connect(FIRST, blocks.length);
        run(GRACE);
        send(FIRST, garbage(BUDGET - 1_000));
        connect(SECOND, blocks.length);
        run(Duration.ofSeconds(2)); // the request is hedged

        send(SECOND, Arrays.copyOfRange(blocks, 0, 50));
        int requests = sentRequests.size();
        send(FIRST, garbage(1));
        assertThat(sentRequests).as("the evicted request is not continued").hasSize(requests);
        send(SECOND, Arrays.copyOfRange(blocks, 50, 100));
        assertThat(imported.get(0)).hasSize(100);
    }

    /** Each liar holds a run that is slightly smaller than the true one, and reports a new height to end its backoff. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void liarsCannotKeepEvictingARunThatFitsTheBudget(int liarCount) {
        syncer.limitToHeap(HeapBudget.MIN_HEAP_BYTES, 0);
        int count = 12_000;
        StoredBlock[] blocks = chainOf(1, count);
        long runBytes =
                Arrays.stream(blocks).mapToLong(block -> 256 + block.size()).sum();
        assertThat(runBytes).isBetween(BUDGET / 2, BUDGET);
        List<NodeId> liars = List.of(FIRST, SECOND).subList(0, liarCount);
        liars.forEach(liar -> connect(liar, count));
        run(GRACE);
        List.of(peer(3), peer(4), peer(5), peer(6)).forEach(honest -> connect(honest, count));

        int served = 0;
        for (int step = 1; step <= 3_000 && imported.isEmpty(); step++) { // 30 s; without liars it takes under 1 s
            for (int end = sentRequests.size(); served < end; served++) {
                SentRequest sent = sentRequests.get(served);
                int from = (int) sent.request().from() - 1;
                if (!liars.contains(sent.peer())) {
                    respond(sent, Arrays.copyOfRange(blocks, from, Math.min(count, from + 320)));
                } else if (from == 0) {
                    respond(sent, garbage(BUDGET / 2 - 1_000));
                }
            }
            for (NodeId liar : step % 10 == 0 ? liars : List.<NodeId>of()) {
                connect(liar, count + step);
            }
            run(MOMENT);
        }
        assertThat(imported).as("imported after %d requests", served).isNotEmpty();
    }

    @Test
    void aSnapshotSkipsARunThatIsTooLargeForTheHeap() {
        NodeId validator = new SoloLedger().genesis().validators().get(0).node();
        syncer.limitToHeap(HeapBudget.MIN_HEAP_BYTES, 0);
        connect(validator, 500);
        run(GRACE);
        send(validator, garbage(BUDGET / 2));
        assertThat(syncer.blocksRemoved()).isFalse();
        send(validator, garbage(BUDGET / 2));
        assertThat(syncer.blocksRemoved()).isTrue();
    }
}
