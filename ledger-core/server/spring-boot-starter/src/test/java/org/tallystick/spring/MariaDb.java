package org.tallystick.spring;

import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A MariaDB server on the loopback address, with the database {@code shop} and without accounts. */
final class MariaDb implements AutoCloseable {
    private final List<String> command = new ArrayList<>();
    private final Path directory;
    private final String url;
    private Process server;

    MariaDb(Path directory, String... options) throws IOException {
        this.directory = directory;
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        url = "jdbc:mariadb://127.0.0.1:" + port + "/shop?createDatabaseIfNotExist=true";
        command.addAll(List.of(
                program().orElseThrow().toString(),
                "--no-defaults",
                "--user=" + System.getProperty("user.name"),
                "--datadir=" + Files.createDirectory(directory.resolve("data")),
                "--socket=" + directory.resolve("socket"),
                "--bind-address=127.0.0.1",
                "--port=" + port,
                "--skip-grant-tables",
                "--innodb-log-file-size=16M"));
        command.addAll(List.of(options));
        start();
        server.destroy(); // new files survive a kill only after one clean shutdown
        server.onExit().join();
    }

    static Optional<Path> program() {
        return Stream.of(("/usr/sbin" + File.pathSeparator + System.getenv("PATH")).split(File.pathSeparator))
                .map(place -> Path.of(place, "mariadbd"))
                .filter(Files::isExecutable)
                .findFirst();
    }

    String url() {
        return url;
    }

    /** Starts the server, and waits until it has recovered. */
    void start() throws IOException {
        server = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
        await().atMost(Hosts.TIMEOUT).until(() -> !server.isAlive() || acceptsConnections());
        if (!server.isAlive()) {
            throw new IOException("MariaDB does not start: " + Files.readString(directory.resolve("log")));
        }
    }

    private boolean acceptsConnections() {
        try (Connection connection = DriverManager.getConnection(url, "test", "")) {
            return connection.isValid(5);
        } catch (SQLException e) {
            return false;
        }
    }

    /** Sends SIGKILL. */
    void kill() {
        if (server != null) {
            server.destroyForcibly().onExit().join();
        }
    }

    @Override
    public void close() {
        kill();
    }
}
