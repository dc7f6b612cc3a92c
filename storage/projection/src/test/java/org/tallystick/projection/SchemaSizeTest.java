package org.tallystick.projection;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import org.junit.jupiter.api.Test;

class SchemaSizeTest {
    private long now;
    private final SchemaSize size = new SchemaSize(() -> now);

    @Test
    void itIsMeasuredOnlyWhenAskedAndNotTooOften() {
        size.renewIfWanted(() -> 1);
        assertThat(size.bytes()).isZero();

        assertThat(size.requestIfOld()).isTrue();
        size.renewIfWanted(() -> 2);
        assertThat(size.requestIfOld()).isFalse();
        size.renewIfWanted(() -> 3);
        assertThat(size.bytes()).isEqualTo(2);

        now += SchemaSize.VALIDITY.toNanos();
        assertThat(size.requestIfOld()).isTrue();
    }

    @Test
    void aFailureLeavesTheLastMeasurement() {
        size.requestIfOld();
        size.renewIfWanted(() -> 2);
        now += SchemaSize.VALIDITY.toNanos();
        size.requestIfOld();

        size.renewIfWanted(() -> {
            throw new SQLException("a table is locked", "55P03");
        });

        assertThat(size.bytes()).isEqualTo(2);
        assertThat(size.requestIfOld()).isFalse();
    }
}
