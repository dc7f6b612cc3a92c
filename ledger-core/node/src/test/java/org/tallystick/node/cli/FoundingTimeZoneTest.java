package org.tallystick.node.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.tallystick.api.GenesisFile;

/** The time zone that founders give their ledger. */
class FoundingTimeZoneTest extends Terminal {
    @Test
    void theGenesisHasTheRuleOfANamedZone() {
        ok("a", "init a");

        assertThat(type("a", "found towns a/card.json --time-zone Europe/Delft").err())
                .contains("--time-zone Europe/Delft");
        ok("a", "found towns a/card.json --time-zone Europe/Amsterdam");

        assertThat(GenesisFile.load(directory.resolve("genesis.json"))
                        .parameters()
                        .timeZone())
                .isEqualTo("<+01>-1<+02>,M3.5.0,M10.5.0/3");
    }
}
