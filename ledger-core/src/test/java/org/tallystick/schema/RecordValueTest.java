package org.tallystick.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How values read in previews of decisions and in verdicts on proofs. */
class RecordValueTest {
    @Test
    void anOptionalShowsAsItsValueOrAsNone() {
        assertThat(RecordValue.show(Optional.of(5L))).isEqualTo("5");
        assertThat(RecordValue.show(Optional.empty())).isEqualTo("(none)");
        assertThat(RecordValue.show(List.of(Optional.of("delft"), Optional.empty())))
                .isEqualTo("[delft, (none)]");
    }

    @Test
    void noTextPassesForAnAbsentValue() {
        String absent = RecordValue.show(Optional.empty());

        assertThat(RecordValue.show(Optional.of(absent))).isEqualTo('"' + absent + '"');
    }
}
