package org.tallystick.internal.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.tallystick.api.FinalBlock;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.fuzz.FuzzCase;
import org.tallystick.fuzz.SampleLedger;
import org.tallystick.internal.common.codec.BlockCodec;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.common.merkle.MerkleFrontier;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.internal.execution.state.StateRecords;
import org.tallystick.internal.execution.trie.StateChunk;
import org.tallystick.internal.execution.trie.TriePrefix;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.chain.HistoryPage;
import org.tallystick.internal.node.chain.Snapshot;
import org.tallystick.internal.node.chain.SnapshotStagingArea;
import org.tallystick.internal.node.chain.StoreVerifier;
import org.tallystick.internal.node.chain.StoredBlock;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.testkit.sim.SimScheduler;
import org.tallystick.testkit.store.InMemoryStorage;

/** The messages of block sync, and the download of a snapshot from one honest and one malicious peer. */
public final class SnapshotCases {
    /** Small enough for the sample's state to need an outline. */
    private static final int BYTES_PER_PART = 256;

    private final SampleLedger sample = new SampleLedger();
    private final FinalChain source = sample.chain();
    private final SnapshotServer server =
            new SnapshotServer(SampleLedger.runtime(new SimScheduler()), source, Runnable::run, BYTES_PER_PART);
    private final NodeId attacker = sample.cluster().nodeOf(0);

    private SnapshotCases() {}

    public static List<FuzzCase> all() throws MalformedException {
        SnapshotCases cases = new SnapshotCases();
        List<Bytes> seeds = new ArrayList<>();
        cases.download((number, honest) -> {
            seeds.add(FuzzCase.withChoices(honest, number));
            return honest;
        });
        TriePrefix top = TriePrefix.TOP;
        List<byte[]> records =
                List.of(StateRecords.record(StateKey.account(SampleLedger.ACCOUNT), Bytes.utf8("value")));
        long height = cases.source.head().height();
        Bytes page = Bytes.wrap(cases.server
                .history(new SyncCodec.HistoryMessage(0, height))
                .records()
                .get(0));
        MerkleFrontier history = cases.source.head().history();
        return List.of(
                FuzzCase.of("response during a download", seeds, cases::attack).allocating(16),
                FuzzCase.canonical(
                        "records",
                        List.of(StateChunk.of(top, records)),
                        chunk -> Bytes.wrap(chunk.encode()),
                        input -> hashed(StateChunk.decode(top, input.toArray()))),
                FuzzCase.of("page of block hashes", List.of(page), input -> {
                    Optional<HistoryPage> decoded = HistoryPage.decode(input.toArray());
                    FuzzCase.rejectUnless(decoded.isPresent(), "no page");
                    decoded.get().isLastOf(history);
                    FuzzCase.requireSame(input, Bytes.wrap(decoded.get().encode()));
                }));
    }

    private static StateChunk hashed(StateChunk chunk) {
        chunk.hash(0);
        return chunk;
    }

    /** Returns one request of each kind. */
    public static List<Bytes> requests(Hash stateRoot) {
        return Stream.of(
                        SyncCodec.request(1, 1, 8, true),
                        SyncCodec.snapshotRequest(2, 0, 1, 8, 1),
                        SyncCodec.stateRequest(3, stateRoot, TriePrefix.TOP.half(1)),
                        SyncCodec.historyRequest(4, 1))
                .map(Bytes::wrap)
                .toList();
    }

    public static List<FuzzCase> syncMessages(SampleLedger sample) {
        FinalBlock block = sample.block(1);
        List<StoredBlock> stored = List.of(new StoredBlock(
                HeaderCodec.encode(block.block().header()),
                BlockCodec.encodeBody(block.block().transactions().stream()
                        .map(EncodedTransaction::of)
                        .toList()),
                block.certificate()));
        NodeId peer = sample.cluster().nodeOf(0);
        Bytes status = Bytes.wrap(SyncCodec.status(1, block.hash(), BitSet.valueOf(new long[] {7})));
        return List.of(
                FuzzCase.of("status", List.of(status), input -> SyncCodec.readStatus(input.toArray())),
                FuzzCase.of("sync request", requests(block.hash()), input -> SyncCodec.readRequest(input.toArray())),
                FuzzCase.of(
                        "sync response",
                        List.of(Bytes.wrap(SyncCodec.blocksResponse(1, stored))),
                        input -> SyncCodec.readResponse(input.toArray())),
                FuzzCase.of(
                        "announced blocks",
                        List.of(Bytes.wrap(SyncCodec.blocks(0, stored))),
                        input -> Range.read(
                                peer, SyncCodec.readBlocks(input.toArray()).blocks())));
    }

    /** Replaces one response of the attacker. The node must still end up with the true state. */
    private void attack(Bytes input) throws MalformedException {
        CanonicalReader in = CanonicalReader.of(input);
        int replaced = in.u8("number of the response");
        Bytes forged = FuzzCase.rest(in);
        SyncCodec.readResponse(forged.toArray());
        download((number, honest) -> number == replaced ? forged : honest);
    }

    private void download(BiFunction<Integer, Bytes, Bytes> attack) throws MalformedException {
        try (LedgerStore store = sample.open(new InMemoryStorage())) {
            Download download = new Download(store, attack);
            download.downloader.run();
            download.scheduler.runUntil(
                    () -> download.chain.head().height() > 0,
                    Duration.ofMinutes(5).toNanos());
            assertThat(download.chain.head().hash()).isEqualTo(source.head().hash());
            assertThat(StoreVerifier.quick(store, sample.genesis()).findings()).isEmpty();
            FuzzCase.rejectUnless(download.penalties.isEmpty(), download.penalties);
        }
    }

    private final class Download implements SnapshotDownloader.Port {
        private final SimScheduler scheduler = new SimScheduler();
        private final List<String> penalties = new ArrayList<>();
        private final BiFunction<Integer, Bytes, Bytes> attack;
        private final FinalChain chain;
        private final SnapshotDownloader downloader;
        private int responsesOfAttacker;

        Download(LedgerStore store, BiFunction<Integer, Bytes, Bytes> attack) {
            this.attack = attack;
            this.chain = FinalChain.open(store, sample.genesis());
            this.downloader = new SnapshotDownloader(
                    sample.lightClient(),
                    (proof, isEpochProof) -> Optional.empty(),
                    new SnapshotStagingArea(store),
                    this);
        }

        @Override
        public void send(NodeId to, byte[] request) {
            later(Duration.ofMillis(1), () -> {
                try {
                    Bytes response = Bytes.wrap(respond(to, SyncCodec.readRequest(request)));
                    receive(to, to.equals(attacker) ? attack.apply(responsesOfAttacker++, response) : response);
                } catch (MalformedException e) {
                    throw new AssertionError("it was readable before", e);
                }
            });
        }

        private byte[] respond(NodeId peer, SyncCodec.Request request) {
            if (request instanceof SyncCodec.StateMessage state) {
                return SyncCodec.response(server.part(peer, state.id(), state.root(), state.place()));
            }
            return SyncCodec.response(server.offer(peer, (SyncCodec.SnapshotMessage) request));
        }

        private void receive(NodeId from, Bytes payload) throws MalformedException {
            SyncCodec.Response response = SyncCodec.readResponse(payload.toArray());
            if (response instanceof SyncCodec.OfferMessage offer) {
                Bytes proof = FuzzCase.withChecksum(offer.proof());
                downloader.onOffer(
                        from, new SyncCodec.OfferMessage(offer.id(), proof, offer.history(), offer.headers()));
            } else if (response instanceof SyncCodec.PartMessage part) {
                downloader.onResponse(from, part);
            }
        }

        @Override
        public void penalize(NodeId peer, String reason) {
            assertThat(peer).as(reason).isEqualTo(attacker);
            penalties.add(reason);
        }

        @Override
        public Set<NodeId> ahead() {
            return new TreeSet<>(List.of(attacker, sample.cluster().nodeOf(1)));
        }

        @Override
        public void later(Duration delay, Runnable task) {
            scheduler.after(delay.toNanos(), task);
        }

        @Override
        public void complete(Snapshot snapshot, List<TriePrefix> prefixes) {
            chain.install(snapshot, prefixes);
        }

        @Override
        public void onNoOffer() {
            throw new AssertionError("the honest peer has made an offer");
        }
    }
}
