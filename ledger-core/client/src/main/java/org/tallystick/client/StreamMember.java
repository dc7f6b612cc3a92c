package org.tallystick.client;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.tallystick.api.BlocksPrunedException;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.FinalEvent;
import org.tallystick.api.HistoryMismatchException;
import org.tallystick.contract.Event;
import org.tallystick.support.ThrottledLogger;

/**
 * How far one subscription has been served, and which gateways have refused it. An event before its position is dropped, so a
 * gateway can neither repeat nor reorder events. Confined to the steps of its {@link SubscriptionGroup}.
 *
 * <p>Between events, a gateway's progress markers advance the position. They are unproven, so a gateway that does not accept the
 * position resumes from its own last marker, or else from the last event. It takes two gateways, or the only one, to end the
 * subscription.
 */
final class StreamMember<E extends Event> {
    private static final ThrottledLogger LOG = ThrottledLogger.of(StreamMember.class);

    /** After this many timeouts without an accepted stream, one gateway that lacks the position ends the subscription. */
    private static final int TIMEOUTS_FOR_ONE_REFUSAL = 10;

    private final GatewaySession session;
    private final RemoteSubscription<E> subscription;
    private final String subjectPrefix;
    private final Map<GatewayEndpoint, ChainCursor> markers = new HashMap<>();
    private final Map<GatewayEndpoint, Long> behindSinceNanos = new HashMap<>();
    private ChainCursor afterLastEvent;
    private ChainCursor position;
    private boolean isLagging;
    private boolean isDelayed;
    private boolean isEnding;

    // Since a gateway last accepted the position.
    private final Map<GatewayEndpoint, AttemptFailure> refusals = new LinkedHashMap<>();
    private long firstRefusalNanos;
    private OptionalLong unservedSinceNanos = OptionalLong.empty();
    private int failures;

    StreamMember(GatewaySession session, RemoteSubscription<E> subscription, String subjectPrefix) {
        this.session = session;
        this.subscription = subscription;
        this.subjectPrefix = subjectPrefix;
        this.position = subscription.position();
        this.afterLastEvent = position;
    }

    String subjectPrefix() {
        return subjectPrefix;
    }

    ChainCursor position() {
        return position;
    }

    boolean isOver() {
        return isEnding || subscription.isOver();
    }

    boolean isFull() {
        return subscription.isFull();
    }

    /** Whether it should be on a stream now. */
    boolean isReady() {
        return !isOver() && !isDelayed && !isFull();
    }

    /** Whether it would hold up the subscriptions that are up to date. */
    boolean isLagging() {
        return isLagging;
    }

    void setLagging(boolean value) {
        isLagging = value;
    }

    void endDelay() {
        isDelayed = false;
    }

    int failures() {
        return failures;
    }

    void end(Throwable failure) {
        isEnding = true;
        subscription.failAfterQueue(failure);
    }

    boolean wants(ChainCursor at, String subject) {
        return !at.isBefore(position) && (subject.isEmpty() || subject.startsWith(subjectPrefix)) && !isOver();
    }

    void onEvents(List<FinalEvent<E>> events, int receiptBytes) {
        position = events.get(events.size() - 1).at().next();
        afterLastEvent = position;
        subscription.enqueue(events, receiptBytes);
    }

    void onMarker(GatewayEndpoint gateway, ChainCursor marker) {
        if (position.isBefore(marker)) {
            markers.put(gateway, marker);
            moveTo(marker);
        }
    }

    void onAccepted(GatewayEndpoint gateway) {
        refusals.clear();
        unservedSinceNanos = OptionalLong.empty();
        failures = 0;
        behindSinceNanos.remove(gateway);
    }

    /** Skips what a gateway has itself reported as empty. */
    void resumeAt(GatewayEndpoint gateway) {
        ChainCursor marker = markers.getOrDefault(gateway, position);
        if (position.isBefore(marker)) {
            moveTo(marker);
        }
    }

    private void moveTo(ChainCursor scanned) {
        if (!isEnding) {
            position = scanned;
            subscription.moveTo(scanned);
        }
    }

    private static ChainCursor later(ChainCursor one, ChainCursor other) {
        return one.isBefore(other) ? other : one;
    }

    /**
     * Handles a gateway's failure to serve this subscription. Unless an earlier position is worth trying at once, the subscription
     * ends, or is delayed until {@link #endDelay}.
     *
     * @param isConclusive whether the gateway lacks the position although its node is in sync
     * @return whether the position was taken back
     */
    boolean onRefused(GatewayEndpoint gateway, AttemptFailure failure, boolean isConclusive) {
        long now = session.runtime().nanoTime();
        isLagging = true;
        if (isConclusive && lacksPosition(gateway, failure, now) && rewindFor(gateway)) {
            return true;
        }
        isDelayed = true;
        failures++;
        if (isConclusive && isUnservedTooLong(now)) {
            end(AttemptFailure.summarize(
                    "no gateway serves the position " + position
                            + "; subscribe again once all are available, or from an earlier position",
                    Map.of(gateway, failure),
                    true));
        } else if (failure.kind() != AttemptFailure.Kind.UNAVAILABLE) {
            countRefusal(gateway, failure, now);
        }
        return false;
    }

    /** A node is often a block behind, so that counts only once it persists. */
    private boolean lacksPosition(GatewayEndpoint gateway, AttemptFailure failure, long now) {
        if (!failure.reason().equals(AttemptFailure.BEHIND)) {
            return failure.reason().equals(AttemptFailure.LOST_HISTORY);
        } else if (now - behindSinceNanos.computeIfAbsent(gateway, unused -> now) < timeoutNanos() / 2) {
            return false;
        }
        behindSinceNanos.remove(gateway);
        LOG.warn(
                "the gateway {} has not reached the subscription's position {}; check that its node is in sync."
                        + " If it is, the position is forged, or lost in a restore",
                gateway,
                position);
        return true;
    }

    /**
     * Takes back a position that comes from a marker, and returns whether it did. The application keeps the old one until a
     * gateway has served the new one, whose block may be pruned.
     */
    private boolean rewindFor(GatewayEndpoint gateway) {
        ChainCursor refused = position;
        markers.remove(gateway, refused);
        position = later(afterLastEvent, markers.getOrDefault(gateway, afterLastEvent));
        return position.isBefore(refused);
    }

    /** The source of a forged position may be gone, and waiting for it would stall the subscription without an error. */
    private boolean isUnservedTooLong(long now) {
        long since = unservedSinceNanos.orElse(now);
        unservedSinceNanos = OptionalLong.of(since);
        return now - since > TIMEOUTS_FOR_ONE_REFUSAL * timeoutNanos();
    }

    /** One gateway may be wrong, or may have pruned more. So refusals count only if no other accepts the position in time. */
    private void countRefusal(GatewayEndpoint gateway, AttemptFailure failure, long now) {
        firstRefusalNanos = refusals.isEmpty() ? now : firstRefusalNanos;
        if (refusals.put(gateway, failure) == null) {
            LOG.info("the gateway {} refuses the subscription at {}: {}", gateway, position, failure.getMessage());
        }
        Set<String> reasons =
                refusals.values().stream().map(AttemptFailure::reason).collect(Collectors.toSet());
        boolean isRefusedByAll =
                refusals.size() == session.settings().gateways().size();
        boolean isOverdue = refusals.size() > 1 && now - firstRefusalNanos > timeoutNanos();
        if (reasons.contains(AttemptFailure.LOST_HISTORY) && (isRefusedByAll || isOverdue)) {
            end(new HistoryMismatchException(position.height()));
        } else if (reasons.contains(AttemptFailure.PRUNED) && (isRefusedByAll || isOverdue)) {
            long height = position.nextHeight();
            isEnding = true;
            session.range()
                    .whenComplete((range, unknown) -> subscription.failAfterQueue(
                            new BlocksPrunedException(height, range == null ? height + 1 : range.firstRetained())));
        } else if (isRefusedByAll) {
            end(AttemptFailure.summarize("every gateway has refused the subscription", refusals, false));
        }
    }

    private long timeoutNanos() {
        return session.settings().timeout().toNanos();
    }
}
