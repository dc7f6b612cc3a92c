package org.tallystick.internal.execution;

/**
 * Meters the resource units (gas) of one execution. The prices are part of the protocol: a read costs 10 plus one per 32 bytes;
 * a write 20 plus one per 16 bytes of key and value; an event 10 plus one per 16 bytes; a call 100 plus one per 32 bytes of
 * call data. Once the limit is exceeded the outcome is fixed, even if the contract catches the exception.
 */
public final class ResourceMeter {
    /** Unwinds the contract when the resource limit is exceeded. */
    public static final class Exhausted extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Exhausted() {
            super("resource limit reached", null, false, false);
        }
    }

    /**
     * Weight of group operations towards the block limit. Higher prices would prevent a large proof from fitting in one
     * transaction; the weight only limits how many fit in one block.
     */
    private static final int GROUP_WEIGHT = 4;

    private final long limit;
    private long used;
    private long usedByGroup;

    ResourceMeter(long limit) {
        this.limit = limit;
    }

    void call(int bytes) {
        use(100 + bytes / 32);
    }

    void read(int bytes) {
        use(10 + bytes / 32);
    }

    void write(int bytes) {
        use(20 + bytes / 16);
    }

    void event(int bytes) {
        use(10 + bytes / 16);
    }

    void verification(int bytes) {
        use(500 + bytes / 32);
    }

    /** Charges for a {@link org.tallystick.contract.group.Group} operation; that class defines the costs. */
    void group(long units) {
        use(units);
        usedByGroup += units;
    }

    void use(long units) {
        used = exhausted() ? used : used + units;
        if (used > limit) {
            throw new Exhausted();
        }
    }

    boolean exhausted() {
        return used > limit;
    }

    /** Returns the units used, capped at the limit. */
    long used() {
        return Math.min(used, limit);
    }

    /** The units that count towards the limit of the block. */
    long usedOfBlock() {
        return used() + (GROUP_WEIGHT - 1) * usedByGroup;
    }
}
