package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.application.KitOperations.FieldChange;

class RecordDiffTest {
    record Kid(String name, int age) {}

    record Home(Optional<String> iban, List<Kid> kids) {}

    private static final Kid ANN = new Kid("Ann", 4);
    private static final Kid BOB = new Kid("Bob", 6);

    private static List<FieldChange> between(List<Kid> before, List<Kid> after) {
        return RecordDiff.between(Optional.of(new Home(Optional.empty(), before)), new Home(Optional.empty(), after));
    }

    @Test
    void aFirstVersionHasOnlyAfters() {
        assertThat(RecordDiff.between(Optional.empty(), new Home(Optional.of("NL1"), List.of())))
                .containsExactly(new FieldChange("iban", Optional.empty(), Optional.of("NL1")));
    }

    @Test
    void removingAnItemDoesNotChangeThoseAfterIt() {
        assertThat(between(List.of(ANN, BOB), List.of(BOB)))
                .containsExactly(
                        new FieldChange("kids[0].name", Optional.of("Ann"), Optional.empty()),
                        new FieldChange("kids[0].age", Optional.of(4), Optional.empty()));
    }

    @Test
    void aChangedItemShowsItsField() {
        List<FieldChange> changes = between(List.of(ANN, BOB), List.of(ANN, new Kid("Bob", 7)));
        assertThat(changes).containsExactly(new FieldChange("kids[1].age", Optional.of(6), Optional.of(7)));
        assertThat(RecordDiff.fieldOf(changes.get(0))).isEqualTo("kids[].age");
    }

    @Test
    void anotherOrderAndARepeatedItemAreChanges() {
        assertThat(between(List.of(ANN, BOB), List.of(BOB, ANN))).hasSize(4);
        assertThat(between(List.of(ANN), List.of(ANN, ANN))).hasSize(2);
    }
}
