package org.tallystick.examples.market;

import org.tallystick.contract.Unit;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** An amount of an asset of the token contract. Clients show and accept it with the asset's decimals. */
public record Price(Hash asset, @Unit("{asset}") Amount amount) {
    /** Rejects zero, which the token cannot transfer. */
    public Price {
        if (amount.isZero()) {
            throw new IllegalArgumentException("a price is more than zero");
        }
    }

    /** Returns the call with which its sender pays this price. */
    public TokenContract.Transfer transferTo(AccountId receiver) {
        return new TokenContract.Transfer(asset, receiver, amount);
    }

    /** Returns the call with which its sender takes this price from an owner, within the owner's allowance. */
    public TokenContract.TransferFrom transferFrom(AccountId owner, AccountId receiver) {
        return new TokenContract.TransferFrom(asset, owner, receiver, amount);
    }
}
