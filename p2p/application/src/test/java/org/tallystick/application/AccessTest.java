package org.tallystick.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;

class AccessTest {
    private final Access known = Access.of(caller -> true);

    private static List<Integer> limitsOf(Access access) {
        return List.of(access.perMinute(), access.perCaller(), access.atOnce());
    }

    @Test
    void noLimitIsLostWhenAnotherIsAddedOrRulesAreJoined() {
        Access open = Access.anyone(100);

        assertThat(limitsOf(known)).containsExactly(0, 0, 0);
        assertThat(limitsOf(open.atOnce(4).eachAtMost(7))).containsExactly(100, 7, 4);
        assertThat(limitsOf(open.eachAtMost(7).atOnce(4))).containsExactly(100, 7, 4);
        assertThat(limitsOf(known.atOnce(4).or(open))).containsExactly(100, 0, 4);
        assertThat(limitsOf(open.or(known.atOnce(4)))).containsExactly(100, 0, 4);
    }

    @Test
    void noRoleOfTheStaffIsLost() {
        Access joined = Access.staff("auditor").or(known).or(Access.confirmedStaff("officer"));

        assertThat(joined.atOnce(4).eachAtMost(7).inTurns().staffRoles()).containsOnly("auditor", "officer");
    }

    @Test
    void limitsThatCannotBeSharedAreRejected() {
        assertThatIllegalArgumentException().isThrownBy(() -> known.atOnce(1));
        assertThatIllegalArgumentException().isThrownBy(() -> known.eachAtMost(0));
        assertThatIllegalArgumentException().isThrownBy(() -> Access.anyone(9));
    }

    @Test
    void takingTurnsSurvivesEveryOtherLimit() {
        assertThat(known.takesTurns()).isFalse();
        assertThat(known.or(known.inTurns()).or(known).atOnce(4).eachAtMost(7).takesTurns())
                .isTrue();
    }
}
