package org.tallystick.consensus.research;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.consensus.research.jolteon.JolteonEngine;
import org.tallystick.consensus.research.tendermint.TendermintEngine;
import org.tallystick.consensus.toolkit.AbstractEngine;
import org.tallystick.consensus.toolkit.MessageCodec;
import org.tallystick.consensus.toolkit.ToolkitMessage;
import org.tallystick.consensus.toolkit.VoteSet;
import org.tallystick.consensus.toolkit.VoteStatement;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.consensus.CheckResult;
import org.tallystick.spi.consensus.ConsensusProtocol;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineContext;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.consensus.EpochInfo;
import org.tallystick.spi.consensus.ProposedBlock;
import org.tallystick.spi.consensus.ViewId;
import org.tallystick.spi.storage.SigningWatermark;
import org.tallystick.spi.storage.VoteJournal;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.SimCrypto;

/** Scripted attacks of one Byzantine validator on the research engines. */
class ByzantinePeerTest {
    private static final Hash CHAIN = Sha256.hash(new byte[] {7});
    private static final Bytes BODY = Bytes.utf8("body");

    @Test
    void jolteonFetchesAWithheldBlock() {
        assertThat(finalHeightAfterWithheldBlock(false)).isPositive();
    }

    @Test
    void unsolicitedWrongBodiesDoNotHaltJolteon() {
        assertThat(finalHeightAfterWithheldBlock(true)).isPositive();
    }

    /** v1 gets its block certified without v3, and stops voting. The network is synchronous. */
    private static long finalHeightAfterWithheldBlock(boolean sendsWrongBodies) {
        Net net = new Net(new JolteonEngine(), 4, 1, 0, 2, 3);
        ProposedBlock block = net.block(1, net.genesis.hash(), 1, 1, BODY);
        VoteStatement proposal = VoteStatement.of("proposal", ViewId.of(1), block);
        net.inject(1, 0, net.votes(proposal, block, 1));
        net.inject(1, 2, net.votes(proposal, block, 1));
        net.inject(1, 2, net.votes(proposal.withKind("vote"), null, 1));
        ProposedBlock wrong = new ProposedBlock(block.header(), block.hash(), Bytes.utf8("x"));
        while (net.now < 300_000 && net.finalHeight == 0) {
            if (sendsWrongBodies) {
                net.inject(1, 3, new ToolkitMessage.BlockResponse(wrong));
            }
            net.run(80);
        }
        return net.finalHeight;
    }

    @Test
    void aLeaderCannotFillMemoryWithUncheckedAncestors() {
        Net net = new Net(new JolteonEngine(), 4, 0, 0);
        int length = 20;
        Deque<ProposedBlock> chain = new ArrayDeque<>();
        Bytes body = Bytes.wrap(new byte[1 << 10]);
        Hash parent = Sha256.hash(new byte[1]);
        for (int i = 0; i <= length; i++) {
            ProposedBlock small = net.block(1_000_000 + i, parent, 1, 1, BODY);
            chain.push(new ProposedBlock(small.header(), small.hash(), body));
            parent = small.hash();
        }
        ProposedBlock tip = chain.pop();
        net.inject(
                1,
                0,
                net.votes(new VoteStatement("proposal", ViewId.of(1), 1, tip.hash(), net.genesis.hash(), 0), tip, 1));
        net.run(10);
        for (ProposedBlock ancestor : chain) {
            net.inject(1, 0, new ToolkitMessage.BlockResponse(ancestor));
            net.run(1_000);
        }
        // the parent of each stored block is requested
        assertThat(net.nodes.get(0).count(ToolkitMessage.BlockRequest.class)).isZero();
    }

    @Test
    void tendermintNoticesAJournalThatLacksItsPrecommit() {
        Net net = new Net(new TendermintEngine(), 4, 1, 0);
        Node node = net.nodes.get(0);
        ViewId round = new ViewId(1, 0);
        ProposedBlock block = net.block(1, net.genesis.hash(), 0, 1, BODY);
        VoteStatement prevote = VoteStatement.of("prevote", round, block);
        net.inject(1, 0, net.votes(prevote.withKind("proposal").withReference(-1), block, 1));
        net.run(10);
        int backup = node.journal.size();
        net.inject(1, 0, net.votes(prevote, null, 1, 3));
        net.run(10);
        node.journal.subList(backup, node.journal.size()).clear(); // the watermark survives
        node.start();
        net.inject(1, 0, net.votes(prevote, null, 1));
        net.inject(3, 0, net.votes(VoteStatement.of("prevote", round), null, 3));
        net.run(5_000);
        assertThat(node.signed("precommit")).hasSize(1);
    }

    @Test
    void aTendermintLeaderCannotNameAnotherProposer() {
        Net net = new Net(new TendermintEngine(), 4, 1, 0);
        ViewId round = new ViewId(1, 1); // v2 leads; v1 led round 0, and proposed nothing
        ProposedBlock forged = net.block(1, net.genesis.hash(), 0, 1, BODY);
        net.inject(3, 0, net.votes(VoteStatement.of("prevote", round), null, 3));
        net.inject(2, 0, net.votes(VoteStatement.of("proposal", round, forged).withReference(-1), forged, 2));
        net.run(10);
        assertThat(net.nodes.get(0).signed("prevote")).noneMatch(VoteStatement::hasBlock);
    }

    private record Task(long time, long order, Runnable action) {}

    /** Honest validators with 5 ms links. A block is valid if its body matches its transaction root. */
    private static final class Net {
        final AbstractEngine engine;
        final ValidatorSet validators;
        final MessageCodec codec;
        final EpochInfo epoch;
        final ProposedBlock genesis;
        final int ready;
        final Map<Integer, Node> nodes = new TreeMap<>();
        final Map<Hash, ProposedBlock> blocks = new HashMap<>();
        final PriorityQueue<Task> tasks =
                new PriorityQueue<>(Comparator.comparingLong(Task::time).thenComparingLong(Task::order));
        long now;
        long order;
        long finalHeight;

        Net(AbstractEngine engine, int size, int ready, int... honest) {
            this.engine = engine;
            this.ready = ready;
            validators = new ValidatorSet(
                    0,
                    IntStream.range(0, size)
                            .mapToObj(i -> new Validator(
                                    "v" + i,
                                    MockSigner.numbered(i).publicKey(),
                                    new NodeId(MockSigner.numbered(100 + i).publicKey())))
                            .toList());
            codec = new MessageCodec(engine, CHAIN, validators);
            epoch = new EpochInfo(new LedgerConfig(validators, Parameters.DEFAULT), 0);
            genesis = block(0, Hash.ZERO, 0, 0, BODY);
            for (int index : honest) {
                nodes.put(index, new Node(this, index));
            }
            nodes.values().forEach(Node::start);
        }

        ProposedBlock block(long height, Hash parent, long view, int proposer, Bytes body) {
            Bytes fields =
                    Bytes.wrap(java.nio.ByteBuffer.allocate(8).putLong(view).array());
            Hash zero = Hash.ZERO;
            BlockHeader header = new BlockHeader(
                    CHAIN,
                    height,
                    parent,
                    height,
                    validators.get(proposer).key(),
                    1,
                    Sha256.hash(body),
                    zero,
                    zero,
                    zero,
                    zero,
                    zero,
                    fields);
            ProposedBlock block = new ProposedBlock(header, HeaderCodec.hash(header), body);
            blocks.put(block.hash(), block);
            return block;
        }

        ToolkitMessage votes(VoteStatement statement, ProposedBlock block, int... signers) {
            SortedMap<Integer, Bytes> signatures = new TreeMap<>();
            for (int signer : signers) {
                signatures.put(signer, MockSigner.numbered(signer).sign(codec.signedBytes(statement)));
            }
            return new ToolkitMessage.Votes(List.of(new VoteSet(statement, signatures)), Optional.ofNullable(block));
        }

        void inject(int from, int to, ToolkitMessage message) {
            nodes.get(to).handle(new EngineEvent.Received(validators.get(from).node(), codec.encode(message)));
        }

        void later(long millis, Runnable action) {
            tasks.add(new Task(now + millis, order++, action));
        }

        void run(long millis) {
            long end = now + millis;
            while (!tasks.isEmpty() && tasks.peek().time() <= end) {
                Task task = tasks.remove();
                now = task.time();
                task.action().run();
            }
            now = end;
        }
    }

    private static final class Node {
        final Net net;
        final int self;
        final List<VoteJournal.Entry> journal = new ArrayList<>();
        final List<ToolkitMessage> sent = new ArrayList<>();
        final Map<Integer, Object> timers = new HashMap<>();
        SigningWatermark watermark = SigningWatermark.NONE;
        ConsensusProtocol protocol;

        Node(Net net, int self) {
            this.net = net;
            this.self = self;
        }

        void start() {
            timers.clear();
            protocol = net.engine.create(new EngineContext(
                    CHAIN,
                    net.validators,
                    Parameters.DEFAULT,
                    net.validators.get(self).node(),
                    Optional.of(MockSigner.numbered(self))));
            handle(new EngineEvent.Start(
                    net.genesis.header(),
                    net.genesis.hash(),
                    Bytes.EMPTY,
                    List.copyOf(journal),
                    net.ready,
                    net.epoch,
                    watermark,
                    1));
        }

        long count(Class<?> type) {
            return sent.stream().filter(type::isInstance).count();
        }

        List<VoteStatement> signed(String kind) {
            return sent.stream()
                    .flatMap(message -> message instanceof ToolkitMessage.Votes votes ? votes.sets().stream() : null)
                    .filter(set -> set.signers().contains(self)
                            && set.statement().kind().equals(kind))
                    .map(VoteSet::statement)
                    .distinct()
                    .toList();
        }

        void handle(EngineEvent event) {
            protocol.handle(event, this::execute);
        }

        private void later(EngineEvent event) {
            net.later(1, () -> handle(event));
        }

        private void send(Bytes message, NodeId to) {
            sent.add(net.codec.decode(message).orElseThrow());
            net.nodes.forEach((index, node) -> {
                if (index != self
                        && (to == null || to.equals(net.validators.get(index).node()))) {
                    net.later(
                            5,
                            () -> node.handle(new EngineEvent.Received(
                                    net.validators.get(self).node(), message)));
                }
            });
        }

        private void execute(Effect effect) {
            if (effect instanceof Effect.Verify verify) {
                later(new EngineEvent.Verified(
                        verify.request(), SimCrypto.MOCK.verifier().allValid(verify.checks())));
            } else if (effect instanceof Effect.Check check) {
                boolean isValid = Sha256.hash(check.block().body())
                        .equals(check.block().header().transactionRoot());
                later(new EngineEvent.Checked(
                        check.block().hash(),
                        isValid ? new CheckResult.Valid(net.epoch) : new CheckResult.Invalid("wrong body")));
            } else if (effect instanceof Effect.Build build) {
                ProposedBlock block = net.block(
                        net.blocks.get(build.parent()).header().height() + 1,
                        build.parent(),
                        build.engineFields().toBuffer().getLong(),
                        self,
                        BODY);
                later(new EngineEvent.Built(build.request(), Optional.of(block), Optional.of(net.epoch)));
            } else if (effect instanceof Effect.Finalize decision) {
                net.finalHeight = Math.max(
                        net.finalHeight,
                        net.blocks.get(decision.block()).header().height());
            } else if (effect instanceof Effect.Broadcast broadcast) {
                send(broadcast.message(), null);
            } else if (effect instanceof Effect.Send send) {
                send(send.message(), send.to());
            } else if (effect instanceof Effect.Persist persist) {
                journal.add(
                        new VoteJournal.Entry(persist.position(), persist.data().toArray()));
            } else if (effect instanceof Effect.RaiseWatermark raise) {
                watermark = watermark.raisedTo(raise.position());
            } else if (effect instanceof Effect.SetTimer timer) {
                Object stamp = new Object();
                timers.put(timer.timer(), stamp);
                net.later(timer.delayMillis(), () -> {
                    if (timers.remove(timer.timer(), stamp)) {
                        handle(new EngineEvent.TimerFired(timer.timer()));
                    }
                });
            } else if (effect instanceof Effect.CancelTimer timer) {
                timers.remove(timer.timer());
            }
        }
    }
}
