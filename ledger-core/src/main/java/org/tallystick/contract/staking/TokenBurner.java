package org.tallystick.contract.staking;

import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.internal.common.contract.SystemContext;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** Burns native tokens from an account, reducing the supply. */
final class TokenBurner {
    private static final TokenContract TOKEN = new TokenContract();

    private TokenBurner() {}

    static void burn(AccountId from, Amount amount, SystemContext context) throws ContractRevert {
        if (amount.isZero()) {
            return;
        }
        Hash asset = context.query(new FeesContract.CurrentTariff()).asset();
        CallContext token = context.stateOf(TokenContract.ID);
        TokenContract.Holding holding = new TokenContract.Holding(asset, from);
        if (TOKEN.balances()
                .update(token, holding, Amount.ZERO, held -> held.minus(amount))
                .isZero()) {
            TOKEN.balances().remove(token, holding);
        }
        TokenContract.Asset before = TOKEN.assets().get(token, asset).orElseThrow();
        TOKEN.assets()
                .put(
                        token,
                        asset,
                        new TokenContract.Asset(
                                before.issuer(),
                                before.symbol(),
                                before.decimals(),
                                before.cap(),
                                before.supply().minus(amount),
                                before.burned().plus(amount)));
    }
}
