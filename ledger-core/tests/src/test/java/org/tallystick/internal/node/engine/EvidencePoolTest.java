package org.tallystick.internal.node.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.internal.common.codec.EvidenceCodec;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.lifecycle.NodeLifecycle;
import org.tallystick.internal.node.peers.PeerNetwork;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Economy;
import org.tallystick.model.Evidence;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.StakingTerms;
import org.tallystick.model.Validator;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EvidenceVerifier;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.spi.transport.PeerInfo;
import org.tallystick.spi.transport.Topic;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.MockVerifier;
import org.tallystick.testkit.node.SilentNetwork;
import org.tallystick.testkit.node.SoloLedger;
import org.tallystick.testkit.sim.SimClock;
import org.tallystick.testkit.sim.SimRuntime;
import org.tallystick.testkit.sim.SimScheduler;
import org.tallystick.testkit.sim.SimTrace;
import org.tallystick.testkit.store.InMemoryStorage;

class EvidencePoolTest {
    private static final NodeId PEER = new NodeId(MockSigner.numbered(1).publicKey());
    private static final PublicKey GUILTY = MockSigner.numbered(2).publicKey();
    private static final EvidenceVerifier FAKE_VERIFIER =
            (evidence, validators, signatures) -> evidence.kind().equals("proven");

    private final SimScheduler scheduler = new SimScheduler();
    private final Recorder network = new Recorder();
    private final NodeLifecycle lifecycle = new NodeLifecycle("test");
    private Genesis genesis = new SoloLedger().genesis();
    private InMemoryStorage storage = new InMemoryStorage();
    private LedgerStore store;
    private EvidencePool keeper;

    @BeforeEach
    void open() {
        store = storage.open(GenesisCodec.chainId(genesis), 1);
        keeper = keeper();
    }

    private EvidencePool keeper() {
        PeerNetwork peerNetwork = new PeerNetwork();
        peerNetwork.connect(network);
        return new EvidencePool(
                genesis,
                FinalChain.open(store, genesis),
                store,
                FAKE_VERIFIER,
                new MockVerifier(),
                peerNetwork,
                lifecycle,
                new SimRuntime(0, scheduler, new SimClock(), 1, new SimTrace(), (node, thrown) -> {
                    throw new AssertionError(thrown);
                }));
    }

    private Evidence evidence(PublicKey guilty, String kind, int number) {
        return Evidence.of(
                GenesisCodec.chainId(genesis),
                genesis.engine(),
                0,
                guilty,
                kind,
                Bytes.utf8("one " + number),
                Bytes.utf8("other " + number));
    }

    private void enqueue(Evidence evidence) {
        keeper.onReceived(
                PEER, EvidenceCodec.id(evidence), EvidenceCodec.encode(evidence).toArray());
    }

    private void offer(Evidence evidence) {
        enqueue(evidence);
        scheduler.run(1_000_000_000);
    }

    @Test
    void aProofIsKeptPassedOnOnceAndThereAfterARestart() {
        Evidence proof = evidence(GUILTY, "proven", 1);
        offer(proof);
        offer(proof);
        assertThat(keeper.all()).containsExactly(proof);
        assertThat(network.published).containsExactly(EvidenceCodec.id(proof));
        assertThat(network.penalized).isEmpty();
        store.close();
        open();
        assertThat(keeper.all()).containsExactly(proof);
        assertThat(keeper.wants(EvidenceCodec.id(proof))).isFalse();
    }

    @Test
    void whatProvesNothingCountsAgainstWhoShowsIt() {
        offer(evidence(GUILTY, "claimed", 1));
        byte[] noise = {1, 2, 3};
        keeper.onReceived(PEER, Hash.ZERO, noise);
        Evidence proof = evidence(GUILTY, "proven", 1);
        keeper.onReceived(PEER, Hash.ZERO, EvidenceCodec.encode(proof).toArray());
        scheduler.run(1_000_000_000);
        assertThat(keeper.all()).isEmpty();
        assertThat(network.published).isEmpty();
        assertThat(network.penalized).hasSize(3);
    }

    @Test
    void proofsOfAnEpochThatHasNotStartedAreLeftAlone() {
        Evidence now = evidence(GUILTY, "proven", 1);
        Evidence later = new Evidence(now.chainId(), now.engine(), 7, GUILTY, "proven", now.first(), now.second());
        offer(later);
        assertThat(keeper.all()).isEmpty();
        assertThat(network.penalized).isEmpty();
    }

    @Test
    @Tag("slow")
    void aFloodOfGossipIsBoundedAndCostsNothingElse() {
        Bytes large = Bytes.wrap(new byte[Evidence.MAX_MESSAGE]);
        for (int i = 0; i < 1_000; i++) {
            PublicKey guilty = MockSigner.numbered(i).publicKey();
            enqueue(Evidence.of(
                    GenesisCodec.chainId(genesis), genesis.engine(), 0, guilty, "proven", large, Bytes.utf8("other")));
        }
        scheduler.run(1_000_000_000);
        assertThat(keeper.all()).hasSizeBetween(64, 128);
        assertThat(network.penalized).isEmpty();
    }

    @Test
    void unknownPeersCannotCrowdOutEvidenceFromAValidator() {
        for (int i = 0; i < 3 * EvidencePool.MAX_SIZE; i++) {
            keeper.onReceived(new NodeId(MockSigner.numbered(100 + i % 8).publicKey()), Hash.ZERO, new byte[0]);
        }
        Evidence proof = evidence(GUILTY, "proven", 1);
        keeper.onReceived(
                genesis.validators().get(0).node(),
                EvidenceCodec.id(proof),
                EvidenceCodec.encode(proof).toArray());
        scheduler.run(1_000_000_000);
        assertThat(keeper.all()).containsExactly(proof);
    }

    /** Some peers send all that is taken, before and after another sends one proof. */
    private void assertNotCrowdedOut(NodeId reporter, List<NodeId> hostile) {
        Runnable flood = () -> hostile.forEach(peer -> {
            for (int i = 0; i < 2 * EvidencePool.MAX_SIZE; i++) {
                keeper.onReceived(peer, Hash.ZERO, new byte[0]);
            }
        });
        Evidence proof = evidence(GUILTY, "proven", 1);
        flood.run();
        keeper.onReceived(
                reporter, EvidenceCodec.id(proof), EvidenceCodec.encode(proof).toArray());
        flood.run();
        assertThat(scheduler.runUntil(() -> !keeper.all().isEmpty(), 1_000_000_000))
                .isTrue();
        assertThat(network.penalized).as("read before it").hasSizeLessThanOrEqualTo(hostile.size());
    }

    private static List<NodeId> nodes(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new NodeId(MockSigner.numbered(100 + i).publicKey()))
                .toList();
    }

    @Test
    void unknownPeersCannotCrowdOutEvidenceFromAnObserver() {
        assertNotCrowdedOut(PEER, nodes(8));
    }

    @Test
    void smallValidatorsKeepOutNoProofOfAnother() {
        Genesis.Builder seats =
                Genesis.builder("seats", "bft", Instant.EPOCH).validator(new Validator("large", GUILTY, PEER), 100);
        for (int i = 0; i < 8; i++) {
            seats.validator(
                    new Validator("small" + i, MockSigner.numbered(200 + i).publicKey(), nodes(8).get(i)), 1);
        }
        reopenWith(seats.build());
        assertNotCrowdedOut(PEER, nodes(8));
    }

    @Test
    void onlyAProofThatWouldBurnStakeIsShownAgainAlsoAfterARestart() {
        openWithStake();
        Evidence convicting = evidence(GUILTY, "proven", 0);
        offer(convicting);
        offer(evidence(MockSigner.numbered(100).publicKey(), "proven", 0));
        scheduler.run(EvidenceRebroadcaster.INTERVAL.toNanos());
        assertThat(network.pushed).containsExactly(EvidenceCodec.id(convicting));

        keeper().onConnected(PEER);
        network.pushed.clear();
        scheduler.run(EvidenceRebroadcaster.INTERVAL.plusSeconds(1).toNanos());
        assertThat(network.pushed).as("by both pools").hasSize(2).containsOnly(EvidenceCodec.id(convicting));
    }

    @Test
    void theProofsAgainstAWholeValidatorSetMayComeAtOnce() {
        for (int i = 0; i < EvidencePool.MAX_SIZE; i++) {
            enqueue(evidence(MockSigner.numbered(i).publicKey(), "proven", i));
        }
        scheduler.run(1_000_000_000);
        assertThat(keeper.all()).hasSize(EvidencePool.MAX_SIZE);
    }

    @Test
    void inAFullPoolAProofReplacesOneOfAnEarlierEpochOnly() {
        LedgerConfig next = genesis.config().next(genesis.validators().validators());
        byte[] epochOne =
                new CanonicalWriter(16).raw(Bytes.utf8("config")).u64(1).toArray();
        store.commit(new WriteBatch()
                .put(ColumnFamily.META, epochOne, ConfigCodec.encode(next).toArray()));
        for (int i = 0; i <= EvidencePool.MAX_SIZE; i++) {
            enqueue(evidence(MockSigner.numbered(i).publicKey(), "proven", i));
        }
        Evidence first = evidence(GUILTY, "proven", 1);
        Evidence later =
                new Evidence(first.chainId(), first.engine(), 1, GUILTY, "proven", first.first(), first.second());
        offer(later);
        assertThat(keeper.all())
                .hasSize(EvidencePool.MAX_SIZE)
                .endsWith(later)
                .noneMatch(kept -> kept.validator()
                        .equals(MockSigner.numbered(EvidencePool.MAX_SIZE).publicKey()));
    }

    @Test
    void oneValidatorIsWorthAFewProofsOnly() {
        for (int i = 0; i < 10; i++) {
            offer(evidence(GUILTY, "proven", i));
        }
        assertThat(keeper.all()).hasSize(EvidencePool.MAX_PER_OFFENDER);
        assertThat(network.published).hasSize(EvidencePool.MAX_PER_OFFENDER);
    }

    @Test
    void evidenceAgainstSomeValidatorsCannotCrowdOutOtherEvidence() {
        int many = EvidencePool.MAX_SIZE / EvidencePool.MAX_PER_OFFENDER;
        for (int validator = 0; validator < many; validator++) {
            for (int i = 0; i < EvidencePool.MAX_PER_OFFENDER; i++) {
                offer(evidence(MockSigner.numbered(validator).publicKey(), "proven", i));
            }
        }
        assertThat(keeper.all()).hasSize(EvidencePool.MAX_SIZE);
        PublicKey hidden = MockSigner.numbered(many).publicKey();
        offer(evidence(hidden, "proven", 1));
        offer(evidence(hidden, "proven", 2));
        assertThat(keeper.all())
                .hasSize(EvidencePool.MAX_SIZE)
                .filteredOn(evidence -> evidence.validator().equals(hidden))
                .hasSize(1);
        assertThat(keeper.all().stream().map(Evidence::validator).distinct()).hasSize(many + 1);
        store.close();
        open();
        assertThat(keeper.all()).hasSize(EvidencePool.MAX_SIZE);
    }

    /** Continues on a ledger whose only validator has stake. */
    private void openWithStake() {
        AccountId owner = AccountCodec.idOf(GUILTY);
        Economy.InitialStake founder = new Economy.InitialStake(owner, StakingTerms.DEFAULT.minStake(), 0);
        reopenWith(Genesis.builder("staked", "bft", Instant.EPOCH)
                .validator(new Validator("guilty", GUILTY, PEER))
                .governance(new Governance(List.of(new Governor("owner", owner, GUILTY)), 1, 1, 0))
                .economy(Economy.of("STAKE", Map.of(owner, Amount.of(1)))
                        .withStaking(StakingTerms.DEFAULT, List.of(founder)))
                .build());
    }

    private void reopenWith(Genesis other) {
        genesis = other;
        store.close();
        storage = new InMemoryStorage();
        open();
    }

    @Test
    @Tag("slow")
    void proofsThatBurnNoStakeGiveWayToOneThatDoes() {
        openWithStake();
        for (int i = 0; i < EvidencePool.MAX_SIZE; i++) {
            offer(evidence(MockSigner.numbered(100 + i).publicKey(), "proven", 0));
        }
        Evidence convicting = evidence(GUILTY, "proven", 0);
        Evidence spent = keeper.all().get(0);

        offer(convicting);
        offer(spent);

        assertThat(keeper.all().contains(convicting)).as("kept").isTrue();
        assertThat(keeper.all()).hasSize(EvidencePool.MAX_SIZE).doesNotContain(spent);
    }

    @Test
    void aPeerThatComesIsShownTheNewestOfThem() {
        for (int i = 0; i < 40; i++) {
            offer(evidence(MockSigner.numbered(i).publicKey(), "proven", i));
        }
        network.pushed.clear();
        keeper.onConnected(PEER);
        assertThat(network.pushed)
                .hasSize(16)
                .contains(EvidenceCodec.id(keeper.all().get(39)));
    }

    @Test
    void locallyDetectedEvidenceIsStoredAndGossiped() {
        keeper.onEquivocation(new Effect.ReportEquivocation(0, "proven", Bytes.utf8("one"), Bytes.utf8("other")), 0);
        scheduler.run(1_000_000_000);
        assertThat(keeper.all())
                .singleElement()
                .satisfies(evidence -> assertThat(evidence.validator())
                        .isEqualTo(genesis.validators().get(0).key()));
        assertThat(network.published).hasSize(1);
    }

    /** A network that does nothing but remember. */
    private static final class Recorder extends SilentNetwork {
        private final List<Hash> published = new ArrayList<>();
        private final List<Hash> pushed = new ArrayList<>();
        private final List<NodeId> penalized = new ArrayList<>();

        @Override
        public Collection<PeerInfo> peers() {
            return List.of(new PeerInfo(PEER, "peer", true, 0, 0, 0, 0));
        }

        @Override
        public void publish(Topic topic, Hash id, byte[] payload) {
            published.add(id);
        }

        @Override
        public void push(List<NodeId> to, Topic topic, Hash id, byte[] payload) {
            pushed.add(id);
        }

        @Override
        public void penalize(NodeId peer, String reason) {
            penalized.add(peer);
        }
    }
}
