package org.tallystick.internal.node;

import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;

/** A service that gives a node's logs and key-value stores an account to write with. Thread-safe. */
public interface DefaultWriter extends LedgerService {
    /** Returns the client of that account. */
    AccountClient account(Ledger ledger);
}
