package org.tallystick.node.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.node.LedgerTemplate;

class TemplateCommandTest extends Terminal {
    @Test
    void everyLedgerOfATemplateHasItsHeartbeat() {
        String command = "template towns.json a/card.json=a:1 --heartbeat ";
        ok("a", "init a");

        assertThat(type("a", command + "P2D").err()).contains("--heartbeat is from PT1S to PT24H");
        ok("a", command + "PT12H");

        assertThat(type("a", command + "PT1H --extend").exit()).isEqualTo(Exit.USAGE);
        LedgerTemplate template = LedgerTemplate.load(directory.resolve("towns.json"));
        assertThat(template.genesis("pair", List.of("a")).parameters().heartbeatMs())
                .isEqualTo(12 * 3_600_000);
    }
}
