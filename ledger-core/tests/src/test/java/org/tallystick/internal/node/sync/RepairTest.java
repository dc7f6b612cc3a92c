package org.tallystick.internal.node.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.Health;
import org.tallystick.api.RepairReport;
import org.tallystick.api.StoreReport;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.node.chain.ChainReader;
import org.tallystick.internal.node.chain.StoredBlock;
import org.tallystick.model.Bytes;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.transport.MessageKind;

/** Tests repair of corrupt records on a running node. */
@Timeout(60)
class RepairTest extends RepairTestBase {
    @Test
    void soundStoreHasNothingToRepairAndNobodyIsAsked() throws Exception {
        peers.connect(FIRST, RepairTestBase::honestly);
        RepairReport report = repair();
        assertThat(report.found().clean()).as(report.toString()).isTrue();
        assertThat(report.found().blocks()).isEqualTo(node.head().height() + 1);
        assertThat(report.found().keys()).isGreaterThan(100);
        assertThat(peers.queriedPeers).isEmpty();
    }

    @Test
    void recordsOfEachKindAreRepairedWhetherMissingChangedOrUnreadable() throws Exception {
        peers.connect(FIRST, RepairTestBase::honestly);
        Random random = new Random(8);
        for (ColumnFamily column : List.of(
                ColumnFamily.HEADERS,
                ColumnFamily.BODIES,
                ColumnFamily.RECEIPTS,
                ColumnFamily.CERTIFICATES,
                ColumnFamily.TRANSACTIONS,
                ColumnFamily.BLOCK_HASHES)) {
            List<byte[]> keys = disk.keys(column);
            for (int i = 0; i < 8; i++) {
                byte[] key = keys.get(random.nextInt(keys.size()));
                switch (i % 3) {
                    case 0 -> disk.corrupt(column, key, flip(random));
                    case 1 -> disk.makeUnreadable(column, key);
                    default -> {
                        if (column != ColumnFamily.CERTIFICATES) { // not every block has one
                            disk.corrupt(column, key, value -> null);
                        }
                    }
                }
            }
            RepairReport report = repair();
            assertThat(report.found().clean()).as(column.name()).isFalse();
            assertThat(report.isClean()).as(report.toString()).isTrue();
            assertThat(report.repaired())
                    .isGreaterThanOrEqualTo(report.found().findings().size());
        }
        assertWhole();
    }

    @Test
    void longRunOfCorruptionIsRepairedFromTheTopDownInFewRequests() throws Exception {
        peers.connect(FIRST, RepairTestBase::honestly);
        for (long height = 0; height <= 50; height++) {
            disk.makeUnreadable(ColumnFamily.HEADERS, key(height));
            disk.corrupt(ColumnFamily.BODIES, key(height), value -> null);
            disk.makeUnreadable(ColumnFamily.RECEIPTS, key(height));
        }
        assertThat(repair().isClean()).isTrue();
        assertThat(peers.queriedPeers).hasSizeLessThan(6);
        assertWhole();
    }

    @Test
    void indexesAndTheFirstBlockAreMadeAnewWithoutAnybody() throws Exception {
        Random random = new Random(9);
        for (ColumnFamily column : List.of(ColumnFamily.HEADERS, ColumnFamily.BODIES, ColumnFamily.RECEIPTS)) {
            disk.corrupt(column, key(0), flip(random));
        }
        disk.keys(ColumnFamily.TRANSACTIONS).forEach(key -> disk.corrupt(ColumnFamily.TRANSACTIONS, key, flip(random)));
        disk.keys(ColumnFamily.BLOCK_HASHES).forEach(key -> disk.makeUnreadable(ColumnFamily.BLOCK_HASHES, key));
        assertThat(repair().isClean()).isTrue();
        assertWhole();
    }

    @Test
    void whatNobodyGivesIsNamedAndTheRestRepairedAndTheNodeContinues() throws Exception {
        disk.makeUnreadable(ColumnFamily.BODIES, key(20));
        disk.corrupt(ColumnFamily.RECEIPTS, key(30), value -> null);
        disk.makeUnreadable(
                ColumnFamily.CERTIFICATES, disk.keys(ColumnFamily.CERTIFICATES).get(7));
        RepairReport report = repair();
        assertThat(report.left())
                .extracting(finding -> ((StoreReport.BadBlock) finding).height())
                .containsExactlyInAnyOrder(20L, 30L);
        assertThat(report.repaired()).isEqualTo(1); // a later certificate covers the corrupt one's block
        assertThat(node.health().state()).isNotEqualTo(Health.State.FAILED);
        peers.connect(FIRST, RepairTestBase::honestly);
        assertThat(repair().isClean()).isTrue();
        assertThat(node.health().state()).isNotEqualTo(Health.State.FAILED);
    }

    @Test
    void corruptOldStateIsNamedAndTheNodeContinues() throws Exception {
        disk.makeUnreadable(
                ColumnFamily.OLD_STATE, disk.keys(ColumnFamily.OLD_STATE).get(70));
        RepairReport report = repair();
        assertThat(report.left()).isNotEmpty().allMatch(left -> left instanceof StoreReport.BadOldState);
        assertThat(node.health().state()).isNotEqualTo(Health.State.FAILED);
        assertThat(peers.queriedPeers).isEmpty();
    }

    @Test
    void liarsChangeNothingAndAnHonestPeerIsAskedAfterThem() throws Exception {
        Random random = new Random(10);
        disk.makeUnreadable(ColumnFamily.HEADERS, key(40));
        disk.makeUnreadable(ColumnFamily.BODIES, key(40));
        disk.makeUnreadable(ColumnFamily.RECEIPTS, key(40));
        List<PeerBehaviour> lies = List.of(
                (wanted, honest) -> List.of(),
                (wanted, honest) -> new ChainReader(source).withReceipts(wanted.from() + 1, 1, 1, 8 << 20),
                (wanted, honest) -> new ChainReader(source).withReceipts(0, 50, 4 << 20, 8 << 20),
                (wanted, honest) -> honest.stream()
                        .map(block -> new StoredBlock(
                                Bytes.wrap(flip(random).apply(block.header().toArray())),
                                Bytes.wrap(flip(random).apply(block.body().toArray())),
                                block.certificate(),
                                Bytes.wrap(flip(random).apply(block.receipts().toArray()))))
                        .toList());
        for (PeerBehaviour lie : lies) {
            peers.connect(FIRST, lie);
            RepairReport report = repair();
            assertThat(report.left()).isNotEmpty();
            assertThat(report.left())
                    .extracting(finding -> ((StoreReport.BadBlock) finding).height())
                    .containsOnly(40L);
        }
        assertThat(peers.queriedPeers).hasSize(lies.size());
        peers.connect(SECOND, RepairTestBase::honestly);
        assertThat(repair().isClean()).isTrue();
        assertWhole();
    }

    @Test
    void peerThatGivesAPartOfTheTruthIsTakenAtThatAndAnotherAskedForTheRest() throws Exception {
        for (ColumnFamily column : List.of(ColumnFamily.HEADERS, ColumnFamily.BODIES, ColumnFamily.RECEIPTS)) {
            disk.makeUnreadable(column, key(33));
        }
        peers.connect(
                FIRST,
                (wanted, honest) -> honest.stream()
                        .map(block -> new StoredBlock(block.header(), block.body(), block.certificate()))
                        .toList());
        assertThat(repair().left()).singleElement().asString().contains("receipts");
        peers.connect(
                SECOND,
                (wanted, honest) -> honest.stream()
                        .map(block -> new StoredBlock(Bytes.EMPTY, Bytes.EMPTY, Bytes.EMPTY, block.receipts()))
                        .toList());
        assertThat(repair().isClean()).isTrue();
        assertWhole();
    }

    @Test
    @Tag("slow")
    void peerThatHangsIsAskedOnceHoweverMuchIsCorrupt() throws Exception {
        for (long height = 5; height < BLOCKS; height += 5) {
            disk.makeUnreadable(ColumnFamily.BODIES, key(height));
        }
        peers.connect(FIRST, (wanted, honest) -> null);
        CompletableFuture<RepairReport> repair = node.operations().repair();
        await().until(() -> peers.queriedPeers.size() == 1);
        peers.connect(SECOND, RepairTestBase::honestly);
        assertThat(repair.get(30, TimeUnit.SECONDS).isClean()).isTrue();
        assertThat(peers.queriedPeers.stream().filter(FIRST::equals)).hasSize(1);
        assertWhole();
    }

    @Test
    void blockThatIsRequestedIsRepairedBeforeItIsGiven() throws Exception {
        peers.connect(FIRST, RepairTestBase::honestly);
        Optional<FinalBlock> before = node.chain().block(12).get(10, TimeUnit.SECONDS);
        disk.makeUnreadable(ColumnFamily.BODIES, key(12));
        disk.makeUnreadable(ColumnFamily.RECEIPTS, key(12));
        disk.makeUnreadable(ColumnFamily.HEADERS, key(14)); // found by looking through everything after that
        assertThat(node.chain().block(12).get(10, TimeUnit.SECONDS)).isPresent().isEqualTo(before);
        await().until(() -> node.chain().block(14).get(10, TimeUnit.SECONDS).isPresent());
        assertThat(repair().found().clean()).isTrue();
        assertWhole();
    }

    @Test
    void anUnrepairableBlockIsNeitherServedNorRequestedContinually() throws Exception {
        peers.connect(FIRST, (wanted, honest) -> List.of());
        disk.makeUnreadable(ColumnFamily.BODIES, key(12));
        for (int i = 0; i < 20; i++) {
            assertThat(org.assertj.core.api.Assertions.catchThrowableOfType(
                            ExecutionException.class,
                            () -> node.chain().block(12).get(10, TimeUnit.SECONDS)))
                    .hasMessageContaining("BODIES is corrupt");
        }
        assertThat(peers.queriedPeers).hasSizeLessThan(4);
    }

    @Test
    void peerThatAsksForACorruptBlockGetsNothingOfItAndItIsRepaired() throws Exception {
        peers.connect(FIRST, RepairTestBase::honestly);
        disk.makeUnreadable(ColumnFamily.BODIES, key(12));
        peers.listener.onMessage(SECOND, MessageKind.SYNC_REQUEST, SyncCodec.request(1, 10, 20));
        await().until(() -> peers.responses.size() == 1);
        assertThat(blocksIn(peers.responses.get(0))).isEqualTo(2);
        peers.listener.onMessage(SECOND, MessageKind.SYNC_REQUEST, SyncCodec.request(2, 12, 20));
        await().until(() -> peers.responses.size() == 2);
        assertThat(blocksIn(peers.responses.get(1))).isZero();
        await().until(() -> !peers.queriedPeers.isEmpty() && repair().found().clean());
        peers.listener.onMessage(SECOND, MessageKind.SYNC_REQUEST, SyncCodec.request(3, 12, 20));
        await().until(() -> peers.responses.size() == 3);
        assertThat(blocksIn(peers.responses.get(2))).isGreaterThanOrEqualTo(20);
        assertWhole();
    }

    private static int blocksIn(byte[] response) throws MalformedException {
        return ((SyncCodec.BlocksMessage) SyncCodec.readResponse(response))
                .blocks()
                .size();
    }

    @Test
    void listenerHearsOfACorruptBlockWhenItIsRepaired() {
        peers.connect(FIRST, RepairTestBase::honestly);
        disk.makeUnreadable(ColumnFamily.BODIES, key(25));
        List<Long> heard = new ArrayList<>();
        node.chain().subscribe(20, block -> {
            synchronized (heard) {
                heard.add(block.height());
            }
        });
        await().until(() -> {
            synchronized (heard) {
                return heard.size() == node.head().height() - 19;
            }
        });
        assertWhole();
    }

    @Test
    void closingANodeEndsARepairThatWaits() throws Exception {
        peers.connect(FIRST, (wanted, honest) -> null);
        disk.makeUnreadable(ColumnFamily.BODIES, key(25));
        CompletableFuture<RepairReport> repair = node.operations().repair();
        await().until(() -> peers.queriedPeers.size() == 1);
        node.close();
        assertThat(repair).isCompletedExceptionally();
    }

    @Test
    void historyIsMadeAnewWithoutAnybody() throws Exception {
        Random random = new Random(12);
        List<byte[]> keys = disk.keys(ColumnFamily.HISTORY);
        for (int i = 0; i < 40; i++) {
            byte[] key = keys.get(random.nextInt(keys.size()));
            if (i % 2 == 0) {
                disk.corrupt(ColumnFamily.HISTORY, key, flip(random));
            } else {
                disk.makeUnreadable(ColumnFamily.HISTORY, key);
            }
        }
        RepairReport report = repair();
        assertThat(report.found().clean()).isFalse();
        assertThat(report.isClean()).as(report.toString()).isTrue();
        assertThat(repair().found().clean()).isTrue();
        assertWhole();
    }
}
