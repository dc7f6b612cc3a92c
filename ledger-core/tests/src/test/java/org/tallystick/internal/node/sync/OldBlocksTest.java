package org.tallystick.internal.node.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.api.BlockRange;
import org.tallystick.api.Retention;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.internal.common.index.BlockRanges;
import org.tallystick.internal.node.NodeFactory;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.testkit.node.ChainWorkload;
import org.tallystick.testkit.node.SoloLedger;

/** Old blocks that a node takes over from a store that was set aside. */
@Timeout(60)
@Tag("slow")
class OldBlocksTest extends RepairTestBase {
    /** Simulates a node that restarted from a snapshot and quarantined its previous store. */
    private void beginAnewFrom(long snapshot) {
        node.close();
        Hash chainId = GenesisCodec.chainId(GENESIS);
        assertThat(disk.quarantine(chainId)).isPresent();
        WriteBatch begin = new WriteBatch();
        for (ColumnFamily column : ColumnFamily.values()) {
            for (byte[] key : sound.keys(column)) {
                byte[] value = source.get(column, key);
                if (isKeptFrom(snapshot, column, key, value)) {
                    begin.put(column, key, value);
                }
            }
        }
        BlockRanges skipped = new BlockRanges(List.of(new BlockRange(1, snapshot)));
        byte[] kept = skipped.write(new CanonicalWriter(64).u64(0)).u64(0).toArray();
        begin.put(ColumnFamily.META, Bytes.utf8("kept").toArray(), kept);
        try (LedgerStore store = disk.open(chainId, FinalChain.SCHEMA_VERSION)) {
            store.commit(begin);
        }
    }

    private static boolean isKeptFrom(long snapshot, ColumnFamily column, byte[] key, byte[] value) {
        return switch (column) {
            case HEADERS -> !isSkipped(numberIn(key, 0), snapshot - 5);
            case BODIES, RECEIPTS -> !isSkipped(numberIn(key, 0), snapshot);
            case CERTIFICATES -> numberIn(key, 0) >= snapshot;
            case BLOCK_HASHES -> !isSkipped(numberIn(value, 0), snapshot - 5);
            case TRANSACTIONS -> numberIn(value, 0) > snapshot;
            case HISTORY -> key[0] > 3 || !isSkipped(((numberIn(key, 1) + 1) << key[0]) - 1, snapshot - 1);
            default -> true;
        };
    }

    private static boolean isSkipped(long height, long last) {
        return height > 0 && height <= last;
    }

    private static long numberIn(byte[] bytes, int offset) {
        return java.nio.ByteBuffer.wrap(bytes).getLong(offset);
    }

    @Test
    void blocksBelowASnapshotComeFromTheStoreThatWasQuarantinedAndFromPeersWhereThatIsCorrupt() throws Exception {
        disk.makeUnreadable(ColumnFamily.BODIES, key(30));
        disk.corrupt(ColumnFamily.HEADERS, key(20), flip(new Random(13)));
        disk.corrupt(ColumnFamily.RECEIPTS, key(19), value -> null);
        beginAnewFrom(40);
        openNode();
        peers.connect(FIRST, RepairTestBase::honestly);
        assertThat(node.chain().block(40).get(10, TimeUnit.SECONDS)).isEmpty();
        await().until(() -> node.chain().block(1).get(10, TimeUnit.SECONDS).isPresent());
        assertThat(repair().found().findings()).isEmpty();
        assertThat(peers.queriedPeers).hasSize(2); // those of 20 and 19 came together
        node.close();
        disk.corrupt(ColumnFamily.META, Bytes.utf8("kept").toArray(), value -> {
            assertThat(value).isEqualTo(new byte[20]);
            return null; // the others never had it
        });
        assertWhole();
    }

    @Test
    void peerThatGivesOldBlocksIsAskedAsOftenAsThereIsNeed() throws Exception {
        for (long height = 38; height > 18; height -= 2) { // each wants a request of its own
            disk.makeUnreadable(ColumnFamily.BODIES, key(height));
        }
        beginAnewFrom(40);
        openNode();
        peers.connect(FIRST, RepairTestBase::honestly);
        await().until(() -> node.chain().block(1).get(10, TimeUnit.SECONDS).isPresent());
        assertThat(peers.queriedPeers).hasSize(10);
    }

    @Test
    void retentionByAgeTakesOldBlocksOverHoweverManyTheyAre() throws Exception {
        FinalChain chain = FinalChain.open(source, GENESIS);
        while (chain.head().height() < 400) {
            chain.extend(ChainWorkload.next(chain.head()), CERTIFICATE);
        }
        node.close();
        disk = sound.copy();
        openNode();
        beginAnewFrom(390);
        Retention age =
                Retention.ofAge(Duration.ofMillis(350)).withoutHistoricalState(); // a block is made each millisecond
        node = SoloLedger.open(new SoloLedger().storage(disk).transport(peers).config(), age);
        await().until(() -> node.chain().block(50).get(10, TimeUnit.SECONDS).isPresent());
        await().during(Duration.ofMillis(200))
                .until(() -> node.chain().block(48).get(10, TimeUnit.SECONDS).isEmpty());
        assertThat(peers.queriedPeers).isEmpty();
    }

    @Test
    void takingOldBlocksOverEndsWhereNobodyHasOneAndContinuesAfterARestart() throws Exception {
        disk.makeUnreadable(ColumnFamily.BODIES, key(20));
        beginAnewFrom(40);
        openNode();
        await().until(() -> node.chain().block(21).get(10, TimeUnit.SECONDS).isPresent());
        assertThat(node.chain().block(20).get(10, TimeUnit.SECONDS)).isEmpty();
        assertThat(repair().isClean()).isTrue();
        node.close();
        try (LedgerStore store = disk.open(GenesisCodec.chainId(GENESIS), FinalChain.SCHEMA_VERSION)) {
            assertThat(store.get(ColumnFamily.RECEIPTS, key(20)))
                    .as("no part of it")
                    .isNull();
        }
        assertThat(NodeFactory.verify(disk, GENESIS, true).clean()).isTrue();
        openNode();
        peers.connect(FIRST, RepairTestBase::honestly);
        await().until(() -> node.chain().block(1).get(10, TimeUnit.SECONDS).isPresent());
        assertThat(repair().found().findings()).isEmpty();
    }
}
