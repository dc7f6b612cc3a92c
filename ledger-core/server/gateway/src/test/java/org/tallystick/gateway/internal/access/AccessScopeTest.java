package org.tallystick.gateway.internal.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.gateway.internal.TestRequests;

class AccessScopeTest {
    private static String scopeOf(String query) {
        return AccessScope.ofContract(TestRequests.get("/?" + query).parameters())
                .path();
    }

    @ParameterizedTest
    @CsvSource({
        "'', metrics, true",
        "contracts, contracts/token/Issue, true",
        "contracts/token, contracts/token, true",
        "contracts/token, contracts/tokens, false",
        "contracts/token, contracts, false",
        "client, '', false"
    })
    void aScopeCoversItselfAndWhatLiesBelowIt(String scope, String other, boolean expected) {
        assertThat(AccessScope.parse(scope).covers(AccessScope.parse(other))).isEqualTo(expected);
    }

    @Test
    void aNameNarrowsTheScopeOnlyTogetherWithItsContract() {
        assertThat(scopeOf("contract=token&name=Issued")).isEqualTo("contracts/token/Issued");
        assertThat(scopeOf("contract=token")).isEqualTo("contracts/token");
        assertThat(scopeOf("name=token")).isEqualTo("contracts");
    }

    @Test
    void aClientCannotReachAnotherScopeWithASlash() {
        assertThatIllegalArgumentException().isThrownBy(() -> scopeOf("contract=token/Issued"));
        assertThatIllegalArgumentException().isThrownBy(() -> scopeOf("contract=token&name="));
    }

    @ParameterizedTest
    @ValueSource(strings = {"public", "contracts/", "contracts/a/b/c", "client/x"})
    void anOperatorCannotOpenAScopeThatNoRouteHas(String scope) {
        assertThatIllegalArgumentException().isThrownBy(() -> AccessScope.parse(scope));
    }

    @Test
    void aScopeThatIsTooLongForAGrantFallsBackOnItsNearestAncestor() {
        String longName = "x".repeat(60);

        assertThat(new AccessScope("contracts/token/" + longName).grantable().path())
                .isEqualTo("contracts/token");
        assertThat(new AccessScope("contracts/" + longName + "/y").grantable()).isEqualTo(AccessScope.CONTRACTS);
    }
}
