package org.tallystick.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/** Passes TCP connections on to a port of this machine, and cuts them when a test says so. */
final class CuttingProxy implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());

    /** Evaluated before each chunk is forwarded, with the byte count so far in that direction. */
    volatile LongPredicate cuts = bytes -> false;

    /** The target gives HOST:PORT for each connection. */
    CuttingProxy(Supplier<String> target) throws IOException {
        inBackground(() -> {
            while (!server.isClosed()) {
                try {
                    connect(
                            server.accept(),
                            NetworkSettings.address(target.get()).getPort());
                } catch (IOException expected) {
                    // The proxy is closed, or its target is down.
                }
            }
        });
    }

    String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    private void connect(Socket client, int port) throws IOException {
        try {
            Socket target = new Socket(InetAddress.getLoopbackAddress(), port);
            inBackground(() -> pass(client, target));
            inBackground(() -> pass(target, client));
        } catch (IOException e) {
            client.close();
        }
    }

    private void pass(Socket from, Socket to) {
        byte[] piece = new byte[4_096];
        try (from;
                to) {
            long passed = 0;
            for (int size = from.getInputStream().read(piece);
                    size >= 0 && !cuts.test(passed);
                    size = from.getInputStream().read(piece)) {
                to.getOutputStream().write(piece, 0, size);
                passed += size;
            }
        } catch (IOException expected) {
            // The other direction has ended.
        }
    }

    private static void inBackground(Runnable task) {
        Thread thread = new Thread(task, "cutting-proxy");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
