package org.tallystick.internal.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.tallystick.internal.node.chain.StoredBlock;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.ProposedBlock;
import org.tallystick.testkit.Generators;
import org.tallystick.testkit.MockSigner;

class DownloadSchedulerTest {
    private static final BlockHeader ANY = new Generators(1).header();

    private static NodeId peer(int number) {
        return new NodeId(MockSigner.numbered(number).publicKey());
    }

    private static Range range(long from, long to, long bytes) {
        List<ProposedBlock> blocks = new ArrayList<>();
        List<Bytes> certificates = new ArrayList<>();
        for (long height : new long[] {from, to}) {
            BlockHeader header = new BlockHeader(
                    ANY.chainId(),
                    height,
                    ANY.parent(),
                    ANY.timestamp(),
                    ANY.proposer(),
                    ANY.transactionCount(),
                    ANY.transactionRoot(),
                    ANY.receiptRoot(),
                    ANY.stateRoot(),
                    ANY.historyRoot(),
                    ANY.configHash(),
                    ANY.nextConfigHash(),
                    ANY.engineFields());
            blocks.add(new ProposedBlock(header, Hash.ZERO, Bytes.EMPTY));
            certificates.add(Bytes.EMPTY);
        }
        return new Range(peer(99), blocks, certificates, bytes);
    }

    @Test
    void whatIsHeldFollowsOnceTheGapBelowItIsClosedByOthers() {
        DownloadScheduler plan = new DownloadScheduler();
        plan.buffer(range(5, 9, 100));
        assertThat(plan.take(3)).isEmpty();
        assertThat(plan.bufferedAt(5)).isPresent();
        assertThat(plan.gap(6, 9, 256)).isEmpty();
        assertThat(plan.take(6).map(Range::last)).contains(9L);
        assertThat(plan.bufferedAt(5)).isEmpty();
    }

    @Test
    void aSmallHeapLowersTheBudget() {
        DownloadScheduler plan = new DownloadScheduler();
        plan.limitBudget(8 << 20);
        for (long from : new long[] {257, 513, 769}) {
            plan.buffer(range(from, from + 255, 4 << 20));
        }
        assertThat(plan.bufferedBytes()).isEqualTo(8 << 20);
    }

    @Test
    void onlyTheFirstOversizedResponseIsHeldBeyondTheBudget() {
        DownloadScheduler plan = new DownloadScheduler();
        for (long from : new long[] {257, 513, 769, 1}) {
            plan.buffer(range(from, from + 255, 34 << 20));
        }
        assertThat(plan.bufferedBytes()).isEqualTo(34 << 20);
        assertThat(plan.take(0).map(Range::first)).contains(1L);
        assertThat(plan.gap(256, 2_000, 256)).contains(new DownloadScheduler.Gap(257, 512));
    }

    @Test
    void anOverdueRunIsEvictedBeforeALargerOne() {
        DownloadScheduler plan = new DownloadScheduler();
        plan.limitBudget(1 << 20);
        DownloadScheduler.PendingRequest small = startRun(plan, 1, 300 << 10);
        plan.markOverdue(small);
        assertThat(plan.runToEvict()).isEmpty();

        startRun(plan, 2, 800 << 10);
        assertThat(plan.runToEvict()).contains(small);
        plan.onCompleted(small);
        assertThat(plan.runToEvict()).isEmpty();
    }

    @Test
    void theLargestRunIsEvictedIfNoneIsOverdue() {
        DownloadScheduler plan = new DownloadScheduler();
        plan.limitBudget(1 << 20);
        startRun(plan, 1, 200 << 10);
        DownloadScheduler.PendingRequest largest = startRun(plan, 2, 700 << 10);
        startRun(plan, 3, 300 << 10);
        assertThat(plan.runToEvict()).contains(largest);
    }

    private static DownloadScheduler.PendingRequest startRun(DownloadScheduler plan, int id, int bytes) {
        DownloadScheduler.PendingRequest request = new DownloadScheduler.PendingRequest(id, peer(id), 1, 256);
        plan.onRequested(request);
        plan.extendRun(request, List.of(new StoredBlock(Bytes.EMPTY, Bytes.wrap(new byte[bytes]), Bytes.EMPTY)));
        return request;
    }

    /** Responses of any length and order, some missing: all heights arrive, all limits hold, and no peer is queried twice. */
    @Test
    void everythingIsFetchedInTheEndAndNothingBeyondTheBounds() {
        for (long seed = 0; seed < 30; seed++) {
            Random random = new Random(seed);
            DownloadScheduler plan = new DownloadScheduler();
            List<DownloadScheduler.PendingRequest> open = new ArrayList<>();
            long own = 0;
            long target = 20_000;
            long id = 0;
            for (int step = 0; own < target; step++) {
                assertThat(step).as("no progress").isLessThan(50_000);
                Optional<DownloadScheduler.Gap> gap = plan.gap(own, target, 1 + random.nextInt(256));
                if (gap.isPresent() && random.nextInt(3) > 0) {
                    DownloadScheduler.Gap wanted = gap.get();
                    assertThat(wanted.from()).isBetween(own + 1, own + DownloadScheduler.WINDOW);
                    assertThat(wanted.to()).isBetween(wanted.from(), target);
                    assertThat(open).noneMatch(range -> range.from() <= wanted.to() && wanted.from() <= range.to());
                    DownloadScheduler.PendingRequest request = new DownloadScheduler.PendingRequest(
                            ++id, peer((int) (id % 50)), wanted.from(), wanted.to());
                    plan.onRequested(request);
                    open.add(request);
                    assertThat(open).hasSizeLessThanOrEqualTo(DownloadScheduler.MAX_REQUESTS);
                } else if (!open.isEmpty()) {
                    DownloadScheduler.PendingRequest request = open.remove(random.nextInt(open.size()));
                    plan.onCompleted(request);
                    if (random.nextInt(4) > 0) {
                        long to = Math.min(target, request.from() + random.nextInt(300));
                        plan.buffer(range(request.from(), to, 1 + random.nextInt(5 << 20)));
                    }
                }
                Optional<Range> next = plan.take(own);
                if (next.isPresent()) {
                    own = Math.max(own, next.get().last());
                }
                assertThat(plan.bufferedBytes()).isBetween(0L, DownloadScheduler.BUDGET);
            }
            assertThat(plan.take(own)).isEmpty();
            assertThat(plan.bufferedBytes()).isZero();
        }
    }
}
