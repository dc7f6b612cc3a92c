package org.tallystick.contracts.entitlement;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Contract;
import org.tallystick.internal.code.CodePackager;
import org.tallystick.internal.code.LoadedCode;

@Tag("slow")
class EntitlementCodeTest {
    @Test
    void aNodeConstructsItFromItsCodeWithTheSettingsOfTheRelease() {
        Entitlement released = new Entitlement(new Entitlement.Settings(2, 31));

        Contract<?> loaded = LoadedCode.load(CodePackager.of(released));

        assertThat(loaded.getClass()).isNotEqualTo(Entitlement.class).hasToString(Entitlement.class.toString());
        assertThat(loaded.version()).isEqualTo(2);
        assertThat(loaded.asRecords().orElseThrow().codec().schema())
                .isEqualTo(released.codec().schema());
    }
}
