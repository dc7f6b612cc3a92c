package org.tallystick.contract.access;

import java.util.Optional;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Membership;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.access.AccessContract.Holder;
import org.tallystick.contract.access.AccessContract.HolderNotAdmitted;
import org.tallystick.contract.access.AccessContract.NotOfOrganisation;
import org.tallystick.contract.members.MembersState;
import org.tallystick.model.AccountId;

/**
 * The one account whose removal ends a role: the holder if it is a member, and the granting account if it is a guest.
 *
 * <p>The grant says which of the two applies. The holder's admission cannot tell, because a gatekeeper changes it at will,
 * also just before a grant. It would admit a guest to end its role, or remove a member to make its role permanent.
 *
 * @param removals how often the account had been removed when the role was granted
 */
record RoleBasis(AccountId account, long removals) {
    /** The basis of a member's role; reverts unless the holder is admitted, and a stopper for its own organisation. */
    static RoleBasis ofMember(CallContext context, Holder holder) throws ContractRevert {
        Membership membership = context.membership(holder.account());
        if (holder.role().equals(AccessContract.STOPPER)
                && !membership.organisation().equals(Optional.of(holder.scope()))) {
            throw new ContractRevert(new NotOfOrganisation(holder.account(), holder.scope()));
        }
        if (membership.organisation().isEmpty()) {
            throw new ContractRevert(new HolderNotAdmitted(holder.account()));
        }
        if (membership.removals() > 0) { // a gatekeeper can admit the account again, but must not get its roles back
            MembersState.requireNoLaterRemoval(context, holder.account());
        }
        return new RoleBasis(holder.account(), membership.removals());
    }

    /** The basis of a guest's role. The governors' common account is never admitted, and so never removed. */
    static RoleBasis ofSponsor(StateReader state, AccountId sponsor) {
        return new RoleBasis(sponsor, state.membership(sponsor).removals());
    }

    boolean hasLapsed(StateReader state) {
        return state.membership(account).removals() != removals;
    }
}
