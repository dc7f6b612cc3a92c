package org.tallystick.internal.execution.governance;

import java.util.List;
import java.util.Optional;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.EncodedCall;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.access.AccessContract.Holder;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.internal.common.contract.LibraryReverts;

/**
 * Prevents a global gatekeeper from blocking its own revocation. A proposal is atomic, and such a gatekeeper can make most
 * calls revert, by removing the organisation or account that they refer to, or by admitting a confusable name.
 */
public final class GatekeeperRevocations {
    private static final ContractCodec ACCESS = new AccessContract().codec();

    private GatekeeperRevocations() {}

    /** Reverts if the calls combine such a revocation with anything but other revocations. */
    public static void requireAlone(List<EncodedCall> calls) throws ContractRevert {
        List<Holder> revoked =
                calls.stream().flatMap(call -> revokedBy(call).stream()).toList();
        if (revoked.size() < calls.size() && revoked.stream().anyMatch(GatekeeperRevocations::isGlobalGatekeeper)) {
            throw LibraryReverts.of("revoke-gatekeeper-alone");
        }
    }

    private static boolean isGlobalGatekeeper(Holder holder) {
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
            return Optional.empty(); // the call will revert when executed
        }
    }
}
