package org.tallystick.consensus.poa;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.consensus.internal.forkchoice.ForkProbe;
import org.tallystick.consensus.internal.forkchoice.SealedBlock;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.consensus.CheckResult;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.consensus.EngineStatus.Role;
import org.tallystick.spi.consensus.FinalityVerifier;
import org.tallystick.spi.storage.SigningWatermark;
import org.tallystick.testkit.MockVerifier;

class PoaProtocolTest {
    private static final int SEAL = 100;
    private static final int SETTLE = 101;
    private static final int PROPOSAL_BACKOFF = 5;
    private static final int FOUR = 4;

    private final ValidatorSet validators = ForkProbe.validators(FOUR);
    private final PoaRules rules = new PoaRules(ForkProbe.CHAIN, validators);
    private final FinalityVerifier verifier = new PoaEngine().finalityVerifier(Parameters.DEFAULT);

    private static ForkProbe probe(int size, int self) {
        return new ForkProbe(new PoaEngine(), size, self, Parameters.DEFAULT).start();
    }

    private SealedBlock block(BlockHeader parent, int sealer, int transactions) {
        return block(rules, validators, parent, sealer, transactions);
    }

    private static SealedBlock block(
            PoaRules rules, ValidatorSet validators, BlockHeader parent, int sealer, int transactions) {
        Bytes fields =
                PoaHeaderFields.forChildOf(parent, validators).orElseThrow().encode();
        BlockHeader header = ForkProbe.child(parent, sealer, transactions, parent.timestamp() + 5, fields);
        return seal(rules, header, sealer);
    }

    private static SealedBlock seal(PoaRules rules, BlockHeader header, int sealer) {
        byte[] message = rules.sealMessage(header, HeaderCodec.hash(header));
        return ForkProbe.sealed(header, ForkProbe.signer(sealer).sign(message));
    }

    private boolean isFinal(SealedBlock block, Bytes certificate) {
        return verifier.isFinal(
                ForkProbe.CHAIN, validators, block.header(), block.hash(), certificate, new MockVerifier());
    }

    @Test
    void aBlockIsFinalOnceMoreThanHalfHaveSealedItOrBuiltOnIt() {
        ForkProbe probe = probe(FOUR, -1);
        SealedBlock block1 = block(ForkProbe.genesis(), 1, 1);
        SealedBlock block2 = block(block1.header(), 2, 0);
        SealedBlock block3 = block(block2.header(), 3, 0);
        probe.deliver(1, block1);
        probe.deliver(2, block2);
        assertThat(probe.emitted(Effect.Finalize.class)).isEmpty();
        probe.deliver(3, block3);
        assertThat(probe.emitted(Effect.Finalize.class)).hasSize(1);
        Effect.Finalize done = probe.emitted(Effect.Finalize.class).get(0);
        assertThat(done.block()).isEqualTo(block1.hash());
        assertThat(isFinal(block1, done.certificate())).isTrue();
        assertThat(isFinal(block2, done.certificate())).isFalse();
        assertThat(isFinal(block(ForkProbe.genesis(), 2, 1), done.certificate()))
                .isFalse();
        byte[] bytes = done.certificate().toArray();
        for (int i = 0; i < bytes.length; i += 7) {
            byte[] spoilt = bytes.clone();
            spoilt[i] ^= 1;
            assertThat(isFinal(block1, Bytes.wrap(spoilt))).as("byte %d", i).isFalse();
            assertThat(isFinal(block1, Bytes.wrap(Arrays.copyOf(bytes, i)))).isFalse();
        }
    }

    @Test
    void whoSealedOneOfTheLastBlocksMayNotSealAndIsProvenToHave() {
        ForkProbe probe = probe(FOUR, 0);
        SealedBlock block1 = block(ForkProbe.genesis(), 1, 1);
        SealedBlock block2 = block(block1.header(), 2, 1);
        SealedBlock again = block(block2.header(), 1, 1);
        assertThat(rules.violation(block2.header(), again.header(), again.hash()))
                .isPresent();
        probe.deliver(1, block1, block2, again);
        assertThat(probe.status().view()).isEqualTo(2);
        assertThat(probe.emitted(Effect.ReportEquivocation.class))
                .extracting(Effect.ReportEquivocation::validator, Effect.ReportEquivocation::kind)
                .containsExactly(org.assertj.core.groups.Tuple.tuple(1, "seal-out-of-turn"));
    }

    @Test
    void twoSealsAtOneHeightAreAProofOnceHoweverOftenTheyCome() {
        ForkProbe probe = probe(FOUR, 0);
        SealedBlock block1 = block(ForkProbe.genesis(), 1, 1);
        SealedBlock other = block(ForkProbe.genesis(), 1, 2);
        probe.deliver(2, block1);
        probe.deliver(3, other);
        probe.deliver(1, block1, other);
        assertThat(probe.emitted(Effect.ReportEquivocation.class))
                .extracting(Effect.ReportEquivocation::validator, Effect.ReportEquivocation::kind)
                .containsExactly(org.assertj.core.groups.Tuple.tuple(1, "two-seals"));
    }

    @Test
    void aSealByAnotherIsNothing() {
        ForkProbe probe = probe(FOUR, 0);
        BlockHeader header = block(ForkProbe.genesis(), 1, 1).header();
        probe.deliver(2, seal(rules, header, 2));
        assertThat(probe.status().view()).isZero();
        assertThat(probe.emitted(Effect.Check.class)).isEmpty();
    }

    @Test
    void anEmptyBlockIsAllowedOnlyWhileAnEarlierOneIsNotFinal() {
        SealedBlock first = block(ForkProbe.genesis(), 1, 0);
        assertThat(rules.violation(ForkProbe.genesis(), first.header(), first.hash()))
                .isPresent();
        BlockHeader at = block(ForkProbe.genesis(), 1, 1).header();
        for (int sealer : new int[] {2, 3}) {
            SealedBlock empty = block(at, sealer, 0);
            assertThat(rules.violation(at, empty.header(), empty.hash())).isEmpty();
            at = empty.header();
        }
        SealedBlock needless = block(at, 0, 0);
        assertThat(rules.violation(at, needless.header(), needless.hash())).isPresent();
        SealedBlock useful = block(at, 0, 1);
        assertThat(rules.violation(at, useful.header(), useful.hash())).isEmpty();
    }

    private ForkProbe ready(int self) {
        ForkProbe probe = probe(FOUR, self);
        assertThat(probe.status().role()).isEqualTo(Role.CONFIRMING);
        for (int other = 0; other < FOUR; other++) {
            if (other != self) {
                probe.announceHead(other, HeaderCodec.hash(ForkProbe.genesis()), 0, 0);
            }
        }
        probe.fire(SETTLE);
        assertThat(probe.status().role()).isEqualTo(Role.VALIDATOR);
        return probe;
    }

    @Test
    void whoseTurnItIsSealsSoonTheOthersLater() {
        long[] delays = new long[FOUR];
        for (int self = 0; self < FOUR; self++) {
            ForkProbe probe = ready(self);
            probe.handle(new EngineEvent.PendingTransactions(1));
            delays[self] = probe.timers.get(SEAL);
        }
        assertThat(delays).containsExactly(3_010, 10, 1_010, 2_010); // height 1 is authority 1's
    }

    @Test
    void aSealedBlockIsOnDiskBeforeItIsBroadcast() {
        ForkProbe probe = ready(1);
        probe.handle(new EngineEvent.PendingTransactions(1));
        probe.fire(SEAL);
        assertThat(probe.published()).hasSize(1);
        int persisted = -1;
        int told = -1;
        for (int i = 0; i < probe.effects.size(); i++) {
            persisted = probe.effects.get(i) instanceof Effect.Persist ? i : persisted;
            told = probe.effects.get(i) instanceof Effect.Broadcast ? i : told;
        }
        assertThat(persisted).isPositive().isLessThan(told);
    }

    @Test
    void whatCameWhileThereWasNothingToBuildIsSealed() {
        ForkProbe probe = ready(1);
        probe.handle(new EngineEvent.PendingTransactions(1));
        probe.buildsTransactions = 0;
        probe.meanwhile = new EngineEvent.PendingTransactions(1);
        probe.fire(SEAL);
        assertThat(probe.published()).isEmpty();
        probe.buildsTransactions = 1;
        probe.fire(SEAL);
        assertThat(probe.published()).hasSize(1);
    }

    private static void reportGenesis(ForkProbe probe, int... authorities) {
        for (int authority : authorities) {
            probe.announceHead(authority, HeaderCodec.hash(ForkProbe.genesis()), 0, 0);
        }
    }

    @Test
    void afterARestartAnAuthorityCatchesUpWithAMajorityBeforeItSeals() {
        ForkProbe probe = ready(2).start();
        SealedBlock missed = block(ForkProbe.genesis(), 1, 1);
        reportGenesis(probe, 0);
        probe.announceHead(1, missed.hash(), 1, 0);
        assertThat(probe.status().role()).isEqualTo(Role.CONFIRMING);
        probe.deliver(1, missed);
        assertThat(probe.status().role()).isEqualTo(Role.VALIDATOR);
    }

    @Test
    void responsesToAnEarlierStartDoNotCount() {
        ForkProbe probe = ready(1);
        probe.nonce = 7;
        reportGenesis(probe.start(), 0, 2, 3);
        probe.fire(SETTLE);
        assertThat(probe.status().role()).isEqualTo(Role.CONFIRMING);
    }

    @Test
    void belowItsWatermarkAnAuthorityExtendsNoOtherBranchUntilItHasItsOwnBlockAgain() {
        ForkProbe probe = ready(1);
        SealedBlock own = sealed(probe);
        probe.journal.clear();
        reportGenesis(probe.start(), 0, 2, 3);
        probe.handle(new EngineEvent.PendingTransactions(1));
        probe.deliver(2, block(ForkProbe.genesis(), 2, 1));
        probe.fire(SETTLE);
        assertThat(probe.status().role()).isEqualTo(Role.BELOW_WATERMARK);
        assertThat(probe.timers).doesNotContainKey(SEAL);
        probe.deliver(3, own);
        assertThat(probe.status().role()).isEqualTo(Role.VALIDATOR);
    }

    /** What the authority seals when it is given work. */
    private static SealedBlock sealed(ForkProbe probe) {
        probe.handle(new EngineEvent.PendingTransactions(1));
        probe.fire(SEAL);
        return probe.published().get(0);
    }

    @Test
    void theBodyOfASealedBlockIsAtTheReportedOffset() {
        ForkProbe probe = ready(1);
        SealedBlock own = sealed(probe);
        assertThat(probe.emitted(Effect.Broadcast.class))
                .filteredOn(broadcast -> broadcast.block().isPresent())
                .hasSize(2) // the proposal, and the sealed block
                .allSatisfy(broadcast -> {
                    Effect.BlockBodyRange place = broadcast.block().orElseThrow();
                    assertThat(place.block()).isEqualTo(own.block().hash());
                    assertThat(broadcast.message().slice(place.from(), place.length()))
                            .isEqualTo(own.block().body());
                });
    }

    @Test
    void aSealNeedsAcknowledgementsFromAMajorityAndIsNeverWithdrawn() {
        ForkProbe probe = ready(1);
        probe.acknowledges = false;
        probe.handle(new EngineEvent.PendingTransactions(1));
        probe.fire(SEAL);
        Hash block = probe.emitted(Effect.Broadcast.class).stream()
                .flatMap(broadcast -> broadcast.block().stream())
                .findFirst()
                .orElseThrow()
                .block();
        List.of(0, 0, 500).forEach(peer -> probe.handle(ForkProbe.acknowledgement(ForkProbe.node(peer), block)));
        probe.handle(ForkProbe.acknowledgement(ForkProbe.node(2), Hash.ZERO));
        assertThat(probe.published()).isEmpty();
        assertThat(probe.emitted(Effect.RaiseWatermark.class))
                .as("a proposal is no seal")
                .allMatch(raise -> raise.position().view() == 0);

        probe.handle(ForkProbe.acknowledgement(ForkProbe.node(2), block));
        probe.handle(new EngineEvent.BlockRejected(block));
        assertThat(probe.published()).extracting(SealedBlock::hash).containsExactly(block);
        assertThat(probe.timers).doesNotContainKey(SEAL);
    }

    @Test
    void noAuthoritySealsTwiceAtAHeightNotEvenAfterARestart() {
        ForkProbe probe = ready(1);
        SealedBlock own = sealed(probe);
        probe.checks = check -> null; // the node is slow to find it good again
        probe.start();
        reportGenesis(probe, 0, 3);
        assertThat(probe.status().role()).isEqualTo(Role.VALIDATOR);
        probe.handle(new EngineEvent.PendingTransactions(1));
        probe.fire(SETTLE);
        assertThat(probe.timers).doesNotContainKey(SEAL);
        probe.handle(new EngineEvent.PeerConnected(ForkProbe.node(2)));
        assertThat(probe.emitted(Effect.Send.class)).hasSize(2); // its head, and its block
        probe.handle(new EngineEvent.Checked(own.hash(), new CheckResult.Valid(ForkProbe.EPOCH_INFO)));
        assertThat(probe.status().view()).isEqualTo(1);
    }

    @Test
    void anAuthorityThatLostItsJournalDoesNotSealAtHeightsThatOthersKnow() {
        ForkProbe probe = probe(FOUR, 1);
        SealedBlock earlier = block(ForkProbe.genesis(), 1, 1);
        probe.deliver(2, earlier);
        probe.handle(new EngineEvent.PendingTransactions(1));
        probe.fire(SETTLE);
        assertThat(probe.status().role()).isEqualTo(Role.CONFIRMING); // no peer has been seen yet
        probe.announceHead(2, earlier.hash(), 1, 0);
        reportGenesis(probe, 3);
        assertThat(probe.status().role()).isEqualTo(Role.CONFIRMING); // it does not count itself
        reportGenesis(probe, 0);
        assertThat(probe.status().role()).isEqualTo(Role.VALIDATOR);
        assertThat(probe.published()).isEmpty();
    }

    /** Has authority 1 propose block 1 to a peer, which receives no seal. */
    private ForkProbe proposingTo(ForkProbe peer) {
        ForkProbe proposer = ready(1);
        proposer.acknowledges = false;
        proposer.handle(new EngineEvent.PendingTransactions(1));
        proposer.fire(SEAL);
        peer.receiveFrom(proposer);
        return proposer;
    }

    /** Restarts authority 1. It hears from authority 2, and from two that know nothing. */
    private static boolean sealsAfterRestart(ForkProbe probe, ForkProbe peer) {
        reportGenesis(probe.start(), 0, 3);
        probe.handle(new EngineEvent.PeerConnected(ForkProbe.node(2)));
        peer.receiveFrom(probe);
        probe.receiveFrom(peer);
        probe.fire(SETTLE);
        probe.handle(new EngineEvent.PendingTransactions(1));
        assertThat(probe.status().role()).isEqualTo(Role.VALIDATOR);
        return probe.timers.containsKey(SEAL);
    }

    @Test
    void aWipedOrRolledBackAuthoritySkipsTheHeightOfAProposalThatOnePeerKnows() {
        for (ForkProbe probe : List.of(probe(FOUR, 1), ready(1))) {
            ForkProbe peer = ready(2);
            proposingTo(peer);
            assertThat(sealsAfterRestart(probe, peer)).isFalse();
            probe.deliver(2, block(ForkProbe.genesis(), 2, 1));
            assertThat(sealed(probe).height()).isEqualTo(2);
        }
    }

    @Test
    void aWipedOrRolledBackAuthoritySkipsTheHeightOfASealThatIsOnNoPeersChain() {
        for (ForkProbe probe : List.of(probe(FOUR, 1), ready(1))) {
            ForkProbe peer = ready(2);
            peer.checks = check -> null;
            peer.deliver(1, block(ForkProbe.genesis(), 1, 1));
            assertThat(sealsAfterRestart(probe, peer)).isFalse();
        }
    }

    @Test
    void anAuthorityThatSkipsAHeightSealsThereOnceItsLossIsDeclared() {
        ForkProbe probe = probe(FOUR, 1);
        ForkProbe peer = ready(2);
        proposingTo(peer);
        assertThat(sealsAfterRestart(probe, peer)).isFalse();
        assertThat(probe.status().canDeclareLoss()).isTrue();
        probe.watermark = probe.watermark.afterDeclaredLoss();
        assertThat(sealsAfterRestart(probe, peer)).isTrue();
    }

    @Test
    void anAuthorityThatCrashedBeforeItSealedProposesAgain() {
        ForkProbe peer = ready(2);
        assertThat(sealsAfterRestart(proposingTo(peer), peer)).isTrue();
    }

    @Test
    void aForgedProposalDoesNotStopAnAuthority() {
        for (int proposer : new int[] {1, 2}) {
            ForkProbe peer = ready(2);
            peer.propose(1, seal(rules, block(ForkProbe.genesis(), proposer, 1).header(), 2));
            assertThat(sealsAfterRestart(ready(1), peer)).isTrue();
        }
    }

    @Test
    void aFalseHeightOnlyDelaysAnAuthorityWithAnEmptyJournal() {
        ForkProbe probe = new ForkProbe(new PoaEngine(), FOUR, 1, Parameters.DEFAULT);
        probe.watermark = SigningWatermark.UNUSED;
        reportGenesis(probe.start(), 0, 2);
        probe.announceHead(3, ForkProbe.CHAIN, 1_000_000, 0);
        for (int wait = 0; wait < 9; wait++) {
            assertThat(probe.status().role()).isEqualTo(Role.CONFIRMING);
            probe.fire(SETTLE);
        }
        assertThat(sealed(probe).height()).isEqualTo(1);
    }

    @Test
    void proposalsThatAreNeverSealedAreRateLimitedPerAuthority() {
        ForkProbe probe = ready(0);
        for (int transactions = 1; transactions <= 20; transactions++) {
            probe.propose(3, block(ForkProbe.genesis(), 3, transactions));
        }
        assertThat(probe.emitted(Effect.Check.class)).hasSize(4);
        probe.propose(1, block(ForkProbe.genesis(), 1, 1));
        assertThat(probe.emitted(Effect.Check.class)).hasSize(5);
        probe.fire(PROPOSAL_BACKOFF);
        assertThat(probe.emitted(Effect.Check.class)).hasSize(6);
    }

    /** Any peer may have authorities pass on what it likes, in nobody's name. */
    @Test
    void anUnattributedHeadDoesNotCountForAnAuthorityThatLostItsJournal() {
        ForkProbe probe = probe(FOUR, 1);
        for (int relay = 0; relay < FOUR; relay++) {
            probe.relayHead(relay, HeaderCodec.hash(ForkProbe.genesis()), 0);
        }
        probe.fire(SETTLE);
        assertThat(probe.status().role()).isEqualTo(Role.CONFIRMING);
        assertThat(probe.emitted(Effect.Send.class))
                .as("nobody to answer, nobody to ask")
                .isEmpty();
    }

    @Test
    void aWrongBodyThatWasPassedOnDoesNotCountAgainstWhoPassedItOn() {
        ForkProbe probe = probe(FOUR, 0);
        SealedBlock block1 = block(ForkProbe.genesis(), 1, 1);
        probe.checks = check -> new CheckResult.Invalid("another body");
        probe.relay(2, block1);
        assertThat(probe.emitted(Effect.Check.class)).hasSize(1);
        probe.relay(3, block1);
        assertThat(probe.emitted(Effect.Check.class))
                .as("what is passed on is tried once")
                .hasSize(1);
        probe.checks = check -> new CheckResult.Valid(ForkProbe.EPOCH_INFO);
        probe.deliver(2, block1);
        assertThat(probe.status().view()).isEqualTo(1);
    }

    @Test
    void theParentOfABlockThatWasPassedOnIsRequestedFromNobody() {
        ForkProbe probe = probe(FOUR, 0);
        SealedBlock block1 = block(ForkProbe.genesis(), 1, 1);
        SealedBlock block2 = block(block1.header(), 2, 1);
        probe.relay(3, block2);
        assertThat(probe.timers).doesNotContainKey(2);
        probe.relay(3, block1);
        assertThat(probe.status().view()).isEqualTo(2);
    }

    @Test
    void transactionsThatOnlyAnAuthorityOutOfTurnHoldsAreHandedOut() {
        ForkProbe probe = ready(1);
        probe.handle(new EngineEvent.PendingTransactions(1));
        probe.fire(SEAL); // now it may not seal the next two
        assertThat(probe.timers).doesNotContainKey(SEAL);
        for (int i = 0; i < 4; i++) {
            assertThat(probe.emitted(Effect.RebroadcastPending.class)).isEmpty();
            probe.fire(1); // announces its head again
        }
        assertThat(probe.emitted(Effect.RebroadcastPending.class)).hasSize(1);
    }

    @Test
    void missingParentsAreRequestedABoundedNumberOfTimes() {
        ForkProbe probe = probe(FOUR, 0);
        SealedBlock block1 = block(ForkProbe.genesis(), 1, 1);
        SealedBlock block2 = block(block1.header(), 2, 1);
        SealedBlock block3 = block(block2.header(), 3, 1);
        probe.deliver(3, block3);
        for (int i = 0; i < 40 && probe.timers.containsKey(3 - 1); i++) {
            probe.fireFetch();
        }
        assertThat(probe.requests()).isBetween(1L, 10L);
        probe.deliver(2, block2);
        probe.fireFetch();
        probe.deliver(1, block1);
        assertThat(probe.emitted(Effect.Finalize.class)).hasSize(1);
    }

    @Test
    void namesOfBlocksThatDoNotExistCostABoundedNumberOfRequests() {
        ForkProbe probe = probe(FOUR, 0);
        for (int i = 0; i < 1_000; i++) {
            probe.announceHead(3, org.tallystick.crypto.Sha256.hash(Bytes.utf8("lie " + i)), 1 + i % 9, 0);
        }
        for (int i = 0; i < 40 && probe.timers.containsKey(2); i++) {
            probe.fireFetch();
        }
        assertThat(probe.requests()).isLessThanOrEqualTo(64);
    }

    /** The order in which blocks arrive decides nothing. */
    @Test
    @Tag("slow")
    void allNodesChooseTheSameChainFromTheSameBlocks() {
        int size = 9;
        ValidatorSet many = ForkProbe.validators(size);
        PoaRules their = new PoaRules(ForkProbe.CHAIN, many);
        for (long seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            List<SealedBlock> blocks = new ArrayList<>();
            List<BlockHeader> parents = new ArrayList<>(List.of(ForkProbe.genesis()));
            for (int i = 0; i < 14; i++) {
                BlockHeader parent = parents.get(random.nextInt(parents.size()));
                PoaHeaderFields turn = PoaHeaderFields.forChildOf(parent, many).orElseThrow();
                int sealer = random.nextInt(size);
                if (turn.maySeal(sealer) && parent.height() < 4) {
                    SealedBlock made = block(their, many, parent, sealer, 1);
                    blocks.add(made);
                    parents.add(made.header());
                }
            }
            List<Hash> heads = new ArrayList<>();
            for (int order = 0; order < 3; order++) {
                Collections.shuffle(blocks, random);
                ForkProbe probe = probe(size, -1);
                List<Hash> checked = new ArrayList<>();
                blocks.forEach(made -> probe.deliver(1, made));
                probe.emitted(Effect.Check.class)
                        .forEach(check -> checked.add(check.block().hash()));
                heads.add(heaviest(their, blocks));
                assertThat(checked).as("seed %d", seed).contains(heads.get(0));
                assertThat(probe.status().view())
                        .isEqualTo(blocks.stream()
                                .mapToLong(SealedBlock::height)
                                .max()
                                .orElse(0));
            }
            assertThat(heads).containsOnly(heads.get(0));
        }
    }

    private static Hash heaviest(PoaRules rules, List<SealedBlock> blocks) {
        java.util.Map<Hash, java.math.BigInteger> totals = new java.util.TreeMap<>();
        List<SealedBlock> ascending = new ArrayList<>(blocks);
        ascending.sort(java.util.Comparator.comparingLong(SealedBlock::height));
        SealedBlock best = null;
        for (SealedBlock made : ascending) {
            java.math.BigInteger below = totals.getOrDefault(made.header().parent(), java.math.BigInteger.ZERO);
            totals.put(made.hash(), below.add(rules.weight(made.header())));
            int order = best == null ? 1 : totals.get(made.hash()).compareTo(totals.get(best.hash()));
            if (order > 0 || (order == 0 && made.hash().compareTo(best.hash()) < 0)) {
                best = made;
            }
        }
        return best == null ? Hash.ZERO : best.hash();
    }
}
