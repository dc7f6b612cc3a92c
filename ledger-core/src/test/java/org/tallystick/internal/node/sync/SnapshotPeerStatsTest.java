package org.tallystick.internal.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.execution.trie.PartialSubtree;
import org.tallystick.model.Bytes;

class SnapshotPeerStatsTest {
    private final SnapshotPeerStats peer = new SnapshotPeerStats();

    private static PartialSubtree outline(int levels) {
        return levels == 0
                ? new PartialSubtree.End(Sha256.hash(Bytes.EMPTY))
                : new PartialSubtree.Fork(outline(levels - 1), outline(levels - 1));
    }

    @Test
    void aPeerThatSplitsOnlyLargePartsIsNeverWasteful() {
        for (int i = 0; i < 1_000; i++) {
            peer.sentOutline(outline(4));
            assertThat(peer.isWasteful()).isFalse();
            peer.sentRecords(SnapshotServer.BYTES_PER_PART / 4); // other peers send the rest
        }
    }

    @Test
    void aPeerThatSplitsSmallPartsSoonIs() {
        for (int i = 0; i < 20; i++) {
            peer.sentOutline(outline(4));
            peer.sentRecords(16 * 1_500);
        }

        assertThat(peer.isWasteful()).isTrue();
    }

    @Test
    void aRoundCountsOnlyItsOwnRecords() {
        peer.sentRecords(5);
        peer.endRound();
        peer.sentRecords(7);

        assertThat(peer.bytesInRound()).isEqualTo(7);
    }
}
