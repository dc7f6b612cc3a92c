package org.tallystick.consensus.bft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.model.Bytes;
import org.tallystick.spi.consensus.CheckResult;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.consensus.ProposedBlock;

/** Rules: Propose, Notarize, Nullify, Certificates. Four validators; view 1 is led by validator 1. */
class VotingRulesTest {
    private final Probe probe = Probe.running(4, 3);
    private final ProposedBlock genesis = probe.ledger.head();

    @Test
    void proposeAsLeaderWhenThereIsWork() {
        Probe leader = Probe.running(4, 1);
        leader.work(5);
        List<BftProposal> proposals = leader.items(BftProposal.class);
        assertThat(proposals).hasSize(1);
        assertThat(proposals.get(0).view()).isEqualTo(1);
        assertThat(proposals.get(0).parentView()).isZero();
        assertThat(MiniLedger.transactions(proposals.get(0).block())).containsExactly(5L);
        assertThat(leader.votes(VoteKind.NOTARIZE))
                .as("the proposal is its vote")
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true,0,1", "true,1,0", "false,0,0"})
    void notarizeWithoutExecutingOnlyAnEmptyChildOfAnUnreproducedBlock(
            boolean isOutvoted, int transactions, int votes) {
        probe.autoCheck = false;
        ProposedBlock parent = probe.notarized(1, 0, genesis, 5);
        probe.handle(new EngineEvent.Checked(
                parent.hash(), isOutvoted ? new CheckResult.Unreproduced("root") : new CheckResult.Invalid("body")));
        ProposedBlock child = probe.block(2, parent, new long[transactions]);
        probe.receive(2, probe.proposal(2, 1, child));
        assertThat(probe.votes(VoteKind.NOTARIZE))
                .as("the leader may be Byzantine")
                .isEmpty();
        probe.receive(0, probe.vote(0, Probe.notarize(2, child)));
        assertThat(probe.votes(VoteKind.NOTARIZE)).hasSize(votes);
    }

    @Test
    void proposeNothingWithoutWork() {
        Probe leader = Probe.running(4, 1);
        leader.handle(new EngineEvent.PendingTransactions(0));
        assertThat(leader.effects(Effect.Build.class)).isEmpty();
        leader.handle(new EngineEvent.PendingTransactions(1)); // counted, but there is nothing to order after all
        assertThat(leader.effects(Effect.Build.class)).hasSize(1);
        assertThat(leader.items(BftProposal.class)).isEmpty();
        leader.work(5);
        assertThat(leader.items(BftProposal.class)).hasSize(1);
    }

    @Test
    void proposeAFullerBlockUnderLoadAfterOneShortWait() {
        Probe leader = Probe.running(4, 1);
        leader.work(1, 2, 3);
        assertThat(leader.effects(Effect.Build.class)).isEmpty();
        leader.work(4);
        assertThat(leader.effects(Effect.Build.class)).isEmpty();
        leader.fire(Timers.GATHER);
        assertThat(leader.items(BftProposal.class)).hasSize(1);
        assertThat(MiniLedger.transactions(
                        leader.items(BftProposal.class).get(0).block()))
                .containsExactly(1L, 2L, 3L, 4L);
    }

    @Test
    void letTheFirstTransactionAfterAFullBlockWaitForOthers() {
        Probe single = new Probe(1, 0);
        single.start();
        single.work(1, 2, 3);
        single.fire(Timers.GATHER);
        assertThat(single.ledger.isFinal(3)).isTrue();
        single.work(4);
        assertThat(single.ledger.isFinal(4)).isFalse();
        single.fire(Timers.GATHER);
        assertThat(single.ledger.isFinal(4)).isTrue();
        single.work(5);
        assertThat(single.ledger.isFinal(5)).isTrue();
    }

    @Test
    void theBatchingDelayEndsWhenAllRecentClientsAreBack() {
        Probe single = new Probe(1, 0);
        single.start();
        single.work(1, 2, 3, 4);
        single.fire(Timers.GATHER);

        single.work(5, 6, 7);
        assertThat(single.ledger.isFinal(5)).isFalse();
        single.work(8);
        assertThat(single.ledger.isFinal(8)).isTrue();
    }

    @Test
    void theTransactionsOfOneLaneNeverWait() {
        Probe single = new Probe(1, 0);
        single.transactionsPerLane = 16;
        single.start();

        single.work(LongStream.rangeClosed(1, 16).toArray());
        assertThat(single.ledger.isFinal(16)).isTrue();
        single.work(17, 18, 19);
        assertThat(single.ledger.isFinal(19)).isTrue();
        single.work(20);
        assertThat(single.ledger.isFinal(20)).isTrue();
    }

    @Test
    void theBatchingDelayEndsWhenAllRecentLanesAreBackEvenWithFewerTransactions() {
        Probe single = new Probe(1, 0);
        single.transactionsPerLane = 4;
        single.start();
        single.work(LongStream.rangeClosed(1, 12).toArray());
        single.fire(Timers.GATHER);

        single.work(LongStream.rangeClosed(13, 20).toArray());
        assertThat(single.ledger.isFinal(13)).isFalse();
        single.work(21);
        assertThat(single.ledger.isFinal(21)).isTrue();
    }

    @Test
    void aLargeBatchIsProposedWithoutDelay() {
        Probe leader = Probe.running(4, 1);
        leader.work(LongStream.range(1, Timers.MAX_GATHERED).toArray());
        assertThat(leader.effects(Effect.Build.class)).isEmpty();
        leader.work(1_000);
        assertThat(leader.effects(Effect.Build.class)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"0, 10", "2, 10", "6, 24", "3000, 100"})
    void theBatchingDelayGrowsWithTheCostOfABlockUpToATenthOfTheViewTimeout(int costMillis, long delayMillis) {
        Probe leader = Probe.running(4, 1);
        leader.handle(new EngineEvent.PendingTransactions(3, costMillis, false));
        assertThat(leader.timers).containsEntry(Timers.GATHER, delayMillis);
    }

    @Test
    void proposeOnTheNotarizedBlockOfTheViewBefore() {
        Probe leader = Probe.running(4, 2);
        leader.work(5, 6);
        ProposedBlock block = leader.notarized(1, 0, leader.ledger.head(), 5);
        assertThat(leader.items(BftProposal.class)).singleElement().satisfies(proposal -> {
            assertThat(proposal.view()).isEqualTo(2);
            assertThat(proposal.parentView()).isEqualTo(1);
            assertThat(proposal.block().header().parent()).isEqualTo(block.hash());
        });
    }

    @Test
    void waitBrieflyWhileAllReadyTransactionsMayBeInThePreviousViewsBlock() {
        Probe leader = Probe.running(4, 2);
        leader.work(5);
        leader.effects.clear();
        leader.notarized(1, 0, leader.ledger.head(), 5);
        assertThat(leader.effects(Effect.Build.class)).isEmpty();
        leader.fire(Timers.GATHER); // that took long: there may be others after all
        assertThat(leader.effects(Effect.Build.class)).hasSize(1);
    }

    @Test
    void proposeOverNullifiedViews() {
        Probe leader = Probe.running(4, 3);
        ProposedBlock block = leader.notarized(1, 0, leader.ledger.head(), 5);
        leader.receive(0, leader.certificate(Subject.nullify(2), 0, 1, 2));
        leader.effects.clear();
        leader.work(6);
        assertThat(leader.items(BftProposal.class)).singleElement().satisfies(proposal -> {
            assertThat(proposal.view()).isEqualTo(3);
            assertThat(proposal.parentView()).isEqualTo(1);
            assertThat(proposal.block().header().parent()).isEqualTo(block.hash());
        });
    }

    @Test
    void proposeNothingWhileACertificateBetweenIsMissing() {
        Probe leader = Probe.running(4, 3);
        leader.receive(0, leader.certificate(Subject.nullify(2), 0, 1, 2)); // nothing is known of view 1
        leader.work(6);
        assertThat(leader.effects(Effect.Build.class)).isEmpty();
        leader.receive(0, leader.certificate(Subject.nullify(1), 0, 1, 2));
        assertThat(leader.items(BftProposal.class)).hasSize(1);
    }

    @Test
    void proposeNothingBuiltForAnEarlierView() {
        Probe leader = Probe.running(4, 1);
        leader.autoBuild = false;
        leader.work(5);
        Effect.Build build = leader.effects(Effect.Build.class).get(0);
        leader.receive(0, leader.certificate(Subject.nullify(1), 0, 2, 3));
        leader.handle(leader.respond(build));
        assertThat(leader.items(BftProposal.class)).isEmpty();
    }

    @Test
    void proposeNothingAfterOwnNullify() {
        Probe leader = Probe.running(4, 1);
        leader.autoBuild = false;
        leader.work(5);
        Effect.Build build = leader.effects(Effect.Build.class).get(0);
        leader.fire(Timers.VIEW);
        leader.handle(leader.respond(build));
        assertThat(leader.items(BftProposal.class)).isEmpty();
        assertThat(leader.votes(VoteKind.NULLIFY)).hasSize(1);
    }

    @Test
    void notarizeTheFirstValidProposalOnce() {
        ProposedBlock block = probe.block(1, genesis, 5);
        probe.receive(1, probe.proposal(1, 0, block));
        probe.receive(1, probe.proposal(1, 0, block));
        probe.receive(1, probe.proposal(1, 0, probe.block(1, genesis, 6)));
        assertThat(probe.votes(VoteKind.NOTARIZE))
                .singleElement()
                .satisfies(vote -> assertThat(vote.subject()).isEqualTo(Probe.notarize(1, block)));
    }

    @Test
    void notarizeOnlyAfterTheBlockWasFoundValid() {
        probe.autoCheck = false;
        ProposedBlock block = probe.block(1, genesis, 5);
        probe.receive(1, probe.proposal(1, 0, block));
        assertThat(probe.votes(VoteKind.NOTARIZE)).isEmpty();
        probe.handle(new EngineEvent.Checked(block.hash(), new CheckResult.Valid(probe.ledger.epochInfo())));
        assertThat(probe.votes(VoteKind.NOTARIZE)).hasSize(1);
    }

    @Test
    void notarizeNotAnInvalidBlock() {
        ProposedBlock good = probe.block(1, genesis, 5);
        ProposedBlock bad = new ProposedBlock(good.header(), good.hash(), Bytes.utf8("12345678"));
        probe.receive(1, probe.proposal(1, 0, bad));
        assertThat(probe.votes(VoteKind.NOTARIZE)).isEmpty();
        // The body was wrong under a right header; the right body still counts.
        probe.receive(1, probe.proposal(1, 0, good));
        assertThat(probe.votes(VoteKind.NOTARIZE)).hasSize(1);
    }

    @Test
    void notarizeNotBeforeTheProposalsSignatureIsGood() {
        probe.autoVerify = false;
        ProposedBlock block = probe.block(1, genesis, 5);
        probe.receive(1, probe.proposal(1, 0, block));
        assertThat(probe.effects(Effect.Check.class)).as("checked meanwhile").hasSize(1);
        assertThat(probe.votes(VoteKind.NOTARIZE)).isEmpty();
        probe.handle(probe.respond(probe.effects(Effect.Verify.class).get(0)));
        assertThat(probe.votes(VoteKind.NOTARIZE)).hasSize(1);
    }

    @Test
    void notarizeNotAProposalThatTheLeaderDidNotSign() {
        ProposedBlock block = probe.block(1, genesis, 5);
        Vote other = probe.vote(2, Probe.notarize(1, block));
        probe.receive(1, new BftProposal(1, 0, block, other.signature()));
        probe.receive(2, new BftProposal(1, 0, block, other.signature()));
        assertThat(probe.votes(VoteKind.NOTARIZE)).isEmpty();
    }

    @Test
    void notarizeNotABlockOfAnotherProposerOrEpoch() {
        ProposedBlock ofAnother = probe.block(2, genesis, 5);
        probe.receive(1, probe.proposal(1, 0, ofAnother));
        MiniLedger epochOne =
                new MiniLedger(Probe.CHAIN, 1, probe.validators.get(1).key());
        ProposedBlock late = epochOne.forge(genesis, probe.now, List.of(5L));
        probe.receive(1, probe.proposal(1, 0, late));
        assertThat(probe.votes(VoteKind.NOTARIZE)).isEmpty();
        assertThat(probe.effects(Effect.Check.class)).isEmpty();
    }

    @Test
    void notarizeNotAfterOwnNullify() {
        probe.work(9);
        probe.fire(Timers.VIEW);
        probe.receive(1, probe.proposal(1, 0, probe.block(1, genesis, 5)));
        assertThat(probe.votes(VoteKind.NOTARIZE)).isEmpty();
    }

    @Test
    void notarizeOnlyWithANullificationOfEveryViewBetween() {
        probe.receive(0, probe.certificate(Subject.nullify(2), 0, 1, 2));
        ProposedBlock block = probe.block(3, genesis, 5);
        Probe voter = Probe.running(4, 0);
        voter.receive(1, voter.certificate(Subject.nullify(2), 1, 2, 3));
        voter.receive(3, voter.proposal(3, 0, block));
        assertThat(voter.votes(VoteKind.NOTARIZE)).isEmpty();
        voter.receive(1, voter.certificate(Subject.nullify(1), 1, 2, 3));
        assertThat(voter.votes(VoteKind.NOTARIZE)).hasSize(1);
    }

    @Test
    void notarizeAnUntimelyBlockOnceItsTimeHasCome() {
        probe.now += 20_000;
        ProposedBlock block = probe.block(1, genesis, 5);
        probe.now -= 20_000;
        probe.receive(1, probe.proposal(1, 0, block));
        assertThat(probe.votes(VoteKind.NOTARIZE)).isEmpty();
        assertThat(probe.timers).containsKey(Timers.RECHECK);
        probe.now += 20_000;
        probe.fire(Timers.RECHECK);
        assertThat(probe.votes(VoteKind.NOTARIZE)).hasSize(1);
    }

    @Test
    void certifiedWaivesTheTime() {
        probe.now += 20_000;
        ProposedBlock block = probe.block(1, genesis, 5);
        probe.now -= 20_000;
        probe.receive(1, probe.proposal(1, 0, block));
        probe.receive(2, probe.certificate(Probe.notarize(1, block), 0, 1, 2));
        assertThat(probe.effects(Effect.Check.class))
                .hasSize(2)
                .last()
                .satisfies(check -> assertThat(check.certified()).isTrue());
        probe.finalizedBy(1, block, 0, 1);
        assertThat(probe.ledger.head().hash()).isEqualTo(block.hash());
    }

    @Test
    void nullifyWhenTheTimerFires() {
        probe.work(9);
        assertThat(probe.timers.get(Timers.VIEW)).isEqualTo(1_000);
        probe.fire(Timers.VIEW);
        assertThat(probe.votes(VoteKind.NULLIFY))
                .singleElement()
                .satisfies(vote -> assertThat(vote.view()).isOne());
        assertThat(probe.effects(Effect.RebroadcastPending.class)).hasSize(1);
        assertThat(probe.timers).doesNotContainKey(Timers.VIEW);
    }

    @Test
    void nullifyAfterOwnNotarizeIsAllowed() {
        probe.receive(1, probe.proposal(1, 0, probe.block(1, genesis, 5)));
        probe.fire(Timers.VIEW);
        assertThat(probe.votes(VoteKind.NOTARIZE)).hasSize(1);
        assertThat(probe.votes(VoteKind.NULLIFY)).hasSize(1);
    }

    @Test
    void aNotarizationIsAnnouncedByAFinalizeVoteAndSentOnRequest() {
        ProposedBlock block = probe.notarized(1, 0, genesis, 5);
        assertThat(probe.items(Certificate.class)).isEmpty();
        assertThat(probe.votes(VoteKind.FINALIZE)).hasSize(1);
        assertThat(probe.status().view()).isEqualTo(2);

        probe.receive(0, new Item.CertificateRequest(1, 1));
        assertThat(probe.items(Certificate.class)).singleElement().satisfies(certificate -> {
            assertThat(certificate.subject()).isEqualTo(Probe.notarize(1, block));
            assertThat(certificate.votes()).hasSize(3);
        });
    }

    @Test
    void aValidatorThatCannotVoteFinalizeBroadcastsTheNotarization() {
        probe.work(5);
        probe.fire(Timers.VIEW);
        ProposedBlock block = probe.notarized(1, 0, genesis, 5);
        assertThat(probe.votes(VoteKind.FINALIZE)).isEmpty();
        assertThat(probe.items(Certificate.class))
                .extracting(Certificate::subject)
                .containsExactly(Probe.notarize(1, block));
    }

    @Test
    void theNotarizationOfAParentInANullifiedViewIsRequestedFromTheLeader() {
        ProposedBlock parent = probe.block(1, genesis, 5);
        probe.receive(0, probe.certificate(Subject.nullify(1), 0, 1, 2));
        probe.receive(2, probe.proposal(2, 1, probe.block(2, parent, 6)));

        probe.fire(Timers.FETCH);

        assertThat(probe.sent())
                .contains(
                        new Probe.Sent(probe.node(2), new Envelope(false, List.of(new Item.CertificateRequest(1, 1)))));
    }

    @Test
    void aMissingNotarizationIsRequestedOnceFromEachValidatorThatAnnouncedIt() {
        ProposedBlock block = probe.block(1, genesis, 5);
        probe.receive(0, probe.vote(0, Subject.finalize(1_000, 900, block.hash()))); // far beyond the vote window
        probe.receive(2, probe.vote(2, Probe.finalize(1, block)));
        assertThat(probe.sent()).isEmpty();

        probe.fire(Timers.NOTARIZATION);

        assertThat(probe.sent())
                .containsExactly(
                        new Probe.Sent(
                                probe.node(0), new Envelope(false, List.of(new Item.CertificateRequest(1_000, 1_000)))),
                        new Probe.Sent(probe.node(2), new Envelope(false, List.of(new Item.CertificateRequest(1, 1)))));
        assertThat(probe.timers).doesNotContainKey(Timers.NOTARIZATION);
    }

    @Test
    void aNotarizationIsNotRequestedIfItsVotesArriveOrAnotherNodeClaimsIt() {
        ProposedBlock block = probe.block(1, genesis, 5);
        probe.receive(0, probe.vote(1, Probe.finalize(1, block)));
        assertThat(probe.timers).doesNotContainKey(Timers.NOTARIZATION);

        probe.receive(2, probe.vote(2, Probe.finalize(1, block)));
        assertThat(probe.timers).containsKey(Timers.NOTARIZATION);
        probe.notarized(1, 0, genesis, 5);
        assertThat(probe.timers).doesNotContainKey(Timers.NOTARIZATION);
    }

    @Test
    void aNullificationIsPassedOnAndLeadsToTheNextView() {
        for (int i = 0; i < 3; i++) {
            probe.receive(i, probe.vote(i, Subject.nullify(1)));
        }
        assertThat(probe.items(Certificate.class))
                .singleElement()
                .satisfies(certificate -> assertThat(certificate.kind()).isEqualTo(VoteKind.NULLIFY));
        assertThat(probe.status().view()).isEqualTo(2);
        assertThat(probe.effects(Effect.SetNextLeaders.class))
                .last()
                .satisfies(route -> assertThat(route.leaders()).containsExactly(probe.node(2), probe.node(3)));
    }

    @Test
    void aNotarizedBlockThatThisValidatorCannotReproduceIsVotedFinal() {
        probe.autoCheck = false;
        ProposedBlock block = probe.block(1, genesis, 5);
        probe.receive(1, probe.proposal(1, 0, block));
        probe.handle(new EngineEvent.Checked(block.hash(), new CheckResult.Invalid("another state root")));
        probe.receive(0, probe.certificate(Probe.notarize(1, block), 0, 1, 2));
        assertThat(probe.votes(VoteKind.NOTARIZE)).isEmpty();
        assertThat(probe.votes(VoteKind.FINALIZE)).hasSize(1);
    }

    @Test
    void aNotarizationSeenAfterLeavingItsViewIsVotedFinal() {
        ProposedBlock block = probe.block(1, genesis, 5);
        probe.receive(0, probe.certificate(Subject.nullify(1), 0, 1, 2));
        probe.receive(0, probe.certificate(Subject.nullify(2), 0, 1, 2));
        probe.receive(0, probe.certificate(Probe.notarize(1, block), 0, 1, 2));
        assertThat(probe.votes(VoteKind.FINALIZE))
                .singleElement()
                .satisfies(vote -> assertThat(vote.view()).isOne());
    }

    @Test
    void aViewThatWasNullifiedHereIsNeverVotedFinal() {
        probe.work(9);
        probe.fire(Timers.VIEW);
        probe.notarized(1, 0, genesis, 5);
        assertThat(probe.status().view()).isEqualTo(2);
        assertThat(probe.votes(VoteKind.FINALIZE)).isEmpty();
    }

    @Test
    void aHigherCertifiedViewIsJoinedImmediately() {
        probe.receive(0, probe.certificate(Subject.nullify(700), 0, 1, 2));
        assertThat(probe.status().view()).isEqualTo(701);
    }

    @Test
    void aCertificateWithoutAQuorumOrWithAFalseSignatureMovesNothing() {
        probe.receive(0, probe.certificate(Subject.nullify(7), 0, 1));
        Certificate good = probe.certificate(Subject.nullify(7), 0, 1);
        Vote forged = new Vote(Subject.nullify(7), 2, good.votes().get(0).signature());
        probe.receive(
                0,
                new Certificate(
                        Subject.nullify(7),
                        List.of(good.votes().get(0), good.votes().get(1), forged)));
        assertThat(probe.status().view()).isOne();
    }

    @Test
    void aProposalCountsThoughItsSignatureIsBeingCheckedInACertificate() {
        probe.autoVerify = false;
        ProposedBlock block = probe.block(1, genesis, 5);
        probe.receive(0, probe.vote(1, Probe.notarize(1, block)));
        probe.receive(1, probe.proposal(1, 0, block));
        assertThat(probe.effects(Effect.Verify.class)).hasSize(1);
        probe.handle(probe.respond(probe.effects(Effect.Verify.class).get(0)));
        assertThat(probe.votes(VoteKind.NOTARIZE)).hasSize(1);
    }

    @Test
    void aProposalWithAFalseSignatureOverASubjectThatItsLeaderSignedIsRepaired() {
        ProposedBlock block = probe.block(1, genesis, 5);
        Vote leaders = probe.vote(1, Probe.notarize(1, block));
        probe.receive(1, leaders);
        Bytes other = probe.vote(2, Probe.notarize(1, block)).signature();
        probe.receive(2, new BftProposal(1, 0, block, other));
        assertThat(probe.votes(VoteKind.NOTARIZE)).hasSize(1);
        probe.effects.clear();
        probe.fire(Timers.RESEND);
        assertThat(probe.items()).contains(leaders);
    }

    private static ProposedBlock spoilt(ProposedBlock block, int number) {
        return new ProposedBlock(block.header(), block.hash(), Bytes.utf8("1234567" + number));
    }

    @Test
    void journalTheBodyThatWasFoundGoodAlsoWhenAnotherCameFirst() {
        ProposedBlock block = probe.block(1, genesis, 5);
        probe.receive(1, probe.proposal(1, 0, spoilt(block, 1)));
        assertThat(probe.votes(VoteKind.NOTARIZE)).isEmpty();
        probe.receive(1, probe.proposal(1, 0, block));
        assertThat(probe.votes(VoteKind.NOTARIZE)).hasSize(1);
        probe.restart();
        probe.receive(0, probe.certificate(Probe.finalize(1, block), 0, 1, 2));
        assertThat(probe.ledger.head().hash()).isEqualTo(block.hash());
    }

    @Test
    void takeTheLeadersOwnCopyWhateverOthersSent() {
        ProposedBlock block = probe.block(1, genesis, 5);
        for (int i = 0; i < 9; i++) {
            probe.relay(0, probe.proposal(1, 0, spoilt(block, i)));
        }
        probe.receive(1, probe.proposal(1, 0, block));
        assertThat(probe.votes(VoteKind.NOTARIZE)).hasSize(1);
    }

    @Test
    void takeTheLeadersOwnCopyWhileAnotherIsLookedAt() {
        probe.autoCheck = false;
        ProposedBlock block = probe.block(1, genesis, 5);
        probe.relay(0, probe.proposal(1, 0, spoilt(block, 1)));
        probe.receive(1, probe.proposal(1, 0, block));
        probe.handle(new EngineEvent.Checked(block.hash(), new CheckResult.Invalid("another body")));
        probe.handle(new EngineEvent.Checked(block.hash(), new CheckResult.Valid(probe.ledger.epochInfo())));
        assertThat(probe.effects(Effect.Check.class))
                .extracting(check -> check.block().body())
                .containsExactly(Bytes.utf8("12345671"), block.body());
        assertThat(probe.votes(VoteKind.NOTARIZE)).hasSize(1);
    }

    @Test
    void countAVoteThatAFalseCertificateWasToHide() {
        ProposedBlock block = probe.block(1, genesis, 5);
        Subject subject = Probe.notarize(1, block);
        Certificate good = probe.certificate(subject, 0, 1, 2);
        Vote forged = new Vote(subject, 1, good.votes().get(0).signature());
        probe.autoVerify = false;
        probe.receive(
                0,
                new Certificate(
                        subject,
                        List.of(good.votes().get(0), forged, good.votes().get(2))));
        Effect.Verify joint = probe.effects(Effect.Verify.class).get(0);
        probe.receive(2, good.votes().get(2)); // under way already
        probe.autoVerify = true;
        probe.handle(probe.respond(joint));
        probe.receive(0, good.votes().get(0));
        probe.receive(1, good.votes().get(1));
        assertThat(probe.status().view()).isEqualTo(2);
    }
}
