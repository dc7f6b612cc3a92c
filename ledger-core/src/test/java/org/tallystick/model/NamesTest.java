package org.tallystick.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.internal.common.text.Names;

class NamesTest {
    @Test
    void realNamesAreAcceptedAndDistinct() {
        List<String> names = List.of("Súdwest-Fryslân", "'s-Hertogenbosch", "Town hall", "node_1", "node_11", "a.nl");
        names.forEach(name -> Names.require(name, "a name"));
        Names.requireDistinct(names, "members");
    }

    @Test
    void listsOtherScriptsAndHiddenCharactersAreNoNames() {
        for (String name : List.of(
                "",
                "'",
                "assen, breda",
                "d\u0435lft",
                "delft\u200b",
                "delft ",
                " delft",
                "a  b",
                "a/b",
                "a\nb",
                "a\"")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> Names.require(name, "a name"))
                    .withMessageMatching("a name has [ -~\u0435]*");
        }
    }

    /** The state of staking has the hashes of skeletons. */
    @Test
    void aSkeletonHasOneFormForEachShapeAndNoOtherCharacter() {
        assertThat(Names.skeleton("'Mw-m W_2 \u00ffI\u00c7\u00df\u0100\u0435\u0000z"))
                .isEqualTo("rnvvrnvv2ylcz");
    }

    @Test
    void namesThatDifferOnlyInDetailLookAlike() {
        for (String other : List.of("ALMELO", "A1mel0", "AImelo", "Alrnelo", "Al-melo", "Älmélö")) {
            assertThat(Names.lookAlike("almelo", other)).as(other).isTrue();
        }
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Names.requireDistinct(List.of("Zwolle", "assen", "zvvolle"), "members"))
                .withMessageContaining("\"Zwolle\" and \"zvvolle\"");
    }
}
