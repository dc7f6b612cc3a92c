package org.tallystick.benchmarks.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.tallystick.benchmarks.Checkout;

class NodeCommandTest {
    @Test
    void theCollectorAndInitialHeapAreThoseOfTheStandaloneNode() {
        assertThat(Checkout.root().resolve("ledger-core/server/cli/launch.sh"))
                .content()
                .contains(NodeCommand.MEMORY);
    }
}
