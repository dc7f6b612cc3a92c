package org.tallystick.contract.governance;

import java.util.List;
import java.util.Optional;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.EncodedCall;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.access.AccessContract.Holder;
import org.tallystick.contract.members.MembersContract;

/**
 * Keeps the revocation of a gatekeeper for all organisations out of that gatekeeper's reach. A proposal is all or none, and such a
 * gatekeeper can make most calls revert: it removes the organisation or account that they name, or admits a similar name.
 */
final class GatekeeperRevocations {
    private static final ContractCodec ACCESS = new AccessContract().codec();

    private GatekeeperRevocations() {}

    /** Reverts if some calls revoke such a gatekeeper, and do anything but revoke. */
    static void requireAlone(List<EncodedCall> calls) throws ContractRevert {
        List<Holder> revoked =
                calls.stream().flatMap(call -> revokedBy(call).stream()).toList();
        if (revoked.size() < calls.size() && revoked.stream().anyMatch(GatekeeperRevocations::isGatekeeperEverywhere)) {
            throw new ContractRevert(
                    "revoke-gatekeeper-alone",
                    "a gatekeeper for all organisations could make the other calls revert, and so keep its role;"
                            + " revoke it in a proposal of its own");
        }
    }

    private static boolean isGatekeeperEverywhere(Holder holder) {
        return holder.role().equals(MembersContract.GATEKEEPER)
                && holder.scope().equals(AccessContract.EVERYWHERE);
    }

    private static Optional<Holder> revokedBy(EncodedCall call) {
        try {
            return call.contract().equals(AccessContract.ID.name())
                            && ACCESS.call(call.call()) instanceof AccessContract.Revoke revoke
                    ? Optional.of(revoke.holder())
                    : Optional.empty();
        } catch (MalformedException e) {
            return Optional.empty(); // it reverts when it runs
        }
    }
}
