package org.tallystick.projection;

import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.postgresql.ds.PGSimpleDataSource;

/** A PostgreSQL server on the loopback address, from the programs that the machine has installed. */
public final class Postgres implements AutoCloseable {
    private static final boolean ROOT = System.getProperty("user.name").equals("root");

    private final Path programs = programs().orElseThrow(() -> new IOException("PostgreSQL's initdb is not installed"));
    private final Path directory = Files.createTempDirectory("tallystick-postgres-");
    private final PGSimpleDataSource source = new PGSimpleDataSource();
    private final List<Process> poolers = new ArrayList<>();
    private Process server;

    public Postgres() throws Exception {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            source.setURL("jdbc:postgresql://127.0.0.1:" + free.getLocalPort() + "/postgres?user=test&sslmode=disable");
        }
        source.setPassword(UUID.randomUUID().toString());
        Files.writeString(directory.resolve("password"), source.getPassword());
        if (ROOT) {
            Files.setAttribute(directory, "unix:uid", 65_534);
        }
        run(
                        "initdb",
                        "-D",
                        "data",
                        "-U",
                        "test",
                        "-A",
                        "password",
                        "--pwfile=password",
                        "-E",
                        "UTF8",
                        "--no-locale",
                        "--no-sync")
                .waitFor();
        start();
    }

    /** Where the server's programs are: in Debian's place, or on the path. */
    public static Optional<Path> programs() {
        return Stream.concat(
                        IntStream.range(0, 20).mapToObj(i -> "/usr/lib/postgresql/" + (30 - i) + "/bin"),
                        Stream.of(System.getenv("PATH").split(File.pathSeparator)))
                .map(Path::of)
                .filter(place -> Files.isExecutable(place.resolve("initdb")))
                .findFirst();
    }

    public PGSimpleDataSource source() {
        return source;
    }

    /** Another database or user of this server; all users have the same password. */
    public PGSimpleDataSource source(String database, String user) {
        PGSimpleDataSource other = new PGSimpleDataSource();
        other.setURL("jdbc:postgresql://127.0.0.1:" + source.getPortNumbers()[0] + "/" + database + "?sslmode=disable");
        other.setUser(user);
        other.setPassword(source.getPassword());
        return other;
    }

    /** PgBouncer, in Debian's place or on the path. */
    public static Optional<Path> poolerProgram() {
        return Stream.of(("/usr/sbin" + File.pathSeparator + System.getenv("PATH")).split(File.pathSeparator))
                .map(place -> Path.of(place, "pgbouncer"))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** Starts PgBouncer with one connection to a database, which its clients get for one transaction at a time. */
    public PGSimpleDataSource pooler(String database, String user) throws IOException {
        PGSimpleDataSource pooled = source(database, user);
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            pooled.setPortNumbers(new int[] {free.getLocalPort()});
        }
        Files.writeString(directory.resolve("users"), '"' + user + "\" \"" + source.getPassword() + "\"\n");
        Files.write(
                directory.resolve("pooler.ini"),
                List.of(
                        "[databases]",
                        database + " = host=127.0.0.1 port=" + source.getPortNumbers()[0],
                        "[pgbouncer]",
                        "listen_addr = 127.0.0.1",
                        "listen_port = " + pooled.getPortNumbers()[0],
                        "unix_socket_dir =",
                        "auth_type = plain",
                        "auth_file = users",
                        "pool_mode = transaction",
                        "default_pool_size = 1",
                        "ignore_startup_parameters = extra_float_digits"));
        Process pooler = run(poolerProgram().orElseThrow().toString(), "pooler.ini");
        poolers.add(pooler);
        for (int attempt = 0; attempt < 600 && !hasEnded(pooler); attempt++) {
            if (answers(pooled)) {
                return pooled;
            }
        }
        throw new IOException("PgBouncer does not start: " + Files.readString(directory.resolve("log")));
    }

    /** Waits for a moment. */
    private static boolean hasEnded(Process process) throws InterruptedIOException {
        try {
            return process.waitFor(100, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    /** Starts the server, and waits until it has recovered. */
    public void start() throws Exception {
        for (int attempt = 0; attempt < 600; attempt++) {
            if (server == null || server.waitFor(100, TimeUnit.MILLISECONDS)) {
                server = run(
                        "postgres", "-D", "data", "-h", "127.0.0.1", "-k", "", "-p", "" + source.getPortNumbers()[0]);
            }
            if (answers(source)) {
                return;
            }
        }
        throw new IOException("PostgreSQL does not start: " + Files.readString(directory.resolve("log")));
    }

    private static boolean answers(PGSimpleDataSource database) {
        try (var connection = database.getConnection()) {
            return connection.isValid(5);
        } catch (SQLException e) {
            return false;
        }
    }

    /** Kills all processes of the server with SIGKILL. */
    public void kill() throws InterruptedException {
        List<ProcessHandle> workers = server.descendants().toList();
        server.destroyForcibly().waitFor();
        workers.forEach(ProcessHandle::destroyForcibly);
    }

    private Process run(String program, String... arguments) throws IOException {
        List<String> words = new ArrayList<>(
                ROOT ? List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups") : List.of());
        words.add(programs.resolve(program).toString());
        words.addAll(List.of(arguments));
        return new ProcessBuilder(words)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
    }

    @Override
    public void close() throws Exception {
        for (Process pooler : poolers) {
            pooler.destroyForcibly().waitFor();
        }
        run("pg_ctl", "stop", "-D", "data", "-m", "immediate").waitFor();
        kill();
        try (Stream<Path> all = Files.walk(directory)) {
            all.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
        }
    }
}
