package org.tallystick.examples.municipality.register;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.StringReader;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PolicyRegisterTest {
    @Test
    void aPolicyHasTheAddressesOfAllItsLines() {
        String export = "policy;postcode;number\nZE1001;9912 kz;12-A\r\nZE1002;9912KZ;3\n\nZE1001;9999AB;7\n";
        PolicyRegister register = new PolicyRegister(() -> new BufferedReader(new StringReader(export)));

        assertThat(register.addressesOf(Set.of("ZE1001", "ZE1003")))
                .isEqualTo(Map.of(
                        "ZE1001",
                        Set.of(
                                PolicyRegister.addressKey("9912KZ", "12 a"),
                                PolicyRegister.addressKey("9999 AB", "7"))));
    }

    @Test
    void neighboursHaveDifferentKeys() {
        assertThat(Stream.of("12", "12-A", "12-B", "1-2").map(number -> PolicyRegister.addressKey("9912 KZ", number)))
                .doesNotHaveDuplicates();
    }

    @Test
    void aMissingExportIsNotReadAsEmpty() {
        PolicyRegister register = PolicyRegister.notConnected();
        assertThat(register.warnings()).isEmpty();

        assertThatThrownBy(() -> register.addressesOf(Set.of("ZE1001"))).hasMessage("NoPolicyRecords");
        assertThat(register.warnings()).singleElement().asString().contains("application.care.policy-file");
    }
}
