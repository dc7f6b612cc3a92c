package org.tallystick.cli;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.node.LedgerTemplate;

class TemplateCommandTest extends Terminal {
    @Test
    @Tag("slow")
    void everyLedgerOfATemplateHasItsHeartbeat() {
        String command = "tenant template towns.json a/card.json=a:1 --heartbeat ";
        ok("a", "init a");

        assertThat(type("a", command + "P2D").err()).contains("--heartbeat is from PT1S to PT24H");
        ok("a", command + "PT12H");

        assertThat(type("a", command + "PT1H --extend").exit()).isEqualTo(Exit.USAGE);
        LedgerTemplate template = LedgerTemplate.load(directory.resolve("towns.json"));
        assertThat(template.genesis("pair", List.of("a")).parameters().heartbeatMs())
                .isEqualTo(12 * 3_600_000);
    }

    @Test
    void aTemplateIsNotReadWhileAnotherCommandExtendsIt() throws IOException {
        Files.writeString(directory.resolve("towns.json"), "{}");
        String extension = "tenant template towns.json absent.json=b:1 --extend";

        try (FileChannel ofOther = FileChannel.open(directory.resolve(".towns.json.lock"), CREATE, WRITE)) {
            ofOther.lock();
            assertThat(type("a", extension).exit()).isEqualTo(Exit.IN_USE);
        }

        assertThat(type("a", extension).err()).contains("absent.json");
    }
}
