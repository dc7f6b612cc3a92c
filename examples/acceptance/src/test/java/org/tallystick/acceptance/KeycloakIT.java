package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Staff sign in at Keycloak, whose folder is the property {@code keycloak.home}. {@code examples/keycloak-test.sh} runs it. */
@Tag("on-demand")
class KeycloakIT extends InBrowser {
    private static final String REALM = """
        {"realm": "town", "enabled": true, "groups": [{"name": "welfare"}],
         "users": [{"username": "anna", "enabled": true, "firstName": "Anna", "lastName": "de Vries",
           "email": "anna@example.org", "groups": ["/welfare"], "credentials": [{"type": "password", "value": "test"}]}],
         "clients": [{"clientId": "town", "clientAuthenticatorType": "client-jwt", "redirectUris": ["RETURN_TO"],
           "attributes": {"use.jwks.string": "true", "jwks.string": KEYS, "token.endpoint.auth.signing.alg": "PS256",
             "id.token.signed.response.alg": "PS256", "pkce.code.challenge.method": "S256",
             "post.logout.redirect.uris": "RETURN_TO"},
           "protocolMappers": [{"name": "groups", "protocol": "openid-connect",
             "protocolMapper": "oidc-group-membership-mapper",
             "config": {"claim.name": "groups", "full.path": "false", "id.token.claim": "true"}}]}]}""";

    @TempDir
    private Path directory;

    @Test
    void anOfficerSignsInAndOut() throws Exception {
        try (StaffRoomNode node = new StaffRoomNode(directory)) {
            int port = node.cluster.reservePort();
            Process keycloak = start(node, port);
            try {
                awaitListening(keycloak);
                node.start("http://127.0.0.1:" + port + "/realms/town", Map.of("levels", "1"));
                signInAndOut(visitor("en", 1_280, node.address + "app/"));
            } finally {
                keycloak.descendants().forEach(ProcessHandle::destroyForcibly);
                keycloak.destroyForcibly().waitFor();
            }
        }
        assertThat(errors).isEmpty();
    }

    private static Process start(StaffRoomNode node, int port) throws IOException {
        Path home = Path.of(System.getProperty("keycloak.home"));
        String realm = REALM.replace("RETURN_TO", node.returnTo())
                .replace("KEYS", new ObjectMapper().writeValueAsString(node.publicKeys()));
        Files.writeString(Files.createDirectories(home.resolve("data/import")).resolve("town-realm.json"), realm);
        ProcessBuilder command = new ProcessBuilder(
                home.resolve("bin/kc.sh").toString(),
                "start-dev",
                "--import-realm",
                "--db=dev-mem",
                "--http-host=127.0.0.1",
                "--http-port=" + port);
        command.environment().remove("JAVA_TOOL_OPTIONS"); // Keycloak chooses its own collector
        return command.redirectErrorStream(true).start();
    }

    private static void awaitListening(Process keycloak) throws Exception {
        CompletableFuture<Void> listening = new CompletableFuture<>();
        Thread reader = new Thread(() -> {
            StringBuilder log = new StringBuilder();
            keycloak.inputReader(StandardCharsets.UTF_8).lines().forEach(line -> {
                log.append(line).append('\n');
                if (line.contains("Listening on")) {
                    listening.complete(null);
                }
            });
            listening.completeExceptionally(new IllegalStateException("Keycloak has ended:\n" + log));
        });
        reader.setDaemon(true);
        reader.start();
        listening.get(10, TimeUnit.MINUTES);
    }

    private static void signInAndOut(Page page) {
        page.click("main button");
        page.fill("#username", "anna");
        page.fill("#password", "test");
        page.click("#kc-login");
        page.waitForSelector("[name=note]");
        see(page, "Anna de Vries");

        page.click("text=Sign out");
        see(page, "You are signed out");
        page.click("main button");
        page.waitForSelector("#password");
        page.context().close();
    }
}
