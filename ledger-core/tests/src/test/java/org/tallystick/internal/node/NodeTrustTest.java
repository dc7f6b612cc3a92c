package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.RecoveryResult;
import org.tallystick.api.Retention;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.RecoveryStatement;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.OpenProposal;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.peers.NodePermissioning;
import org.tallystick.internal.node.sync.SyncLimits;
import org.tallystick.model.Bytes;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.LedgerException;
import org.tallystick.model.NodeId;
import org.tallystick.model.Validator;
import org.tallystick.proof.Checkpoint;
import org.tallystick.spi.consensus.ConsensusProtocol;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.consensus.EngineStatus;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.node.SoloLedger;
import org.tallystick.testkit.store.InMemoryStorage;

/** How a node handles its operator's checkpoint, and an approved proposal that is not in effect yet. */
@Timeout(120)
class NodeTrustTest {
    private static final MockSigner CHAIR = MockSigner.numbered(1);
    private static final MockSigner RECOVERY_KEY = MockSigner.numbered(2);

    private static SoloLedger governed(long delayMs) {
        Governor chair = new Governor("chair", AccountCodec.idOf(CHAIR.publicKey()), RECOVERY_KEY.publicKey());
        return new SoloLedger()
                .contract(new GovernanceContract())
                .governance(new Governance(List.of(chair), 1, 1, delayMs));
    }

    private static Ledger open(SoloLedger solo, Checkpoint trusted) {
        return solo.syncLimits(SyncLimits.DEFAULT.with(Optional.of(trusted))).open();
    }

    private static void propose(Ledger ledger, Change change) {
        ledger.account(CHAIR)
                .callForOutcome(
                        new GovernanceContract.Propose(ledger.governance().proposal(change)))
                .join()
                .resultOrThrow();
    }

    private static void endEpoch(Ledger ledger) {
        long epoch = ledger.config().epoch();
        propose(ledger, new Change.SetParameters(ledger.config().parameters()));
        await().pollInterval(Duration.ofMillis(5))
                .atMost(Duration.ofSeconds(60))
                .until(() -> ledger.config().epoch() > epoch);
    }

    private static void addBlock(Ledger ledger) {
        ledger.account(CHAIR)
                .callForOutcome(new GovernanceContract.Withdraw())
                .join()
                .resultOrThrow();
    }

    /** The last block of epoch 0 on another chain of this genesis. */
    private static Checkpoint realCheckpoint() {
        try (Ledger real = governed(0).open()) {
            endEpoch(real);
            return real.governance().checkpoint();
        }
    }

    private static RecoveryCertificate recoveryOf(Ledger node) {
        BlockRef head = node.head();
        RecoveryStatement statement = new RecoveryStatement(
                head.height(),
                head.hash(),
                head.timestamp().toEpochMilli() + 1,
                node.config().next(node.config().validators().validators()));
        return RecoveryCertificate.of(
                statement, List.of(RecoveryCertificate.sign(statement, node.chainId(), RECOVERY_KEY)));
    }

    /** The engine learns of the new epoch later, or never if the node stops first. */
    @Test
    void aRecoveryRaisesTheWatermarkBeforeItIsAcknowledged() {
        NodeConfig config = governed(0).config();
        try (Ledger node = SoloLedger.open(config, Retention.ARCHIVE)) {
            node.governance().recover(recoveryOf(node)).join().resultOrThrow();

            assertThat(config.watermarks()
                            .store()
                            .read(node.chainId())
                            .map(watermark -> watermark.signed().epoch()))
                    .contains(1L);
        }
    }

    @Test
    void aNodeBelowItsCheckpointFinalizesNoBlockWithFormerKeys() {
        Checkpoint trusted = realCheckpoint();
        try (Ledger node = open(governed(0), trusted)) {
            node.account(CHAIR).callForOutcome(new GovernanceContract.Withdraw());
            await().pollInterval(Duration.ofMillis(5))
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> node.health().state() != Health.State.STARTING
                            && node.operations().metrics().pending()
                                            + node.head().height()
                                    > 0);

            assertThat(node.governance().recover(recoveryOf(node)).join()).isInstanceOf(RecoveryResult.Rejected.class);
            assertThat(node.head().height()).isZero();
            assertThat(node.health().isRunning()).isFalse();
        }
    }

    @Test
    void aStoreOnTheBranchOfFormerValidatorsDoesNotOpenThoughItLacksTheCheckpointsBlock() {
        Checkpoint trusted = realCheckpoint();
        InMemoryStorage branch = new InMemoryStorage();
        try (Ledger misled = governed(0).storage(branch).open()) {
            while (misled.head().height() <= trusted.height() + 2) {
                addBlock(misled);
            }
        }
        dropHeader(branch, trusted);

        assertThatThrownBy(() -> open(governed(0).storage(branch), trusted).close())
                .isInstanceOf(LedgerException.class)
                .hasMessageContaining("in the checkpoint");
    }

    @Test
    void norDoesOneThatOnlyNamesTheCheckpointsValidatorsAtItsEnd() {
        Checkpoint trusted = realCheckpoint();
        InMemoryStorage branch = new InMemoryStorage();
        try (Ledger misled = governed(0).storage(branch).open()) {
            while (misled.head().height() <= trusted.height()) {
                addBlock(misled);
            }
            endEpoch(misled);
            assertThat(misled.config()).isEqualTo(trusted.config());
        }
        dropHeader(branch, trusted);

        assertThatThrownBy(() -> open(governed(0).storage(branch), trusted).close())
                .hasMessageContaining("in the checkpoint");
    }

    /** As after pruning, or after a start from a later snapshot. */
    private static void dropHeader(InMemoryStorage storage, Checkpoint trusted) {
        try (LedgerStore store = storage.open(trusted.chainId(), FinalChain.SCHEMA_VERSION)) {
            byte[] key =
                    ByteBuffer.allocate(Long.BYTES).putLong(trusted.height()).array();
            store.commit(new WriteBatch().delete(ColumnFamily.HEADERS, key));
        }
    }

    @Test
    void theRealChainOpensAtAndAboveItsCheckpointButNotWithOtherValidatorsInIt() {
        SoloLedger solo = governed(0);
        Checkpoint trusted;
        try (Ledger real = solo.open()) {
            endEpoch(real);
            trusted = real.governance().checkpoint();
        }
        for (int start = 0; start < 2; start++) {
            try (Ledger real = open(solo, trusted)) {
                addBlock(real);
            }
        }
        LedgerConfig forged = solo.genesis().config().next(List.of(newcomer()));

        assertThatThrownBy(
                        () -> open(solo, new Checkpoint(trusted.chainId(), trusted.height(), trusted.block(), forged))
                                .close())
                .hasMessageContaining("in the checkpoint");
    }

    @Test
    void aNodeThatDependsOnOthersOpensOnlyOnARecentBlockOrCheckpoint() {
        Duration period = Duration.ofDays(10); // the genesis is years old
        SoloLedger joining = new SoloLedger().absentValidator();
        Checkpoint first = Checkpoint.of(joining.genesis());
        Checkpoint later = new Checkpoint(first.chainId(), 500, first.chainId(), first.config());
        Instant now = Instant.now();

        for (Checkpoint stale : List.of(first, later, later.trustedFor(now.minus(period), period.multipliedBy(2)))) {
            assertThatThrownBy(() -> open(joining, stale, period).close())
                    .hasMessageContaining("give the node a recent checkpoint");
        }
        open(joining, later.trustedFor(now, period), period).close();
        open(joining, first, Checkpoint.Trust.MAX_PERIOD).close();
        SoloLedger alone = new SoloLedger();
        open(alone, Checkpoint.of(alone.genesis()), period).close();
    }

    private static Ledger open(SoloLedger solo, Checkpoint trusted, Duration period) {
        return solo.syncLimits(SyncLimits.DEFAULT.with(Optional.of(trusted)).trustingFor(Optional.of(period)))
                .open();
    }

    @Test
    void theEngineLearnsOfPendingCallsWhenTheCheckpointIsReached() {
        List<EngineEvent> seen = new ArrayList<>();
        ConsensusProtocol engine = new ConsensusProtocol() {
            @Override
            public void handle(EngineEvent event, Consumer<Effect> effects) {
                seen.add(event);
            }

            @Override
            public EngineStatus status() {
                throw new UnsupportedOperationException();
            }
        };
        SoloLedger solo = governed(0);
        try (Ledger ledger = solo.open()) {
            addBlock(ledger);
        }
        EngineEvent pending = new EngineEvent.PendingTransactions(1);
        EngineEvent message = new EngineEvent.Received(newcomer().node(), Bytes.EMPTY);
        EngineEvent reached;
        try (LedgerStore store = openStore(solo)) {
            BlockState head = FinalChain.open(store, solo.genesis()).head();
            reached = new EngineEvent.Finalized(head.header(), head.hash(), Bytes.EMPTY, head.epochInfo());
        }
        ConsensusProtocol gate = new CheckpointConsensusFilter(engine, 1);

        for (EngineEvent event : List.of(message, pending, reached, message)) {
            gate.handle(event, effect -> {});
        }

        assertThat(seen).containsExactly(reached, pending, message);
    }

    private static LedgerStore openStore(SoloLedger solo) {
        return solo.config().storage().open(GenesisCodec.chainId(solo.genesis()), FinalChain.SCHEMA_VERSION);
    }

    private static Validator newcomer() {
        return new Validator(
                "newcomer",
                MockSigner.numbered(3).publicKey(),
                new NodeId(MockSigner.numbered(4).publicKey()));
    }

    @ParameterizedTest
    @CsvSource({"true, true, 0, true", "false, true, 0, false", "true, false, 0, false", "true, true, 100, false"})
    void inAClosedNetworkANodeConnectsEarlyOnlyIfItsAdmissionWaitsForNothingElse(
            boolean admits, boolean adds, long atHeight, boolean mayConnect) {
        SoloLedger solo = governed(3_600_000).contract(new MembersContract());
        NodeId node = newcomer().node();
        OpenProposal open;
        try (Ledger ledger = solo.open()) {
            Proposal proposal = ledger.governance()
                    .proposal(
                            new MembersContract.AdmitOrganisation("newcomer"),
                            new MembersContract.AdmitNode("newcomer", admits ? node : new NodeId(CHAIR.publicKey())),
                            adds ? new Change.AddValidator(newcomer()) : new Change.SetDelay(0));
            ledger.account(CHAIR)
                    .call(new GovernanceContract.Propose(proposal.from(atHeight)))
                    .join();
            open = ledger.governance().status().join().orElseThrow().open().get(0);
        }
        long from = open.runsFrom().orElseThrow().toEpochMilli();
        long until = open.proposal().validUntil().toEpochMilli();
        try (LedgerStore store = openStore(solo)) {
            FinalChain chain = FinalChain.open(store, solo.genesis());

            assertThat(Stream.of(from - 1, from, until + 1)
                            .map(time -> new NodePermissioning(solo.genesis(), chain, () -> time).admits(node)))
                    .containsExactly(false, mayConnect, false);
        }
    }

    @Test
    void anApprovedValidatorMayConnectOnlyFromTheEndOfTheDelayUntilItsProposalExpires() {
        SoloLedger solo = governed(3_600_000);
        OpenProposal open;
        try (Ledger ledger = solo.open()) {
            propose(ledger, new Change.AddValidator(newcomer()));
            open = ledger.governance().status().join().orElseThrow().open().get(0);
        }
        AtomicReference<Instant> now = new AtomicReference<>();
        try (LedgerStore store = openStore(solo)) {
            NodePermissioning permissions = new NodePermissioning(
                    solo.genesis(),
                    FinalChain.open(store, solo.genesis()),
                    () -> now.get().toEpochMilli());

            now.set(open.runsFrom().orElseThrow().minusMillis(1));
            assertThat(permissions.admits(newcomer().node()))
                    .as("during the delay")
                    .isFalse();
            now.set(open.runsFrom().orElseThrow());
            assertThat(permissions.admits(newcomer().node())).isTrue();
            now.set(open.proposal().validUntil().plusMillis(1));
            assertThat(permissions.admits(newcomer().node()))
                    .as("after the expiry")
                    .isFalse();
        }
    }
}
