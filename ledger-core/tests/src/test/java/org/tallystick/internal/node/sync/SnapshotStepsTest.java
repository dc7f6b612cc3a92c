package org.tallystick.internal.node.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.RecoveryStatement;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.internal.common.merkle.MerkleFrontier;
import org.tallystick.internal.common.merkle.MerkleProofs;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.state.StateRows;
import org.tallystick.internal.execution.trie.StateChunk;
import org.tallystick.internal.execution.trie.TriePrefix;
import org.tallystick.internal.node.chain.AncestryVerifier;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.chain.Snapshot;
import org.tallystick.internal.node.chain.SnapshotStagingArea;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.Claim;
import org.tallystick.proof.EpochTransition;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.Proof;
import org.tallystick.proof.VerificationResult;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.MockVerifier;
import org.tallystick.testkit.node.SequencerEngine;
import org.tallystick.testkit.node.SoloLedger;
import org.tallystick.testkit.store.InMemoryStorage;

/** Governors do not sign the roots of a recovery block, so a peer without any key can change them in the proof of a snapshot. */
class SnapshotStepsTest {
    private static final MockSigner CHAIR = MockSigner.numbered(1);
    private static final MockSigner RECOVERY_KEY = MockSigner.numbered(2);
    private static final long RECOVERY_HEIGHT = 1;

    /** The highest snapshot whose headers still name the recovery block, as the parent of the lowest. */
    private static final long LAST_LINKED = RECOVERY_HEIGHT + Snapshot.HEADERS_BELOW + 1;

    private static final List<byte[]> STATE = new ArrayList<>();
    private static Checkpoint atRecovery;
    private static Hash recoveryId;
    private static BlockHeader first;
    private static Proof real;

    private static SoloLedger governed(InMemoryStorage storage) {
        Governor chair = new Governor("chair", AccountCodec.idOf(CHAIR.publicKey()), RECOVERY_KEY.publicKey());
        return new SoloLedger()
                .contract(new GovernanceContract())
                .governance(new Governance(List.of(chair), 1, 1))
                .storage(storage);
    }

    @BeforeAll
    static void recoverALedger() {
        InMemoryStorage storage = new InMemoryStorage();
        try (Ledger ledger = governed(storage).open()) {
            BlockRef head = ledger.head();
            first = ledger.chain().block(0).join().orElseThrow().block().header();
            RecoveryStatement statement = new RecoveryStatement(
                    0,
                    head.hash(),
                    first.timestamp() + 1,
                    ledger.config().next(ledger.config().validators().validators()));
            recoveryId = statement.id(ledger.chainId());
            ledger.governance()
                    .recover(RecoveryCertificate.of(
                            statement, List.of(RecoveryCertificate.sign(statement, ledger.chainId(), RECOVERY_KEY))))
                    .join();
            atRecovery = ledger.governance().checkpoint();
            ledger.account(CHAIR)
                    .callForOutcome(new GovernanceContract.Withdraw())
                    .join()
                    .resultOrThrow();
            real = ledger.prove(ProofRequest.block(ledger.head().height()))
                    .join()
                    .resultOrThrow();
        }
        try (LedgerStore store = storage.open(first.chainId(), FinalChain.SCHEMA_VERSION)) {
            store.scan(
                    ColumnFamily.STATE, new byte[0], null, (key, row) -> STATE.add(StateRows.record(store, key, row)));
        }
    }

    private static BlockHeader moved(BlockHeader header, long height, Hash parent, Hash historyRoot) {
        return new BlockHeader(
                header.chainId(),
                height,
                parent,
                header.timestamp(),
                header.proposer(),
                header.transactionCount(),
                header.transactionRoot(),
                header.receiptRoot(),
                header.stateRoot(),
                historyRoot,
                header.configHash(),
                header.nextConfigHash(),
                header.engineFields());
    }

    private static EpochTransition forgedStep() {
        EpochTransition step = real.steps().get(0);
        BlockHeader forged = moved(step.last(), RECOVERY_HEIGHT, step.last().parent(), Hash.ZERO);
        return new EpochTransition(forged, step.certificate(), step.next());
    }

    /** The snapshot at a height, after blocks that change no state. A light client accepts its proof. */
    private static Snapshot snapshot(long height, EpochTransition step) {
        List<BlockHeader> below = new ArrayList<>();
        List<Hash> leaves = new ArrayList<>();
        MerkleFrontier history = MerkleFrontier.EMPTY;
        BlockHeader top = first;
        while (top.height() < height) {
            below.add(0, top);
            leaves.add(BlockState.historyLeaf(HeaderCodec.hash(top)));
            history = history.append(BlockState.historyLeaf(HeaderCodec.hash(top)));
            top = top.height() == 0
                    ? real.steps().get(0).last()
                    : moved(real.attested(), top.height() + 1, HeaderCodec.hash(top), history.root());
        }
        LightClient client = LightClient.of(
                        governed(new InMemoryStorage()).genesis(), new SequencerEngine()::finalityVerifier)
                .acceptingOneSigner()
                .with(new MockVerifier())
                .acceptingRecoveries(List.of(recoveryId));
        Claim link = new Claim.Link(
                RECOVERY_HEIGHT, atRecovery.block(), MerkleProofs.inclusion(leaves, (int) RECOVERY_HEIGHT));
        Proof offer = new Proof(List.of(step), top, real.certificate(), Optional.empty(), List.of(link));
        assertThat(client.verify(offer)).isInstanceOf(VerificationResult.Verified.class);
        return new Snapshot(
                top,
                real.certificate(),
                history,
                below.stream().limit(Snapshot.HEADERS_BELOW).toList(),
                List.of(step),
                Hash.ZERO,
                AncestryVerifier.encode(offer));
    }

    /** Installs a snapshot, and starts the node with the true checkpoint of the recovery block. */
    private static Ledger startFrom(Snapshot snapshot) throws MalformedException {
        InMemoryStorage storage = new InMemoryStorage();
        SoloLedger solo = governed(storage);
        try (LedgerStore store = storage.open(first.chainId(), FinalChain.SCHEMA_VERSION)) {
            FinalChain chain = FinalChain.open(store, solo.genesis());
            new SnapshotStagingArea(store)
                    .put(TriePrefix.TOP, snapshot.header().stateRoot(), StateChunk.of(TriePrefix.TOP, STATE));
            chain.install(snapshot, List.of(TriePrefix.TOP));
        }
        return solo.syncLimits(SyncLimits.DEFAULT.with(Optional.of(atRecovery))).open();
    }

    @Test
    void aStepThatContradictsTheHeadersIsRejected() {
        for (long height : List.of(RECOVERY_HEIGHT + 1, LAST_LINKED - 1, LAST_LINKED)) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> snapshot(height, forgedStep()))
                    .withMessageContaining("block 1 does not match");
        }
    }

    @Test
    void aStepBelowTheHeadersGivesNoHash() throws MalformedException {
        try (Ledger node = startFrom(snapshot(LAST_LINKED + 1, forgedStep()))) {
            assertThat(node.chain().blockHash(RECOVERY_HEIGHT).join()).isEmpty();
        }
    }

    @Test
    void aStepThatTheHeadersConfirmGivesItsHash() throws MalformedException {
        try (Ledger node = startFrom(snapshot(LAST_LINKED, real.steps().get(0)))) {
            assertThat(node.chain().blockHash(RECOVERY_HEIGHT).join()).contains(atRecovery.block());
        }
    }

    /** A peer would ban this node for an offer with a false root. */
    @Test
    void aStepGivesNoRootToAProofOfHistory() throws MalformedException {
        long firstPeak = 2L * Snapshot.HEADERS_BELOW;
        EpochTransition step = real.steps().get(0);
        Snapshot sound = snapshot(firstPeak + LAST_LINKED, step);
        EpochTransition forged = new EpochTransition(
                moved(step.last(), firstPeak, Hash.ZERO, Hash.ZERO), step.certificate(), step.next());
        Snapshot taken = new Snapshot(
                sound.header(),
                sound.certificate(),
                sound.history(),
                sound.below(),
                List.of(forged),
                Hash.ZERO,
                sound.ancestry());
        try (Ledger node = startFrom(taken)) {
            Proof proof = node.prove(ProofRequest.history(firstPeak)).join().resultOrThrow();
            Claim.Continues claim = (Claim.Continues) proof.claims().get(0);
            assertThat(claim.root()).isEqualTo(sound.history().peaks().get(0));
        }
    }
}
