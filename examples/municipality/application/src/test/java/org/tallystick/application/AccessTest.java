package org.tallystick.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;

class AccessTest {
    private final Access known = Access.of(caller -> true);

    private static List<Integer> limitsOf(Access access) {
        return List.of(access.perMinute(), access.perCaller(), access.maxConcurrent());
    }

    @Test
    void noLimitIsLostWhenAnotherIsAddedOrRulesAreJoined() {
        Access open = Access.anyone(100);

        assertThat(limitsOf(known)).containsExactly(0, 0, 0);
        assertThat(limitsOf(open.maxConcurrent(4).rateLimitPerKey(7))).containsExactly(100, 7, 4);
        assertThat(limitsOf(open.rateLimitPerKey(7).maxConcurrent(4))).containsExactly(100, 7, 4);
        assertThat(limitsOf(known.maxConcurrent(4).or(open))).containsExactly(100, 0, 4);
        assertThat(limitsOf(open.or(known.maxConcurrent(4)))).containsExactly(100, 0, 4);
    }

    @Test
    void noRoleOfTheStaffIsLost() {
        Access joined = Access.staff("auditor").or(known).or(Access.confirmedStaff("officer"));

        assertThat(joined.maxConcurrent(4).rateLimitPerKey(7).sequential().staffRoles())
                .containsOnly("auditor", "officer");
    }

    @Test
    void limitsThatCannotBeSharedAreRejected() {
        assertThatIllegalArgumentException().isThrownBy(() -> known.maxConcurrent(1));
        assertThatIllegalArgumentException().isThrownBy(() -> known.rateLimitPerKey(0));
        assertThatIllegalArgumentException().isThrownBy(() -> Access.anyone(9));
    }

    @Test
    void sequentialExecutionSurvivesEveryOtherLimit() {
        assertThat(known.isSequential()).isFalse();
        assertThat(known.or(known.sequential())
                        .or(known)
                        .maxConcurrent(4)
                        .rateLimitPerKey(7)
                        .isSequential())
                .isTrue();
    }
}
