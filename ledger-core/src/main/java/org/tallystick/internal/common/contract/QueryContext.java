package org.tallystick.internal.common.contract;

/** What a node's state reader tells a built-in contract about the query that it runs. */
public interface QueryContext {
    /**
     * Whether only the query's result is used. Otherwise its reads and allocations must stay as they are released: a call pays for
     * them in its receipt, and the verifier of a proof repeats the reads.
     */
    boolean isResultOnly();
}
