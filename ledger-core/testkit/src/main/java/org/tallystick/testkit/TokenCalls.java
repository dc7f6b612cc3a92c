package org.tallystick.testkit;

import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.support.Experimental;

/** Encodes token calls, for tests that build their own transactions. */
@Experimental
public final class TokenCalls {
    private static final ContractCodec RECORDS = new TokenContract().codec();

    private TokenCalls() {}

    /** Encodes a {@link TokenContract.Issue}. */
    public static Bytes issue(String symbol, AccountId to, long amount) {
        return RECORDS.encode(new TokenContract.Issue(symbol, to, Amount.of(amount)));
    }

    /** Encodes a {@link TokenContract.Transfer} without a memo. */
    public static Bytes transfer(Hash asset, AccountId to, long amount) {
        return transfer(asset, to, amount, Bytes.EMPTY);
    }

    /** Encodes a {@link TokenContract.Transfer}. */
    public static Bytes transfer(Hash asset, AccountId to, long amount, Bytes memo) {
        return RECORDS.encode(new TokenContract.Transfer(asset, to, Amount.of(amount), memo));
    }
}
