package org.tallystick.cli.internal.poll;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.registry.Release;
import org.tallystick.contract.registry.Versions;
import org.tallystick.model.Hash;

class PollAvailabilityTest {
    @Test
    void aContractThatIsDecidedIsNotProposedAgain() {
        Versions decided =
                new Versions(List.of(), List.of(new Release("poll", 1, Optional.of(Hash.ZERO), 0)), List.of());

        assertThat(PollCommands.whyNoPolls(Versions.NONE)).contains("propose polls");
        assertThat(PollCommands.whyNoPolls(decided)).contains("not active yet").doesNotContain("propose");
    }
}
