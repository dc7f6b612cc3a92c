package org.tallystick.cli.internal.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class TenantCommandBulkheadTest {
    private final TenantCommandBulkhead bulkhead = new TenantCommandBulkhead(1, Duration.ofMillis(1));

    @Test
    void aFullShareRejectsOnlyItsTenantAndComesBackAfterAFailure() throws Exception {
        assertThatThrownBy(() -> bulkhead.run("assen", () -> bulkhead.run("assen", () -> "second")))
                .hasMessage("assen is busy with 1 other commands; nothing was done");

        assertThat(bulkhead.run("assen", () -> bulkhead.run("breda", () -> "done")))
                .isEqualTo("done");
    }
}
