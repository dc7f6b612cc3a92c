package org.tallystick.gateway.internal.http;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.ssl.SslHandler;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.tallystick.internal.runtime.SystemRuntime;
import org.tallystick.model.SafeText;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.ThrottledLogger;

/**
 * Connection pool to the ports of other processes. Each I/O thread has its own connections, and calls the methods for them.
 *
 * <p>An active connection belongs to one client connection, which bounds their number. Connections use this port's protocol:
 * TLS with a certificate for this port's own name, or plain HTTP on loopback only.
 */
final class UpstreamPool {
    /** The name of the last handler in each pipeline. */
    static final String LAST_HANDLER = "last";

    private static final ThrottledLogger LOG = ThrottledLogger.of(UpstreamPool.class);

    /** The maximum idle connections per I/O thread and process. Further connections are closed after their request. */
    private static final int MAX_IDLE = 16;

    private static final int SOCKET_BUFFER_BYTES = 64 << 10;
    private static final int MIN_READ_BYTES = 2 << 10;
    /** For a response head, in which a redirect can repeat the entire request target. */
    private static final int MAX_HEAD_BYTES = 2 * SizeLimits.MAX_HEAD_BYTES;

    private final Optional<Supplier<SSLContext>> tls;
    private final String certifiedName;
    private final GatewayTimeouts timeouts;
    private final NodeRuntime runtime;
    private final Executor lookUpThreads;
    private final Map<InetSocketAddress, CompletableFuture<InetSocketAddress>> lookUps = new ConcurrentHashMap<>();
    private final Map<LoopAndProcess, Deque<IdleUpstream>> idle = new ConcurrentHashMap<>();

    private record LoopAndProcess(EventLoop loop, InetSocketAddress process) {}

    private record IdleUpstream(Channel channel, Future<?> expiry) {}

    /** Closes a connection that fails or receives unsolicited data. */
    private static final class UpstreamEnd extends SimpleChannelInboundHandler<Object> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, Object unasked) {
            context.close();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
            LOG.debug("a connection to another process failed", SafeText.thrown(failure));
            context.close();
        }
    }

    /** @param certifiedName the host name that the certificate of every other process must have */
    UpstreamPool(PortSettings settings, String certifiedName, NodeRuntime runtime) {
        this.tls = settings.tls();
        this.certifiedName = certifiedName;
        this.timeouts = settings.timeouts();
        this.runtime = runtime;
        this.lookUpThreads = runtime.callbacks("names");
    }

    /** Takes the most recently used open connection, if any. */
    Optional<Channel> takeIdle(EventLoop loop, InetSocketAddress process) {
        Deque<IdleUpstream> waiting = idle.getOrDefault(new LoopAndProcess(loop, process), new ArrayDeque<>(0));
        for (IdleUpstream next = waiting.pollLast(); next != null; next = waiting.pollLast()) {
            next.expiry().cancel(false);
            if (next.channel().isActive()) {
                return Optional.of(next.channel());
            }
        }
        return Optional.empty();
    }

    /** Returns a connection to the pool, for a third of the other process's idle timeout. */
    void release(Channel channel, InetSocketAddress process) {
        LoopAndProcess key = new LoopAndProcess(channel.eventLoop(), process);
        Deque<IdleUpstream> waiting = idle.computeIfAbsent(key, absent -> new ArrayDeque<>());
        if (waiting.size() >= MAX_IDLE) {
            channel.close();
            return;
        }
        Runnable expire = () -> {
            waiting.removeIf(kept -> kept.channel().equals(channel));
            if (waiting.isEmpty()) {
                idle.remove(key, waiting);
            }
            channel.close();
        };
        waiting.add(new IdleUpstream(
                channel, channel.eventLoop().schedule(expire, timeouts.request().toNanos(), TimeUnit.NANOSECONDS)));
    }

    /** Opens a new connection that is ready for a request. */
    CompletableFuture<Channel> connect(EventLoop loop, InetSocketAddress process) {
        return resolve(process)
                .thenComposeAsync(resolved -> open(loop, resolved), loop)
                .whenComplete((channel, failure) -> {
                    if (failure != null) {
                        warnOf(process, failure instanceof CompletionException ? failure.getCause() : failure);
                    }
                });
    }

    /** Resolves the name for each connection, as a process can restart with another address. */
    @SuppressWarnings("AddressSelection") // the name identifies a single process
    private CompletableFuture<InetSocketAddress> resolve(InetSocketAddress process) {
        if (!process.isUnresolved()) {
            return CompletableFuture.completedFuture(process);
        }
        CompletableFuture<InetSocketAddress> lookUp = lookUps.computeIfAbsent(
                process,
                absent -> CompletableFuture.supplyAsync(
                        () -> new InetSocketAddress(process.getHostString(), process.getPort()), lookUpThreads));
        return lookUp.whenComplete((resolved, failure) -> lookUps.remove(process, lookUp));
    }

    private CompletableFuture<Channel> open(EventLoop loop, InetSocketAddress address) {
        if (address.isUnresolved()) {
            return CompletableFuture.failedFuture(new ConnectException("the name is unknown"));
        } else if (tls.isEmpty() && !address.getAddress().isLoopbackAddress()) {
            return CompletableFuture.failedFuture(new ConnectException("it is on another machine, which needs TLS"));
        }
        Optional<SslHandler> encryption = tls.map(context -> tlsHandler(context.get(), address));
        ChannelFuture connected = bootstrap(loop, encryption).connect(address);
        CompletableFuture<Channel> ready = new CompletableFuture<>();
        connected.addListener(attempt -> {
            if (!attempt.isSuccess()) {
                ready.completeExceptionally(attempt.cause());
            } else if (encryption.isEmpty()) {
                ready.complete(connected.channel());
            } else {
                encryption.get().handshakeFuture().addListener(handshake -> {
                    if (handshake.isSuccess()) {
                        ready.complete(connected.channel());
                    } else {
                        ready.completeExceptionally(handshake.cause());
                    }
                });
            }
        });
        return ready;
    }

    private Bootstrap bootstrap(EventLoop loop, Optional<SslHandler> encryption) {
        ChannelFactory<Channel> sockets = NioSocketChannel::new;
        return new Bootstrap()
                .group(loop)
                .channelFactory(sockets)
                .disableResolver()
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int)
                        timeouts.query().toMillis())
                .option(ChannelOption.SO_SNDBUF, SOCKET_BUFFER_BYTES)
                .option(ChannelOption.SO_RCVBUF, SOCKET_BUFFER_BYTES)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.config()
                                .setRecvByteBufAllocator(new AdaptiveRecvByteBufAllocator(
                                        MIN_READ_BYTES, MIN_READ_BYTES, InboundLimiter.MAX_READ_BYTES));
                        encryption.ifPresent(channel.pipeline()::addLast);
                        channel.pipeline()
                                .addLast(new HttpClientCodec(
                                        MAX_HEAD_BYTES, MAX_HEAD_BYTES, InboundLimiter.MAX_READ_BYTES))
                                .addLast(LAST_HANDLER, new UpstreamEnd());
                    }
                });
    }

    private SslHandler tlsHandler(SSLContext context, InetSocketAddress address) {
        SSLEngine engine = context.createSSLEngine(certifiedName, address.getPort());
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setProtocols(new String[] {"TLSv1.3"});
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        engine.setSSLParameters(parameters);
        SslHandler handler = new SslHandler(engine, runtime.parallel());
        handler.setHandshakeTimeoutMillis(timeouts.request().toMillis());
        return handler;
    }

    private void warnOf(InetSocketAddress process, Throwable failure) {
        LOG.in(SystemRuntime.logScopeOf(runtime))
                .about(process)
                .warn("requests cannot be forwarded to {}: {}", process, failure.getMessage());
    }
}
