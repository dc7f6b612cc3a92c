package org.tallystick.internal.execution.governance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.contract.access.AccessContract.EVERYWHERE;
import static org.tallystick.contract.members.MembersContract.GATEKEEPER;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.EncodedCall;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.access.AccessContract.Grant;
import org.tallystick.contract.access.AccessContract.Holder;
import org.tallystick.contract.access.AccessContract.Revoke;
import org.tallystick.contract.access.AccessContract.Terms;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class GatekeeperRevocationsTest {
    private static final ContractCodec ACCESS = new AccessContract().codec();
    private static final AccountId HOLDER = new AccountId(Hash.ZERO);
    private static final EncodedCall DISMISSAL = revoke(GATEKEEPER, EVERYWHERE);
    private static final EncodedCall GRANT =
            EncodedCall.of(ACCESS, new Grant(new Holder(GATEKEEPER, HOLDER, EVERYWHERE), Terms.UNLIMITED));

    private static EncodedCall revoke(String role, String scope) {
        return EncodedCall.of(ACCESS, new Revoke(new Holder(role, HOLDER, scope)));
    }

    private static boolean mayBeProposed(EncodedCall... calls) {
        try {
            GatekeeperRevocations.requireAlone(List.of(calls));
            return true;
        } catch (ContractRevert e) {
            assertThat(e.code()).isEqualTo("revoke-gatekeeper-alone");
            return false;
        }
    }

    @Test
    void revokingAGlobalGatekeeperCombinesOnlyWithOtherRevocations() {
        EncodedCall other = revoke("payer", "delft");

        assertThat(mayBeProposed(DISMISSAL)).isTrue();
        assertThat(mayBeProposed(other, DISMISSAL, DISMISSAL)).isTrue();
        assertThat(mayBeProposed(GRANT, DISMISSAL)).isFalse();
        assertThat(mayBeProposed(other, DISMISSAL, DISMISSAL, GRANT)).isFalse();
    }

    @Test
    void otherRolesAndNarrowerScopesAreRevokedBesideAnyCall() {
        assertThat(mayBeProposed(revoke(GATEKEEPER, "delft"), revoke("payer", EVERYWHERE), GRANT))
                .isTrue();
    }

    @Test
    void theSameBytesForAnotherContractAreNoRevocation() {
        EncodedCall lookAlike = new EncodedCall("token", DISMISSAL.call());

        assertThat(mayBeProposed(lookAlike, GRANT)).isTrue();
        assertThat(mayBeProposed(lookAlike, DISMISSAL)).isFalse();
    }

    @Test
    void aMalformedCallIsNoRevocation() {
        byte[] whole = DISMISSAL.call().toArray();
        for (int size : List.of(0, whole.length - 1, whole.length + 1)) {
            EncodedCall malformed = new EncodedCall(DISMISSAL.contract(), Bytes.wrap(Arrays.copyOf(whole, size)));

            assertThat(mayBeProposed(malformed, GRANT)).isTrue();
            assertThat(mayBeProposed(malformed, DISMISSAL)).isFalse();
        }
    }
}
