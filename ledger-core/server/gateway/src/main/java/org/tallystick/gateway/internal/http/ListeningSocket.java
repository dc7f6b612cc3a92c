package org.tallystick.gateway.internal.http;

import io.netty.channel.Channel;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.tallystick.support.LogScope;

/** The socket of a gateway, and the I/O threads that all accept connections from it. */
final class ListeningSocket {
    /**
     * The number of I/O threads, regardless of the CPU count. Under CPU saturation each thread gets an equal share. One
     * thread's share is too small for a connection flood, and urgent connections would then wait in the kernel's backlog, where
     * fair sharing does not apply.
     */
    private static final int IO_THREADS = 4;

    private final List<ConnectionLoop> loops;

    /** @param name the thread name prefix */
    ListeningSocket(String name, LogScope logScope) {
        this.loops = IntStream.range(0, IO_THREADS)
                .mapToObj(index -> new ConnectionLoop(name + "/io-" + index, logScope))
                .toList();
    }

    /**
     * Binds the socket and starts the threads. If that fails the socket is closed, and the caller must still call {@link #close}.
     *
     * @param onBound gets the address with its real port, before the first connection is accepted
     * @param setUp builds the pipeline of an accepted channel, on that channel's thread
     */
    void open(
            InetSocketAddress local,
            Consumer<InetSocketAddress> onBound,
            Function<Channel, ConnectionLoop.LoopConnection> setUp)
            throws IOException {
        ServerSocketChannel socket = ServerSocketChannel.open();
        try {
            socket.bind(local, NetUtil.SOMAXCONN);
            onBound.accept((InetSocketAddress) socket.getLocalAddress());
            loops.forEach(loop -> loop.start(socket, setUp));
        } catch (IOException | RuntimeException e) {
            closeAfter(e, socket);
            throw e;
        }
    }

    private static void closeAfter(Exception cause, ServerSocketChannel socket) {
        try {
            socket.close();
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
    }

    /** Closes the connections whose current request is routed to a site, and waits until they are closed. */
    void abortRequestsAt(GatewaySite site) {
        loops.forEach(loop -> loop.abortRequestsAt(site));
    }

    /** Returns the health findings of the I/O threads. */
    List<String> warnings() {
        return loops.stream()
                .flatMap(loop -> loop.warning().stream())
                .distinct()
                .toList();
    }

    /** Whether any I/O thread has terminated. */
    boolean hasStopped() {
        return loops.stream().anyMatch(ConnectionLoop::hasStopped);
    }

    /** Closes the socket and all connections. Returns the threads, which are about to terminate. */
    List<Thread> close() {
        List<Thread> threads = new ArrayList<>();
        for (ConnectionLoop loop : loops) {
            loop.close().ifPresent(threads::add);
        }
        return threads;
    }
}
