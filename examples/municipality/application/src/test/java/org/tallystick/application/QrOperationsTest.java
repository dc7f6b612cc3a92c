package org.tallystick.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class QrOperationsTest {
    @Test
    void eachTextIsDrawnInItsPlace() {
        assertThat(QrOperations.draw(List.of("A".repeat(21), "A")))
                .extracting(QrOperations.QrDrawing::size)
                .containsExactly(33, 29);
    }

    @Test
    void theWorkOfOneRequestIsBounded() {
        assertThatThrownBy(() -> QrOperations.draw(Collections.nCopies(11, "A".repeat(1_000))))
                .hasMessage("TooLarge");
    }
}
