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
 * The account whose removal invalidates a role: the grantee for {@code Grant}, and the granting account for
 * {@code GrantToGuest}.
 *
 * <p>The call determines the basis, not the grantee's admission status, which a gatekeeper can change at any time. Otherwise a
 * gatekeeper could admit a non-member to end its role, or remove a member just before a grant to make the role permanent.
 *
 * @param removals the account's removal count when the role was granted
 */
record RoleBasis(AccountId account, long removals) {
    /**
     * Returns the basis of a member's role. Reverts unless the holder is admitted and, if a stopper, scoped to its own
     * organisation.
     */
    static RoleBasis ofMember(CallContext context, Holder holder) throws ContractRevert {
        Membership membership = context.membership(holder.account());
        if (holder.role().equals(AccessContract.STOPPER)
                && !membership.organisation().equals(Optional.of(holder.scope()))) {
            throw new ContractRevert(new NotOfOrganisation(holder.account(), holder.scope()));
        }
        if (membership.organisation().isEmpty()) {
            throw new ContractRevert(new HolderNotAdmitted(holder.account()));
        }
        if (membership.removals() > 0) { // re-admission by a gatekeeper must not restore the account's roles
            MembersState.requireNoLaterRemoval(context, holder.account());
        }
        return new RoleBasis(holder.account(), membership.removals());
    }

    /** Returns the basis of a sponsored role. The governors' common account is never admitted, and so never removed. */
    static RoleBasis ofSponsor(StateReader state, AccountId sponsor) {
        return new RoleBasis(sponsor, state.membership(sponsor).removals());
    }

    boolean isInvalidated(StateReader state) {
        return state.membership(account).removals() != removals;
    }
}
