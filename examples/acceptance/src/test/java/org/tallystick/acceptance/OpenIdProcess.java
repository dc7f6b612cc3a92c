package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.tallystick.fixtures.Programs;

/** The npm package {@code oidc-provider} in a process of its own, with one client. */
final class OpenIdProcess implements AutoCloseable {
    private static final Path LOG = Path.of("target", "openid-provider.log");

    final String issuer;

    private final Process process;

    OpenIdProcess(String returnTo, String publicKeys) throws IOException {
        this(returnTo, publicKeys, Map.of());
    }

    /** @param residents names by citizen service number; if there are any, it is a broker for them instead of for staff */
    OpenIdProcess(String returnTo, String publicKeys, Map<String, String> residents) throws IOException {
        process = new ProcessBuilder(Programs.find("node").toString(), "src/test/js/openid-provider.mjs")
                .redirectError(LOG.toFile())
                .start();
        BufferedReader output = process.inputReader(StandardCharsets.UTF_8);
        issuer = output.readLine();
        assertThat(issuer)
                .as("the provider needs `.ci/javascript install`; see %s", LOG)
                .isNotNull();
        Writer input = process.outputWriter(StandardCharsets.UTF_8);
        input.write("{\"returnTo\": \"" + returnTo + "\", \"jwks\": " + publicKeys + ", \"residents\": "
                + new Gson().toJson(residents) + "}\n");
        input.flush();
        assertThat(output.lines().anyMatch("ready"::equals)).as("see %s", LOG).isTrue();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
