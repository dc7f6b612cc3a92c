package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.model.Parameters;

class VersionOptionTest extends Terminal {
    @Test
    void theVersionIsThatOfThePom() throws Exception {
        String version = Files.readString(Path.of("pom.xml")).split("</?version>", -1)[1];

        assertThat(ok("none", "--version"))
                .as("set the POM's version in BuildInfo")
                .isEqualTo("Tallystick %s, protocol %d, Java %s", version, Parameters.MAX_PROTOCOL, Runtime.version());
        assertThat(ok("none", "-V --json"))
                .isEqualTo(
                        "{\"version\":\"%s\",\"protocol\":%d,\"java\":\"%s\"}",
                        version, Parameters.MAX_PROTOCOL, Runtime.version());
    }

    @Test
    void theOptionNeverMakesACommandSucceed() {
        assertThat(type("none", "--version status").exit()).isEqualTo(Exit.USAGE);
        assertThat(type("none", "check-proof --version").exit()).isEqualTo(Exit.USAGE);
    }
}
