package org.tallystick.spi.transport;

/** The gossip topics, each with a maximum item size. */
public enum Topic {
    /** Signed transactions, identified by transaction id. */
    TRANSACTIONS(1 << 20),
    /** Final blocks with their certificates, identified by block hash. */
    BLOCKS(34 << 20),
    /** Evidence of equivocation, identified by its id. */
    EVIDENCE(34 << 10);

    private final int maxBytes;

    Topic(int maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Returns the maximum item size in bytes. */
    public int maxBytes() {
        return maxBytes;
    }
}
