package org.tallystick.gateway.internal;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.nio.channels.ServerSocketChannel;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * One I/O thread of a gateway, and the connections that it has accepted. It never waits for the node.
 *
 * <p>All loops of a gateway accept from the same socket. A loop accepts a few connections between two reads of its open ones,
 * so a busy loop leaves new connections to the others, and none takes more than it can read.
 */
final class ConnectionLoop {
    /** The kernel holds this much, or twice as much, for each client that does not read. */
    private static final int SOCKET_BUFFER = 64 << 10;

    private static final long TICK_MILLIS = 100;
    private static final long CLOSE_SECONDS = 5;

    private final EventLoop loop;
    private final Set<HttpConnection> connections = new LinkedHashSet<>(); // only on the loop's thread
    private volatile Optional<Thread> thread = Optional.empty();
    private volatile Optional<Channel> listener = Optional.empty();

    ConnectionLoop(String threadName) {
        this.loop = newLoop(body -> {
            Thread created = new FastThreadLocalThread(body, threadName);
            created.setDaemon(true);
            thread = Optional.of(created);
            return created;
        });
    }

    @SuppressWarnings("deprecation") // Netty 4.1 has nothing else
    private static EventLoop newLoop(ThreadFactory threads) {
        try {
            return new SingleThreadIoEventLoop(null, threads, NioIoHandler.newFactory());
        } catch (NoClassDefFoundError e) {
            EventLoopGroup group = new NioEventLoopGroup(1, threads);
            return group.next();
        }
    }

    /**
     * Starts the thread.
     *
     * @param socket is bound already
     * @param setUp makes the pipeline of an accepted channel
     */
    void start(ServerSocketChannel socket, Function<Channel, HttpConnection> setUp) {
        ChannelFactory<ServerChannel> onSocket = () -> new NioServerSocketChannel(socket);
        listener = Optional.of(new ServerBootstrap()
                .group(loop)
                .channelFactory(onSocket)
                .childOption(ChannelOption.SO_SNDBUF, SOCKET_BUFFER)
                .childOption(ChannelOption.SO_RCVBUF, SOCKET_BUFFER)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        HttpConnection connection = setUp.apply(channel);
                        connections.add(connection);
                        channel.closeFuture().addListener(closed -> connections.remove(connection));
                    }
                })
                .register()
                .syncUninterruptibly()
                .channel());
        loop.scheduleWithFixedDelay(
                () -> List.copyOf(connections).forEach(HttpConnection::tick),
                TICK_MILLIS,
                TICK_MILLIS,
                TimeUnit.MILLISECONDS);
    }

    /** Whether the thread has ended. Netty ends it for an {@code Error}, such as a lack of memory. */
    boolean hasStopped() {
        return loop.isShuttingDown();
    }

    /** Closes the socket and this loop's connections, and returns the thread, which is about to end. */
    Optional<Thread> close() {
        if (!loop.isShuttingDown()) { // Netty 4.2 can end a loop without closing its channels
            loop.submit(() -> {
                        listener.ifPresent(Channel::close);
                        List.copyOf(connections).forEach(HttpConnection::abort);
                    })
                    .awaitUninterruptibly(CLOSE_SECONDS, TimeUnit.SECONDS);
        }
        loop.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS);
        return thread;
    }
}
