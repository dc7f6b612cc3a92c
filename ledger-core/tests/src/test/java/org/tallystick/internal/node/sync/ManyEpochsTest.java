package org.tallystick.internal.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Health;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.Retention;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.GovernanceState;
import org.tallystick.contract.governance.ScheduledChange;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.ContractSet;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.internal.execution.trie.TriePrefix;
import org.tallystick.internal.node.chain.AncestryVerifier;
import org.tallystick.internal.node.chain.BackupVerifierTest;
import org.tallystick.internal.node.chain.ChainView;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.chain.ProofGenerator;
import org.tallystick.internal.node.chain.RecoveryConsent;
import org.tallystick.internal.node.chain.Snapshot;
import org.tallystick.internal.node.chain.SnapshotStagingArea;
import org.tallystick.internal.node.chain.StoreVerifier;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.model.PublicKey;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.Proof;
import org.tallystick.proof.ProofFetcher;
import org.tallystick.proof.VerificationResult;
import org.tallystick.spi.consensus.ProposedBlock;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.MockVerifier;
import org.tallystick.testkit.node.ChainWorkload;
import org.tallystick.testkit.node.SequencerEngine;
import org.tallystick.testkit.node.SoloLedger;
import org.tallystick.testkit.sim.SimClock;
import org.tallystick.testkit.sim.SimRuntime;
import org.tallystick.testkit.sim.SimScheduler;
import org.tallystick.testkit.sim.SimTrace;
import org.tallystick.testkit.store.InMemoryStorage;

/** Sync and proofs over more epochs than one proof can span. Every block is synthetic, and ends an epoch. */
@Tag("slow")
class ManyEpochsTest {
    private static final int EPOCHS = Proof.MAX_STEPS + 104;
    private static final Bytes CERTIFICATE = Bytes.utf8("because I say so");
    private static final Genesis GENESIS = genesis();
    private static final Hash CHAIN_ID = GenesisCodec.chainId(GENESIS);
    private static final NodeId JOINER = SynchronizerTestBase.peer(0);
    private static FinalChain aged;

    private final SimScheduler scheduler = new SimScheduler();
    private final SimRuntime runtime = new SimRuntime(0, scheduler, new SimClock(), 1, new SimTrace(), (node, e) -> {
        throw new AssertionError(e);
    });

    private static Genesis genesis() {
        PublicKey key = MockSigner.numbered(1).publicKey();
        Governor chair = new Governor(
                "chair", AccountCodec.idOf(key), MockSigner.numbered(2).publicKey());
        return new SoloLedger()
                .contract(new GovernanceContract())
                .governance(new Governance(List.of(chair), 1, 1))
                .genesis();
    }

    @BeforeAll
    static void age() {
        aged = grow(newChain(), EPOCHS, GENESIS.parameters());
    }

    private static FinalChain newChain() {
        return FinalChain.open(
                new InMemoryStorage().open(CHAIN_ID, 1), GENESIS, Retention.ofBlocks(Retention.MIN_BLOCKS));
    }

    private static FinalChain grow(FinalChain chain, int epochs, Parameters parameters) {
        for (int i = 0; i < epochs; i++) {
            BlockState head = chain.head();
            LedgerConfig config = head.epochInfo().config();
            LedgerConfig next = config.next(config.validators().validators()).with(parameters);
            Map<HashedKey, Optional<Bytes>> changes = new HashMap<>();
            GovernanceState.of(config, new ScheduledChange(head.height() + 1, next))
                    .forEach((key, value) ->
                            changes.put(HashedKey.of(StateKey.of(GovernanceContract.ID, key)), Optional.of(value)));
            chain.extend(ChainWorkload.lastOfEpoch(head, next, changes), CERTIFICATE);
        }
        return chain;
    }

    private static Optional<Checkpoint> checkpoint(long height) {
        return Optional.of(new Checkpoint(
                CHAIN_ID,
                height,
                aged.reader().hash(height).orElseThrow(),
                aged.reader().config(height).orElseThrow()));
    }

    private static Bytes prove(FinalChain chain, ProofRequest request) {
        try (ChainView view = chain.view()) {
            return ProofGenerator.generate(view, ContractSet.NONE, request)
                    .resultOrThrow()
                    .toBytes();
        }
    }

    private static LightClient fromGenesis() {
        return LightClient.of(GENESIS, new SequencerEngine()::finalityVerifier).acceptingOneSigner();
    }

    private static VerificationResult verifyHead(FinalChain chain) throws IOException {
        return new ProofFetcher(fromGenesis())
                .fetch(
                        trusted -> prove(chain, ProofRequest.block(chain.head().height())),
                        epoch -> prove(chain, ProofRequest.epochs().since(epoch)));
    }

    /** A synchronizer whose peers are block servers. */
    private final class Joiner implements ChainSynchronizer.Sender, BlockImporter {
        private final LedgerStore store;
        private final FinalChain chain;
        private final Map<NodeId, BlockServer> servers = new HashMap<>();
        private final LongSummaryStatistics responseBytes = new LongSummaryStatistics();
        private final ChainSynchronizer synchronizer;
        private final Map<NodeId, UnaryOperator<byte[]>> tampering = new HashMap<>(); // of history responses

        Joiner(Optional<Checkpoint> checkpoint) {
            this(checkpoint, new InMemoryStorage().open(CHAIN_ID, 1));
        }

        Joiner(Optional<Checkpoint> checkpoint, LedgerStore store) {
            this.store = store;
            this.chain = FinalChain.open(store, GENESIS);
            synchronizer = new ChainSynchronizer(new ChainSynchronizer.Dependencies(
                    runtime,
                    chain,
                    () -> chain.head().epochInfo().config(),
                    new SequencerEngine()::finalityVerifier,
                    new MockVerifier(),
                    this,
                    this,
                    new SnapshotStagingArea(store),
                    new LongAccumulator(Math::max, 0),
                    newest -> {},
                    SyncLimits.DEFAULT.with(checkpoint),
                    new RecoveryConsent()));
        }

        /** The first peer is the validator. */
        void connect(FinalChain source) {
            NodeId peer =
                    servers.isEmpty() ? GENESIS.validators().get(0).node() : SynchronizerTestBase.peer(servers.size());
            servers.put(
                    peer,
                    new BlockServer(
                            runtime,
                            source,
                            (to, response) -> {
                                responseBytes.accept(response.length);
                                synchronizer.response(peer, tamper(peer, response));
                            },
                            this::penalize,
                            height -> {}));
            synchronizer.connected(peer);
            synchronizer.status(
                    peer,
                    SyncCodec.status(source.head().height(), source.head().hash(), new BitSet()),
                    (from, height, block) -> {});
        }

        private byte[] tamper(NodeId peer, byte[] response) {
            try {
                if (tampering.containsKey(peer)
                        && SyncCodec.readResponse(response) instanceof SyncCodec.PartMessage part
                        && part.id() == 0) {
                    return tampering.get(peer).apply(response);
                }
                return response;
            } catch (MalformedException e) {
                throw new AssertionError(e);
            }
        }

        void join(FinalChain source) {
            connect(source);
            scheduler.run(Duration.ofSeconds(30).toNanos());
            assertThat(synchronizer.snapshotProblem()).isEmpty();
            assertThat(chain.head().hash()).isEqualTo(source.head().hash());
        }

        @Override
        public void request(NodeId to, byte[] payload) {
            servers.get(to).request(JOINER, JOINER, payload);
        }

        @Override
        public void penalize(NodeId peer, String reason) {
            throw new AssertionError(reason);
        }

        @Override
        public void importFinal(
                List<ProposedBlock> blocks,
                Bytes certificate,
                Certificates earlier,
                Consumer<BlockImporter.Result> done) {
            throw new AssertionError("these blocks are pruned");
        }

        @Override
        public void onFork(Health.Finding failure) {
            throw new AssertionError(failure);
        }

        @Override
        public void install(Snapshot snapshot, List<TriePrefix> prefixes, Consumer<BlockImporter.Result> done) {
            chain.install(snapshot, prefixes);
            done.accept(new BlockImporter.Result.Done());
        }
    }

    /** The first snapshot's block ends an epoch, so that transition is in no proof. */
    @Test
    void aNodeThatJoinedFromAFreshCheckpointServesJoinsAndProofs() throws IOException {
        Joiner first = new Joiner(checkpoint(EPOCHS));
        first.join(aged);
        grow(first.chain, 2, GENESIS.parameters());

        Joiner second = new Joiner(Optional.empty());
        second.join(first.chain);

        assertThat(verifyHead(second.chain)).isInstanceOf(VerificationResult.Verified.class);
    }

    private static void assertLinks(FinalChain chain, int... heights) {
        long head = chain.head().height();
        LightClient client = fromGenesis().movedTo(checkpoint(head - 1).orElseThrow());
        for (int height : heights) {
            Bytes file =
                    prove(chain, ProofRequest.history(height).since(head - 1).linking(height));
            assertThat(client.verify(file))
                    .isInstanceOfSatisfying(
                            VerificationResult.Verified.class,
                            verified -> assertThat(verified.proof().blockAt(height))
                                    .isEqualTo(aged.reader().hash(height)));
        }
    }

    @Test
    void aNodeThatJoinedServesNodesAndClientsWithEarlierCheckpoints() {
        Joiner first = new Joiner(checkpoint(EPOCHS - 2));
        first.join(aged);
        Joiner second = new Joiner(checkpoint(40));
        second.join(first.chain);
        Joiner absent = new Joiner(Optional.empty());
        grow(absent.chain, 3, GENESIS.parameters());
        absent.join(second.chain);

        assertLinks(absent.chain, 1, 3, 4, 40, 1023, 1024, 2047, 2048, 3500, 4096, EPOCHS - 2);
    }

    @Test
    void peersThatForgeOrWithholdBlockHashesAreSkipped() {
        FinalChain source = grow(newChain(), 300, GENESIS.parameters());
        Joiner joiner = new Joiner(checkpoint(300));
        for (int i = 0; i < 3; i++) {
            joiner.connect(source);
        }
        int[] responses = {0};
        for (NodeId peer : joiner.servers.keySet()) {
            joiner.tampering.put(peer, response -> {
                if (++responses[0] == 1) {
                    response[response.length - 1] ^= 1;
                }
                return responses[0] == 2 ? SyncCodec.blocksResponse(0, List.of()) : response;
            });
        }

        scheduler.run(Duration.ofSeconds(15).toNanos());

        assertThat(responses[0]).isEqualTo(3);
        assertLinks(joiner.chain, 1, 299);
    }

    @Test
    void aPartialBackfillDelaysTheJoinForABoundedTimeAndLinksTheNewestBlocks() {
        Joiner joiner = new Joiner(checkpoint(EPOCHS));
        int[] responses = {0};
        joiner.tampering.put(
                GENESIS.validators().get(0).node(),
                response -> ++responses[0] > 2 ? SyncCodec.blocksResponse(0, List.of()) : response);

        joiner.connect(aged);
        scheduler.run(Duration.ofSeconds(45).toNanos());

        assertLinks(joiner.chain, 3072, 3500, EPOCHS - 2);
    }

    @Test
    void aNodeThatWasAbsentDownloadsTheEpochsOnceInBoundedResponses() {
        Joiner absent = new Joiner(Optional.empty());
        grow(absent.chain, 3, GENESIS.parameters());
        absent.connect(aged);
        absent.connect(aged);

        absent.join(aged);

        assertThat(absent.responseBytes.getMax()).isLessThan(1 << 20);
        assertThat(absent.responseBytes.getSum())
                .isLessThan(2L * prove(aged, ProofRequest.block(EPOCHS)).size());
    }

    @Test
    void aForgedHistoryIsReportedAndDoesNotKeepANodeFromTheRealOne() {
        Joiner joiner = new Joiner(checkpoint(40));
        joiner.connect(grow(
                newChain(),
                100,
                GENESIS.parameters().toBuilder().maxBlockTransactions(7).build()));
        scheduler.run(Duration.ofSeconds(30).toNanos());
        assertThat(joiner.synchronizer.snapshotProblem().orElseThrow()).contains("does not follow from the checkpoint");

        joiner.connect(grow(newChain(), 200, GENESIS.parameters()));
        scheduler.run(Duration.ofSeconds(8).toNanos());

        assertThat(aged.reader().hash(200)).contains(joiner.chain.head().hash());
        assertThat(joiner.chain.reader().config(5)).isEqualTo(aged.reader().config(5));
    }

    @Test
    void aProofHasTheLatestTransitionsAndAnOlderVerifierAdvancesFirst() throws IOException {
        Bytes file = prove(aged, ProofRequest.block(EPOCHS));

        assertThat(fromGenesis().verify(file).toString())
                .contains("starts in epoch 103", "recent checkpoint", "epoch proofs");
        assertThat(fromGenesis().movedTo(checkpoint(EPOCHS - 9).orElseThrow()).verify(file))
                .isInstanceOf(VerificationResult.Verified.class);
        assertThat(verifyHead(aged)).isInstanceOf(VerificationResult.Verified.class);
        assertThat(new ProofFetcher(fromGenesis()).fetch(trusted -> file, epoch -> prove(aged, ProofRequest.block(2))))
                .as("a source that stops advancing")
                .isInstanceOf(VerificationResult.Rejected.class);
    }

    @Test
    void epochProofsDoNotReplaceTheLinkToTheCheckpoint() throws IOException {
        ProofFetcher fetcher =
                new ProofFetcher(fromGenesis().movedTo(checkpoint(40).orElseThrow()));
        ProofRequest request = ProofRequest.block(EPOCHS);
        LightClient.EpochProofSource epochs =
                epoch -> prove(aged, ProofRequest.epochs().since(epoch));

        assertThat(fetcher.fetch(trusted -> prove(aged, request), epochs).toString())
                .contains("NOT_LINKED");
        assertThat(fetcher.fetch(trusted -> prove(aged, request.continuing(trusted)), epochs))
                .isInstanceOf(VerificationResult.Verified.class);
    }

    private static void assertVerifiesAndRestores(FinalChain chain) {
        try (ChainView view = chain.view()) {
            assertThat(StoreVerifier.full(view.snapshot(), GENESIS).findings()).isEmpty();
        }
        BackupVerifierTest.assertRestorable(chain, GENESIS);
    }

    @Test
    void prunedAndJoinedStoresVerifyAndRestore() {
        assertVerifiesAndRestores(aged);
        for (int epochs : new int[] {20, 300}) {
            Joiner joiner = new Joiner(checkpoint(epochs));
            grow(joiner.chain, 3, GENESIS.parameters());
            joiner.join(grow(newChain(), epochs, GENESIS.parameters()));
            assertVerifiesAndRestores(joiner.chain);
            assertVerifiesAndRestores(grow(joiner.chain, 2, GENESIS.parameters()));
        }
    }

    @Test
    void aNodeWithBlocksNeedsAHistoryProofOrACheckpoint() {
        Joiner late = new Joiner(checkpoint(300));
        late.tampering.put(
                GENESIS.validators().get(0).node(), response -> SyncCodec.response(SyncCodec.PartMessage.gone(0)));
        late.join(grow(newChain(), 300, GENESIS.parameters()));
        List<Joiner> absent = List.of(new Joiner(Optional.empty()), new Joiner(Optional.empty()));
        for (Joiner node : absent) {
            grow(node.chain, 3, GENESIS.parameters());
            node.connect(late.chain);
            scheduler.run(Duration.ofSeconds(30).toNanos());
            assertThat(node.chain.head().height()).isEqualTo(3);
            assertThat(node.synchronizer.snapshotProblem().orElseThrow()).contains("continues this node's blocks");
        }

        absent.get(0).servers.keySet().forEach(absent.get(0).synchronizer::disconnected);
        new Joiner(checkpoint(300), absent.get(0).store).join(late.chain);

        absent.get(1).connect(aged);
        scheduler.run(Duration.ofMinutes(3).toNanos());
        assertThat(absent.get(1).chain.head().hash()).isEqualTo(aged.head().hash());
        assertThat(absent.get(1).synchronizer.snapshotProblem()).isEmpty();
    }

    @Test
    void aSnapshotMustContainTheCheckpointsBlockAndNotOnlyItsValidators() {
        LedgerConfig validators = checkpoint(5).orElseThrow().config();
        Joiner joiner = new Joiner(Optional.of(new Checkpoint(CHAIN_ID, 5, CHAIN_ID, validators)));

        joiner.connect(grow(newChain(), 40, GENESIS.parameters()));
        scheduler.run(Duration.ofSeconds(30).toNanos());

        assertThat(joiner.chain.head().height()).isZero();
        assertThat(joiner.synchronizer.snapshotProblem().orElseThrow()).contains("checkpoint");
    }

    @Test
    void aStoreProvesItsCheckpointAndItsOwnBlocksAcrossTheGapsOfTwoSnapshots() {
        FinalChain source = grow(newChain(), 300, GENESIS.parameters());
        Joiner first = new Joiner(checkpoint(20));
        grow(first.chain, 3, GENESIS.parameters());
        first.join(source);
        BackupVerifierTest.assertRestorable(first.chain, GENESIS, checkpoint(20).orElseThrow());
        first.servers.keySet().forEach(first.synchronizer::disconnected);
        Joiner second = new Joiner(checkpoint(20), first.store);
        second.join(aged);

        AncestryVerifier verifier = new AncestryVerifier(second.store);
        BlockHeader head = second.chain.head().header();
        for (int height : List.of(2, 20, 290, 300)) {
            assertThat(verifier.proves(head, height, aged.reader().hash(height).orElseThrow()))
                    .as("block " + height)
                    .isTrue();
            assertThat(verifier.proves(head, height, CHAIN_ID)).isFalse();
        }
        BlockHeader otherBranch = grow(
                        newChain(),
                        310,
                        GENESIS.parameters().toBuilder().maxBlockTransactions(7).build())
                .head()
                .header();
        assertThat(verifier.proves(otherBranch, 20, aged.reader().hash(20).orElseThrow()))
                .isFalse();
    }
}
