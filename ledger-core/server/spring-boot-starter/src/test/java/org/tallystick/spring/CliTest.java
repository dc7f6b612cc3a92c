package org.tallystick.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.tallystick.cli.TallystickCli;

@Timeout(240)
@Tag("slow")
class CliTest {
    @TempDir
    private Path directory;

    /** Returns the exit code, followed by the output. */
    private String type(String command) {
        StringWriter output = new StringWriter();
        String[] words = Stream.concat(Stream.of("-d", directory.toString()), Stream.of(command.split(" ")))
                .toArray(String[]::new);
        return TallystickCli.run(output, output, words) + " " + output;
    }

    @Test
    void theCliReachesTheNodeWhileItsApplicationRuns() {
        Hosts.onDisk(directory).run(context -> {
            for (String command : List.of("status --wait", "call bell Ring number=7", "propose delay 1s", "vote")) {
                assertThat(type(command)).startsWith("0 ");
            }
        });

        assertThat(directory.resolve("control")).isEmptyDirectory();
        assertThat(type("status")).startsWith("8 ");
    }

    @Test
    void theCliReachesAHostOfTenants() {
        Hosts.onDisk(directory)
                .withConfiguration(AutoConfigurations.of(TenantsAutoConfiguration.class))
                .withPropertyValues("tallystick.tenants=true")
                .run(context -> assertThat(type("status")).startsWith("0 Tenants: 0"));
    }

    @Test
    void anApplicationStartsWithoutTheSocketIfItIsDisabledOrCannotBeOpened() {
        Hosts.onDisk(directory)
                .withPropertyValues("tallystick.cli=false")
                .run(context -> assertThat(type("status")).startsWith("8 "));
        Hosts.onDisk(directory.resolve("long".repeat(30)))
                .run(context -> assertThat(context).hasNotFailed());
    }
}
