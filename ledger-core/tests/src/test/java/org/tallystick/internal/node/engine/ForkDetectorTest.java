package org.tallystick.internal.node.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.api.AccountClient;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.RecoveryStatement;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.internal.node.health.findings.Findings;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.proof.ForkEvidence;
import org.tallystick.proof.Proof;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.spi.transport.Network;
import org.tallystick.spi.transport.NetworkContext;
import org.tallystick.spi.transport.NetworkListener;
import org.tallystick.spi.transport.PeerInfo;
import org.tallystick.spi.transport.Transport;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.TokenCalls;
import org.tallystick.testkit.node.SilentNetwork;
import org.tallystick.testkit.node.SoloLedger;
import org.tallystick.testkit.store.InMemoryStorage;

/** Whole nodes with one validator key, on branches that the test creates. They exchange one status, and no blocks. */
@Timeout(60)
class ForkDetectorTest {
    private static final MockSigner GOVERNOR = MockSigner.numbered(100);
    private static final MockSigner RECOVERY_KEY = MockSigner.numbered(101);

    private final List<Node> nodes = new ArrayList<>();

    private final class Node extends SilentNetwork implements Transport {
        private final NodeId id =
                new NodeId(MockSigner.numbered(200 + nodes.size()).publicKey());
        private final Map<NodeId, Node> connected = new ConcurrentHashMap<>();
        private final List<String> penalties = new CopyOnWriteArrayList<>();
        private InMemoryStorage storage = new InMemoryStorage();
        private final SoloLedger solo = new SoloLedger()
                .transport(this)
                .contract(new AccessContract())
                .contract(new GovernanceContract())
                .contract(new RegistryContract())
                .governance(new Governance(
                        List.of(new Governor(
                                "chair", AccountCodec.idOf(GOVERNOR.publicKey()), RECOVERY_KEY.publicKey())),
                        1,
                        1));
        private final Set<NodeId> informed = ConcurrentHashMap.newKeySet();
        private volatile NetworkListener listener;
        private Ledger ledger;

        @Override
        public Network open(NetworkContext context, NetworkListener node) {
            listener = node;
            return this;
        }

        @Override
        public boolean send(NodeId to, MessageKind kind, byte[] payload) {
            boolean isFirstStatus = kind == MessageKind.STATUS && informed.add(to);
            if ((isFirstStatus || kind == MessageKind.CONSENSUS) && connected.containsKey(to)) {
                connected.get(to).listener.onMessage(id, kind, payload);
            }
            return true;
        }

        @Override
        public Collection<PeerInfo> peers() {
            return connected.keySet().stream()
                    .map(peer -> new PeerInfo(peer, "", false, 0, 0, 0, 0))
                    .toList();
        }

        @Override
        public void penalize(NodeId peer, String reason) {
            penalties.add(reason);
        }

        Node start() {
            nodes.add(this);
            ledger = solo.storage(storage).open();
            return this;
        }

        Node copy() {
            Node copy = new Node();
            ledger.close();
            copy.storage = storage.copy();
            ledger = solo.open();
            return copy.start();
        }

        /** The variant distinguishes a branch's blocks and configurations. */
        Node grow(int variant, int epochs, int blocks) {
            AccountClient account = ledger.account(GOVERNOR);
            for (int i = 0; i < epochs; i++) {
                long epoch = ledger.config().epoch();
                Change.SetParameters change = new Change.SetParameters(ledger.config().parameters().toBuilder()
                        .maxLanes(100 * variant + i)
                        .build());
                account.callForOutcome(new GovernanceContract.Propose(
                                ledger.governance().proposal(change)))
                        .join()
                        .resultOrThrow();
                await().pollInterval(Duration.ofMillis(2))
                        .until(() -> ledger.config().epoch() > epoch);
            }
            for (int i = 0; i < blocks; i++) {
                account.callForOutcome(TokenContract.ID, TokenCalls.issue("EUR", account.id(), variant))
                        .join()
                        .receiptOrThrow();
            }
            return this;
        }

        void recover() {
            BlockRef head = ledger.head();
            RecoveryStatement statement = new RecoveryStatement(
                    head.height(),
                    head.hash(),
                    head.timestamp().toEpochMilli() + 1,
                    ledger.config().next(ledger.config().validators().validators()));
            ledger.governance()
                    .recover(RecoveryCertificate.of(
                            statement, List.of(RecoveryCertificate.sign(statement, ledger.chainId(), RECOVERY_KEY))))
                    .join()
                    .resultOrThrow();
        }

        void connect(Node other) {
            connected.put(other.id, other);
            other.connected.put(id, this);
            listener.onConnected(other.id);
            other.listener.onConnected(id);
        }

        Proof prove(long height) {
            return ledger.prove(ProofRequest.block(height)).join().resultOrThrow();
        }

        ForkEvidence awaitFork() {
            await().until(() -> ledger.health().has(Health.Cause.FORKED));
            return ledger.operations().forkEvidence().orElseThrow();
        }

        /** Returns once the message is handled, which the penalty for a malformed one behind it shows. */
        void receive(ForkDetectorMessage message) {
            penalties.clear();
            listener.onMessage(id, MessageKind.CONSENSUS, message.encode());
            listener.onMessage(id, MessageKind.CONSENSUS, new byte[] {ForkDetectorMessage.PROBE});
            await().until(() -> penalties.removeIf(reason -> reason.startsWith("malformed")));
        }
    }

    @AfterEach
    void close() {
        nodes.forEach(node -> node.ledger.close());
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"0, 0, 2, 0, 2", "0, 0, 1, 0, 5", "2, 1, 0, 0, 9", "1, 3, 1, 0, 1", "3, 18, 1, 20, 0"})
    void bothSidesReportTheEpochOfTheFork(int shared, int epochs, int blocks, int otherEpochs, int otherBlocks) {
        Node first = new Node().start().grow(1, shared, 1);
        Node second = first.copy().grow(2, otherEpochs, otherBlocks);

        first.grow(3, epochs, blocks).connect(second);

        for (Node node : nodes) {
            assertThat(node.awaitFork().epoch()).isEqualTo(shared);
            assertThat(node.penalties).isEmpty();
            assertThat(node.ledger.operations().metrics().series())
                    .anyMatch(series ->
                            series.labels().equals(Map.of("cause", "FORKED", "peer", "")) && series.value() == 1);
        }
    }

    /** One branch ends before the other has even begun their common last epoch. */
    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"0, 1", "2, 1", "1, 5"})
    void branchesThatReachTheSameConfigurationsAtDifferentHeightsReportTheFork(int shared, int epochs) {
        Node early = new Node().start().grow(1, shared, 1);
        Node late = early.copy().grow(2, 0, 20).grow(4, epochs, 1);

        early.grow(3, 0, 1).grow(4, epochs, 1).connect(late);

        assertThat(early.ledger.config()).isEqualTo(late.ledger.config());
        for (Node node : nodes) {
            assertThat(node.awaitFork().epoch()).isEqualTo(shared);
            assertThat(node.penalties).isEmpty();
        }
    }

    @Test
    void aReportSurvivesARestartAndReachesPeersUntilItIsAcknowledged() {
        Node node = new Node().start().grow(1, 0, 1);
        Node sameBranch = node.copy();
        Node other = new Node().start().grow(2, 0, 2);
        ForkDetectorMessage report = new ForkDetectorMessage.Report(new ForkEvidence(0, node.prove(1), other.prove(1)));
        node.receive(report);

        Node restarted = node.copy();
        restarted.connect(sameBranch);
        sameBranch.awaitFork();
        assertThat(sameBranch.ledger.health().findings(Health.Cause.FORKED)).containsExactly(Findings.forked(0, 1));

        node.ledger.operations().acknowledgeFork().join();
        Node acknowledged = node.copy();
        acknowledged.receive(report);
        assertThat(acknowledged.ledger.health().findings(Health.Cause.FORKED)).isEmpty();
        acknowledged.grow(1, 0, 1).connect(other);
        assertThat(acknowledged.awaitFork().height()).isEqualTo(2);
    }

    @Test
    void aBlockWithoutAValidCertificateRaisesNoAlarm() {
        Node node = new Node().start().grow(1, 0, 2);
        BlockHeader header = new Node().start().grow(2, 0, 1).prove(1).attested();
        Proof uncertified = new Proof(List.of(), header, Bytes.EMPTY, Optional.empty(), List.of());
        Proof real = node.prove(2);
        Proof falseAncestor = new Proof(
                List.of(),
                real.attested(),
                real.certificate(),
                Optional.of(new Proof.Ancestor(header, List.of(Hash.ZERO))),
                List.of());

        for (Proof lie : List.of(uncertified, falseAncestor)) {
            node.receive(new ForkDetectorMessage.Probe(0, 0, 0, lie));
            assertThat(node.penalties).containsExactly("invalid fork evidence");
            node.receive(new ForkDetectorMessage.Report(new ForkEvidence(0, lie, node.prove(1))));
            assertThat(node.penalties).containsExactly("invalid fork evidence");
        }
        node.receive(new ForkDetectorMessage.Probe(0, Long.MAX_VALUE, Long.MAX_VALUE, real));
        node.receive(new ForkDetectorMessage.Report(new ForkEvidence(Long.MAX_VALUE, uncertified, node.prove(1))));

        assertThat(node.ledger.health().isLive()).isTrue();
        assertThat(node.ledger.operations().forkEvidence()).isEmpty();
    }

    @Test
    @Tag("slow")
    void aHeadThatWasAheadIsComparedOnceItsHeightIsReached() {
        Node node = new Node().start();
        Node idle = new Node().start().grow(2, 0, 1);
        node.connect(idle);

        node.grow(1, 0, 2);

        assertThat(node.awaitFork().height()).isOne();
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"true", "false"})
    void oneAcknowledgementCoversWhateverReplacedValidatorsSignLater(boolean byRecovery) {
        Node node = new Node().start().grow(1, 0, 1);
        Node replaced = node.copy().grow(2, 0, 2);
        if (byRecovery) {
            node.recover();
        }
        node.grow(3, byRecovery ? 0 : 2, 2).connect(replaced);
        assertThat(node.awaitFork().epoch()).isZero();
        assertThat(replaced.awaitFork().epoch()).isZero();

        node.ledger.operations().acknowledgeFork().join();

        Node restarted = node.copy();
        int above = (int) restarted.ledger.head().height() + 1;
        Proof first = replaced.grow(2, 0, above).prove(above);
        Proof second = new Node().start().grow(4, 0, above).prove(above);
        restarted.receive(new ForkDetectorMessage.Report(
                replaced.ledger.operations().forkEvidence().orElseThrow()));
        restarted.receive(new ForkDetectorMessage.Report(new ForkEvidence(0, first, second)));
        restarted.receive(new ForkDetectorMessage.Probe(0, 0, 0, replaced.prove(2)));
        assertThat(restarted.grow(3, 0, 1).ledger.health().findings(Health.Cause.FORKED))
                .isEmpty();
    }

    @Test
    void acknowledgingAForkOfRetiredValidatorsHidesNoForkOfTheCurrentOnes() {
        Node node = new Node().start().grow(1, 0, 1);
        Node retired = node.copy().grow(2, 0, 2);
        node.grow(3, 2, 2);
        Node other = node.copy().grow(4, 0, 1);
        node.grow(5, 0, 2).receive(new ForkDetectorMessage.Probe(0, 0, 0, retired.prove(2)));
        assertThat(node.awaitFork().epoch()).isZero();
        node.ledger.operations().acknowledgeFork().join();

        node.connect(other);

        assertThat(node.awaitFork().epoch()).isEqualTo(node.ledger.config().epoch());
    }
}
