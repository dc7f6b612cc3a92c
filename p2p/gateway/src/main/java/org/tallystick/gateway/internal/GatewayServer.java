package org.tallystick.gateway.internal;

import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import javax.net.ssl.SSLEngine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.Ledger;
import org.tallystick.api.Metrics;
import org.tallystick.internal.runtime.SystemRuntime;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.transport.TransportException;

/** The socket and the threads of a gateway. */
public final class GatewayServer {
    private static final Logger LOG = LoggerFactory.getLogger(GatewayServer.class);

    /**
     * The I/O threads, whatever the number of processors. While the processors are full each thread gets an equal part of them.
     * One thread's part is too little for a flood of connections, and urgent ones then wait in the kernel's backlog, where no
     * share protects them.
     */
    private static final int LOOPS = 4;

    private static final double MAX_HANDSHAKE_STEP_MILLIS = 5;

    final GatewaySettings settings;
    final Ledger ledger;
    final NodeRuntime runtime;
    final WorkBudgets budgets;
    final GatewayPlaces places;
    final Dispatcher dispatcher;
    final EventFeed feed;
    final Addresses addresses;
    private final FairWorker handshakes;
    private final List<ConnectionLoop> loops;

    public GatewayServer(Ledger ledger, GatewaySettings settings) {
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
        this.loops = IntStream.range(0, LOOPS)
                .mapToObj(index -> new ConnectionLoop(name + "/io-" + index))
                .toList();
    }

    public GatewayServer start() {
        ServerSocketChannel socket = null;
        try {
            socket = ServerSocketChannel.open();
            socket.bind(settings.local(), NetUtil.SOMAXCONN);
            addresses.listening(
                    (InetSocketAddress) socket.getLocalAddress(), settings.tls().isPresent());
            for (ConnectionLoop loop : loops) {
                loop.start(socket, this::accept);
            }
        } catch (IOException | RuntimeException e) {
            close();
            closeUnused(socket, e);
            throw new TransportException(
                    "the gateway cannot listen on " + settings.local().getHostString() + ":"
                            + settings.local().getPort() + ": " + e.getMessage(),
                    e);
        }
        LOG.info("the gateway is at {}", addresses.first());
        return this;
    }

    private static void closeUnused(ServerSocketChannel socketOrNull, Exception cause) {
        try {
            if (socketOrNull != null) {
                socketOrNull.close();
            }
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
    }

    private HttpConnection accept(Channel channel) {
        HttpConnection connection = new HttpConnection(this, channel);
        channel.config().setRecvByteBufAllocator(new AdaptiveRecvByteBufAllocator(2_048, 2_048, InboundGate.MAX_READ));
        channel.pipeline().addLast(connection.gate);
        settings.tls().ifPresent(context -> {
            SSLEngine engine = context.get().createSSLEngine();
            engine.setUseClientMode(false);
            engine.setEnabledProtocols(new String[] {"TLSv1.3"});
            channel.pipeline().addLast(new SslHandler(engine, step -> handshake(connection.peer(), channel, step)));
        });
        channel.pipeline()
                .addLast(new HttpServerCodec(HttpConnection.MAX_HEAD, HttpConnection.MAX_HEAD, 64 << 10), connection);
        return connection;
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

    public URI uri() {
        return addresses.first();
    }

    public List<String> warnings() {
        return places.warnings();
    }

    public List<Metrics.Series> metrics() {
        return places.metrics();
    }

    /** Whether an I/O thread has ended. */
    public boolean hasStopped() {
        return loops.stream().anyMatch(ConnectionLoop::hasStopped);
    }

    public void close() {
        List<Thread> threads = new ArrayList<>();
        for (ConnectionLoop loop : loops) {
            loop.close().ifPresent(threads::add);
        }
        runtime.close();
        SystemRuntime.joinAll(threads, SystemRuntime.DRAIN);
    }
}
