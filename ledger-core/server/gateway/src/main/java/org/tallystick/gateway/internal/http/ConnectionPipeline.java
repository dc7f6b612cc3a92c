package org.tallystick.gateway.internal.http;

import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.ssl.SslHandler;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.tallystick.gateway.internal.shares.FairWorker;
import org.tallystick.gateway.internal.shares.GatewayPayer;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * Installs the handlers of each accepted channel: the {@link InboundLimiter}, TLS, Netty's HTTP codec and the
 * {@link HttpConnection}.
 */
final class ConnectionPipeline {
    /** Caps the charge for a handshake step: the client does not control its cost, and must not pay for a slow server. */
    private static final Duration MAX_CHARGE_PER_HANDSHAKE_STEP = Duration.ofMillis(5);

    private static final int MIN_READ_BUFFER_BYTES = 2 << 10;
    private static final int MAX_CHUNK_BYTES = 64 << 10;

    private final ConnectionServices services;
    private final Optional<Supplier<SSLContext>> tls;
    /** Expensive TLS handshake steps are scheduled fairly on a dedicated thread, so that they do not delay open connections. */
    private final FairWorker handshakes;

    /** @param tls gives the context for each new connection; empty for plain HTTP */
    ConnectionPipeline(ConnectionServices services, Optional<Supplier<SSLContext>> tls, NodeRuntime runtime) {
        this.services = services;
        this.tls = tls;
        this.handshakes = new FairWorker(
                "handshakes", runtime, services.router().front().budgets(), MAX_CHARGE_PER_HANDSHAKE_STEP);
    }

    /**
     * Initializes a channel, on the channel's thread.
     *
     * @param peer the remote address
     */
    HttpConnection attach(Channel channel, InetAddress peer) {
        HttpConnection connection = new HttpConnection(services, channel, peer);
        channel.config()
                .setRecvByteBufAllocator(new AdaptiveRecvByteBufAllocator(
                        MIN_READ_BUFFER_BYTES, MIN_READ_BUFFER_BYTES, InboundLimiter.MAX_READ_BYTES));
        ChannelPipeline pipeline = channel.pipeline();
        pipeline.addLast(connection.limiter());
        tls.ifPresent(context -> pipeline.addLast(tlsHandler(context.get(), channel, GatewayPayer.of(peer))));
        pipeline.addLast(new HttpServerCodec(BoundedHeadersFactory.decoderConfig()
                .setMaxInitialLineLength(SizeLimits.MAX_HEAD_BYTES)
                .setMaxHeaderSize(SizeLimits.MAX_HEAD_BYTES)
                .setMaxChunkSize(MAX_CHUNK_BYTES)));
        pipeline.addLast(connection);
        return connection;
    }

    private SslHandler tlsHandler(SSLContext context, Channel channel, GatewayPayer payer) {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(false);
        engine.setEnabledProtocols(new String[] {"TLSv1.3"});
        SslHandler handler = new SslHandler(engine, step -> queueHandshakeStep(step, channel, payer));
        long usualMillis = handler.getHandshakeTimeoutMillis();
        handler.setHandshakeTimeoutMillis(
                Math.max(usualMillis, services.timeouts().request().toMillis()));
        return handler;
    }

    /** The step is removed from the queue if its channel closes first. */
    private void queueHandshakeStep(Runnable step, Channel channel, GatewayPayer payer) {
        CompletableFuture<Void> queued = handshakes.submit(payer, () -> {
            step.run();
            return null;
        });
        ChannelFutureListener cancel = closed -> queued.cancel(false);
        channel.closeFuture().addListener(cancel);
        queued.thenRun(() -> channel.closeFuture().removeListener(cancel));
    }
}
