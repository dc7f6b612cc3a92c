package org.tallystick.internal.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.execution.trie.TriePrefix;
import org.tallystick.internal.node.chain.Snapshot;
import org.tallystick.internal.node.chain.SnapshotStagingArea;
import org.tallystick.internal.node.sync.SyncCodec.OfferMessage;
import org.tallystick.internal.node.sync.SyncCodec.PartMessage;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.LightClient;
import org.tallystick.testkit.node.SequencerEngine;
import org.tallystick.testkit.node.SoloLedger;
import org.tallystick.testkit.store.InMemoryStorage;

/** How it looks for offers. {@link SnapshotTest} has whole downloads, which need a ledger that serves them. */
class SnapshotDownloaderTest {
    private static final NodeId PEER = SynchronizerTestBase.FIRST;

    private final List<Long> requests = new ArrayList<>();
    private final List<NodeId> penalized = new ArrayList<>();
    private final Deque<Runnable> rounds = new ArrayDeque<>();
    private int giveUps;
    private long bytesReceived;
    private SnapshotDownloader downloader;

    private final class RecordingPort implements SnapshotDownloader.Port {
        @Override
        public void send(NodeId to, byte[] request) {
            try {
                requests.add(((SyncCodec.SnapshotMessage) SyncCodec.readRequest(request)).id());
            } catch (MalformedException e) {
                throw new AssertionError(e);
            }
        }

        @Override
        public void penalize(NodeId peer, String reason) {
            penalized.add(peer);
        }

        @Override
        public long bulkBytesReceived(NodeId peer) {
            return bytesReceived;
        }

        @Override
        public Set<NodeId> ahead() {
            return Set.of(PEER);
        }

        @Override
        public void later(Duration delay, Runnable task) {
            rounds.add(task);
        }

        @Override
        public void complete(Snapshot snapshot, List<TriePrefix> prefixes) {
            throw new AssertionError("no snapshot was offered");
        }

        @Override
        public void onNoOffer() {
            giveUps++;
        }
    }

    @BeforeEach
    void askOnce() {
        Genesis genesis = new SoloLedger().genesis();
        Hash chainId = GenesisCodec.chainId(genesis);
        Checkpoint start = new Checkpoint(chainId, 0, chainId, genesis.config());
        downloader = new SnapshotDownloader(
                LightClient.at(start, new SequencerEngine()::finalityVerifier),
                (offer, isEpochProof) -> Optional.empty(),
                new SnapshotStagingArea(new InMemoryStorage().open(chainId, 1)),
                new RecordingPort());
        downloader.run();
    }

    private static OfferMessage nonsense(long id) {
        return new OfferMessage(id, Bytes.utf8("no proof"), Bytes.EMPTY, List.of());
    }

    @Test
    void itGivesUpOnceAfterTwentyRoundsWithoutAnOffer() {
        while (!rounds.isEmpty()) {
            downloader.onOffer(PEER, OfferMessage.none(requests.get(requests.size() - 1)));
            nextRound();
        }
        downloader.run();
        assertThat(requests).hasSize(21).doesNotHaveDuplicates();
        assertThat(giveUps).isOne();
        assertThat(penalized).isEmpty();
    }

    @Test
    void aPeerWhoseOfferCannotBeReadIsReportedAndNotAskedAgain() {
        downloader.onOffer(PEER, nonsense(requests.get(0)));
        nextRound();
        assertThat(penalized).containsExactly(PEER);
        assertThat(requests).hasSize(1);
    }

    private void nextRound() {
        for (int timers = rounds.size(); timers > 0; timers--) {
            rounds.remove().run();
        }
    }

    @Test
    void anOfferThatIsArrivingIsNotRequestedAgain() {
        for (int i = 0; i < 15; i++) {
            bytesReceived += 20_000;
            nextRound();
        }
        assertThat(requests).hasSize(1);

        nextRound();

        assertThat(requests).hasSize(2);
    }

    @Test
    void whatWasNotRequestedIsNotRead() {
        long id = requests.get(0);
        downloader.onOffer(PEER, nonsense(id + 1));
        downloader.onOffer(SynchronizerTestBase.SECOND, nonsense(id));
        downloader.onResponse(PEER, new PartMessage(id, List.of(), Bytes.utf8("no outline"), false));
        assertThat(penalized).isEmpty();
    }
}
