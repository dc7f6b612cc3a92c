package org.tallystick.consensus.internal.forkchoice;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.consensus.internal.forkchoice.ForkMessage.Head.ReplyMode;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.Effect;

/**
 * Exchanges heads and blocks with peers: requests missing blocks, and serves those that it has. While a block is not final
 * it repeats its head, so that lost messages are requested again.
 */
final class ForkBlockExchange {
    private final ForkTree tree;
    private final ForkEffects out;
    private final ForkJournal own;
    private final MissingBlocks wants = new MissingBlocks();
    private final Map<NodeId, Integer> responseCounts = new HashMap<>();
    private NodeId ahead; // a node whose finalized height is above ours
    private long aheadHeight;
    private boolean fetching;
    private long fetchDelay = ForkTimers.FETCH_FIRST;
    private boolean resending;
    private boolean querying;
    private long nonce;
    private int silentRounds; // retransmissions since the last change
    private long resendDelay = ForkTimers.RESEND_FIRST;
    private Hash announcedHead = Hash.ZERO;
    private Hash announcedRoot = Hash.ZERO;

    ForkBlockExchange(ForkTree tree, ForkEffects out, ForkJournal own) {
        this.tree = tree;
        this.out = out;
        this.own = own;
    }

    void start(long startNonce) {
        nonce = startNonce;
    }

    /** Whether a head responds to a request that this node has sent since it started. */
    boolean isFresh(ForkMessage.Head head) {
        return head.replyMode() == ReplyMode.NONE && head.nonce() == nonce;
    }

    /** Starts and cancels timers to match the state. */
    void update(boolean unfinished, boolean queryAll) {
        querying = queryAll;
        boolean progress = !announcedHead.equals(tree.headHash()) || !announcedRoot.equals(tree.rootHash());
        if (progress) {
            announcedHead = tree.headHash();
            announcedRoot = tree.rootHash();
            resendDelay = ForkTimers.RESEND_FIRST;
            silentRounds = 0;
            wants.prune(tree.rootHeight());
        }
        if (aheadHeight <= tree.rootHeight()) {
            ahead = null;
        }
        boolean talk = unfinished || querying;
        if (talk && (!resending || (progress && !querying))) {
            resending = true;
            out.timer(ForkTimers.RESEND, resendDelay);
        } else if (!talk && resending) {
            resending = false;
            out.cancel(ForkTimers.RESEND);
        }
        boolean missing = !wants.isEmpty() || ahead != null;
        if (missing && !fetching) {
            fetching = true;
            out.timer(ForkTimers.FETCH, fetchDelay);
        } else if (!missing) {
            fetchDelay = ForkTimers.FETCH_FIRST;
            if (fetching) {
                fetching = false;
                out.cancel(ForkTimers.FETCH);
            }
        }
    }

    /** Re-announces the head, and rebroadcasts pending transactions at increasing intervals. */
    void resendFired(boolean pending) {
        silentRounds++;
        if (pending && silentRounds >= ForkTimers.ROUNDS_BEFORE_REBROADCAST && Integer.bitCount(silentRounds) == 1) {
            out.emit(new Effect.RebroadcastPending()); // we may be the only node that has it
        }
        resending = false;
        resendDelay = Math.min(ForkTimers.RESEND_MAX, 2 * resendDelay);
        out.broadcast(head(querying ? ReplyMode.ALL : ReplyMode.OTHERS));
    }

    void fetchFired() {
        fetching = false;
        fetchDelay = Math.min(ForkTimers.FETCH_MAX, 2 * fetchDelay);
        if (ahead != null) {
            out.emit(new Effect.CatchUp(ahead, aheadHeight));
            ahead = null; // until a peer reports a higher final block again
        }
        for (MissingBlocks.FetchRequest question : wants.nextRequests()) {
            out.send(question.peer(), new ForkMessage.Request(question.block(), tree.rootHeight()));
        }
    }

    void resetResponseLimit() {
        responseCounts.clear();
    }

    private ForkMessage.Head head(ReplyMode ask) {
        return head(ask, nonce, List.of());
    }

    private ForkMessage.Head head(ReplyMode ask, long requestNonce, List<SignedHeader> signed) {
        return new ForkMessage.Head(ask, tree.headHash(), tree.headHeight(), tree.rootHeight(), requestNonce, signed);
    }

    /** Handles a newly connected peer, which may have missed any message. */
    void onPeerConnected(NodeId peer) {
        out.send(peer, head(querying ? ReplyMode.ALL : ReplyMode.OTHERS));
        sendBlocks(peer, own.unfinal());
    }

    private boolean mayRespond(NodeId peer) {
        if (responseCounts.isEmpty()) {
            out.timer(ForkTimers.RESPONSE, ForkTimers.RESPONSE_WINDOW);
        }
        return responseCounts.size() < ForkLimits.MAX_SENDERS
                && responseCounts.merge(peer, 1, Integer::sum) <= ForkLimits.MAX_RESPONSES;
    }

    /** Handles a peer's height report. A response includes the headers that the peer has signed above that height. */
    void head(ForkMessage.Head head, NodeId from, List<SignedHeader> signed) {
        if (head.finalHeight() > tree.rootHeight() && (ahead == null || head.finalHeight() > aheadHeight)) {
            ahead = from;
            aheadHeight = head.finalHeight();
        }
        boolean known = tree.knows(head.hash());
        if (!known && tree.isWithinWindow(head.height())) {
            want(head.hash(), head.height(), from);
        }
        boolean behind = !signed.isEmpty()
                || head.height() < tree.headHeight()
                || head.finalHeight() < tree.rootHeight()
                || (known && !head.hash().equals(tree.headHash()));
        if ((head.replyMode() == ReplyMode.ALL || (head.replyMode() == ReplyMode.OTHERS && (behind || !known)))
                && mayRespond(from)) {
            out.send(from, head(ReplyMode.NONE, head.nonce(), signed));
        }
    }

    /** Records a referenced block that is missing locally. */
    void want(Hash block, long height, NodeId from) {
        if (height > tree.rootHeight() && wants.add(block, height, from) && fetchDelay > ForkTimers.FETCH_FIRST) {
            fetchDelay = ForkTimers.FETCH_FIRST;
            fetching = false;
        }
    }

    void found(Hash block) {
        wants.found(block);
    }

    /** Serves a peer's block request. */
    void request(ForkMessage.Request request, NodeId from) {
        if (!mayRespond(from)) {
            return;
        }
        List<SealedBlock> path = tree.path(request.hash(), request.above());
        if (path.isEmpty()) {
            out.send(from, head(ReplyMode.NONE)); // it may already be final locally
        } else {
            sendBlocks(from, path);
        }
    }

    private void sendBlocks(NodeId to, List<SealedBlock> blocks) {
        List<SealedBlock> part = new ArrayList<>();
        long bytes = 0;
        for (SealedBlock block : blocks) {
            boolean hasSpace = part.size() < ForkLimits.MAX_BLOCKS_PER_MESSAGE
                    && (part.isEmpty() || bytes + block.size() <= ForkLimits.SOFT_MESSAGE_LIMIT);
            if (!hasSpace) {
                break;
            }
            part.add(block);
            bytes += block.size();
        }
        if (part.stream().anyMatch(block -> block.block().body().size() > ForkLimits.MAX_BATCHED_BODY)) {
            part.forEach(block -> out.send(to, new ForkMessage.Blocks(List.of(block))));
        } else if (!part.isEmpty()) {
            out.send(to, new ForkMessage.Blocks(part));
        }
    }

    /** Broadcasts a locally produced block. */
    void publish(SealedBlock block) {
        out.broadcast(new ForkMessage.Blocks(List.of(block)));
    }
}
