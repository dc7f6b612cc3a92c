package org.tallystick.internal.node.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.internal.common.codec.BlockCodec;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.execution.AccountValidator;
import org.tallystick.internal.node.engine.CompactSender.Kind;
import org.tallystick.internal.node.mempool.Mempool;
import org.tallystick.internal.node.mempool.MempoolLimits;
import org.tallystick.internal.node.peers.PeerNetwork;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.model.Transaction;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.transport.LinkStatus;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.spi.transport.PeerInfo;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.node.SilentNetwork;
import org.tallystick.testkit.sim.SimClock;
import org.tallystick.testkit.sim.SimRuntime;
import org.tallystick.testkit.sim.SimScheduler;
import org.tallystick.testkit.sim.SimTrace;

class CompactMessagesTest {
    private static final NodeId SENDER = new NodeId(MockSigner.numbered(1).publicKey());
    private static final NodeId OTHER = new NodeId(MockSigner.numbered(2).publicKey());
    private static final long CAPACITY = 1 << 20;
    private static final long LONG_AGO = 1_000_000;
    private static final long NOW = LONG_AGO + 60_000;

    private final Mempool here = pool();
    private final Mempool there = pool();
    private final List<EncodedTransaction> block = new ArrayList<>();
    private final List<byte[]> asked = new ArrayList<>();
    private final List<byte[]> sent = new ArrayList<>();
    private final Deque<Bytes> delivered = new ArrayDeque<>();
    private final SimScheduler scheduler = new SimScheduler();
    private final SimRuntime runtime =
            new SimRuntime(0, scheduler, new SimClock(), 1, new SimTrace(), (node, thrown) -> {
                throw new AssertionError(thrown);
            });
    private final CompactSender sender = newSender(() -> NOW);
    private final CompactReceiver receiver = new CompactReceiver(
            there,
            network(asked),
            runtime,
            () -> this.viewTimeoutMillis,
            event -> delivered.add(event.message()),
            (from, transaction) -> {},
            () -> () -> this.hasBacklog);
    private long viewTimeoutMillis = 1_000;
    private boolean isReceiving;
    private boolean hasBacklog;

    private CompactSender newSender(LongSupplier clock) {
        return new CompactSender(here, hash -> Optional.of(block), clock, network(sent), node -> true);
    }

    private PeerNetwork network(List<byte[]> payloads) {
        PeerNetwork network = new PeerNetwork();
        network.connect(new SilentNetwork() {
            @Override
            public boolean send(NodeId to, MessageKind kind, byte[] payload) {
                return payloads.add(payload);
            }

            @Override
            public Collection<PeerInfo> peers() {
                return List.of(new PeerInfo(OTHER, "", false, 0, 0, 0, 0));
            }

            @Override
            public LinkStatus linkStatus(NodeId peer) {
                return new LinkStatus(CAPACITY, 0, isReceiving);
            }
        });
        return network;
    }

    private Optional<Bytes> received(NodeId from, byte[] payload) throws MalformedException {
        receiver.received(from, payload);
        return Optional.ofNullable(delivered.poll());
    }

    private Optional<Bytes> filled(NodeId from, byte[] payload) throws MalformedException {
        receiver.filled(from, payload);
        return Optional.ofNullable(delivered.poll());
    }

    private Optional<byte[]> response(CompactSender responder, NodeId from, byte[] request) throws MalformedException {
        sent.clear();
        responder.handleRequest(from, request);
        return sent.stream().findFirst();
    }

    private static Mempool pool() {
        return new Mempool(new MempoolLimits(5_000, 1 << 24, 5_000, 5_000), new AccountValidator(Parameters.DEFAULT));
    }

    private static EncodedTransaction transaction(long sequence) {
        MockSigner signer = MockSigner.numbered(7);
        return EncodedTransaction.of(TransactionCodec.sign(
                Transaction.builder(Hash.ZERO, AccountCodec.idOf(signer.publicKey()))
                        .laneAndSequence(0, sequence)
                        .validUntil(Instant.ofEpochMilli(NOW + 1_000))
                        .call(new ContractId("token"), Bytes.utf8("x".repeat(200)))
                        .resourceLimit(1_000)
                        .build(),
                List.of(signer)));
    }

    private static void hold(Mempool pool, EncodedTransaction transaction, long since) {
        assertThat(pool.add(transaction, () -> key -> null, since, since)).isInstanceOf(Mempool.Admission.Added.class);
    }

    /** A message around the body of the block. */
    private Effect.Broadcast message() {
        Bytes body = BlockCodec.encodeBody(block);
        Bytes whole = new CanonicalWriter(64)
                .text("before")
                .bytes32(body)
                .text("after")
                .toBytes();
        int from = whole.size() - new CanonicalWriter(16).text("after").size() - body.size();
        return new Effect.Broadcast(whole, Optional.of(new Effect.BlockBodyRange(Hash.ZERO, from, body.size())));
    }

    private void makeBlock(int transactions) {
        for (int i = 0; i < transactions; i++) {
            block.add(transaction(i));
            hold(here, block.get(i), LONG_AGO);
        }
    }

    @Test
    void whatBothHoldTravelsAsReferencesAndArrivesAsItWas() throws MalformedException {
        makeBlock(100);
        block.forEach(transaction -> hold(there, transaction, NOW));
        Effect.Broadcast message = message();
        byte[] payload = sender.compact(message, CAPACITY).orElseThrow();
        assertThat(CompactSender.kindOf(payload)).isEqualTo(Kind.COMPACT);
        assertThat(payload.length).isLessThan(100 * (Hash.SIZE + 1) + 200);
        assertThat(received(SENDER, payload)).contains(message.message());
        assertThat(asked).isEmpty();
    }

    @Test
    void whatIsLackingIsRequestedAndBrought() throws MalformedException {
        makeBlock(50);
        SplittableRandom random = new SplittableRandom(1);
        block.stream().filter(each -> random.nextInt(3) > 0).forEach(each -> hold(there, each, NOW));
        Effect.Broadcast message = message();
        byte[] payload = sender.compact(message, CAPACITY).orElseThrow();
        assertThat(received(SENDER, payload)).isEmpty();
        byte[] fill = response(sender, OTHER, asked.get(0)).orElseThrow();
        assertThat(filled(OTHER, fill)).as("nothing was asked of that one").isEmpty();
        assertThat(filled(SENDER, fill)).contains(message.message());
        assertThat(filled(SENDER, fill)).as("once").isEmpty();
        assertThat(response(sender, OTHER, asked.get(0))).as("once a message").isEmpty();
    }

    @Test
    void whatIsFreshGoesAlong() throws MalformedException {
        makeBlock(30);
        for (int i = 30; i < 35; i++) {
            block.add(transaction(i));
            hold(here, block.get(i), NOW);
        }
        block.subList(0, 30).forEach(transaction -> hold(there, transaction, NOW));
        Effect.Broadcast message = message();
        assertThat(received(SENDER, sender.compact(message, CAPACITY).orElseThrow()))
                .contains(message.message());
    }

    @Test
    void whereThereIsNothingToGainTheMessageGoesWhole() throws MalformedException {
        for (int i = 0; i < 30; i++) {
            block.add(transaction(i));
            hold(here, block.get(i), NOW);
        }
        assertThat(sender.compact(message(), CAPACITY)).as("all fresh").isEmpty();
        assertThat(sender.compact(new Effect.Broadcast(message().message()), CAPACITY))
                .as("no block")
                .isEmpty();
        Bytes message = message().message();
        assertThat(CompactSender.messageIn(CompactSender.encodeFull(message))).isEqualTo(message);
        assertThat(CompactSender.kindOf(CompactSender.encodeFull(message))).isEqualTo(Kind.WHOLE);
    }

    @Test
    void whoHadToAskMakesTheSenderMoreCautious() throws MalformedException {
        for (int i = 0; i < 30; i++) {
            block.add(transaction(i));
            hold(here, block.get(i), NOW - 30);
        }
        byte[] payload = firstCompact();
        received(SENDER, payload);
        response(sender, OTHER, asked.get(0));
        assertThat(sender.compact(message(), CAPACITY))
                .as("30 ms are not enough now")
                .isEmpty();
        firstCompact();
    }

    @Test
    void oneRequestCostsOnlyAFewLargeBlocksInFull() throws MalformedException {
        for (int i = 0; i < 400; i++) {
            block.add(transaction(i));
            hold(here, block.get(i), NOW - 30);
        }
        received(SENDER, firstCompact());
        response(sender, OTHER, asked.get(0));

        IntStream.range(0, 6).forEach(i -> sender.compact(message(), CAPACITY));

        assertThat(sender.compact(message(), CAPACITY)).isPresent();
    }

    @Test
    void aNewSenderSoonRefersToTransactionsIfNoPeerAsks() {
        for (int i = 0; i < 30; i++) {
            block.add(transaction(i));
            hold(here, block.get(i), NOW - 30);
        }
        IntStream.range(0, 30).forEach(i -> sender.compact(message(), CAPACITY));
        assertThat(sender.compact(message(), CAPACITY)).isPresent();
    }

    /** Nobody asks, so in time even what is 30 ms old is referred to. */
    private byte[] firstCompact() {
        for (int i = 0; i < 1_000; i++) {
            Optional<byte[]> payload = sender.compact(message(), CAPACITY);
            if (payload.isPresent()) {
                assertThat(i).isPositive();
                return payload.get();
            }
        }
        throw new AssertionError("never compact");
    }

    @Test
    void aClockThatJumpsCostsBytesOrAQuestionAndNothingElse() throws MalformedException {
        makeBlock(30);
        AtomicLong clock = new AtomicLong(LONG_AGO - 3_600_000);
        CompactSender jumping = newSender(clock::get);
        assertThat(jumping.compact(message(), CAPACITY)).as("all seems fresh").isEmpty();
        clock.set(NOW + 365L * 86_400_000);
        byte[] payload = jumping.compact(message(), CAPACITY).orElseThrow();
        assertThat(received(SENDER, payload)).isEmpty();
        byte[] fill = response(jumping, OTHER, asked.get(0)).orElseThrow();
        assertThat(filled(SENDER, fill)).contains(message().message());
    }

    @Test
    void aSenderThatWasRestartedCountsAnewAndIsUnderstood() throws MalformedException {
        makeBlock(30);
        received(SENDER, sender.compact(message(), CAPACITY).orElseThrow());
        receiver.disconnected(SENDER);
        List<EncodedTransaction> other = new ArrayList<>(block.subList(10, 30));
        block.clear();
        block.addAll(other);
        CompactSender restarted = newSender(() -> NOW);
        assertThat(received(SENDER, restarted.compact(message(), CAPACITY).orElseThrow()))
                .isEmpty();
        assertThat(filled(SENDER, response(restarted, OTHER, asked.get(1)).orElseThrow()))
                .contains(message().message());
    }

    @Test
    void aRetransmissionHasOnlyReferencesAndItsBodyIsPulledOnce() throws MalformedException {
        makeBlock(100);
        sender.send(message().to(OTHER));
        sender.send(message().to(OTHER));
        assertThat(sent).as("the second is too soon").hasSize(1);
        byte[] resent = sent.get(0);
        assertThat(resent.length).isLessThan(100 * (Hash.SIZE + 1) + 200);

        received(SENDER, resent);
        isReceiving = true;
        scheduler.run(2_000_000_000L);
        received(SENDER, resent);
        received(OTHER, resent);
        scheduler.run(2_000_000_000L);
        assertThat(asked).hasSize(1);

        sent.clear();
        sender.handleRequest(OTHER, asked.get(0));
        assertThat(sent).hasSizeGreaterThan(1);
        for (byte[] fill : sent) {
            receiver.filled(SENDER, fill);
        }
        assertThat(delivered).containsExactly(message().message());
    }

    @Test
    void aTransferThatNeverEndsDelaysARequestToAnotherNodeForALimitedTime() throws MalformedException {
        makeBlock(20);
        sender.send(message().to(OTHER));
        received(SENDER, sent.get(0));
        isReceiving = true;

        for (int seconds = 0; seconds < 8; seconds += 2) {
            received(OTHER, sent.get(0));
            scheduler.run(2_000_000_000L);
        }

        assertThat(asked).hasSize(2);
    }

    @Test
    void transactionsThatAreArrivingByGossipAreNotRequested() throws MalformedException {
        makeBlock(20);
        isReceiving = true;
        received(SENDER, sender.compact(message(), CAPACITY).orElseThrow());
        scheduler.run(200_000_000);

        block.forEach(transaction -> hold(there, transaction, NOW));
        scheduler.run(200_000_000);

        assertThat(delivered).containsExactly(message().message());
        assertThat(asked).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1000, 700", "200, 120", "200, 400"})
    void aSlowTransferFromTheProposerAndItsSignatureCheckAreAwaited(long timeoutMillis, long transferMillis)
            throws MalformedException {
        viewTimeoutMillis = timeoutMillis;
        makeBlock(20);
        isReceiving = true;
        received(SENDER, sender.compact(message(), CAPACITY).orElseThrow());
        scheduler.run(transferMillis * 1_000_000);
        isReceiving = false;
        scheduler.run(20_000_000);

        block.forEach(transaction -> hold(there, transaction, NOW));
        scheduler.run(10_000_000);

        assertThat(delivered).containsExactly(message().message());
        assertThat(asked).isEmpty();
    }

    @Test
    void transactionsThatAwaitTheirSignatureCheckAreNotRequested() throws MalformedException {
        makeBlock(20);
        hasBacklog = true;
        received(SENDER, sender.compact(message(), CAPACITY).orElseThrow());
        scheduler.run(200_000_000);

        block.forEach(transaction -> hold(there, transaction, NOW));
        hasBacklog = false;
        scheduler.run(10_000_000);

        assertThat(delivered).containsExactly(message().message());
        assertThat(asked).isEmpty();
    }

    @Test
    void aBacklogDelaysTheRequestByAtMostHalfAViewTimeout() throws MalformedException {
        makeBlock(20);
        hasBacklog = true;
        received(SENDER, sender.compact(message(), CAPACITY).orElseThrow());

        scheduler.run(510_000_000);

        assertThat(asked).hasSize(1);
    }

    @Test
    void oldMessagesAreForgotten() throws MalformedException {
        makeBlock(30);
        byte[] payload = sender.compact(message(), CAPACITY).orElseThrow();
        received(SENDER, payload);
        for (int i = 0; i < CompactSender.MAX_CACHED_BLOCKS; i++) {
            sender.compact(message(), CAPACITY);
        }
        assertThat(response(sender, OTHER, asked.get(0))).isEmpty();
    }

    @Test
    void aFalseFillIsIgnored() throws MalformedException {
        makeBlock(20);
        byte[] payload = sender.compact(message(), CAPACITY).orElseThrow();
        received(SENDER, payload);
        List<Bytes> others = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            others.add(transaction(1_000 + i).bytes());
        }
        assertThat(filled(SENDER, CompactWire.encode(new CompactWire.Fill(1, others))))
                .isEmpty();
        assertThat(filled(SENDER, response(sender, OTHER, asked.get(0)).orElseThrow()))
                .contains(message().message());
        received(SENDER, payload);
        receiver.disconnected(SENDER);
        assertThat(filled(SENDER, CompactWire.encode(new CompactWire.Fill(1, others))))
                .isEmpty();
    }

    /** Otherwise a short message could expand to unbounded memory. */
    @Test
    void nothingIsReferredToTwice() {
        makeBlock(1);
        hold(there, block.get(0), NOW);
        CompactWire.Part part = new CompactWire.Part(block.get(0).leaf(), null);
        byte[] payload = CompactWire.encode(new CompactWire.Compact(1, 0, List.of(part, part), Bytes.EMPTY));
        assertThatThrownBy(() -> received(SENDER, payload))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining("twice");
    }

    /** Five bytes each would become a hundred in memory, and a message can hold millions. */
    @Test
    void moreTransactionsThanABlockMayHaveAreNotEvenRead() {
        int many = Parameters.MAX_BLOCK_TRANSACTIONS + 1;
        List<CompactWire.Part> parts = Collections.nCopies(many, new CompactWire.Part(null, Bytes.EMPTY));
        byte[] compact = CompactWire.encode(new CompactWire.Compact(1, 0, parts, Bytes.EMPTY));
        assertThatThrownBy(() -> received(SENDER, compact)).isInstanceOf(MalformedException.class);
        List<Integer> indices = IntStream.range(0, many).boxed().toList();
        byte[] want = CompactWire.encode(new CompactWire.Want(1, indices));
        assertThatThrownBy(() -> response(sender, SENDER, want)).isInstanceOf(MalformedException.class);
        byte[] fill = CompactWire.encode(new CompactWire.Fill(1, Collections.nCopies(many, Bytes.EMPTY)));
        assertThatThrownBy(() -> CompactWire.decodeFill(fill)).isInstanceOf(MalformedException.class);
    }

    /** A few references can expand to megabytes, and copying those repeatedly would monopolise the thread. */
    @Test
    void noMoreIsPutTogetherOfAPeersMessagesThanItMaySend() throws MalformedException {
        makeBlock(100);
        block.forEach(transaction -> hold(there, transaction, NOW));
        List<CompactWire.Part> parts = new ArrayList<>();
        block.forEach(transaction -> parts.add(new CompactWire.Part(transaction.leaf(), null)));
        byte[] payload = CompactWire.encode(new CompactWire.Compact(1, 0, parts, Bytes.wrap(new byte[16 << 20])));
        long size = received(SENDER, payload).orElseThrow().size();
        for (long bytes = 2 * size; bytes <= CompactReceiver.MAX_BURST_BYTES; bytes += size) {
            assertThat(received(SENDER, payload)).isPresent();
        }
        assertThat(received(SENDER, payload)).isEmpty();
        assertThat(received(OTHER, payload)).as("another's").isPresent();
        scheduler.run(1_000_000_000L * size / CompactReceiver.MAX_BYTES_PER_SECOND + 1);
        assertThat(received(SENDER, payload)).isPresent();
        assertThat(received(SENDER, payload)).isEmpty();
        assertThat(asked).isEmpty();
    }

    @Test
    void noiseIsRejectedAndDoesNoHarm() throws MalformedException {
        makeBlock(20);
        byte[] compact = sender.compact(message(), CAPACITY).orElseThrow();
        received(SENDER, compact);
        byte[] want = asked.get(0);
        byte[] fill = response(sender, OTHER, want).orElseThrow();
        SplittableRandom random = new SplittableRandom(2);
        for (byte[] sample : List.of(compact, want, fill)) {
            for (int i = 0; i < 2_000; i++) {
                byte[] noise = java.util.Arrays.copyOf(sample, sample.length - random.nextInt(3));
                noise[1 + random.nextInt(noise.length - 1)] ^= (byte) (1 << random.nextInt(8));
                feed(noise);
            }
        }
        assertThatThrownBy(() -> CompactSender.kindOf(new byte[0])).isInstanceOf(MalformedException.class);
        assertThatThrownBy(() -> CompactSender.kindOf(new byte[] {5})).isInstanceOf(MalformedException.class);
        assertThatThrownBy(() -> CompactSender.kindOf(new byte[] {-1})).isInstanceOf(MalformedException.class);
    }

    private void feed(byte[] noise) {
        try {
            switch (CompactSender.kindOf(noise)) {
                case COMPACT, RESENT -> received(SENDER, noise);
                case WANT -> response(sender, OTHER, noise);
                case FILL -> filled(SENDER, noise);
                case WHOLE -> throw new AssertionError("the kind was left as it was");
            }
        } catch (MalformedException e) {
            assertThat(e).hasMessageNotContaining("null");
        }
    }
}
