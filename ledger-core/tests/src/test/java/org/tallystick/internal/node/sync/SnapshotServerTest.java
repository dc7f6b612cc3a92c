package org.tallystick.internal.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.internal.execution.trie.TriePrefix;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.testkit.Generators;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.node.ChainWorkload;
import org.tallystick.testkit.sim.SimClock;
import org.tallystick.testkit.sim.SimRuntime;
import org.tallystick.testkit.sim.SimScheduler;
import org.tallystick.testkit.sim.SimTrace;
import org.tallystick.testkit.store.InMemoryStorage;

/** Which snapshots a node keeps while its chain grows. In simulated time. */
class SnapshotServerTest {
    private static final String HONEST = "assen";
    private static final String HOSTILE = "delft";

    private final SimScheduler scheduler = new SimScheduler();
    private final NodeRuntime runtime = new SimRuntime(0, scheduler, new SimClock(), 1, new SimTrace(), (node, e) -> {
        throw new AssertionError(e);
    });
    private final FinalChain chain = FinalChain.open(
            new InMemoryStorage().open(GenesisCodec.chainId(ChainWorkload.genesis()), 1), ChainWorkload.genesis());
    private final SnapshotServer server = new SnapshotServer(runtime, chain, Runnable::run, 2_000);

    /** Adds a block, and has a party ask for a snapshot once the chain is idle. Returns the root of that snapshot. */
    private Hash nextSnapshot(String party) {
        chain.extend(ChainWorkload.next(chain.head()), Bytes.utf8("proof"));
        scheduler.run(Duration.ofSeconds(2).toNanos());
        server.offer(party, new SyncCodec.SnapshotMessage(1, 0, 1, 8, 0));
        return chain.head().header().stateRoot();
    }

    private boolean serves(String party, Hash root) {
        scheduler.run(Duration.ofMillis(1).toNanos());
        return !server.part(party, 1, root, TriePrefix.TOP).gone();
    }

    @Test
    void aPartyThatAsksForManySnapshotsDisplacesNoneThatAnotherDownloads() {
        Hash downloaded = nextSnapshot(HONEST);
        List<Hash> others = new ArrayList<>();

        for (int round = 0; round < 20; round++) {
            others.add(nextSnapshot(HOSTILE));
            assertThat(serves(HONEST, downloaded)).as("round %d", round).isTrue();
            others.removeIf(root -> !serves(HOSTILE, root));
        }

        assertThat(others).as("three are kept in all").hasSize(2);
    }

    @Test
    void theSnapshotOfAPartyThatHasEndedGivesWay() {
        Hash finished = nextSnapshot(HONEST);

        for (int round = 0; round < 10; round++) {
            nextSnapshot(HOSTILE);
        }

        assertThat(serves(HOSTILE, finished)).isFalse();
    }

    /** Three large certificates simulate thousands of epochs with many validators. */
    @Test
    @Tag("slow")
    void aProofThatFitsNoMessageIsSentInParts() {
        Bytes certificate = Bytes.wrap(new byte[MessageKind.SYNC_RESPONSE.maxBytes() / 3]);
        for (long epoch = 1; epoch <= 3; epoch++) {
            LedgerConfig next = new LedgerConfig(new Generators(epoch).validators(epoch, 4), Parameters.DEFAULT);
            chain.extend(ChainWorkload.lastOfEpoch(chain.head(), next), certificate);
        }
        List<Integer> sizes = new ArrayList<>();
        BlockServer blocks = new BlockServer(
                runtime, chain, (peer, response) -> sizes.add(response.length), (peer, reason) -> {}, height -> {});

        blocks.request(
                new NodeId(MockSigner.numbered(3).publicKey()), HOSTILE, SyncCodec.snapshotRequest(1, 0, 0, 8, 0));
        scheduler.run(Duration.ofSeconds(1).toNanos());

        assertThat(sizes).hasSize(1);
        assertThat(sizes.get(0)).isBetween(certificate.size(), MessageKind.SYNC_RESPONSE.maxBytes());
    }

    /** Each block of this workload is a millisecond after its parent, as when ledger time is ahead of the clocks. */
    @Test
    void aBusyChainGetsSnapshotsWhileBlockTimeStandsStill() {
        List<Hash> roots = new ArrayList<>();
        for (int block = 0; block < 100; block++) {
            chain.extend(ChainWorkload.next(chain.head()), Bytes.utf8("proof"));
            server.finalized(chain.head().header());
            roots.add(chain.head().header().stateRoot());
            scheduler.run(Duration.ofMillis(500).toNanos());
            server.offer(HONEST, new SyncCodec.SnapshotMessage(1, 0, 1, 8, 0));
        }

        assertThat(roots).anyMatch(root -> serves(HONEST, root));
    }
}
