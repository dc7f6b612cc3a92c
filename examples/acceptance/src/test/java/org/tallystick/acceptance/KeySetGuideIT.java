package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.application.signin.OpenIdProvider;
import org.tallystick.cli.TallystickCli;
import org.tallystick.fixtures.Programs;
import tools.jackson.databind.json.JsonMapper;

/** Runs the sign-in guide's commands for the key sets, in a town's directory that has no network and no provider yet. */
class KeySetGuideIT {
    private static final Path GUIDE = Path.of("../municipality/docs/integrations.md");

    @TempDir
    private Path workingDirectory;

    private Path directory;

    private List<String> guide;

    @BeforeEach
    void generateKeys() throws Exception {
        directory = Files.createDirectory(workingDirectory.resolve("ledger"));
        guide = Files.readAllLines(GUIDE).stream().map(String::strip).toList();
        for (String command : linesOfGuide("openssl genpkey .*")) {
            Programs.run(new ProcessBuilder(command.split(" ")).directory(workingDirectory.toFile()));
        }
        Files.write(
                directory.resolve("tallystick.properties"),
                Stream.concat(
                                Stream.of("application=municipality"),
                                linesOfGuide("application.*sign-in.*-key=.*pem").stream())
                        .toList());
    }

    @Test
    void theCommandsPrintTheKeysOfTheRunningClients() {
        String staff =
                client().clientKey(directory.resolve("client.pem")).build().publicKeys();
        String residents = client().clientKey(directory.resolve("resident-client.pem"))
                .decryptionKey(directory.resolve("resident-decryption.pem"))
                .build()
                .publicKeys();

        assertThat(linesOfGuide("tallystick keys --jwks .*"))
                .map(command -> run(command.replaceFirst(" >.*", ""), 0))
                .map(JsonMapper.shared()::readTree)
                .containsExactly(
                        JsonMapper.shared().readTree(staff), JsonMapper.shared().readTree(residents));
    }

    @Test
    void aWrongNameOrKeyIsExplained() throws Exception {
        assertThat(run("tallystick keys --jwks staff", 2)).contains("only for resident-sign-in and sign-in");
        Files.writeString(directory.resolve("client.pem"), "no key");
        assertThat(run("tallystick keys --jwks sign-in", 2)).contains("application.sign-in.client-key", "must be RSA");
    }

    private static OpenIdProvider.Builder client() {
        return OpenIdProvider.at(URI.create("https://127.0.0.1"), "town");
    }

    private List<String> linesOfGuide(String pattern) {
        return guide.stream().filter(line -> line.matches(pattern)).distinct().toList();
    }

    private String run(String command, int expectedCode) {
        StringWriter output = new StringWriter();
        String[] words = Stream.concat(
                        Stream.of("--directory", directory.toString()),
                        Stream.of(command.split(" ")).skip(1))
                .toArray(String[]::new);
        assertThat(TallystickCli.run(output, output, words)).as("%s", output).isEqualTo(expectedCode);
        return output.toString();
    }
}
