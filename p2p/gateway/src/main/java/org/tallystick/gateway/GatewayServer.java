package org.tallystick.gateway;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.Ledger;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.runtime.SystemRuntime;
import org.tallystick.spi.transport.TransportException;

/** The socket and the threads of a gateway. One thread owns all connections; it never waits for the node. */
final class GatewayServer {
    private static final Logger LOG = LoggerFactory.getLogger(GatewayServer.class);
    /** The kernel holds this much, or twice as much, for each client that does not read. */
    private static final int SOCKET_BUFFER = 64 << 10;

    private static final double MAX_HANDSHAKE_STEP_MILLIS = 5;

    final HttpGateway.GatewaySettings settings;
    final Ledger ledger;
    final NodeRuntime runtime;
    final WorkBudgets budgets;
    final GatewayPlaces places;
    final Dispatcher dispatcher;
    final EventFeed feed;
    final Addresses addresses;
    private final Set<HttpConnection> connections = new LinkedHashSet<>();
    private final FairWorker handshakes;
    private final EventLoop loop;
    private volatile Thread thread;

    private Channel listener;

    GatewayServer(Ledger ledger, HttpGateway.GatewaySettings settings) {
        String name = "tallystick-" + ledger.nodeId().shortHex() + "-gateway";
        this.ledger = ledger;
        this.settings = settings;
        this.addresses = new Addresses(settings.addresses(), settings.origins());
        this.runtime = new SystemRuntime(name, (failed, thrown) -> {}, SystemRuntime.CLOCK, Duration.ofSeconds(1));
        this.budgets = new WorkBudgets(settings.limits().workMillis(), runtime::nanoTime);
        this.feed = new EventFeed(ledger, runtime, budgets);
        this.places = new GatewayPlaces(settings.limits(), runtime::nanoTime);
        this.handshakes = new FairWorker("handshakes", runtime, budgets, MAX_HANDSHAKE_STEP_MILLIS);
        this.dispatcher = new Dispatcher(ledger, settings, runtime, budgets, feed);
        this.loop = newLoop(body -> {
            thread = new FastThreadLocalThread(body, name + "/io");
            thread.setDaemon(true);
            return thread;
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

    GatewayServer start() {
        ChannelFuture bound = new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .childOption(ChannelOption.SO_SNDBUF, SOCKET_BUFFER)
                .childOption(ChannelOption.SO_RCVBUF, SOCKET_BUFFER)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        accept(channel);
                    }
                })
                .bind(settings.local())
                .awaitUninterruptibly();
        listener = bound.channel();
        if (!bound.isSuccess()) {
            close();
            throw new TransportException(
                    "the gateway cannot listen on " + settings.local().getHostString() + ":"
                            + settings.local().getPort() + ": " + bound.cause().getMessage(),
                    bound.cause());
        }
        addresses.listening(
                (InetSocketAddress) bound.channel().localAddress(),
                settings.tls().isPresent());
        loop.scheduleWithFixedDelay(
                () -> List.copyOf(connections).forEach(HttpConnection::tick), 100, 100, TimeUnit.MILLISECONDS);
        LOG.info("the gateway is at {}", addresses.first());
        return this;
    }

    private void accept(Channel channel) {
        HttpConnection connection = new HttpConnection(this, channel);
        channel.config().setRecvByteBufAllocator(new AdaptiveRecvByteBufAllocator(2_048, 2_048, InboundGate.MAX_READ));
        connections.add(connection);
        channel.closeFuture().addListener(closed -> connections.remove(connection));
        channel.pipeline().addLast(connection.gate);
        settings.tls().ifPresent(context -> {
            SSLEngine engine = context.get().createSSLEngine();
            engine.setUseClientMode(false);
            engine.setEnabledProtocols(new String[] {"TLSv1.3"});
            channel.pipeline().addLast(new SslHandler(engine, step -> handshake(connection.peer(), channel, step)));
        });
        channel.pipeline()
                .addLast(new HttpServerCodec(HttpConnection.MAX_HEAD, HttpConnection.MAX_HEAD, 64 << 10), connection);
    }

    /** The costly steps of TLS take turns on a thread of their own, so that they delay no connection that is open. */
    private void handshake(GatewayPayer payer, Channel channel, Runnable step) {
        CompletableFuture<Boolean> queued = handshakes.submit(payer, () -> {
            step.run();
            return true;
        });
        ChannelFutureListener cancel = closed -> queued.cancel(false);
        channel.closeFuture().addListener(cancel);
        queued.thenRun(() -> channel.closeFuture().removeListener(cancel));
    }

    /** Whether the thread of the connections has ended. Netty ends it for an {@code Error}, such as a lack of memory. */
    boolean hasStopped() {
        return loop.isShuttingDown();
    }

    void close() {
        if (!loop.isShuttingDown()) { // Netty 4.2 can end a loop without closing its channels
            loop.submit(() -> {
                        listener.close();
                        List.copyOf(connections).forEach(HttpConnection::abort);
                    })
                    .awaitUninterruptibly(5, TimeUnit.SECONDS);
        }
        loop.shutdownGracefully(0, 5, TimeUnit.SECONDS);
        runtime.close();
        SystemRuntime.joinAll(List.of(thread), SystemRuntime.DRAIN);
    }
}
