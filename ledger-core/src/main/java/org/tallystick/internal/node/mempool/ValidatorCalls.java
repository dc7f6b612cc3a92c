package org.tallystick.internal.node.mempool;

import java.time.Instant;
import org.tallystick.codec.AccountCodec;
import org.tallystick.internal.execution.AccountValidator;
import org.tallystick.internal.node.chain.ChainView;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Parameters;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Transaction;

/** Builds the transactions that a node sends automatically from a voting key's account. They offer no fee. */
public final class ValidatorCalls {
    private static final long VALID_MS = 30_000;

    private ValidatorCalls() {}

    /** Builds the next transaction for the key's account; {@code now} is the ledger time in milliseconds. */
    public static Transaction of(ChainView view, PublicKey key, ContractId contract, Bytes call, long now) {
        AccountId account = AccountCodec.idOf(key);
        Parameters limits = view.head().epochInfo().config().parameters();
        return Transaction.builder(view.head().header().chainId(), account)
                .laneAndSequence(0, AccountValidator.nextSequence(view::state, account, 0))
                .validUntil(Instant.ofEpochMilli(now + Math.min(VALID_MS, limits.maxTransactionLifetimeMs() / 2)))
                .call(contract, call)
                .resourceLimit(limits.maxResourceLimit())
                .build();
    }
}
