package org.tallystick.internal.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.internal.common.codec.BlockCodec;
import org.tallystick.internal.node.chain.StoredBlock;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.node.SoloLedger;

class ChainSynchronizerTest extends SynchronizerTestBase {
    @Test
    void peerThatWasSlowOnceIsAskedAgainThoughItSaysNothingNew() {
        connect(FIRST, 5);
        run(Duration.ofSeconds(20));
        assertThat(sentRequests).hasSizeGreaterThan(2);
        assertThat(sentRequests).hasSizeLessThan(10);
    }

    @Test
    void requestsShrinkWhenResponsesAreLate() {
        connect(FIRST, 5_000);
        run(Duration.ofSeconds(20));
        assertThat(sentRequests.get(1).request().maxBlocks())
                .isLessThan(sentRequests.get(0).request().maxBlocks());
    }

    private void respondEmptyToAll() {
        for (int i = 0; i < sentRequests.size() && i < 20; i++) {
            respond(sentRequests.get(i));
            run(Duration.ofSeconds(1));
        }
    }

    @Test
    void blockThatNoPeerKeepsAnyMoreIsNamedAndNotRequestedAgain() {
        NodeId validator = new SoloLedger().genesis().validators().get(0).node();
        connect(validator, 5_000);
        connect(SECOND, 6_000);
        run(Duration.ofSeconds(1));
        respondEmptyToAll();
        assertThat(sentRequests).hasSizeLessThan(8);
        assertThat(syncer.blocksRemoved()).isTrue();
        assertThat(syncer.target()).isEqualTo(5_000);
        int before = sentRequests.size();
        syncer.status(SECOND, SyncCodec.status(6_001, Hash.ZERO, new BitSet()), (by, at, block) -> {});
        run(Duration.ofSeconds(60));
        assertThat(sentRequests).hasSize(before);
        connect(peer(3), 5_000);
        run(Duration.ofSeconds(1));
        assertThat(sentRequests).hasSizeGreaterThan(before);
        assertThat(sentRequests.get(before).request().from()).isEqualTo(1);
        assertThat(syncer.blocksRemoved()).isFalse();
        assertThat(penalized).isEmpty();
    }

    @Test
    void aFalseHeightNeitherPausesBlockSyncNorShowsInTheHealth() {
        open(SyncLimits.DEFAULT);
        importsImmediately = false;
        connect(SECOND, 5_000);
        run(Duration.ofSeconds(1));
        connect(FIRST, 20);
        run(Duration.ofSeconds(1));

        assertThat(askedForSnapshot).containsOnly(SECOND);
        respond(
                sentRequests.stream()
                        .filter(sent -> sent.peer().equals(FIRST))
                        .findFirst()
                        .orElseThrow(),
                chainOf(1, 20));
        for (int second = 0; second < 60; second++) {
            run(Duration.ofSeconds(1));
            assertThat(syncer.snapshot()).isEmpty();
            assertThat(syncer.snapshotProblem()).isEmpty();
        }
        assertThat(imported)
                .singleElement()
                .satisfies(blocks -> assertThat(blocks).hasSize(20));
    }

    @Test
    void aNodeWhoseOnlyPeerHasPrunedItsNextBlockSeeksASnapshot() {
        open(SyncLimits.DEFAULT);
        connect(peer(9), 500);
        run(Duration.ofSeconds(1));
        respond();
        run(Duration.ofSeconds(10));
        assertThat(askedForSnapshot)
                .as("another peer may still deliver the blocks")
                .isEmpty();

        run(Duration.ofSeconds(15));
        assertThat(askedForSnapshot).containsOnly(peer(9));
    }

    @Test
    void peersThatAreNoValidatorsCannotPersuadeANodeThatItsBlocksAreGone() {
        connect(FIRST, 5_000);
        connect(SECOND, 5_000);
        run(Duration.ofSeconds(1));
        respondEmptyToAll();
        assertThat(syncer.blocksRemoved()).isFalse();
        assertThat(syncer.target()).isZero();
        assertThat(sentRequests).hasSizeLessThan(8);
    }

    @Test
    void heightThatOnlyLiarsMayClaimIsNotSaidToBeCaughtUpTo() {
        connect(FIRST, 1L << 50);
        run(Duration.ofSeconds(1));
        assertThat(sentRequests).as("it may be true").isNotEmpty();
        assertThat(syncer.target()).isZero();
        connect(new SoloLedger().genesis().validators().get(0).node(), 5_000);
        run(Duration.ofSeconds(1));
        assertThat(syncer.target()).isEqualTo(5_000);
    }

    @Test
    void oneByzantineValidatorOfFourIsNotTrusted() {
        List<Validator> members = new ArrayList<>();
        PeerHeights claims = new PeerHeights();
        for (int i = 0; i < 4; i++) {
            members.add(new Validator("v" + i, MockSigner.numbered(100 + i).publicKey(), peer(i)));
        }
        ValidatorSet validators = new ValidatorSet(0, members);
        claims.connected(peer(0));
        claims.reportHeight(peer(0), 1L << 50);
        assertThat(claims.credible(validators)).isZero();
        claims.connected(peer(1));
        claims.reportHeight(peer(1), 70);
        assertThat(claims.credible(validators)).isEqualTo(70);
        claims.connected(peer(2));
        claims.reportHeight(peer(2), 80);
        assertThat(claims.credible(validators)).isEqualTo(80);
    }

    @Test
    void claimsOfHeightAndOfPresenceCountByPower() {
        List<Validator> members = new ArrayList<>();
        PeerHeights claims = new PeerHeights();
        ValidatorLiveness presence = new ValidatorLiveness();
        for (int i = 0; i < 6; i++) {
            members.add(new Validator("v" + i, MockSigner.numbered(100 + i).publicKey(), peer(i)));
        }
        ValidatorSet validators = new ValidatorSet(0, members, List.of(1L, 1L, 1L, 10L, 1L, 1L));
        // three low-power Byzantine validators, which also claim to be in contact with validator 4
        for (int i = 0; i < 4; i++) {
            claims.connected(peer(i));
            claims.reportHeight(peer(i), i < 3 ? 1L << 50 : 70);
            presence.connected(peer(i));
            BitSet heard = BitSet.valueOf(new long[] {i < 3 ? 0b11111 : 0b1111});
            presence.reported(peer(i), new SyncCodec.StatusMessage(0, Hash.ZERO, heard, false));
        }
        assertThat(claims.credible(validators)).isEqualTo(70);
        assertThat(presence.present(validators, peer(5), true).stream()).containsExactly(0, 1, 2, 3, 5);
    }

    @Test
    void peerThatHasNotTheNextBlockYetIsNotTakenForOneThatHasRemovedIt() {
        connect(FIRST, 5);
        run(Duration.ofSeconds(1));
        respond();
        run(Duration.ofSeconds(1));
        assertThat(syncer.blocksRemoved()).isFalse();
        syncer.status(FIRST, SyncCodec.status(6, Hash.ZERO, new BitSet()), (by, at, block) -> {});
        run(Duration.ofSeconds(1));
        assertThat(sentRequests).hasSize(2);
    }

    @Test
    void peerThatClaimsMuchAndKeepsClaimingDoesNotKeepTheNodeFromOthers() {
        connect(FIRST, Long.MAX_VALUE);
        connect(SECOND, 5);
        for (int i = 0; i < 20; i++) {
            run(Duration.ofSeconds(1));
            syncer.status(FIRST, SyncCodec.status(Long.MAX_VALUE - i, Hash.ZERO, new BitSet()), (by, at, block) -> {});
        }
        assertThat(sentRequests).extracting(SentRequest::peer).contains(SECOND);
    }

    /** Advances time while the peers from the second up to a given one keep claiming new heights and never respond. */
    private void claimFalseHeightsFor(Duration time, int lastAttacker) {
        for (long step = 0; step < time.toMillis() / 100; step++) {
            for (int attacker = 2; attacker <= lastAttacker; attacker++) {
                connect(peer(attacker), 1_000_000 + step % 2);
            }
            run(Duration.ofMillis(100));
        }
    }

    @Test
    void liarsThatTakeAllRequestsDelayTheNextBlockByASecond() {
        connect(FIRST, 0);
        claimFalseHeightsFor(Duration.ofSeconds(5), 20);

        connect(FIRST, 5);
        claimFalseHeightsFor(Duration.ofMillis(1_300), 20);

        assertThat(sentRequests)
                .filteredOn(question -> question.peer().equals(FIRST))
                .extracting(question -> question.request().from())
                .containsExactly(1L);
    }

    @Test
    void aPeerThatHasBeenLateGoesBehindOneThatConnectedAfterIt() {
        connect(SECOND, 0);
        connect(FIRST, 0);
        claimFalseHeightsFor(Duration.ofMillis(1_500), 2);
        respond();
        run(Duration.ofMillis(1));
        sentRequests.clear();

        connect(SECOND, 5);
        connect(FIRST, 5);
        run(Duration.ofMillis(300));

        assertThat(sentRequests).extracting(SentRequest::peer).containsExactly(FIRST);
    }

    @Test
    void omittedBlocksAreRequestedFromAnotherPeer() {
        importsImmediately = false;
        connect(SECOND, 200);
        connect(FIRST, 200);
        run(Duration.ofMillis(300));

        respond(chainOf(1, 1));
        run(Duration.ofMillis(1));

        assertThat(sentRequests).extracting(SentRequest::peer).containsExactly(SECOND, FIRST);
        assertThat(sentRequests.get(1).request().from()).isEqualTo(2);
    }

    @Test
    void validButUnrequestedBlocksDoNotCountAsAResponse() {
        connect(FIRST, 5_000);
        run(Duration.ofSeconds(1));
        respond(blockAt(400, true));
        run(Duration.ofSeconds(1));
        assertThat(sentRequests).hasSize(1);
        assertThat(penalized).containsExactly(FIRST);
        assertThat(imported).isEmpty();
    }

    @Test
    void peerThatHasNoCertificateWithinReachIsAskedToContinue() {
        connect(FIRST, 5_000);
        run(Duration.ofSeconds(1));
        respond(blockAt(1, false));
        run(Duration.ofSeconds(1));
        assertThat(penalized).isEmpty();
        assertThat(sentRequests).extracting(sent -> sent.request().from()).containsExactly(1L, 2L);
    }

    @Test
    void blocksThatWereRequestedAreImported() {
        connect(FIRST, 1);
        run(Duration.ofSeconds(1));
        respond(blockAt(1, true));
        run(Duration.ofMillis(100));
        assertThat(imported).hasSize(1);
        assertThat(penalized).isEmpty();
    }

    @Test
    void severalPeersAreAskedForRangesThatDoNotOverlap() {
        for (int i = 1; i <= 6; i++) {
            connect(peer(i), 10_000);
        }
        run(Duration.ofSeconds(1));
        assertThat(sentRequests).hasSize(DownloadScheduler.MAX_REQUESTS);
        assertThat(sentRequests).extracting(SentRequest::peer).doesNotHaveDuplicates();
        assertThat(sentRequests)
                .extracting(question -> question.request().from())
                .containsExactly(1L, 257L, 513L, 769L);
    }

    @Test
    void whatComesOutOfOrderWaitsForItsTurn() {
        connect(FIRST, 512);
        connect(SECOND, 512);
        run(Duration.ofSeconds(1));
        assertThat(sentRequests).hasSize(2);
        respond(sentRequests.get(1), chainOf(257, 512));
        run(Duration.ofMillis(100));
        assertThat(imported).isEmpty();
        respond(sentRequests.get(0), chainOf(1, 256));
        run(Duration.ofMillis(100));
        assertThat(imported).extracting(part -> part.get(0).header().height()).containsExactly(1L, 257L);
    }

    @Test
    void peerThatHangsIsPassedOverWithinTenSecondsAndItsRangeAskedOfAnother() {
        connect(FIRST, 512);
        connect(SECOND, 512);
        run(Duration.ofSeconds(1));
        SentRequest first = sentRequests.get(0);
        respond(sentRequests.get(1), chainOf(sentRequests.get(1).request().from(), 512));
        run(Duration.ofSeconds(9));
        assertThat(sentRequests)
                .anyMatch(question -> !question.peer().equals(first.peer())
                        && question.request().from() == first.request().from());
    }

    @Test
    void aForgedCertificateIsDetectedBeforeImport() {
        connect(FIRST, 512);
        connect(SECOND, 512);
        run(Duration.ofSeconds(1));
        StoredBlock[] blocks = chainOf(257, 512);
        StoredBlock last = blocks[blocks.length - 1];
        blocks[blocks.length - 1] = new StoredBlock(last.header(), last.body(), Bytes.utf8("trust me"));
        respond(sentRequests.get(1), blocks);
        run(Duration.ofMillis(100));
        assertThat(penalized).containsExactly(sentRequests.get(1).peer());
    }

    @Test
    void aForgedRecoveryIsDetectedOffTheLedgerThreadAndPenalized() {
        connect(FIRST, 0);
        BlockHeader plain = header(1, chain.head().hash(), Bytes.utf8("recovery"));
        StoredBlock forged = new StoredBlock(
                HeaderCodec.encode(plain), BlockCodec.encodeBody(List.of()), Bytes.utf8("we govern, trust us"));
        syncer.gossip(FIRST, SyncCodec.blocks(0, List.of(forged)));
        run(Duration.ofMillis(100));
        assertThat(imported).isEmpty();
        assertThat(penalized).containsExactly(FIRST);
    }

    @Test
    void aHeightIsKnownToBeFinalAsSoonAsItsCertificateIsThoughTheBlocksBelowAreNot() {
        connect(FIRST, 0);
        assertThat(known.get()).isZero();
        StoredBlock[] blocks = chainOf(5, 9);
        syncer.gossip(FIRST, SyncCodec.blocks(0, List.of(blocks)));
        run(Duration.ofMillis(100));
        assertThat(chain.head().height()).isZero();
        assertThat(known.get()).isEqualTo(9);
    }

    @Test
    void noMoreIsHeldThanTheWindowAllows() {
        connect(FIRST, 1_000_000);
        connect(SECOND, 1_000_000);
        int seen = 0;
        for (int i = 0; i < 40; i++) {
            run(Duration.ofSeconds(1));
            for (; seen < sentRequests.size(); seen++) {
                SentRequest question = sentRequests.get(seen);
                long to = question.request().from() + question.request().maxBlocks() - 1;
                if (question.request().from() > 1) {
                    respond(question, chainOf(question.request().from(), to));
                }
            }
        }
        assertThat(sentRequests).allMatch(question -> question.request().from() <= DownloadScheduler.WINDOW);
        assertThat(imported).isEmpty();
    }

    /** Four ranges of one part each, of which the first two are handed over. */
    private void fetchFourRanges() {
        importsImmediately = false;
        connect(FIRST, 1_024);
        connect(SECOND, 1_024);
        for (int i = 0; i < 4; i++) {
            run(Duration.ofSeconds(1));
            SentRequest question = sentRequests.get(i);
            respond(
                    question,
                    chainOf(question.request().from(), question.request().from() + 255));
        }
        run(Duration.ofSeconds(1));
    }

    @Test
    void onePartIsHandedOverWhileTheOneBeforeItIsInFlightAndNoThird() {
        fetchFourRanges();
        assertThat(imported).hasSize(2);
        assertThat(imported.get(1).get(0).header().height()).isEqualTo(257);
        assertThat(imported.get(1).get(0).header().parent())
                .isEqualTo(imported.get(0).get(255).hash());
    }

    @Test
    void whatIsBeingImportedIsNotFetchedAgain() {
        fetchFourRanges();
        assertThat(sentRequests)
                .extracting(question -> question.request().from())
                .containsExactly(1L, 257L, 513L, 769L);
    }

    @Test
    void afterAPartThatCameToNothingAllBehindItIsFetchedAgainOnceNothingIsInFlight() {
        fetchFourRanges();
        int before = sentRequests.size();
        inFlight.get(0).accept(new BlockImporter.Result.Invalid("it lacks something"));
        run(Duration.ofSeconds(1));
        assertThat(imported).as("before the second has ended").hasSize(2);
        inFlight.get(1).accept(new BlockImporter.Result.Done());
        run(Duration.ofSeconds(1));
        assertThat(sentRequests).hasSizeGreaterThan(before);
        assertThat(sentRequests.get(before).request().from()).isEqualTo(1);
        SentRequest again = sentRequests.get(before);
        respond(again, chainOf(1, again.request().maxBlocks()));
        run(Duration.ofSeconds(1));
        assertThat(imported.get(2).get(0).header().height()).isEqualTo(1);
    }

    @Test
    void liarsThatTakeAllRequestsDoNotDelayBlocksThatAreAnnounced() {
        importsImmediately = false;
        connect(FIRST, 0);
        claimFalseHeightsFor(Duration.ofMillis(500), 20);

        syncer.gossip(FIRST, SyncCodec.blocks(0, List.of(chainOf(1, 1))));
        syncer.gossip(FIRST, SyncCodec.blocks(0, List.of(chainOf(2, 2))));
        run(Duration.ofMillis(1));

        assertThat(imported).extracting(part -> part.get(0).header().height()).containsExactly(1L, 2L);
    }

    @Test
    void onASmallHeapOversizedGossipIsDroppedUnread() {
        syncer.limitToHeap(200 << 20, 3 << 20);
        connect(FIRST, 0);

        syncer.gossip(FIRST, new byte[4 << 20]);
        syncer.gossip(FIRST, SyncCodec.blocks(0, List.of(chainOf(1, 1))));
        run(Duration.ofMillis(100));

        assertThat(imported).hasSize(1);
        assertThat(penalized).isEmpty();
    }

    @Test
    void peersThatFillTheQueueKeepOutNoAnnouncedBlock() {
        for (int flooder = 10; flooder < 13; flooder++) {
            for (int bytes = 1 << 20; bytes > 0; bytes /= 2) {
                byte[] noise = new byte[bytes];
                for (int i = 0; i < 40; i++) {
                    syncer.gossip(peer(flooder), noise);
                }
            }
        }
        connect(FIRST, 0);

        syncer.gossip(FIRST, SyncCodec.blocks(0, List.of(chainOf(1, 1))));
        run(Duration.ofMillis(100));

        assertThat(imported).hasSize(1);
    }
}
