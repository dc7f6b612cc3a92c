package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.tallystick.fixtures.Programs;

/** A real nginx in a directory of its own, with a certificate for 127.0.0.1. */
final class Nginx implements AutoCloseable {
    private static final AtomicInteger NEXT_PORT =
            new AtomicInteger(20_000 + 20 * (int) (ProcessHandle.current().pid() % 500));
    private static final String FRAME = """
        daemon off;
        master_process off;
        pid nginx.pid;
        events {}
        http {
            access_log off;
            client_body_temp_path body;
            proxy_temp_path proxy;
            fastcgi_temp_path fastcgi;
            uwsgi_temp_path uwsgi;
            scgi_temp_path scgi;
            ssl_certificate certificate.pem;
            ssl_certificate_key key.pem;
            include servers.conf;
        }
        """;

    private final Path directory;
    private final Process process;

    /** Starts nginx with some blocks for its {@code http} section, and waits until it listens. */
    Nginx(Path directory, String servers) throws Exception {
        this.directory = Files.createDirectories(directory);
        String certify = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=test"
                + " -addext subjectAltName=IP:127.0.0.1,DNS:ledger.example.org,DNS:ledgers.localhost"
                + " -keyout key.pem -out certificate.pem";
        Programs.run(new ProcessBuilder(certify.split(" ")).directory(directory.toFile()));
        Files.writeString(directory.resolve("nginx.conf"), FRAME);
        Files.writeString(directory.resolve("servers.conf"), servers);
        Path debian = Path.of("/usr/sbin/nginx"); // not on the path of ordinary users
        Path program = Files.isExecutable(debian) ? debian : Programs.find("nginx");
        process = new ProcessBuilder(program.toString(), "-e", "stderr", "-p", directory + "/", "-c", "nginx.conf")
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> !process.isAlive() || Files.exists(directory.resolve("nginx.pid")));
        assertThat(process.isAlive()).as(log()).isTrue();
    }

    /** The text of {@code examples/deploy/nginx.conf} with the replacements that an operator would make. */
    static String shipped(Map<String, String> replacements) throws IOException {
        return shipped("nginx.conf", replacements);
    }

    /** The same for another file of that folder. */
    static String shipped(String file, Map<String, String> replacements) throws IOException {
        String text = Files.readString(Path.of("../deploy", file));
        for (Map.Entry<String, String> replacement : replacements.entrySet()) {
            assertThat(text).contains(replacement.getKey());
            text = text.replace(replacement.getKey(), replacement.getValue());
        }
        return text;
    }

    /** A port that is free, and below those that the system hands out, so that no connection takes it meanwhile. */
    static int freePort() throws IOException {
        while (true) {
            try (ServerSocket socket =
                    new ServerSocket(NEXT_PORT.getAndIncrement(), 1, InetAddress.getByName("127.0.0.1"))) {
                return socket.getLocalPort();
            } catch (BindException taken) {
                assertThat(NEXT_PORT).hasValueLessThan(32_768);
            }
        }
    }

    /** The same certificate and its key, for a gateway. */
    Path keyStore(String password) throws Exception {
        String export = "openssl pkcs12 -export -in certificate.pem -inkey key.pem -out gateway.p12 -passout pass:";
        Programs.run(new ProcessBuilder((export + password).split(" ")).directory(directory.toFile()));
        return directory.resolve("gateway.p12");
    }

    Path certificate() {
        return directory.resolve("certificate.pem");
    }

    String log() throws IOException {
        return Files.readString(directory.resolve("log"));
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
