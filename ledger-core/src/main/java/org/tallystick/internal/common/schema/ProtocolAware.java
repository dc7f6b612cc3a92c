package org.tallystick.internal.common.schema;

/** A state reader that knows the protocol under which its call or query runs. */
public interface ProtocolAware {
    /** The protocol version. Not metered. */
    int protocol();

    /** Whether it reads the state after an earlier block, for a query that is neither paid for nor proven. */
    default boolean isPastState() {
        return false;
    }

    /** Returns whether a rule applies to a reader; never if it does not know its protocol. */
    static boolean applies(ProtocolRule rule, Object reader) {
        return reader instanceof ProtocolAware aware && aware.protocol() >= rule.since();
    }
}
