package org.tallystick.gateway.internal.routes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PathTemplateTest {
    private static final PathTemplate ROWS = new PathTemplate("/v1/{contract}/rows/{name}");

    @ParameterizedTest
    @ValueSource(strings = {"/v1/token/rows/Paid", "/v1/token/rows/Paid/"})
    void aPathGivesItsParameters(String path) {
        assertThat(ROWS.matches(PathTemplate.segmentsOf(path))).isTrue();
        assertThat(ROWS.parametersIn(PathTemplate.segmentsOf(path)))
                .isEqualTo(Map.of("contract", "token", "name", "Paid"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/v1/token/rows/", "/v1/token/rows/a/b", "/v1/token/Rows/a", "//v1/token/rows/a"})
    void noOtherFormMatches(String path) {
        assertThat(ROWS.matches(PathTemplate.segmentsOf(path))).isFalse();
    }

    @Test
    void aFixedValueIsNoParameterAnyMore() {
        PathTemplate ofToken = ROWS.with("contract", "token");
        assertThat(ofToken.parameterNames()).containsExactly("name");
        assertThat(ofToken.matches(PathTemplate.segmentsOf("/v1/other/rows/Paid")))
                .isFalse();
    }
}
