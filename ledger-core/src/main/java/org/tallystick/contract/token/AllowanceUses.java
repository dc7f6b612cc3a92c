package org.tallystick.contract.token;

import java.util.Optional;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.token.TokenContract.AllowanceKey;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/**
 * Records whether a spender has used its latest allowance. The record outlives the allowance: a spender can take all of it just
 * before a change or a revocation, and the owner's next grant must not pass for a first one.
 */
final class AllowanceUses {
    /** Table key. It has no generation, since revoking all allowances must not hide a use either. */
    record SpenderKey(AccountId owner, Hash asset, AccountId spender) {
        static SpenderKey of(AllowanceKey key) {
            return new SpenderKey(key.owner(), key.asset(), key.spender());
        }
    }

    /** @param grantedIn the granting transaction; empty for an allowance from before protocol 3 */
    record SpenderUse(Optional<Hash> grantedIn, boolean used) {}

    private final StateMap<SpenderKey, SpenderUse> uses;

    AllowanceUses(StateMap<SpenderKey, SpenderUse> uses) {
        this.uses = uses;
    }

    boolean isUsed(StateReader state, AllowanceKey key) {
        return uses.get(state, SpenderKey.of(key)).filter(SpenderUse::used).isPresent();
    }

    void recordGrant(CallContext context, AllowanceKey key) {
        uses.put(context, SpenderKey.of(key), new SpenderUse(Optional.of(context.transactionId()), false));
    }

    /** @param wasExpected whether the owner has stated what was left, and so knows of any use */
    void recordRevocation(CallContext context, AllowanceKey key, boolean wasExpected) {
        if (wasExpected || !isUsed(context, key)) {
            uses.remove(context, SpenderKey.of(key));
        }
    }

    /** An allowance that is granted and spent in one transaction leaves no record, since no change can race with it. */
    void recordUse(CallContext context, AllowanceKey key, boolean isSpent) {
        SpenderKey spender = SpenderKey.of(key);
        Optional<SpenderUse> before = uses.get(context, spender);
        Optional<Hash> grantedIn = before.flatMap(SpenderUse::grantedIn);
        if (isSpent && grantedIn.equals(Optional.of(context.transactionId()))) {
            uses.remove(context, spender);
        } else if (before.filter(SpenderUse::used).isEmpty()) {
            uses.put(context, spender, new SpenderUse(grantedIn, true));
        }
    }
}
