package org.tallystick.signers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.model.Bytes;

/** Tests with {@link VaultClient} against a stub server. */
class VaultDeviceTest {
    private static final String KEY = "/v1/org/transit/keys/k";
    private static final String LOOKUP = "/v1/auth/token/lookup-self";
    private static final String RENEWAL = "/v1/auth/token/renew-self";

    @TempDir
    private Path directory;

    private final Map<String, String> responses = new ConcurrentHashMap<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private volatile int status = 200;
    private HttpServer server;
    private Device device;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", this::respond);
        server.start();
        SecretFiles.write(directory.resolve("token"), "s3cret\n");
        String address = "vault:http://127.0.0.1:" + server.getAddress().getPort()
                + "/org/transit/keys/k?token-file=token&version=2";
        device = new VaultDevice(VaultAddress.parse(address, directory), Duration.ofSeconds(30));
        String version = "{'public_key':'" + "A".repeat(43) + "='}";
        responses.put(KEY, "{'data':{'type':'ed25519','derived':false,'keys':{'2':" + version + ",'3':{}}}}");
    }

    @AfterEach
    void stop() {
        device.close();
        server.stop(0);
    }

    private void respond(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        requests.add(path + " " + exchange.getRequestHeaders().getFirst("X-Vault-Token") + " " + body);
        byte[] response = responses.getOrDefault(path, "{}").replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().add("Location", "/elsewhere");
        exchange.sendResponseHeaders(status, response.length);
        exchange.getResponseBody().write(response);
        exchange.close();
    }

    @Test
    void theVersionAndThePresentTokenAreSent() throws IOException {
        assertThat(device.connect().encoded()).isEqualTo(Bytes.wrap(new byte[32]));
        SecretFiles.write(directory.resolve("token"), "newer");
        responses.put("/v1/org/transit/sign/k", "{'data':{'signature':'vault:v2:AQI='}}");
        assertThat(device.sign(new byte[] {1})).isEqualTo(Bytes.fromHex("0102"));
        assertThat(requests).last().isEqualTo("/v1/org/transit/sign/k newer {\"input\":\"AQ==\",\"key_version\":2}");
    }

    /** Plays a renewable token with a TTL of a minute, at some seconds after its creation. */
    private void tokenAt(String accessor, long age, long ttl) {
        responses.put(
                LOOKUP,
                "{'data':{'accessor':'%s','ttl':%d,'expire_time':'%s','creation_ttl':60,'creation_time':0,'explicit_max_ttl':0,'renewable':true}}"
                        .formatted(accessor, ttl, Instant.ofEpochSecond(age + ttl)));
    }

    private void renewalGives(long seconds, String warnings) {
        responses.put(RENEWAL, "{'auth':{'lease_duration':" + seconds + "},'warnings':" + warnings + "}");
    }

    @Test
    void aTokenIsRenewedAfterAThirdOfItsTime() {
        tokenAt("a", 0, 60);
        renewalGives(60, "null");
        device.keepAlive();
        requests.clear();

        tokenAt("a", 12, 48);
        assertThat(device.keepAlive()).isEqualTo(Duration.ofSeconds(12));
        tokenAt("a", 24, 36);
        assertThat(device.keepAlive()).isEqualTo(Duration.ofSeconds(15));
        assertThat(requests).filteredOn(request -> request.startsWith(RENEWAL)).hasSize(1);
    }

    @Test
    void theEndOfATokenIsFoundAWeekBeforeAndForgottenWithTheToken() {
        tokenAt("a", 0, 60);
        renewalGives(60, "['period value is capped accordingly']");
        device.keepAlive();
        assertThat(device.warning()).isEmpty();

        tokenAt("a", Duration.ofDays(26).toSeconds(), 60);
        renewalGives(Duration.ofDays(6).toSeconds(), "['TTL value is capped accordingly']");
        device.keepAlive();
        assertThat(device.warning().orElseThrow()).contains("expires at 1970-02-02T00:00:00Z");
        assertThat(requests).last().as("restores the TTL").isEqualTo(RENEWAL + " s3cret {\"increment\":60}");

        tokenAt("b", Duration.ofDays(26).toSeconds(), 60);
        renewalGives(60, "null");
        device.keepAlive();
        assertThat(device.warning()).isEmpty();
    }

    @Test
    void noMessageHasTheToken() throws IOException {
        responses.put(KEY, "s3cret");
        assertThatThrownBy(device::connect).hasMessageContaining("not from Vault's");
        status = 403;
        responses.put(KEY, "{'errors':['s3cret is\\n invalid']}");
        assertThatThrownBy(device::connect).hasMessageContaining("has expired").hasMessageEndingWith("(… is invalid)");
        SecretFiles.write(directory.resolve("token"), "s3cret\0x");
        assertThatThrownBy(device::connect).hasMessageEndingWith("is not a valid token");
    }

    @Test
    void aRedirectIsNotFollowed() {
        status = 307;
        assertThatThrownBy(device::connect).hasMessageContaining("status 307");
        assertThat(requests).hasSize(1);
    }

    @Test
    void aKeyOfAnotherTypeOrWithoutTheVersionIsRejected() {
        responses.put(KEY, "{'data':{'type':'aes256-gcm96'}}");
        assertThatThrownBy(device::connect).hasMessageContaining("its type is aes256-gcm96");
        responses.put(KEY, "{'data':{'type':'ed25519','derived':false,'keys':{'3':{}}}}");
        assertThatThrownBy(device::connect).hasMessageContaining("no version 2");
    }

    /** Sends the start of a response, then trickles single bytes until the client disconnects. */
    private static void drip(ServerSocket listener, String beginning) {
        try (Socket client = listener.accept()) {
            client.getOutputStream().write(beginning.getBytes(StandardCharsets.US_ASCII));
            while (true) {
                client.getOutputStream().write('a');
                LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
            }
        } catch (IOException hungUp) {
            // The test waits for this.
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"HTTP/1.1 200 OK\r\nX-Drip: ", "HTTP/1.1 200 OK\r\nContent-Length: 999999\r\n\r\n"})
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aVaultThatDripsDoesNotHoldTheThread(String beginning) throws IOException {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            new Thread(() -> drip(listener, beginning)).start();
            String address = "vault:http://127.0.0.1:" + listener.getLocalPort() + "/transit/keys/k?token-file=token";
            Device slow = new VaultDevice(VaultAddress.parse(address, directory), Duration.ofMillis(100));

            assertThatThrownBy(slow::connect)
                    .isInstanceOf(DeviceException.class)
                    .hasMessageContaining("timed out");
            slow.close();
        }
    }
}
