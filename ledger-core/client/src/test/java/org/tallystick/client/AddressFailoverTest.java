package org.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.fixtures.Town.FAMILY;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.ChainCursor;
import org.tallystick.fixtures.Grants;
import org.tallystick.fixtures.Programs;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.internal.common.runtime.SystemRuntime;

/** A host name has three addresses, and only the last has a gateway. The client runs in a JVM with its own hosts file. */
class AddressFailoverTest extends RemoteFixture {
    private static final String HOST = "ledger.localhost";

    /** Makes calls, reads and subscribes through the gateway at the second argument. */
    public static final class Client {
        private Client() {}

        public static void main(String[] arguments) {
            try (RemoteLedger client = RemoteLedger.builder(arguments[0])
                    .gateways(arguments[1])
                    .signIn(Town.MUNICIPALITY)
                    .timeout(Duration.ofSeconds(90))
                    .connect()) {
                CompletableFuture<Object> event = new CompletableFuture<>();
                client.subscribe(Grants.Given.class, ChainCursor.START, event::complete);
                resultsOf(callInParallel(client, 0, 50));
                client.account(FAMILY).call(grant(50)).join();
                event.join();
                System.out.println(
                        "found " + client.query(new Grants.Find(50)).join().isPresent());
            }
        }
    }

    private static String tool(String name) {
        return Path.of(System.getProperty("java.home"), "bin", name).toString();
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "https"})
    void theClientUsesTheFirstAddressThatIsUp(String scheme) throws Exception {
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.4"))) {
            port = free.getLocalPort();
        }
        URI address = URI.create(scheme + "://" + HOST + ":" + port);
        HttpGateway gateway = HttpGateway.listen("127.0.0.4", port).address(address);
        Path hosts = Files.writeString(
                directory.resolve("hosts"), "127.0.0.2 %1$s\n127.0.0.3 %1$s\n127.0.0.4 %1$s\n".formatted(HOST));
        List<String> command = new ArrayList<>(
                List.of(tool("java"), "-cp", System.getProperty("java.class.path"), "-Djdk.net.hosts.file=" + hosts));
        if (scheme.equals("https")) {
            Path keys = directory.resolve("tls.p12");
            List<String> keytool = new ArrayList<>(List.of(tool("keytool"), "-keystore", keys.toString()));
            keytool.addAll(List.of(
                    ("-genkeypair -keyalg EC -dname CN=test -storepass secret -ext san=dns:" + HOST).split(" ")));
            Programs.run(new ProcessBuilder(keytool));
            gateway.tls(keys, "secret".toCharArray());
            command.addAll(List.of("-Djavax.net.ssl.trustStore=" + keys, "-Djavax.net.ssl.trustStorePassword=secret"));
        }
        node = keep(Town.node(directory).service(gateway).open());
        node.ready().join();
        command.addAll(List.of(Client.class.getName(), node.chainId().toString(), address.toString()));

        assertThat(Programs.run(new ProcessBuilder(command))).contains("found true");
    }

    @Test
    void theTunnelRelaysInBothDirectionsAndOnlyToItsTargets() throws Exception {
        SystemRuntime runtime = keep(new SystemRuntime("tunnel", (thread, failure) -> {}));
        ServerSocket server = keep(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
        InetSocketAddress target = (InetSocketAddress) server.getLocalSocketAddress();
        LoopbackTunnel tunnel = keep(new LoopbackTunnel(
                authority -> Optional.of(target).filter(any -> authority.equals("known:443")),
                runtime.callbacks("test")));
        byte[] large = new byte[5 << 20];
        for (int i = 0; i < large.length; i++) {
            large[i] = (byte) (i % 251);
        }

        assertThat(connect(tunnel, "other:443").getInputStream().read()).isEqualTo(-1);
        Socket client = connect(tunnel, "known:443");
        assertThat(client.getInputStream().readNBytes(19)).asString().isEqualTo("HTTP/1.1 200 OK\r\n\r\n");
        runtime.callbacks("echo").execute(() -> {
            try (Socket accepted = server.accept()) {
                accepted.getOutputStream().write(accepted.getInputStream().readNBytes(large.length));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        client.getOutputStream().write(large);
        assertThat(client.getInputStream().readAllBytes()).isEqualTo(large);
    }

    private Socket connect(LoopbackTunnel tunnel, String authority) throws IOException {
        Socket socket = keep(new Socket());
        socket.connect(tunnel.address().orElseThrow());
        socket.getOutputStream()
                .write(("CONNECT " + authority + " HTTP/1.1\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
        return socket;
    }
}
