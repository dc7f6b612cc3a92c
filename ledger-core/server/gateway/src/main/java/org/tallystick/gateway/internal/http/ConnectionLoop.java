package org.tallystick.gateway.internal.http;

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
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.internal.common.runtime.Requester;
import org.tallystick.support.BackgroundTask;
import org.tallystick.support.Backoff;
import org.tallystick.support.LogScope;
import org.tallystick.support.RetryPolicy;
import org.tallystick.support.Scheduler;

/**
 * One I/O event loop of a gateway, and the connections that it has accepted. It never blocks on the node.
 *
 * <p>All loops of a gateway accept from the same socket. A loop accepts a few connections between two reads of its open ones,
 * so a busy loop leaves new connections to the others, and none takes more than it can read.
 */
final class ConnectionLoop {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionLoop.class);

    /** The kernel buffers this many bytes, or twice as many, for each client that stops reading. */
    private static final int SOCKET_BUFFER_BYTES = 64 << 10;

    private static final Duration TICK_INTERVAL = Duration.ofMillis(100);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    /** An open connection. Its methods are called on the event loop's thread. */
    interface LoopConnection {
        /** Checks the deadlines; called about ten times a second. */
        void tick();

        /** Closes the connection immediately. */
        void abort();

        /** Whether the current request is routed to the given site. */
        default boolean isAt(GatewaySite site) {
            return false;
        }
    }

    private final EventLoop loop;
    private final BackgroundTask ticker;
    /** Used only on the loop's thread. */
    private final Set<LoopConnection> connections = new LinkedHashSet<>();

    private volatile Optional<Thread> thread = Optional.empty();
    private volatile Optional<Channel> acceptor = Optional.empty();

    ConnectionLoop(String threadName, LogScope logScope) {
        this.loop = newLoop(body -> {
            Thread created =
                    new FastThreadLocalThread(() -> logScope.run(() -> Requester.runServiceThread(body)), threadName);
            created.setDaemon(true);
            thread = Optional.of(created);
            return created;
        });
        this.ticker = BackgroundTask.builder(
                        RetryPolicy.of(Backoff.fixed(TICK_INTERVAL), "enforces the gateway's timeouts"),
                        Scheduler.of(loop),
                        Runnable::run)
                .build(() -> {
                    forEachConnection(ConnectionLoop::tickOrAbort);
                    return TICK_INTERVAL;
                });
    }

    /** The host may have Netty 4.2 or 4.1 on its class path. */
    @SuppressWarnings("deprecation") // Netty 4.1 has only NioEventLoopGroup
    private static EventLoop newLoop(ThreadFactory threads) {
        try {
            return new SingleThreadIoEventLoop(null, threads, NioIoHandler.newFactory());
        } catch (NoClassDefFoundError e) {
            EventLoopGroup group = new NioEventLoopGroup(1, threads);
            return group.next();
        }
    }

    /**
     * Starts the thread, and returns when it accepts connections.
     *
     * @param socket is bound already
     * @param setUp builds the pipeline of an accepted channel
     */
    void start(ServerSocketChannel socket, Function<Channel, LoopConnection> setUp) {
        ChannelFactory<ServerChannel> onSharedSocket = () -> new NioServerSocketChannel(socket);
        ServerBootstrap bootstrap = new ServerBootstrap()
                .group(loop)
                .channelFactory(onSharedSocket)
                .childOption(ChannelOption.SO_SNDBUF, SOCKET_BUFFER_BYTES)
                .childOption(ChannelOption.SO_RCVBUF, SOCKET_BUFFER_BYTES)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        trackUntilClosed(setUp.apply(channel), channel);
                    }
                });
        acceptor = Optional.of(bootstrap.register().syncUninterruptibly().channel());
        ticker.start(TICK_INTERVAL);
    }

    /** Aborts a connection whose check fails, so that it cannot prevent the checks of later connections again. */
    private static void tickOrAbort(LoopConnection connection) {
        try {
            connection.tick();
        } catch (RuntimeException | Error e) {
            connection.abort();
            throw e;
        }
    }

    /** Returns a health finding while the checks of the deadlines fail. */
    Optional<String> warning() {
        return ticker.warning();
    }

    private void trackUntilClosed(LoopConnection connection, Channel channel) {
        connections.add(connection);
        channel.closeFuture().addListener(closed -> connections.remove(connection));
    }

    /** Works on a copy, since the action may close connections. */
    private void forEachConnection(Consumer<LoopConnection> action) {
        List.copyOf(connections).forEach(action);
    }

    /** Closes the connections whose current request is routed to a site. Waits for that, unless called on the loop's thread. */
    void abortRequestsAt(GatewaySite site) {
        Runnable abortAll = () -> forEachConnection(connection -> {
            if (connection.isAt(site)) {
                connection.abort();
            }
        });
        if (loop.inEventLoop()) {
            abortAll.run();
            return;
        }
        try {
            loop.submit(abortAll).awaitUninterruptibly(CLOSE_TIMEOUT.toMillis());
        } catch (RejectedExecutionException closed) {
            LOG.debug("the connections were closed with their event loop", closed);
        }
    }

    /** Whether the thread has terminated. Netty terminates it on an {@code Error}, such as running out of memory. */
    boolean hasStopped() {
        return loop.isShuttingDown();
    }

    /** Closes the socket and this loop's connections. Returns the terminating thread; empty if it never started. */
    Optional<Thread> close() {
        ticker.close();
        long timeoutMillis = CLOSE_TIMEOUT.toMillis();
        if (!hasStopped()) { // Netty 4.2 can terminate a loop without closing its channels
            loop.submit(this::closeChannels).awaitUninterruptibly(timeoutMillis);
        }
        loop.shutdownGracefully(/* quietPeriod= */ 0, timeoutMillis, TimeUnit.MILLISECONDS);
        return thread;
    }

    private void closeChannels() {
        acceptor.ifPresent(Channel::close);
        forEachConnection(LoopConnection::abort);
    }
}
