package org.tallystick.internal.node.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.lifecycle.NodeLifecycle;
import org.tallystick.internal.node.peers.PeerNetwork;
import org.tallystick.model.Bytes;
import org.tallystick.model.Evidence;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EvidenceVerifier;
import org.tallystick.spi.consensus.EvidenceVerifier.Round;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.testkit.CanonicalForm;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.MockVerifier;
import org.tallystick.testkit.node.SilentNetwork;
import org.tallystick.testkit.sim.SimClock;
import org.tallystick.testkit.sim.SimRuntime;
import org.tallystick.testkit.sim.SimScheduler;
import org.tallystick.testkit.sim.SimTrace;
import org.tallystick.testkit.store.InMemoryStorage;

/** What a peer can get out of an inquiry. Real forks are made in the simulator. */
class ForkInquiryTest {
    private static final NodeId PEER = new NodeId(MockSigner.numbered(1).publicKey());
    private static final long SECOND = 1_000_000_000L;
    private static final Bytes OWN = Bytes.utf8("7 own");

    private final Genesis genesis = Genesis.builder("weighted", "bft", Instant.EPOCH)
            .validator(new Validator("heavy", MockSigner.numbered(2).publicKey(), PEER), 2)
            .build();
    private final LedgerStore store = new InMemoryStorage().open(GenesisCodec.chainId(genesis), 1);
    private final FinalChain chain = FinalChain.open(store, genesis);
    private final SimScheduler scheduler = new SimScheduler();
    private final List<byte[]> sent = new ArrayList<>();
    private final EvidencePool pool = pool();

    /** A certificate is a text: its round, a space, and anything. Two that differ conflict; "forged" fails the signature. */
    private final class TextJudge implements EvidenceVerifier {
        @Override
        public boolean proves(Evidence evidence, ValidatorSet validators, SignatureVerifier signatures) {
            return !(evidence.first().toUtf8() + evidence.second().toUtf8()).contains("forged");
        }

        @Override
        public Optional<Round> roundOf(Bytes certificate) {
            String text = certificate.toUtf8();
            return Optional.of(new Round(0, Long.parseLong(text.substring(0, text.indexOf(' ')))));
        }

        @Override
        public List<Evidence> conflicts(Hash chainId, ValidatorSet validators, Bytes one, Bytes other) {
            return one.equals(other)
                    ? List.of()
                    : List.of(Evidence.of(
                            chainId, genesis.engine(), 0, validators.get(0).key(), "two", one, other));
        }
    }

    private EvidencePool pool() {
        PeerNetwork peers = new PeerNetwork();
        peers.connect(new SilentNetwork() {
            @Override
            public boolean send(NodeId to, MessageKind kind, byte[] payload) {
                return sent.add(payload);
            }
        });
        SimRuntime runtime = new SimRuntime(0, scheduler, new SimClock(), 1, new SimTrace(), (node, thrown) -> {
            throw new AssertionError(thrown);
        });
        return new EvidencePool(
                genesis, chain, store, new TextJudge(), new MockVerifier(), peers, new NodeLifecycle("test"), runtime);
    }

    private void show(int replies, String certificate) {
        pool.forks()
                .received(
                        PEER,
                        ForkInquiryMessage.of(replies, List.of(Bytes.utf8(certificate)))
                                .encode());
        scheduler.run(SECOND / 100);
    }

    @Test
    void onlyASignedContradictionConvictsAndThePeerIsShownTheOtherHalf() throws MalformedException {
        pool.forks().retain(new Effect.KeepCertificate(OWN, false));
        show(0, "7 own");
        show(0, "8 other");
        show(0, "7 forged");
        assertThat(pool.all()).isEmpty();
        assertThat(sent).isEmpty();

        show(1, "7 other");
        assertThat(pool.all()).hasSize(1);
        assertThat(ForkInquiryMessage.decode(sent.get(0))).isEqualTo(new ForkInquiryMessage(0, List.of(OWN)));
    }

    @Test
    void repeatedForkClaimsAreRateLimited() {
        for (int i = 0; i < 100; i++) {
            pool.forks().startExchange(PEER);
            show(1, "7 other");
        }
        assertThat(sent).hasSizeBetween(2, 8);
    }

    private static NodeId unknownPeer(int number) {
        return new NodeId(MockSigner.numbered(100 + number).publicKey());
    }

    @Test
    void sybilPeersShareOneRateLimitSeparateFromValidators() {
        byte[] question = ForkInquiryMessage.of(1, List.of()).encode();
        for (int i = 0; i < 1_000; i++) {
            pool.forks().received(unknownPeer(i), question);
        }
        scheduler.run(SECOND);
        assertThat(sent.size()).isEqualTo(64);

        show(1, "7 other");
        assertThat(sent).hasSize(65);

        for (int i = 0; i < 1_000; i++) {
            pool.disconnected(unknownPeer(i));
        }
        scheduler.run(10 * SECOND);
        pool.forks().received(unknownPeer(0), question);
        scheduler.run(SECOND);
        assertThat(sent).hasSize(66);
    }

    @Test
    void anObserverIsServedInTheNextWindowAfterAFlood() {
        pool.forks().retain(new Effect.KeepCertificate(OWN, false));
        for (int i = 0; i < 63 * 100; i++) {
            pool.forks()
                    .received(
                            unknownPeer(i % 63),
                            ForkInquiryMessage.of(1, List.of()).encode());
        }
        scheduler.run(SECOND);

        pool.forks()
                .received(
                        unknownPeer(63),
                        ForkInquiryMessage.of(0, List.of(Bytes.utf8("7 other"))).encode());
        scheduler.run(10 * SECOND);

        assertThat(pool.all()).hasSize(1);
        assertThat(sent).hasSizeLessThanOrEqualTo(2 * 64);
    }

    @Test
    void unknownPeersCannotCrowdOutAValidatorsCertificates() {
        pool.forks().retain(new Effect.KeepCertificate(OWN, false));
        for (int size = ForkInquiryMessage.MAX_BYTES; size > 0; size /= 2) {
            byte[] filling = new byte[size];
            for (int i = 0; i < 8; i++) {
                pool.forks().received(unknownPeer(i), filling);
            }
        }
        show(0, "7 other");
        assertThat(pool.all()).hasSize(1);
    }

    @Test
    void aTestimonyHasOneForm() throws MalformedException {
        new CanonicalForm<ForkInquiryMessage>(
                        testimony -> Bytes.wrap(testimony.encode()),
                        bytes -> ForkInquiryMessage.decode(bytes.toArray()))
                .check(ForkInquiryMessage.of(2, List.of(OWN, Bytes.EMPTY)), new Random(1));
    }

    @Test
    void aNodeThatMetAnotherBranchFailsOnlyAfterItCouldBeHeard() {
        List<String> happened = new ArrayList<>();
        pool.forks().beforeFailing(() -> happened.add("failed"));
        scheduler.run(2 * SECOND);
        assertThat(happened).isEmpty();
        scheduler.run(2 * SECOND);
        assertThat(happened).containsExactly("failed");
    }

    @Test
    void theOldestCertificatesAreEvicted() {
        RoundCertificateIndex kept = new RoundCertificateIndex(chain, new TextJudge());
        for (int round = 1; round <= 5; round++) {
            kept.add(new Effect.KeepCertificate(
                    Bytes.utf8(round + " ".repeat(RoundCertificateIndex.MAX_BYTES / 4 - 1)), false));
            kept.add(new Effect.KeepCertificate(Bytes.utf8((10 + round) + " last"), true));
        }
        assertThat(kept.of(new Round(0, 1))).isEmpty();
        assertThat(kept.of(new Round(0, 2))).hasSize(1);
        assertThat(kept.of(new Round(0, 14))).isEmpty();
        assertThat(kept.of(new Round(0, 15))).hasSize(1);
    }
}
