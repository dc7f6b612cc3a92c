package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.cli.TallystickCli;

/** One section of {@code deploy.md}, up to the next heading. */
record DeployGuide(String text) {
    /** What the guide calls {@code $CHART}. */
    static final Path CHART = Path.of("../deploy/chart").toAbsolutePath().normalize();

    static DeployGuide section(String heading) {
        try {
            return new DeployGuide(Stream.of(Files.readString(Path.of("../../ledger-core/docs/run/deploy.md"))
                            .split("(?m)^##+ "))
                    .filter(section -> section.startsWith(heading + "\n"))
                    .findFirst()
                    .orElseThrow());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the lines that start with one of some programs. */
    List<String> commands(String... programs) {
        return text.lines()
                .filter(line -> Stream.of(programs).anyMatch(program -> line.startsWith(program + " ")))
                .toList();
    }

    /** Returns the first block of YAML. */
    String values() {
        return Pattern.compile("(?s)```yaml\n(.*?)```")
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    /** Returns the command that writes the certificate and key that the guide expects its reader to have. */
    static String newCertificate(String names) {
        return "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 90 -subj /CN=test"
                + " -addext 'subjectAltName=" + names + "' -keyout key.pem -out certificate.pem";
    }

    /** Runs a command of the CLI in this JVM, and returns its output. It must succeed. */
    static String tallystick(String arguments) {
        StringWriter output = new StringWriter();
        int code = TallystickCli.run(output, output, arguments.split(" "));
        assertThat(code).as("%s: %s", arguments, output).isZero();
        return output.toString();
    }
}
