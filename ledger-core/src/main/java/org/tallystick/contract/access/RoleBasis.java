package org.tallystick.contract.access;

import java.util.List;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.StateReader;
import org.tallystick.model.AccountId;

/**
 * The accounts whose removal ends a role: its holder, and the granting account if the holder was not admitted then.
 * Without the latter, a member could keep its rights after a removal by granting them to a fresh key beforehand.
 */
record RoleBasis(List<Sponsor> sponsors) {
    /** An account, and how often it had been removed when the role was granted. */
    record Sponsor(AccountId account, long removals) {
        static Sponsor of(StateReader state, AccountId account) {
            return new Sponsor(account, state.membership(account).removals());
        }
    }

    /** The basis of a role that the sender grants now. */
    static RoleBasis of(CallContext context, AccountId holder) {
        Sponsor own = Sponsor.of(context, holder);
        boolean admitted = context.membership(holder).organisation().isPresent();
        return new RoleBasis(admitted ? List.of(own) : List.of(own, Sponsor.of(context, context.sender())));
    }

    boolean hasLapsed(StateReader state) {
        return sponsors.stream().anyMatch(sponsor -> !sponsor.equals(Sponsor.of(state, sponsor.account())));
    }
}
