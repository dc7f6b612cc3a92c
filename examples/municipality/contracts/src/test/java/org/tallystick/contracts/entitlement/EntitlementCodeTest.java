package org.tallystick.contracts.entitlement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.testkit.ContractTestHarness;

@Tag("slow")
class EntitlementCodeTest {
    @Test
    void aNodeConstructsItFromItsCodeWithTheSettingsOfTheRelease() {
        Entitlement released = new Entitlement(new Entitlement.Settings(2, 31));

        ContractCode code = LedgerGovernance.codeOf(released);

        // The harness loads it as a node does, and rejects a contract whose id, version or schema is not the declared
        // one.
        assertThatNoException().isThrownBy(() -> new ContractTestHarness().startFrom(code));
        assertThat(code.mainClass()).isEqualTo(Entitlement.class.getName());
        assertThat(code.version()).isEqualTo(2);
        assertThat(code.schema()).isEqualTo(Bytes.utf8(released.codec().schema().toJson()));
    }
}
