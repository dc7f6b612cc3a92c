package org.tallystick.internal.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.internal.execution.state.StateRows;
import org.tallystick.internal.execution.trie.TriePrefix;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.chain.Snapshot;
import org.tallystick.internal.node.chain.SnapshotStagingArea;
import org.tallystick.internal.node.sync.SyncCodec.OfferMessage;
import org.tallystick.internal.node.sync.SyncCodec.PartMessage;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.LightClient;
import org.tallystick.spi.consensus.FinalityVerifier;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StoreReader;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.MockVerifier;
import org.tallystick.testkit.TokenCalls;
import org.tallystick.testkit.node.SequencerEngine;
import org.tallystick.testkit.node.SoloLedger;
import org.tallystick.testkit.sim.SimClock;
import org.tallystick.testkit.sim.SimRuntime;
import org.tallystick.testkit.sim.SimScheduler;
import org.tallystick.testkit.sim.SimTrace;
import org.tallystick.testkit.store.InMemoryStorage;

/** A grown ledger, peers that serve it in a given manner, and a node that joins in simulated time. */
abstract class SnapshotTestBase {
    static final int PART = 2_000;
    private static final int ACCOUNTS = 400;
    static final SoloLedger SOLO = new SoloLedger();
    private static final InMemoryStorage GROWN = new InMemoryStorage();
    static InMemoryStorage olderDisk;

    static FinalChain source;
    static LedgerStore sourceStore;
    static FinalChain older;

    final SimScheduler scheduler = new SimScheduler();
    final NodeRuntime runtime = new SimRuntime(0, scheduler, new SimClock(), 1, new SimTrace(), (node, thrown) -> {
        throw new AssertionError(thrown);
    });
    final Map<NodeId, Peer> peers = new TreeMap<>();
    final Set<NodeId> penalized = new TreeSet<>();
    final InMemoryStorage storage = new InMemoryStorage();
    final Genesis genesis = SOLO.genesis();
    LedgerStore store = storage.open(GenesisCodec.chainId(genesis), 1);
    FinalChain chain = FinalChain.open(store, genesis);
    int responses;
    boolean hopeless;
    SnapshotDownloader joiner;
    Port current;
    long bytesAsked;
    int certificatesChecked;
    final Set<NodeId> slow = new TreeSet<>(); // they send each part just in time
    final Set<NodeId> dripping = new TreeSet<>(); // bytes keep arriving from them

    /** How a peer responds. */
    interface PeerBehaviour {
        /** The response, or null for none. */
        SyncCodec.Response respond(SyncCodec.Request request, SyncCodec.Response honest);
    }

    static final class Peer {
        private final SnapshotServer server;
        private final PeerBehaviour manner;

        Peer(SnapshotServer server, PeerBehaviour manner) {
            this.server = server;
            this.manner = manner;
        }
    }

    /** A ledger with some hundreds of keys. */
    @BeforeAll
    static void grow() throws Exception {
        MockSigner alice = MockSigner.numbered(1);
        AccountId id = AccountCodec.idOf(alice.publicKey());
        Hash asset = TokenContract.assetId(id, "EUR");
        SOLO.storage(GROWN);
        try (Ledger ledger = SOLO.open()) {
            AccountClient account = ledger.account(alice);
            account.callForOutcome(TokenContract.ID, TokenCalls.issue("EUR", id, 1_000_000))
                    .get(10, TimeUnit.SECONDS);
        }
        olderDisk = GROWN.copy();
        older = FinalChain.open(open(GROWN.copy()), SOLO.genesis());
        try (Ledger ledger = SOLO.open()) {
            AccountClient account = ledger.account(alice);
            List<java.util.concurrent.CompletableFuture<SubmitResult>> all = new ArrayList<>();
            for (int i = 0; i < ACCOUNTS; i++) {
                AccountId to = AccountCodec.idOf(MockSigner.numbered(100 + i).publicKey());
                all.add(account.callForOutcome(TokenContract.ID, TokenCalls.transfer(asset, to, 1 + i)));
            }
            for (var future : all) {
                future.get(20, TimeUnit.SECONDS);
            }
        }
        sourceStore = open(GROWN);
        source = FinalChain.open(sourceStore, SOLO.genesis());
    }

    static LedgerStore open(InMemoryStorage disk) {
        return disk.open(GenesisCodec.chainId(SOLO.genesis()), FinalChain.SCHEMA_VERSION);
    }

    void peer(int number, PeerBehaviour manner) {
        peer(number, source, manner);
    }

    void peer(int number, FinalChain serving, PeerBehaviour manner) {
        NodeId id = new NodeId(MockSigner.numbered(50 + number).publicKey());
        peers.put(id, new Peer(new SnapshotServer(runtime, serving, Runnable::run, PART), manner));
    }

    class Port implements SnapshotDownloader.Port {
        @Override
        public void send(NodeId to, byte[] request) {
            if (this != current) {
                return; // of a node that has been closed
            }
            Peer peer = peers.get(to);
            SyncCodec.Response answer;
            try {
                SyncCodec.Request read = SyncCodec.readRequest(request);
                answer = peer.manner.respond(read, honest(peer, read));
            } catch (MalformedException e) {
                throw new AssertionError(e);
            }
            if (answer == null) {
                return;
            }
            responses++;
            runtime.schedule(Duration.ofMillis(slow.contains(to) && answer instanceof PartMessage ? 3_900 : 5), () -> {
                if (this != current) {
                    return;
                }
                if (answer instanceof OfferMessage offer) {
                    joiner.onOffer(to, offer);
                } else if (answer instanceof PartMessage part) {
                    part.records().forEach(record -> bytesAsked += record.length);
                    joiner.onResponse(to, part);
                }
            });
        }

        @Override
        public long bulkBytesReceived(NodeId peer) {
            return dripping.contains(peer) ? scheduler.now() / 10_000 : 0;
        }

        private SyncCodec.Response honest(Peer peer, SyncCodec.Request request) {
            return request instanceof SyncCodec.SnapshotMessage snapshot
                    ? peer.server.offer("joiner", snapshot)
                    : part(peer, (SyncCodec.StateMessage) request);
        }

        private PartMessage part(Peer peer, SyncCodec.StateMessage state) {
            return peer.server.part("joiner", state.id(), state.root(), state.place());
        }

        @Override
        public void penalize(NodeId peer, String reason) {
            penalized.add(peer);
        }

        @Override
        public Set<NodeId> ahead() {
            return peers.keySet();
        }

        @Override
        public void later(Duration delay, Runnable task) {
            runtime.schedule(delay, () -> {
                if (this == current) {
                    task.run();
                }
            });
        }

        @Override
        public void complete(Snapshot snapshot, List<TriePrefix> prefixes) {
            chain.install(snapshot, prefixes);
        }

        @Override
        public void onNoOffer() {
            hopeless = true;
        }
    }

    private FinalityVerifier countingFinality(Parameters parameters) {
        certificatesChecked++;
        return new SequencerEngine().finalityVerifier(parameters);
    }

    void join(Duration time) {
        current = new Port();
        Checkpoint trusted = new Checkpoint(
                GenesisCodec.chainId(genesis),
                chain.head().height(),
                chain.head().hash(),
                genesis.config());
        joiner = new SnapshotDownloader(
                LightClient.at(trusted, this::countingFinality).with(new MockVerifier()),
                (offer, isEpochProof) -> Optional.empty(),
                new SnapshotStagingArea(store),
                current);
        joiner.run();
        scheduler.run(time.toNanos());
    }

    void assertJoined() {
        assertThat(chain.head().hash()).isEqualTo(source.head().hash());
        assertThat(chain.head().tree().root()).isEqualTo(source.head().tree().root());
        assertThat(chain.head().history()).isEqualTo(source.head().history());
        assertThat(content(store)).isEqualTo(content(sourceStore));
        long height = source.head().height();
        assertThat(chain.reader().headersBelow(height, 256))
                .isEqualTo(source.reader().headersBelow(height, 256));
        assertNoPartsLeft();
    }

    void assertNoPartsLeft() {
        store.scan(ColumnFamily.SNAPSHOT, new byte[0], null, (key, value) -> {
            throw new AssertionError("parts are left");
        });
    }

    static Map<Bytes, Bytes> content(StoreReader reader) {
        Map<Bytes, Bytes> content = new HashMap<>();
        reader.scan(ColumnFamily.STATE, new byte[0], null, (key, row) -> {
            content.put(Bytes.wrap(key), Bytes.wrap(StateRows.record(reader, key, row)));
            return true;
        });
        return content;
    }

    static PeerBehaviour honest() {
        return (request, honest) -> honest;
    }

    static PeerBehaviour hangsAfter(int count) {
        int[] left = {count};
        return (request, honest) -> left[0]-- > 0 ? honest : null;
    }

    static PeerBehaviour forgetsAfter(int count) {
        int[] left = {count};
        return (request, honest) ->
                left[0]-- > 0 || !(honest instanceof PartMessage part) ? honest : PartMessage.gone(part.id());
    }

    /** Leaves out one record of each part, or swaps two ends of an outline. */
    static PeerBehaviour lies() {
        return (request, honest) -> {
            if (!(honest instanceof PartMessage part) || part.gone()) {
                return honest;
            }
            if (part.outline().size() > 0) {
                byte[] outline = part.outline().toArray();
                outline[outline.length - 1] ^= 1;
                return new PartMessage(part.id(), List.of(), Bytes.wrap(outline), false);
            }
            List<byte[]> records = new ArrayList<>(part.records());
            records.remove(records.size() / 2);
            return new PartMessage(part.id(), records, Bytes.EMPTY, false);
        };
    }
}
