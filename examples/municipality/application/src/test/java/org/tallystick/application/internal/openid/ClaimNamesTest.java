package org.tallystick.application.internal.openid;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClaimNamesTest {
    private static Set<String> groups(String claim, Map<String, ?> claims) {
        return new ClaimNames("sub", "name", claim).groupsIn(claims);
    }

    @Test
    void findsAClaimByItsWholeNameOrByAPath() {
        assertThat(groups("https://example.org/groups", Map.of("https://example.org/groups", List.of("a"))))
                .containsExactly("a");
        assertThat(groups("realm.roles", Map.of("realm", Map.of("roles", List.of("b")))))
                .containsExactly("b");
        assertThat(groups("realm.roles", Map.of("realm", "roles"))).isEmpty();
    }

    @Test
    void takesATextAsOneGroupAndIgnoresOtherValues() {
        assertThat(groups("groups", Map.of("groups", "not officers"))).containsExactly("not officers");
        assertThat(groups("groups", Map.of("groups", List.of(1, "a", List.of("b")))))
                .containsExactly("a");
    }

    @Test
    void aSubjectIsATextThatIsNotBlank() {
        ClaimNames names = new ClaimNames("oid", "name", "groups");
        assertThat(names.subjectIn(Map.of("oid", "x", "sub", "y"))).contains("x");
        assertThat(names.subjectIn(Map.of("oid", " "))).isEmpty();
        assertThat(names.subjectIn(Map.of("oid", List.of("x")))).isEmpty();
    }
}
