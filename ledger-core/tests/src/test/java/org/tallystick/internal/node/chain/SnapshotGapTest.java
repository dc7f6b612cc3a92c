package org.tallystick.internal.node.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.BlockRange;
import org.tallystick.api.Health;
import org.tallystick.api.KeyHistory;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofResult;
import org.tallystick.api.Rejection;
import org.tallystick.api.Retention;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.internal.common.index.BlockRanges;
import org.tallystick.internal.common.merkle.MerkleFrontier;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.ContractSet;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.internal.execution.state.StateRows;
import org.tallystick.internal.execution.trie.StateChunk;
import org.tallystick.internal.execution.trie.TriePrefix;
import org.tallystick.internal.node.health.findings.Findings;
import org.tallystick.internal.node.lifecycle.NodeLifecycle;
import org.tallystick.internal.node.mempool.RejectionMeter;
import org.tallystick.internal.node.mempool.SubmissionTracker;
import org.tallystick.internal.node.repair.BlockRepairTask;
import org.tallystick.internal.node.repair.StoreCorruptionTracker;
import org.tallystick.internal.node.repair.StoreRepairer;
import org.tallystick.internal.node.sync.BlockFetcher;
import org.tallystick.internal.node.sync.PeersWithoutBlocks;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.Transaction;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.testkit.node.ChainWorkload;
import org.tallystick.testkit.sim.SimClock;
import org.tallystick.testkit.sim.SimRuntime;
import org.tallystick.testkit.sim.SimScheduler;
import org.tallystick.testkit.sim.SimTrace;
import org.tallystick.testkit.store.InMemoryStorage;

/** What a chain holds after snapshots, and while their gaps are backfilled or pruned. */
class SnapshotGapTest {
    private static final Genesis GENESIS = ChainWorkload.genesis();
    private static final Bytes CERTIFICATE = Bytes.utf8("final");
    private static final int KEYS = 400;
    private static final int TABLE_KEYS = 7;

    private final LedgerStore sourceStore = newStore();
    private final FinalChain source = FinalChain.open(sourceStore, GENESIS);
    private final LedgerStore store = newStore();
    private final SimScheduler scheduler = new SimScheduler();
    private final SimRuntime runtime =
            new SimRuntime(0, scheduler, new SimClock(), 1, new SimTrace(), (node, thrown) -> {
                throw new AssertionError(thrown);
            });
    private final Executor thread = runtime.serial("repair");
    private final BlockFetcher fetcher = new PeersWithoutBlocks(runtime, thread).fetcher();
    private FinalChain chain = FinalChain.open(store, GENESIS, Retention.ofAge(Duration.ofDays(7 * 365)));

    private static LedgerStore newStore() {
        return new InMemoryStorage().open(GenesisCodec.chainId(GENESIS), FinalChain.SCHEMA_VERSION);
    }

    private static HashedKey key(int number) {
        return HashedKey.of(new StateKey(
                "work",
                Bytes.wrap(ByteBuffer.allocate(Integer.BYTES).putInt(number).array())));
    }

    private static void grow(FinalChain growing, long height) {
        while (growing.head().height() < height) {
            BlockState parent = growing.head();
            growing.extend(parent.height() % 2 == 0 ? ChainWorkload.next(parent) : writeTableKey(parent), CERTIFICATE);
        }
    }

    /** The workload's own keys have no history. */
    private static HashedKey tableKey(long number) {
        return HashedKey.of(new StateKey("work", Bytes.utf8("table" + number % TABLE_KEYS)));
    }

    private static BlockState writeTableKey(BlockState parent) {
        Bytes value = Bytes.utf8("after " + parent.height());
        return ChainWorkload.lastOfEpoch(
                parent, parent.epochInfo().config(), Map.of(tableKey(parent.height()), Optional.of(value)));
    }

    private void executeUpTo(long height) {
        grow(source, height);
        grow(chain, height);
    }

    private void skipTo(long height) throws MalformedException {
        chain.install(stageSnapshot(height), List.of(TriePrefix.TOP));
    }

    private Snapshot stageSnapshot(long height) throws MalformedException {
        grow(source, height);
        return stage(source, sourceStore, chain, store);
    }

    /** Puts the state of the source's head into the staging area of another chain. */
    static Snapshot stage(FinalChain source, LedgerStore sourceStore, FinalChain chain, LedgerStore store)
            throws MalformedException {
        BlockHeader header = source.head().header();
        long height = header.height();
        List<byte[]> records = new ArrayList<>();
        sourceStore.scan(
                ColumnFamily.STATE,
                new byte[0],
                null,
                (key, row) -> records.add(StateRows.record(sourceStore, key, row)));
        new SnapshotStagingArea(store).put(TriePrefix.TOP, header.stateRoot(), StateChunk.of(TriePrefix.TOP, records));
        List<BlockHeader> below = new ArrayList<>();
        for (Bytes encoded : source.reader().headersBelow(height, Snapshot.HEADERS_BELOW)) {
            below.add(HeaderCodec.decode(encoded));
        }
        try (ChainView view = source.view()) {
            ProofResult offer = ProofGenerator.generate(
                    view, ContractSet.NONE, ProofRequest.history(chain.head().height() + 1));
            return new Snapshot(
                    header,
                    CERTIFICATE,
                    MerkleFrontier.decode(ProofGenerator.historyBelow(view).orElseThrow()),
                    below,
                    List.of(),
                    Hash.ZERO,
                    AncestryVerifier.encode(((ProofResult.Created) offer).proof()));
        }
    }

    private boolean backfill(long from, long to) {
        WriteBatch batch = new WriteBatch();
        BlockRecordChecker checker = chain.records((header, hash, certificate) -> Optional.of(true));
        for (long height = to; height >= from; height--) {
            checker.examine(
                            height,
                            source.reader().hash(height),
                            true,
                            source.reader().storedWithReceipts(height))
                    .changes()
                    .changes()
                    .forEach(change -> batch.put(change.column(), change.key(), change.value()));
        }
        return chain.backfill(new BlockRange(from, to), batch);
    }

    private void assertReadableAndProvable(long from, long to) {
        long head = chain.head().height();
        for (long height = from; height <= to; height++) {
            assertThat(chain.reader().block(height))
                    .isPresent()
                    .isEqualTo(source.reader().block(height));
            assertThat(ProofGenerator.historyPath(chain, height, head))
                    .isPresent()
                    .isEqualTo(ProofGenerator.historyPath(source, height, head));
        }
    }

    private void assertIntact() {
        assertThat(StoreVerifier.full(store, GENESIS).findings()).isEmpty();
        StateHistoryReplay.verify(store, chain.head().height());
    }

    @Test
    @Tag("slow")
    void blocksBelowSeveralGapsStayReadableAndProvable() throws MalformedException {
        executeUpTo(21);
        skipTo(300);
        executeUpTo(305);
        skipTo(600);
        executeUpTo(603);

        assertThat(chain.gaps()).containsExactly(new BlockRange(22, 300), new BlockRange(306, 600));
        assertReadableAndProvable(0, 21);
        assertReadableAndProvable(301, 305);
        assertIntact();

        for (BlockRange part : List.of(new BlockRange(30, 300), new BlockRange(306, 600), new BlockRange(22, 29))) {
            assertThat(backfill(part.from(), part.to())).isTrue();
            assertIntact();
        }
        assertThat(chain.retainedFrom()).isZero();
        assertReadableAndProvable(0, 602);
    }

    @Test
    void aTransactionIsNotRejectedIfItsBlockIsBackfilledDuringTheSearchForItsReceipt() throws MalformedException {
        grow(source, 10);
        Transaction body = LongStream.rangeClosed(1, 10)
                .mapToObj(height -> source.reader().transactions(height).orElseThrow())
                .flatMap(List::stream)
                .findFirst()
                .orElseThrow()
                .transaction()
                .body();
        HashedKey lane = HashedKey.of(StateKey.lane(body.sender(), body.lane()));
        Bytes next = Bytes.wrap(
                ByteBuffer.allocate(Long.BYTES).putLong(body.sequence() + 1).array());
        source.extend(
                ChainWorkload.lastOfEpoch(
                        source.head(), source.head().epochInfo().config(), Map.of(lane, Optional.of(next))),
                CERTIFICATE);
        skipTo(300);
        AtomicBoolean isBackfillDue = new AtomicBoolean();
        chain = FinalChain.open(
                afterEachRead(ColumnFamily.TRANSACTIONS, () -> {
                    if (isBackfillDue.getAndSet(false)) {
                        backfill(1, 300);
                    }
                }),
                GENESIS);
        SubmissionTracker tracker =
                new SubmissionTracker(null, null, chain, null, new RejectionMeter(() -> 0), () -> true);

        isBackfillDue.set(true);
        SubmitResult result = tracker.refusal(body, new Rejection(Rejection.Reason.SEQUENCE_USED, "used"));

        assertThat(chain.gaps()).isEmpty();
        assertThat(chain.reader().receipt(TransactionCodec.id(body))).isPresent();
        assertThat(result).isInstanceOf(SubmitResult.Indeterminate.class);
    }

    private LedgerStore afterEachRead(ColumnFamily column, Runnable action) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            Object result = method.invoke(store, arguments);
            if (method.getName().equals("get") && arguments[0] == column) {
                action.run();
            }
            return result;
        };
        return (LedgerStore)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {LedgerStore.class}, handler);
    }

    @Test
    void historicalStateIsUnchangedOutsideTheGaps() throws MalformedException {
        executeUpTo(10);
        skipTo(20);
        skipTo(25);
        executeUpTo(30);
        backfill(11, 25);

        try (ChainView own = chain.view();
                ChainView expected = source.view()) {
            for (long height : List.of(0L, 9L, 10L, 20L, 25L, 26L)) {
                for (int i = 0; i < KEYS; i++) {
                    assertThat(own.stateAt(height).get(key(i)))
                            .isEqualTo(expected.stateAt(height).get(key(i)));
                }
            }
            for (long height : List.of(11L, 19L, 21L, 24L)) {
                assertThatThrownBy(() -> own.stateAt(height)).hasMessageContaining("not stored");
            }
        }
        assertIntact();
    }

    @Test
    void keyHistoryKeepsItsChangesAndShowsTheGapEvenAfterBackfill() throws MalformedException {
        BlockRange gap = new BlockRange(11, 20);
        executeUpTo(10);
        skipTo(20);
        executeUpTo(25);
        backfill(11, 20);

        int changes = 0;
        try (ChainView own = chain.view();
                ChainView expected = source.view()) {
            for (int i = 0; i < TABLE_KEYS; i++) {
                KeyHistory<Bytes> history = KeyHistoryReader.read(own, tableKey(i), Optional.empty(), 100);
                assertThat(history.changes())
                        .isEqualTo(
                                KeyHistoryReader.read(expected, tableKey(i), Optional.empty(), 100).changes().stream()
                                        .filter(change -> !gap.contains(change.height()))
                                        .toList());
                assertThat(history.gaps()).containsExactly(gap);
                assertThat(history.isTruncated()).isTrue();
                changes += history.changes().size();
            }
        }
        assertThat(changes).isPositive();
    }

    @Test
    void corruptionBelowAGapIsFound() throws MalformedException {
        executeUpTo(5);
        skipTo(10);
        store.commit(new WriteBatch().delete(ColumnFamily.RECEIPTS, Columns.height(3)));

        assertThat(StoreVerifier.full(store, GENESIS).findings())
                .singleElement()
                .asString()
                .contains("receipts");
    }

    @Test
    void retentionDeletesTheBlocksBelowAGapAndTheExpiredPartOfIt() throws MalformedException {
        executeUpTo(10);
        skipTo(300);
        chain = FinalChain.open(store, GENESIS, Retention.ofBlocks(256));

        PruningBacklog backlog = chain.backlog(Retention.ofBlocks(256), /* isExhaustive= */ true);
        while (backlog.deleteNext()) {
            assertThat(StoreVerifier.full(store, GENESIS).findings()).isEmpty();
        }

        assertThat(chain.reader().block(10)).isEmpty();
        assertThat(chain.gaps()).containsExactly(new BlockRange(45, 300));
        assertThat(backfill(44, 300)).isFalse();
        assertThat(backfill(45, 300)).isTrue();
        assertThat(chain.retainedFrom()).isEqualTo(45);
        assertIntact();
    }

    @Test
    void everyUnavailableRangeAboveAConsumerCountsOnceAndOutlastsItsGap() throws MalformedException {
        executeUpTo(10);
        chain.consumers().register("export", 3);
        skipTo(20);
        executeUpTo(25);
        skipTo(30);
        BlockRanges unavailable = chain.prunedAndGaps(gap -> true);
        Health.Finding both = Findings.consumerGap("export", 15);
        assertThat(chain.consumers().gaps(OptionalLong.empty(), unavailable)).containsExactly(both);

        for (long next : new long[] {8, 15, 15, 23, 31}) {
            chain.advanceConsumer("export", next);
            assertThat(chain.consumers().gaps(OptionalLong.empty(), unavailable))
                    .containsExactly(both);
        }

        assertThat(FinalChain.open(store, GENESIS).consumers().gaps(OptionalLong.empty(), BlockRanges.NONE))
                .containsExactly(both);
    }

    private StoreRepairer repairer() {
        BlockRecordChecker checker = chain.records((header, hash, certificate) -> Optional.of(true));
        StoreRepairer repairer = new StoreRepairer(
                runtime,
                new NodeLifecycle("test"),
                new BlockRepairTask.Dependencies(chain, checker, fetcher, thread, thread),
                Optional::empty,
                new StoreCorruptionTracker(corruption -> {}),
                /* isAlone= */ false);
        fetcher.onNewPeer(repairer::backfill);
        repairer.backfill();
        return repairer;
    }

    @ParameterizedTest
    @ValueSource(strings = {"absent", "silent", "leaving"})
    void subscriptionsEndAtAGapOnlyWhilePeersRespondThatTheyLackIt(String peer) throws MalformedException {
        executeUpTo(10);
        skipTo(20);
        StoreRepairer repairer = repairer();
        if (!peer.equals("absent")) {
            fetcher.connected(peer.equals("silent") ? PeersWithoutBlocks.SILENT : PeersWithoutBlocks.PRUNED);
        }
        scheduler.run(Duration.ofSeconds(2).toNanos());
        fetcher.disconnected(PeersWithoutBlocks.PRUNED);

        scheduler.run(Duration.ofHours(1).toNanos());
        assertThat(repairer.nextAvailable(11)).isEqualTo(11);

        fetcher.connected(PeersWithoutBlocks.PRUNED);
        scheduler.run(Duration.ofSeconds(9).toNanos());
        assertThat(repairer.nextAvailable(11)).isEqualTo(11);
        scheduler.run(Duration.ofSeconds(30).toNanos());
        assertThat(repairer.nextAvailable(11)).isEqualTo(21);
    }

    private StoreRepairer repairerAmongPeersWithoutBlocks() {
        StoreRepairer repairer = repairer();
        fetcher.connected(PeersWithoutBlocks.PRUNED);
        scheduler.run(Duration.ofDays(1).toNanos());
        return repairer;
    }

    private List<Health.Finding> consumerGaps(StoreRepairer repairer) {
        return chain.consumers().gaps(OptionalLong.empty(), repairer.unavailable());
    }

    @Test
    void durableConsumersWaitAtAGapWhateverPeersClaimUntilEachIsReleased() throws MalformedException {
        executeUpTo(10);
        chain.consumers().register("export", 11);
        chain.consumers().register("relay", 3);
        skipTo(20);
        StoreRepairer repairer = repairerAmongPeersWithoutBlocks();
        assertThat(repairer.nextAvailable(11)).isEqualTo(11);

        chain.consumers().release("export", repairer.unavailable());
        assertThat(repairer.nextAvailable(11)).isEqualTo(11);
        assertThat(consumerGaps(repairer)).containsExactly(Findings.consumerGap("relay", 10));

        chain.consumers().release("relay", repairer.unavailable());
        chain = FinalChain.open(store, GENESIS);
        chain.advanceConsumer("relay", 3); // a running consumer repeats its position
        repairer = repairerAmongPeersWithoutBlocks();
        assertThat(repairer.nextAvailable(11)).isEqualTo(21);
        chain.advanceConsumer("relay", 21);
        assertThat(consumerGaps(repairer)).isEmpty();
    }

    @Test
    void aReleaseDoesNotCoverALaterGap() throws MalformedException {
        executeUpTo(10);
        chain.consumers().register("export", 11);
        skipTo(20);
        chain.consumers().release("export", chain.prunedAndGaps(gap -> true));
        backfill(11, 20);
        chain.advanceConsumer("export", 21);
        executeUpTo(25);
        skipTo(30);

        StoreRepairer repairer = repairerAmongPeersWithoutBlocks();

        assertThat(repairer.nextAvailable(26)).isEqualTo(26);
        assertThat(consumerGaps(repairer)).containsExactly(Findings.consumerGap("export", 5));
    }

    @Test
    void aReleaseDoesNotCoverALaterGapOfAConsumerThatHasNotMoved() throws MalformedException {
        executeUpTo(10);
        chain.consumers().register("export", 11);
        skipTo(20);
        chain.consumers().release("export", chain.prunedAndGaps(gap -> true));
        backfill(11, 20);
        executeUpTo(25);
        skipTo(30);

        StoreRepairer repairer = repairerAmongPeersWithoutBlocks();

        assertThat(repairer.nextAvailable(26)).isEqualTo(26);
        assertThat(consumerGaps(repairer)).containsExactly(Findings.consumerGap("export", 5));
    }

    @Test
    void aGapHoldsAConsumerOnlyUntilItExpiresBeyondTheGrace() throws MalformedException {
        executeUpTo(10);
        chain.consumers().register("export", 11);
        skipTo(20);
        chain = FinalChain.open(store, GENESIS, Retention.ofBlocks(256).withConsumerGrace(10));
        executeUpTo(276);
        StoreRepairer repairer = repairerAmongPeersWithoutBlocks();
        assertThat(repairer.nextAvailable(11)).isEqualTo(11);

        executeUpTo(286);

        assertThat(repairer.nextAvailable(11)).isEqualTo(21);
        assertThat(consumerGaps(repairer)).containsExactly(Findings.consumerGap("export", 10));
    }

    @Test
    void passingAGapThatIsStillBeingFetchedIsReported() throws MalformedException {
        executeUpTo(10);
        chain.consumers().register("export", 11);
        skipTo(20);
        StoreRepairer repairer = repairer();

        chain.advanceConsumer("export", 21);
        backfill(11, 20);

        assertThat(consumerGaps(repairer)).containsExactly(Findings.consumerGap("export", 10));
    }

    @Test
    void aSnapshotNamesItsAncestorAtTheHeadFromHeadersOrPages() throws MalformedException {
        executeUpTo(10);
        assertThat(chain.ancestorAtHead(stageSnapshot(20)))
                .contains(chain.head().hash());

        Snapshot distant = stageSnapshot(280);
        assertThat(chain.ancestorAtHead(distant)).isEmpty();
        HistoryPage.below(sourceStore, 280).orElseThrow().write(store);
        assertThat(chain.ancestorAtHead(distant)).contains(chain.head().hash());
    }
}
