package org.tallystick.api;

/** A running subscription to events, with a position from which another one can resume. Thread-safe. */
public interface EventSubscription extends Subscription {
    /**
     * Returns the position before which the listener has handled every matching event. Does not block, and also works after the
     * subscription has ended.
     *
     * <p>The position passes an event once the listener has returned from it. It also passes blocks without a matching event, so
     * store it periodically: the position of a rare event is soon pruned. If the listener stores positions too, keep the later of
     * the two; see {@link ChainCursor#isBefore}.
     */
    ChainCursor position();
}
