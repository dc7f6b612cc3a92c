package org.tallystick.testkit.sim.conform;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.tallystick.model.Bytes;
import org.tallystick.spi.consensus.ViewId;

/**
 * The messages that the adversary holds back. When the cluster stalls, each node gets one of them, so that it learns no more than it
 * needs to go on. Not thread-safe.
 */
final class WithheldMessages {

    /** A message on its way to one node. */
    record Delivery(AttackMessage message, AttackNode receiver) {}

    private record Key(int sender, int receiver, Bytes content) {}

    private final Map<Key, Delivery> deliveries = new LinkedHashMap<>();
    private final Map<Integer, ViewId> viewByNode = new HashMap<>();

    /** Withholds a message. Only one copy is kept, and only the latest request for retransmission. */
    void add(AttackMessage message, AttackNode receiver) {
        Bytes content = message.isRetransmissionRequest() ? Bytes.EMPTY : message.bytes();
        deliveries.put(new Key(message.sender().index(), receiver.index(), content), new Delivery(message, receiver));
    }

    /** Tracks the view that each node is in, and returns whether a message is its sender's first in a later one. */
    boolean entersView(AttackMessage message) {
        boolean isLater = message.view()
                .filter(view -> view.isAfter(viewOf(message.sender())))
                .isPresent();
        if (isLater) {
            viewByNode.put(message.sender().index(), message.view().get());
        }
        return isLater;
    }

    private ViewId viewOf(AttackNode node) {
        return viewByNode.getOrDefault(node.index(), ViewId.of(0));
    }

    /** Removes and returns the latest eligible message of a view that a node has left, if there is one and the adversary wants to. */
    Optional<Delivery> releaseStale(AttackNode receiver, Predicate<Delivery> isEligible, BooleanSupplier isWanted) {
        return deliveries.entrySet().stream()
                .filter(entry -> entry.getKey().receiver() == receiver.index()
                        && entry.getValue()
                                .message()
                                .view()
                                .filter(viewOf(receiver)::isAfter)
                                .isPresent()
                        && isEligible.test(entry.getValue()))
                .map(Map.Entry::getKey)
                .reduce((earlier, later) -> later)
                .filter(key -> isWanted.getAsBoolean())
                .map(deliveries::remove);
    }

    /** Removes and returns the eligible message that is most likely to help a node while revealing the least. */
    Optional<Delivery> release(AttackNode receiver, Predicate<Delivery> isEligible, RandomGenerator random) {
        Key best = null;
        double bestRank = Double.MAX_VALUE;
        for (Map.Entry<Key, Delivery> entry : deliveries.entrySet()) {
            if (entry.getKey().receiver() == receiver.index() && isEligible.test(entry.getValue())) {
                double rank = rank(entry.getValue()) + random.nextDouble();
                if (rank < bestRank) {
                    best = entry.getKey();
                    bestRank = rank;
                }
            }
        }
        return Optional.ofNullable(best).map(deliveries::remove);
    }

    /** Votes of the receiver's view come first, then its other messages, later views, earlier views, and requests. */
    private int rank(Delivery delivery) {
        ViewId current = viewOf(delivery.receiver());
        AttackMessage message = delivery.message();
        if (message.view().isEmpty()) {
            return 4;
        }
        int order = message.view().get().compareTo(current);
        boolean isVote = message.items().get(0).signer().isPresent() && !message.hasBlock();
        if (order == 0) {
            return isVote ? 0 : 1;
        }
        return order > 0 ? 2 : 3;
    }
}
