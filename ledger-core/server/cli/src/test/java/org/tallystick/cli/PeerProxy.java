package org.tallystick.cli;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A TCP proxy in front of a node's peer port, which can reject connections and limit their bandwidth. Thread-safe. */
final class PeerProxy implements AutoCloseable {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final int CHUNK_BYTES = 1_024;

    private final ServerSocket server = new ServerSocket(0, 16, LOOPBACK);
    private final int targetPort;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private volatile boolean isBlocked;
    private volatile int bytesPerSecond;

    PeerProxy(String target) throws IOException {
        targetPort = Integer.parseInt(target.substring(target.lastIndexOf(':') + 1));
        threads.execute(this::accept);
    }

    String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    /** Blocking also closes the open connections. */
    void setBlocked(boolean blocked) {
        isBlocked = blocked;
        if (blocked) {
            sockets.forEach(this::disconnect);
        }
    }

    /** Limits each direction of each connection; 0 removes the limit. */
    void throttle(int limitBytesPerSecond) {
        bytesPerSecond = limitBytesPerSecond;
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                forward(server.accept());
            } catch (IOException closed) {
                threads.shutdown();
            }
        }
    }

    private void forward(Socket near) {
        sockets.add(near);
        try {
            if (isBlocked) {
                disconnect(near);
                return;
            }
            Socket far = new Socket(LOOPBACK, targetPort);
            near.setTcpNoDelay(true);
            far.setTcpNoDelay(true);
            threads.execute(() -> copy(near, far));
            threads.execute(() -> copy(far, near));
        } catch (IOException nodeIsDown) {
            disconnect(near);
        }
    }

    private void copy(Socket from, Socket to) {
        byte[] buffer = new byte[CHUNK_BYTES];
        try {
            int size;
            while ((size = from.getInputStream().read(buffer)) >= 0) {
                to.getOutputStream().write(buffer, 0, size);
                int limit = bytesPerSecond;
                LockSupport.parkNanos(limit == 0 ? 0 : TimeUnit.SECONDS.toNanos(size) / limit);
            }
        } catch (IOException closed) {
            // both sides are closed below
        }
        disconnect(from);
        disconnect(to);
    }

    private void disconnect(Socket socket) {
        sockets.remove(socket);
        try {
            socket.close();
        } catch (IOException alreadyBroken) {
            // nothing is left to release
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        sockets.forEach(this::disconnect);
    }
}
