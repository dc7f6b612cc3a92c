package org.tallystick.internal.node.sync;

import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.tallystick.api.Health.Finding;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.internal.common.codec.BlockCodec;
import org.tallystick.internal.execution.trie.TriePrefix;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.chain.RecoveryConsent;
import org.tallystick.internal.node.chain.Snapshot;
import org.tallystick.internal.node.chain.SnapshotStagingArea;
import org.tallystick.internal.node.chain.StoredBlock;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.consensus.FinalityVerifier;
import org.tallystick.spi.consensus.ProposedBlock;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.MockVerifier;
import org.tallystick.testkit.node.SoloLedger;
import org.tallystick.testkit.sim.SimClock;
import org.tallystick.testkit.sim.SimRuntime;
import org.tallystick.testkit.sim.SimScheduler;
import org.tallystick.testkit.sim.SimTrace;
import org.tallystick.testkit.store.InMemoryStorage;

/** A synchronizer in simulated time, whose peers and importer the test plays. */
abstract class SynchronizerTestBase {
    static final NodeId FIRST = peer(1);
    static final NodeId SECOND = peer(2);

    private static final Bytes PROOF = Bytes.utf8("proof");

    record SentRequest(NodeId peer, SyncCodec.RequestMessage request) {}

    private final SimScheduler scheduler = new SimScheduler();
    final List<SentRequest> sentRequests = new ArrayList<>();
    final List<NodeId> askedForSnapshot = new ArrayList<>();
    final List<NodeId> penalized = new ArrayList<>();
    final List<List<ProposedBlock>> imported = new ArrayList<>();
    final List<Consumer<BlockImporter.Result>> inFlight = new ArrayList<>();
    boolean importsImmediately = true;
    final LongAccumulator known = new LongAccumulator(Math::max, 0);
    FinalChain chain;
    ChainSynchronizer syncer;

    static NodeId peer(int number) {
        return new NodeId(MockSigner.numbered(number).publicKey());
    }

    @BeforeEach
    void open() {
        open(new SyncLimits(Long.MAX_VALUE));
    }

    void open(SyncLimits limits) {
        Genesis genesis = new SoloLedger().genesis();
        LedgerStore store = new InMemoryStorage().open(GenesisCodec.chainId(genesis), 1);
        chain = FinalChain.open(store, genesis);
        SimRuntime runtime = new SimRuntime(0, scheduler, new SimClock(), 1, new SimTrace(), (node, thrown) -> {
            throw new AssertionError(thrown);
        });
        syncer = new ChainSynchronizer(new ChainSynchronizer.Dependencies(
                runtime,
                chain,
                () -> new LedgerConfig(genesis.validators(), genesis.parameters()),
                parameters -> new Notary(),
                new MockVerifier(),
                new Importer(),
                new Recorder(),
                new SnapshotStagingArea(store),
                known,
                newest -> {},
                limits,
                new RecoveryConsent()));
    }

    /** A fake verifier that accepts any certificate marked as a proof. */
    private static final class Notary implements FinalityVerifier {
        @Override
        public boolean isFinal(
                Hash chainId,
                ValidatorSet validators,
                BlockHeader header,
                Hash hash,
                Bytes certificate,
                SignatureVerifier signatures) {
            return certificate.equals(PROOF);
        }
    }

    private final class Importer implements BlockImporter {
        @Override
        public void importFinal(
                List<ProposedBlock> blocks, Bytes certificate, Certificates earlier, Consumer<Result> done) {
            imported.add(blocks);
            if (importsImmediately) {
                done.accept(new Result.Done());
            } else {
                inFlight.add(done);
            }
        }

        @Override
        public void onFork(Finding failure) {
            throw new AssertionError(failure);
        }

        @Override
        public void install(Snapshot snapshot, List<TriePrefix> prefixes, Consumer<Result> done) {
            throw new AssertionError("no snapshot was fetched");
        }
    }

    private final class Recorder implements ChainSynchronizer.Sender {
        @Override
        public void request(NodeId to, byte[] payload) {
            try {
                if (SyncCodec.readRequest(payload) instanceof SyncCodec.RequestMessage blocks) {
                    sentRequests.add(new SentRequest(to, blocks));
                } else {
                    askedForSnapshot.add(to);
                }
            } catch (org.tallystick.codec.MalformedException e) {
                throw new AssertionError(e);
            }
        }

        @Override
        public void penalize(NodeId peer, String reason) {
            penalized.add(peer);
        }
    }

    void run(Duration time) {
        scheduler.run(time.toNanos());
    }

    void connect(NodeId peer, long height) {
        syncer.connected(peer);
        syncer.status(peer, SyncCodec.status(height, Hash.ZERO, new BitSet()), (by, at, block) -> {});
    }

    StoredBlock blockAt(long height, boolean certified) {
        return blockAt(height, chain.head().hash(), certified);
    }

    StoredBlock blockAt(long height, Hash parent, boolean certified) {
        return new StoredBlock(
                HeaderCodec.encode(header(height, parent, Bytes.EMPTY)),
                BlockCodec.encodeBody(List.of()),
                certified ? PROOF : Bytes.EMPTY);
    }

    BlockHeader header(long height, Hash parent, Bytes engineFields) {
        BlockHeader head = chain.head().header();
        return new BlockHeader(
                head.chainId(),
                height,
                parent,
                head.timestamp() + 1,
                head.proposer(),
                0,
                head.transactionRoot(),
                head.receiptRoot(),
                head.stateRoot(),
                head.historyRoot(),
                head.configHash(),
                head.nextConfigHash(),
                engineFields);
    }

    /** Blocks from one height to another, linked, the last of them certified. */
    StoredBlock[] chainOf(long from, long to) {
        List<StoredBlock> all = new ArrayList<>();
        Hash parent = chain.head().hash();
        for (long height = 1; height <= to; height++) {
            StoredBlock block = blockAt(height, parent, height == to);
            parent = HeaderCodec.hash(block.header());
            if (height >= from) {
                all.add(block);
            }
        }
        return all.toArray(StoredBlock[]::new);
    }

    void respond(SentRequest to, StoredBlock... blocks) {
        syncer.response(to.peer(), SyncCodec.blocksResponse(to.request().id(), List.of(blocks)));
    }

    void respond(StoredBlock... blocks) {
        SentRequest last = sentRequests.get(sentRequests.size() - 1);
        syncer.response(last.peer(), SyncCodec.blocksResponse(last.request().id(), List.of(blocks)));
    }
}
