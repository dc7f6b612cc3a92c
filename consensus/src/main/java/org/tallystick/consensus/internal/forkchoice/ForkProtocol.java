package org.tallystick.consensus.internal.forkchoice;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.ConsensusProtocol;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.consensus.EngineStatus;

/**
 * The protocol state machine of a heaviest-chain engine. Each event updates the state, then advances the block tree, finality,
 * the producer and the block exchange. Not thread-safe.
 */
public final class ForkProtocol implements ConsensusProtocol {
    private final ForkContext core;
    private final ForkTree tree;
    private final ForkEffects out;
    private final ForkBlockExchange exchange;
    private final SealVerifier sealVerifier;
    private final OrphanPool orphans = new OrphanPool();
    private final ProposalChecker proposalChecker;
    private final Producer producer;
    private Hash head = Hash.ZERO;
    private Hash requestedFinal = Hash.ZERO;

    /** Creates the protocol with a block producer that shares its context. */
    public ForkProtocol(ForkContext core, Producer producer) {
        this.core = core;
        this.tree = core.tree();
        this.out = core.out();
        this.exchange = core.exchange();
        this.sealVerifier = new SealVerifier(core.rules(), out);
        this.proposalChecker = new ProposalChecker(core);
        this.producer = producer;
    }

    @Override
    public void handle(EngineEvent event, Consumer<Effect> effects) {
        out.open(effects);
        apply(event);
        runRules();
    }

    private void apply(EngineEvent event) {
        if (event instanceof EngineEvent.Received received) {
            received(received);
        } else if (event instanceof EngineEvent.Verified verified) {
            sealVerifier.onResult(verified.request(), verified.allGood());
        } else if (event instanceof EngineEvent.Checked checked) {
            proposalChecker.checked(checked.block(), checked.result());
            tree.checked(checked.block(), checked.result());
        } else if (event instanceof EngineEvent.BlockRejected rejected) {
            producer.rejected(rejected.block());
        } else if (event instanceof EngineEvent.ResultsDisputed) {
            producer.disputed();
        } else if (event instanceof EngineEvent.Built built) {
            producer.built(built);
        } else if (event instanceof EngineEvent.Computed computed) {
            producer.computed(computed.request(), computed.result());
        } else if (event instanceof EngineEvent.TimerFired fired) {
            onTimer(fired.timer());
        } else if (event instanceof EngineEvent.PendingTransactions work) {
            core.setReadyTransactions(work.readyTransactions());
            producer.workChanged();
        } else if (event instanceof EngineEvent.Finalized finalized) {
            finalized(finalized.head(), finalized.hash());
        } else if (event instanceof EngineEvent.PeerConnected connected) {
            exchange.onPeerConnected(connected.peer());
            producer.connected(connected.peer());
        } else if (event instanceof EngineEvent.Start start) {
            start(start);
        }
    }

    private void start(EngineEvent.Start start) {
        core.setReadyTransactions(start.readyTransactions());
        tree.setRoot(start.head(), start.headHash());
        head = start.headHash();
        core.own().replay(start.journal());
        core.own().prune(tree.rootHeight());
        List<SealedBlock> replayed = core.own().takeReplayed();
        for (SealedBlock block : core.own().isEmpty() && replayed.isEmpty() ? certifyingBlocks(start) : replayed) {
            producer.sealSeen(block);
            insert(block, null);
        }
        exchange.start(start.nonce());
        producer.started(start.watermark());
    }

    /** A backup has no journal, but the head's certificate holds the empty blocks that made it final. */
    private List<SealedBlock> certifyingBlocks(EngineEvent.Start start) {
        if (core.self() < 0 || start.certificate().size() == 0) {
            return List.of();
        }
        try {
            return HeaderPath.decode(start.certificate(), core.rules().depth()).emptyDescendants();
        } catch (MalformedException e) {
            return List.of(); // store repair replaces the certificate, and peers may have the blocks
        }
    }

    private void runRules() {
        tree.advance();
        if (!head.equals(tree.headHash())) {
            boolean extended = tree.headDescendsFrom(head);
            head = tree.headHash();
            if (core.self() >= 0) {
                tree.path(head, tree.rootHeight()).forEach(core.own()::adopt);
            }
            producer.headChanged(extended);
        }
        List<SealedBlock> path = tree.finalPath();
        if (!path.isEmpty() && !path.get(0).hash().equals(requestedFinal)) {
            requestedFinal = path.get(0).hash();
            out.emit(new Effect.Finalize(requestedFinal, HeaderPath.of(path).encode()));
        }
        proposalChecker.update();
        producer.update();
        exchange.update(isUnfinished(), producer.isQuerying());
    }

    private boolean isUnfinished() {
        return core.readyTransactions() > 0 || tree.hasUnfinalWork();
    }

    /** Never throws on network input; undecodable messages are ignored. */
    private void received(EngineEvent.Received received) {
        ForkMessage decoded;
        try {
            decoded = core.codec().decode(received.message());
        } catch (MalformedException e) {
            return; // wrong chain or epoch; the transport's peer scoring handles spam
        }
        // The origin of a relayed message is unknown: only blocks are authenticated, by their seals.
        NodeId from = received.relayed() ? core.node().self() : received.from();
        if (decoded instanceof ForkMessage.Blocks blocks) {
            blocks.blocks().forEach(block -> offered(block, from));
        } else if (received.relayed()) {
            return;
        } else if (decoded instanceof ForkMessage.Head peerHead) {
            onPeerHead(peerHead, from, 0);
        } else if (decoded instanceof ForkMessage.Request request) {
            exchange.request(request, from);
        } else if (decoded instanceof ForkMessage.Proposal proposal) {
            producer.proposalSeen(from, new SignedHeader(proposal.block().header(), true, proposal.signature()));
            proposalChecker.received(from, proposal.block());
        } else if (decoded instanceof ForkMessage.Acknowledgement acknowledgement) {
            producer.acknowledged(from, acknowledgement.block());
        }
    }

    /** Verifies a head's signed headers from an index on. The head counts only afterwards, since it may permit sealing. */
    private void onPeerHead(ForkMessage.Head peerHead, NodeId from, int index) {
        if (index == peerHead.signed().size()) {
            producer.onPeerHead(from, peerHead.hash(), peerHead.height(), exchange.isFresh(peerHead));
            exchange.head(peerHead, from, producer.signedBy(from, peerHead.height()));
            return;
        }
        SignedHeader signed = peerHead.signed().get(index);
        boolean isOwn = core.validators().indexOf(signed.header().proposer()).equals(OptionalInt.of(core.self()));
        if (!isOwn || !core.own().lacks(signed)) {
            onPeerHead(peerHead, from, index + 1);
            return;
        }
        sealVerifier.check(signed.forVerification(), from, good -> {
            if (good) {
                producer.lostSignature(signed.header().height());
            }
            onPeerHead(peerHead, from, index + 1);
        });
    }

    private void offered(SealedBlock block, NodeId from) {
        boolean known = tree.knows(block.hash()) || orphans.holds(block.hash());
        if (known || !tree.isWithinWindow(block.height()) || tree.wasRejected(block.hash(), from)) {
            return;
        }
        sealVerifier.check(block, from, good -> {
            if (good) {
                producer.sealSeen(block);
                insert(block, from);
            }
        });
    }

    /** Inserts a block with a valid seal, and any orphans that descend from it. */
    private void insert(SealedBlock first, NodeId from) {
        Deque<OrphanPool.Orphan> waiting = new ArrayDeque<>();
        waiting.add(new OrphanPool.Orphan(first, from));
        while (!waiting.isEmpty()) {
            OrphanPool.Orphan next = waiting.poll();
            SealedBlock block = next.block();
            switch (tree.offer(block, next.from())) {
                case ADDED -> {
                    exchange.found(block.hash());
                    waiting.addAll(orphans.childrenOf(block.hash()));
                }
                case ORPHAN -> {
                    exchange.found(block.hash());
                    orphans.add(block, next.from());
                    Hash parent = block.header().parent();
                    boolean known = next.from() != null
                            && !next.from().equals(core.node().self());
                    if (known && !orphans.holds(parent)) {
                        exchange.want(parent, block.height() - 1, next.from());
                    }
                }
                case VIOLATION -> {
                    exchange.found(block.hash());
                    producer.onViolation(block);
                }
                case OLD -> exchange.found(block.hash());
            }
        }
    }

    private void onTimer(int timer) {
        if (timer >= ForkTimers.FIRST_ENGINE_TIMER) {
            producer.onTimer(timer);
            return;
        }
        switch (timer) {
            case ForkTimers.RESEND -> {
                producer.workChanged();
                exchange.resendFired(core.readyTransactions() > 0);
            }
            case ForkTimers.FETCH -> exchange.fetchFired();
            case ForkTimers.RESPONSE -> exchange.resetResponseLimit();
            case ForkTimers.RECHECK -> tree.unpark();
            case ForkTimers.PROPOSAL_BACKOFF -> proposalChecker.endBackoff();
            default -> throw new IllegalArgumentException("timer " + timer + " was never set");
        }
    }

    /** A block is final and on disk; discards all blocks that do not descend from it. */
    private void finalized(BlockHeader header, Hash hash) {
        if (header.height() <= tree.rootHeight()) {
            return;
        }
        tree.setRoot(header, hash);
        core.own().prune(header.height());
        orphans.prune(header.height());
        for (OrphanPool.Orphan orphan : orphans.childrenOf(hash)) {
            insert(orphan.block(), orphan.from());
        }
        tree.unpark();
        producer.workChanged();
    }

    @Override
    public EngineStatus status() {
        boolean started = !head.equals(Hash.ZERO);
        return new EngineStatus(
                core.validators().epoch(),
                started ? tree.headHeight() : 0,
                producer.role(),
                started && isUnfinished(),
                List.of(),
                started ? detail() : "not started",
                0,
                true,
                producer.canDeclareLoss());
    }

    @Override
    public Optional<NodeId> leader() {
        return head.equals(Hash.ZERO) ? Optional.empty() : producer.leader();
    }

    private String detail() {
        if (producer.canDeclareLoss()) {
            return producer.detail();
        }
        return "height " + tree.headHeight() + ", final up to " + tree.rootHeight() + "; " + producer.detail();
    }
}
