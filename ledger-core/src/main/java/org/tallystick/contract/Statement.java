package org.tallystick.contract;

import java.time.Instant;
import java.util.Optional;
import org.tallystick.model.AccountId;

/**
 * A signed statement: a record signed off-chain, such as consent to a payment. Another account submits it in a {@link Signed}
 * field of a call. Its components have the names of these methods.
 */
public interface Statement {
    /** Returns the nonce. Each number is accepted once per signer and contract. */
    long number();

    /** Returns the latest block timestamp at which the statement is valid. */
    Instant validUntil();

    /** The only account allowed to submit this signed statement; empty if any account may. */
    Optional<AccountId> submitter();
}
