package org.tallystick.projection;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import org.junit.jupiter.api.Test;

class SchemaSizeTest {
    private long now;
    private final SchemaSize size = new SchemaSize(() -> now);

    @Test
    void itIsMeasuredOnlyWhenAskedAndNotTooOften() {
        size.refreshIfRequested(() -> 1);
        assertThat(size.bytes()).isZero();

        assertThat(size.requestIfOld()).isTrue();
        size.refreshIfRequested(() -> 2);
        assertThat(size.requestIfOld()).isFalse();
        size.refreshIfRequested(() -> 3);
        assertThat(size.bytes()).isEqualTo(2);

        now += SchemaSize.CACHE_TTL.toNanos();
        assertThat(size.requestIfOld()).isTrue();
    }

    @Test
    void aFailureLeavesTheLastMeasurement() {
        size.requestIfOld();
        size.refreshIfRequested(() -> 2);
        now += SchemaSize.CACHE_TTL.toNanos();
        size.requestIfOld();

        size.refreshIfRequested(() -> {
            throw new SQLException("a table is locked", "55P03");
        });

        assertThat(size.bytes()).isEqualTo(2);
        assertThat(size.requestIfOld()).isFalse();
    }
}
