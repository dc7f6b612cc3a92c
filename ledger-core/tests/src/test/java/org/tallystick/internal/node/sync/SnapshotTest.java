package org.tallystick.internal.node.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.BlockRange;
import org.tallystick.api.Retention;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.internal.execution.trie.TriePrefix;
import org.tallystick.internal.node.chain.BackupVerifierTest;
import org.tallystick.internal.node.chain.ChainView;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.chain.KeyHistoryReader;
import org.tallystick.internal.node.chain.Snapshot;
import org.tallystick.internal.node.chain.SnapshotStagingArea;
import org.tallystick.internal.node.sync.SyncCodec.OfferMessage;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.LightClient;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.testkit.MockVerifier;
import org.tallystick.testkit.node.SequencerEngine;
import org.tallystick.testkit.store.InMemoryStorage;

/** A node that joins by snapshot, with peers that are honest, lie, hang, die, or forget. In simulated time. */
class SnapshotTest extends SnapshotTestBase {
    @Test
    void stateIsFetchedFromSeveralPeersInParts() {
        for (int i = 0; i < 3; i++) {
            peer(i, honest());
        }
        join(Duration.ofSeconds(20));
        assertJoined();
        BackupVerifierTest.assertRestorable(chain, genesis);
        assertThat(responses).isGreaterThan(20);
        try (ChainView view = chain.view()) {
            HashedKey key = HashedKey.of(new StateKey("work", Bytes.utf8("any")));
            assertThat(KeyHistoryReader.read(view, key, Optional.empty(), 1).gaps())
                    .containsExactly(new BlockRange(1, view.head().height()));
        }
        assertThat(joiner.progress().share()).isEqualTo(1.0);
        assertThat(joiner.progress().height()).isEqualTo(source.head().height());
    }

    @Test
    void nodeThatHasAnOlderStateStartsOverAndTakesNoSnapshotThatIsOlderStill() {
        peer(0, honest());
        join(Duration.ofSeconds(20));
        assertJoined();
        BackupVerifierTest.assertRestorable(chain, genesis);
        long height = chain.head().height();
        peers.clear();
        peer(1, older, honest());
        join(Duration.ofSeconds(40));
        assertThat(chain.head().height()).isEqualTo(height);
        assertThat(hopeless).isTrue();
        assertThat(penalized).isEmpty();
    }

    @Test
    void maliciousPeersAreDetectedAndHangingPeersDropped() {
        peer(0, honest());
        peer(1, lies());
        peer(2, hangsAfter(5));
        peer(3, hangsAfter(1));
        join(Duration.ofSeconds(30));
        assertJoined();
        assertThat(penalized).hasSize(1);
    }

    private static PeerBehaviour offersAndHangs() {
        return (request, honest) -> honest instanceof OfferMessage ? honest : null;
    }

    @Test
    void peersThatOfferAndHangDoNotKeepANodeFromJoining() {
        peer(0, older, offersAndHangs());
        peer(1, older, offersAndHangs());
        peer(2, honest());
        join(Duration.ofSeconds(15));
        assertJoined();
    }

    @Test
    void theAttemptEndsIfItsOnlyServerWithholdsTheState() {
        peer(0, offersAndHangs());
        join(Duration.ofSeconds(30));
        assertThat(hopeless).isTrue();
    }

    @Test
    void theAttemptEndsIfItsOnlyServerKeepsWithdrawingItsOffer() {
        peer(0, forgetsAfter(0));
        join(Duration.ofSeconds(30));
        assertThat(hopeless).isTrue();
    }

    @Test
    void peersThatKeepWithdrawingTheBestOfferGoToTheBackOfTheQueue() {
        peer(0, older, forgetsAfter(0));
        peer(1, older, forgetsAfter(0));
        peer(2, honest());
        join(Duration.ofSeconds(15));
        assertJoined();
    }

    @Test
    void aSlowPeerGivesWayToAnotherOfferAlthoughNoValidatorMakesIt() {
        peer(0, honest());
        slow.addAll(peers.keySet());
        peer(1, older, honest());
        join(Duration.ofSeconds(35));
        assertThat(chain.head().hash()).isEqualTo(older.head().hash());
    }

    @Test
    void peersThatRespondJustInTimeDoNotHoldAllSlots() {
        for (int i = 0; i < 7; i++) {
            peer(i, honest());
        }
        peers.keySet().stream().limit(6).forEach(slow::add);
        join(Duration.ofSeconds(30));
        assertJoined();
    }

    @Test
    void aChunkThatAPeerDripsIsAlsoRequestedFromAnIdleOne() {
        peer(0, offersAndHangs());
        dripping.addAll(peers.keySet());
        peer(1, honest());
        join(Duration.ofSeconds(19));
        assertJoined();
    }

    @Test
    void aSlowPeerThatOffersFirstGivesWayToTheValidators() {
        peer(0, older, honest());
        slow.addAll(peers.keySet());
        join(Duration.ofSeconds(3));
        assertThat(joiner.progress().height()).isEqualTo(older.head().height());

        peers.put(
                genesis.validators().get(0).node(),
                new Peer(new SnapshotServer(runtime, source, Runnable::run, PART), honest()));
        peer(1, older, honest());
        peers.keySet().stream()
                .filter(peer -> genesis.validators().indexOf(peer).isEmpty())
                .forEach(slow::add);
        scheduler.run(Duration.ofSeconds(10).toNanos());

        assertJoined();
    }

    @Test
    void onlyOneOfferIsReadForARequest() {
        List<OfferMessage> offered = new ArrayList<>();
        peer(0, (request, honest) -> {
            if (honest instanceof OfferMessage offer && offer.proof().size() > 0) {
                offered.add(offer);
            }
            return honest;
        });
        join(Duration.ofMillis(1_500));
        int checked = certificatesChecked;
        assertThat(checked).isPositive();
        for (int i = 0; i < 100; i++) {
            joiner.onOffer(peers.keySet().iterator().next(), offered.get(offered.size() - 1));
        }
        assertThat(certificatesChecked).isEqualTo(checked);
    }

    @Test
    void whenNobodyServesTheSnapshotAnyMoreAnotherIsLookedFor() {
        peer(0, forgetsAfter(9));
        join(Duration.ofSeconds(8));
        assertThat(chain.head().height()).isZero();
        peer(1, honest());
        scheduler.run(Duration.ofSeconds(40).toNanos());
        assertJoined();
    }

    @Test
    void nothingIsFetchedTwiceOverARestart() {
        peer(0, hangsAfter(30));
        join(Duration.ofSeconds(4));
        long first = bytesAsked;
        assertThat(first).isPositive();
        assertThat(chain.head().height()).isZero();
        store.close();
        store = storage.open(GenesisCodec.chainId(genesis), 1);
        chain = FinalChain.open(store, genesis);
        peers.clear();
        penalized.clear();
        bytesAsked = 0;
        peer(9, honest());
        join(Duration.ofSeconds(20));
        assertJoined();
        long whole = content(store).values().stream().mapToLong(Bytes::size).sum();
        assertThat(first + bytesAsked).isEqualTo(whole);
    }

    @Test
    void withoutOffersTheJoinerGivesUp() {
        peer(0, (request, honest) -> null);
        join(Duration.ofSeconds(30));
        assertThat(hopeless).isTrue();
        assertThat(chain.head().height()).isZero();
    }

    @Test
    void offerWithAHistoryThatIsNotTheBlocksIsALie() {
        peer(
                0,
                (request, honest) ->
                        honest instanceof OfferMessage offer && offer.proof().size() > 0
                                ? new OfferMessage(offer.id(), offer.proof(), Bytes.wrap(new byte[8]), offer.headers())
                                : honest);
        join(Duration.ofSeconds(5));
        assertThat(penalized).hasSize(1);
    }

    @Test
    void offerWithHeadersThatAreNotTheBlocksIsALie() {
        peer(
                0,
                (request, honest) -> honest instanceof OfferMessage offer
                                && offer.proof().size() > 0
                        ? new OfferMessage(
                                offer.id(),
                                offer.proof(),
                                offer.history(),
                                offer.headers().subList(1, offer.headers().size()))
                        : honest);
        join(Duration.ofSeconds(5));
        assertThat(penalized).hasSize(1);
    }

    @Test
    @Tag("slow")
    void crashAtAnyStepOfPuttingItInPlaceLeavesTheOldStateOrTheNew() {
        Retention few = Retention.ofBlocks(Retention.MIN_BLOCKS);
        for (InMemoryStorage begin : List.of(new InMemoryStorage(), olderDisk)) {
            int notBegun = 0;
            int commits = 0;
            for (int failing = 1; commits == 0 || failing <= commits; failing++) {
                InMemoryStorage disk = begin.copy();
                store = open(disk);
                peers.clear();
                peer(0, honest());
                int stop = failing;
                int[] count = {Integer.MIN_VALUE}; // opening writes, too
                chain = FinalChain.open(new StoppingStore(store, () -> ++count[0] == stop), genesis, few);
                Hash before = chain.head().hash();
                Map<Bytes, Bytes> contentBefore = content(store);
                Captured captured = capture();
                count[0] = 0;
                try {
                    chain.install(captured.snapshot, captured.prefixes);
                    commits = count[0];
                } catch (StorageException e) {
                    assertThat(e.kind()).isEqualTo(StorageException.Kind.IO);
                }
                store.close();
                store = open(disk);
                Hash after = FinalChain.open(store, genesis, few).head().hash();
                notBegun += after.equals(before) ? 1 : 0;
                assertThat(after).isIn(before, source.head().hash());
                assertThat(content(store)).isEqualTo(after.equals(before) ? contentBefore : content(sourceStore));
            }
            assertNoPartsLeft();
            assertThat(notBegun).isBetween(1, 3);
            assertThat(commits).isGreaterThan(10);
        }
    }

    /** Fetches everything, and puts it nowhere. */
    private Captured capture() {
        List<Captured> captured = new ArrayList<>();
        current = new Port() {
            @Override
            public void complete(Snapshot snapshot, List<TriePrefix> prefixes) {
                captured.add(new Captured(snapshot, prefixes));
            }
        };
        Checkpoint trusted = new Checkpoint(
                GenesisCodec.chainId(genesis),
                chain.head().height(),
                chain.head().hash(),
                genesis.config());
        joiner = new SnapshotDownloader(
                LightClient.at(trusted, new SequencerEngine()::finalityVerifier)
                        .acceptingUnlinkedHistory()
                        .with(new MockVerifier()),
                (offer, isEpochProof) -> Optional.empty(),
                new SnapshotStagingArea(store),
                current);
        joiner.run();
        scheduler.run(Duration.ofSeconds(20).toNanos());
        assertThat(captured).hasSize(1);
        return captured.get(0);
    }

    private record Captured(Snapshot snapshot, List<TriePrefix> prefixes) {}

    @Test
    void stateThatIsNotTheBlocksIsNeverPutInPlace() {
        peer(0, honest());
        Captured captured = capture();
        List<TriePrefix> lacking = captured.prefixes.subList(1, captured.prefixes.size());
        assertThatThrownBy(() -> chain.install(captured.snapshot, lacking)).isInstanceOf(StorageException.class);
    }
}
