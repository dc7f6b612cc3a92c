package org.tallystick.node.internal.tenant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TenantNamesTest {
    @ParameterizedTest
    @ValueSource(strings = {"con", "nul", "com1"})
    void theNameOfAWindowsDeviceIsRejected(String name) {
        assertThatThrownBy(() -> TenantNames.require(name)).hasMessageContaining("Windows reserves");
        assertThat(TenantNames.isValid(name)).isFalse();
        assertThat(TenantNames.isValid(name + "-town")).isTrue();
    }
}
