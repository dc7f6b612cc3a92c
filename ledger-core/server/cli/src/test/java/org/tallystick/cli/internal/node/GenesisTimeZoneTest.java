package org.tallystick.cli.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.GenesisFile;
import org.tallystick.cli.Terminal;

/** The time zone that founders give their ledger. */
class GenesisTimeZoneTest extends Terminal {
    @Test
    @Tag("slow")
    void theGenesisHasTheRuleOfANamedZone() {
        ok("a", "init a");

        assertThat(type("a", "create towns a/card.json --time-zone Europe/Delft")
                        .err())
                .contains("--time-zone Europe/Delft");
        assertThat(ok("a", "create towns a/card.json --out utc.json")).contains("Time zone:  UTC\n");
        assertThat(ok("a", "create towns a/card.json --time-zone Europe/Amsterdam"))
                .contains("Time zone:  UTC+01:00 and UTC+02:00, by the rule <+01>-1");

        assertThat(GenesisFile.load(directory.resolve("genesis.json"))
                        .parameters()
                        .timeZone())
                .isEqualTo("<+01>-1<+02>,M3.5.0,M10.5.0/3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTC+1", "GMT+01:00", "utc-5", "UTC1"})
    void anOffsetIsNotTakenForTheRuleWithTheOppositeSign(String offset) {
        assertThatThrownBy(() -> NetworkSetupCommands.withTimeZone(offset)).hasMessageContaining("name the zone");
    }
}
