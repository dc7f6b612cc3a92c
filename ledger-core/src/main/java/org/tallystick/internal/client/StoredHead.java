package org.tallystick.internal.client;

import org.tallystick.api.BlockRef;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerBusyException;

/**
 * The last block in a node's store. It is {@link Ledger#head()}, except while the node replaces a corrupt store: then that method
 * fails, and this block is lower than an earlier one. For monitoring, and for code that handles a chain that has gone back.
 */
public final class StoredHead {
    private StoredHead() {}

    /** The cause of a {@link LedgerBusyException} from a node that is behind a block that it has served. */
    private static final class Behind extends Exception {
        private static final long serialVersionUID = 1L;

        private final transient BlockRef stored;

        Behind(BlockRef stored) {
            super("the store ends at block " + stored.height(), null, false, false);
            this.stored = stored;
        }
    }

    public static BlockRef of(Ledger ledger) {
        try {
            return ledger.head();
        } catch (LedgerBusyException e) {
            if (e.getCause() instanceof Behind behind) {
                return behind.stored;
            }
            throw e;
        }
    }

    /** Returns the failure of a read while the store is below a height that the node has served. */
    public static LedgerBusyException behind(BlockRef stored, long servedHeight) {
        LedgerBusyException busy = new LedgerBusyException("it is replacing a corrupt store, and is at block "
                + stored.height() + " of " + servedHeight + " (restart it only if the ledger has lost those blocks)");
        busy.initCause(new Behind(stored));
        return busy;
    }
}
