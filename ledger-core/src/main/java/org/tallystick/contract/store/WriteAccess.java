package org.tallystick.contract.store;

import java.util.List;
import org.tallystick.model.AccountId;

/**
 * Who may write to a log or a key-value store. Immutable.
 *
 * @param owner may always write, and decides who else may
 * @param open whether every account of the ledger may write
 * @param writers the other accounts that may write, in ascending order; at most {@link #MAX_WRITERS}
 */
public record WriteAccess(AccountId owner, boolean open, List<AccountId> writers) {
    /** The maximum number of listed writers. */
    public static final int MAX_WRITERS = 256;

    /** Copies the list. */
    public WriteAccess {
        writers = List.copyOf(writers);
    }

    /** Returns whether an account may write. */
    public boolean allows(AccountId account) {
        return open || owner.equals(account) || writers.contains(account);
    }
}
