package org.tallystick.internal.mempool;

import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.tallystick.internal.chain.FinalChain;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.peers.PeerNetwork;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.transport.Topic;

/**
 * Sends transactions to other nodes. A transaction goes to the next leaders at once, or to all validators while these are
 * few; to all others it is announced. Safe for use by several threads.
 */
public final class TransactionBroadcaster {
    private static final int SMALL_VALIDATOR_SET = 8;
    private static final int MAX_BYTES_TO_SPREAD = 1 << 20;

    /**
     * What was sent to all validators is nearly always final within this time, so that it need not be announced. One that
     * has no connection to the sender waits so long.
     */
    private static final Duration REQUEST_TIMEOUT = Duration.ofMillis(200);

    /** Those that are due within this time are announced together. */
    private static final Duration TOGETHER = Duration.ofMillis(20);

    private final NodeId self;
    private final NodeRuntime runtime;
    private final FinalChain chain;
    private final PeerNetwork peerNetwork;
    private final Predicate<Hash> isHeld;
    private final Queue<Late> late = new ConcurrentLinkedQueue<>(); // no more than the pool takes in while they wait
    private final AtomicBoolean planned = new AtomicBoolean();
    private volatile Others others;
    private volatile List<NodeId> leaders = List.of();

    /** @param isHeld whether a transaction still waits to become final */
    public TransactionBroadcaster(
            NodeId self, NodeRuntime runtime, FinalChain chain, PeerNetwork peerNetwork, Predicate<Hash> isHeld) {
        this.self = self;
        this.runtime = runtime;
        this.chain = chain;
        this.peerNetwork = peerNetwork;
        this.isHeld = isHeld;
    }

    /** A transaction that is to be announced at a moment, if it still waits then. */
    private record Late(EncodedTransaction transaction, long due) {}

    /** The nodes of some validators, but this one. */
    private record Others(ValidatorSet of, List<NodeId> nodes) {}

    /** The nodes of the validators in force, but this one. */
    @SuppressWarnings("ReferenceEquality") // an equal set that is another object is only read once more
    public List<NodeId> otherValidators() {
        ValidatorSet inForce = chain.head().epochInfo().config().validators();
        Others known = others;
        if (known == null || known.of() != inForce) {
            known = new Others(
                    inForce,
                    inForce.validators().stream()
                            .map(Validator::node)
                            .filter(node -> !node.equals(self))
                            .toList());
            others = known;
        }
        return known.nodes();
    }

    /** Sets the next leaders. */
    public void route(List<NodeId> nextLeaders) {
        leaders = nextLeaders.stream()
                .filter(node -> !node.equals(self))
                .distinct()
                .toList();
    }

    /** Spreads a transaction that the application gave. */
    void fresh(EncodedTransaction transaction) {
        List<NodeId> validators = otherValidators();
        boolean few = validators.size() <= SMALL_VALIDATOR_SET;
        peerNetwork.push(
                few ? validators : leaders,
                Topic.TRANSACTIONS,
                transaction.id(),
                transaction.bytes().toArray());
        announce(transaction, few);
    }

    /** Spreads a transaction that a peer gave. One that is no validator may have no other way to them. */
    void passOn(NodeId from, EncodedTransaction transaction) {
        List<NodeId> validators = otherValidators();
        announce(transaction, validators.size() <= SMALL_VALIDATOR_SET && validators.contains(from));
    }

    /** Pushes the transactions of some payers, up to a megabyte, of which each payer gets an equal part. */
    void pushInShares(List<List<EncodedTransaction>> byPayer, List<NodeId> to) {
        for (List<EncodedTransaction> ofPayer : byPayer) {
            int room = MAX_BYTES_TO_SPREAD / byPayer.size();
            for (int i = 0; i < ofPayer.size() && room > 0; i++) {
                EncodedTransaction transaction = ofPayer.get(i);
                room -= transaction.size();
                peerNetwork.push(
                        to,
                        Topic.TRANSACTIONS,
                        transaction.id(),
                        transaction.bytes().toArray());
            }
        }
    }

    private void announce(EncodedTransaction transaction, boolean isPushedToAll) {
        if (isPushedToAll) {
            late.add(new Late(transaction, runtime.nanoTime() + REQUEST_TIMEOUT.toNanos()));
            if (planned.compareAndSet(false, true)) {
                plan(REQUEST_TIMEOUT);
            }
        } else {
            publish(transaction);
        }
    }

    private void plan(Duration wait) {
        runtime.schedule(wait, () -> runtime.parallel().execute(this::announceLate));
    }

    /** Never runs twice at once, as it is rescheduled at its end only. */
    private void announceLate() {
        long now = runtime.nanoTime();
        Late next = late.peek();
        while (next != null) {
            if (isHeld.test(next.transaction().id())) {
                if (next.due() - now > 0) {
                    break;
                }
                publish(next.transaction());
            }
            late.remove(); // one that is final already needs no timer
            next = late.peek();
        }
        if (next == null) {
            planned.set(false);
            if (late.isEmpty() || !planned.compareAndSet(false, true)) {
                return; // the next addition schedules it
            }
        }
        long untilDue = next == null ? 0 : next.due() - now;
        plan(Duration.ofNanos(Math.max(untilDue, TOGETHER.toNanos())));
    }

    private void publish(EncodedTransaction transaction) {
        peerNetwork.publish(
                Topic.TRANSACTIONS, transaction.id(), transaction.bytes().toArray());
    }
}
