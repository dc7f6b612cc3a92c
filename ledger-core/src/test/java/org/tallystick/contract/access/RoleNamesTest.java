package org.tallystick.contract.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RoleNamesTest {
    @Test
    void aScopeIsCoveredByItselfItsParentsAndTheEmptyScope() {
        assertThat(RoleNames.scopesCovering("delft/care/youth"))
                .containsExactly("delft/care/youth", "delft/care", "delft", "");
        assertThat(RoleNames.scopesCovering("")).containsExactly("");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "delft", "delft/care"})
    void aScopeIsNamesWithSlashesBetweenThem(String scope) {
        assertThatCode(() -> RoleNames.requireScope(scope)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/delft", "delft/", "delft//care"})
    void aScopeHasNoEmptyPart(String scope) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RoleNames.requireScope(scope))
                .withMessageContaining(scope);
    }

    @Test
    void aRoleHasAName() {
        assertThatIllegalArgumentException().isThrownBy(() -> RoleNames.requireRoleName(""));
    }
}
