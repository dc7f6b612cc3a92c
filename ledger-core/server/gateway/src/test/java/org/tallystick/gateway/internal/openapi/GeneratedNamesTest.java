package org.tallystick.gateway.internal.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class GeneratedNamesTest {
    @Test
    void namesThatDifferOnlyInCaseOrPunctuationGetNumbers() {
        GeneratedNames types = GeneratedNames.ofTypes();
        assertThat(types.reserve(GeneratedNames.pascalCase("car-park Fee"), "Record"))
                .isEqualTo("CarParkFeeRecord");
        assertThat(types.reserve(GeneratedNames.pascalCase("car Park<Fee>"), "Record"))
                .isEqualTo("CarParkFee2Record");
        assertThat(types.reserve("CarParkFEE", "Record")).isEqualTo("CarParkFEE3Record");
    }

    @Test
    void anOperationKeepsClearOfTheMethodsMadeForAnother() {
        GeneratedNames operations = GeneratedNames.ofOperations();
        assertThat(operations.reserve("queryFindRaw", "")).isEqualTo("queryFindRaw");
        assertThat(operations.reserve("queryFind", "")).isEqualTo("queryFind2");
    }

    @Test
    void membersThatWouldClashCannotBeFields() {
        assertThat(GeneratedNames.canBeFields(List.of("number", "type", "settings")))
                .isTrue();
        assertThat(List.of(List.of("_type", "type"), List.of("url", "uRL"), List.of("setName", "name")))
                .noneMatch(GeneratedNames::canBeFields);
        assertThat(List.of("java", "equals", "toIndentedString", "propertyClass"))
                .noneMatch(name -> GeneratedNames.canBeFields(List.of(name)));
    }
}
