package org.tallystick.benchmarks.load.driver;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.tallystick.benchmarks.testnet.ChildProcesses;

/** One etcd node with default settings, on free loopback ports. It never outlives this JVM. */
final class EtcdServer implements AutoCloseable {
    private static final String HOST = "127.0.0.1";
    private static final Duration START_TIMEOUT = Duration.ofMinutes(1);
    private static final int POLL_MILLIS = 50;

    private final URI clientAddress;
    private final Process process;

    /** Starts the node, and waits until it is healthy. */
    EtcdServer(Path program, Path directory) throws IOException, InterruptedException {
        String peerAddress;
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket client = new ServerSocket(0, 1, loopback);
                ServerSocket peer = new ServerSocket(0, 1, loopback)) {
            clientAddress = URI.create("http://" + HOST + ":" + client.getLocalPort());
            peerAddress = "http://" + HOST + ":" + peer.getLocalPort();
        }
        Path log = Files.createDirectories(directory).resolve("etcd.log");
        ProcessBuilder command = ChildProcesses.command(List.of(
                program.toString(),
                "--data-dir=" + directory.resolve("data"),
                "--listen-client-urls=" + clientAddress,
                "--advertise-client-urls=" + clientAddress,
                "--listen-peer-urls=" + peerAddress,
                "--initial-advertise-peer-urls=" + peerAddress,
                "--initial-cluster=default=" + peerAddress));
        command.environment().keySet().removeIf(name -> name.startsWith("ETCD_") && !name.endsWith("_ARCH"));
        process = command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        while (!isHealthy()) {
            if (!process.isAlive() || System.nanoTime() > deadline) {
                close();
                throw new IOException("etcd has not started:\n" + Files.readString(log));
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    private boolean isHealthy() {
        try {
            URLConnection connection = clientAddress.resolve("/health").toURL().openConnection();
            connection.setReadTimeout((int) START_TIMEOUT.toMillis());
            try (InputStream body = connection.getInputStream()) {
                return body.read() >= 0;
            }
        } catch (IOException e) {
            return false;
        }
    }

    URI clientAddress() {
        return clientAddress;
    }

    @Override
    public void close() {
        ChildProcesses.stop(List.of(process));
    }
}
