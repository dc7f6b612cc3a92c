package org.tallystick.p2p;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.util.concurrent.Future;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.spi.transport.TransportException;

/** Manages a port's sockets: listens, accepts, dials and closes. I/O thread only, except for open and close. */
final class PortSockets {
    private static final Logger LOG = LoggerFactory.getLogger(PortSockets.class);
    // Limits the bytes between the send queues and the wire, and so the delay of an urgent frame.
    private static final WriteBufferWaterMark WATER_MARK = new WriteBufferWaterMark(64 << 10, 128 << 10);
    private static final int UNSENT = 128 << 10;
    private static final int BACKLOG = 4_096; // a full backlog delays an honest peer by a second; the OS may cap it
    private static final Duration GOODBYE_TIMEOUT = Duration.ofMillis(300);

    private final IoThread io;
    private final NettyTransport.Settings settings;
    private final NodeTls tls;
    private final Set<PeerLink> sockets = new HashSet<>(); // all open sockets, even those of terminated connections
    private final AtomicBoolean closing = new AtomicBoolean();
    private LinkEvents events;
    private Channel server;
    private volatile String listenAddress = "";

    PortSockets(IoThread io, NettyTransport.Settings settings, NodeTls tls) {
        this.io = io;
        this.settings = settings;
        this.tls = tls;
    }

    String listenAddress() {
        return listenAddress;
    }

    /** Starts listening; releases all resources on failure. */
    void open(LinkEvents linkEvents, ChannelHandshake handshake) {
        events = linkEvents;
        String wanted =
                settings.listen().getHostString() + ":" + settings.listen().getPort();
        try {
            InetAddress host = InetAddress.getByName(settings.listen().getHostString());
            bind(new InetSocketAddress(host, settings.listen().getPort()), wanted, handshake);
        } catch (UnknownHostException e) {
            throw failed(wanted, "the host is not known", e);
        }
    }

    private void bind(InetSocketAddress address, String wanted, ChannelHandshake handshake) {
        ServerBootstrap bootstrap = new ServerBootstrap()
                .group(io.loop(), io.loop())
                .channel(io.serverType())
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .option(ChannelOption.AUTO_READ, false)
                .childHandler(new SocketInitializer(this::accept));
        // Netty stores thread-locals on every thread that uses it. On the host's threads they would outlive a
        // redeployment.
        Future<ChannelFuture> binding = io.loop().submit(() -> bootstrap.bind(address));
        ChannelFuture bound = binding.syncUninterruptibly().getNow().awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw failed(wanted, bound.cause().getMessage(), bound.cause());
        }
        server = bound.channel();
        InetSocketAddress local = (InetSocketAddress) server.localAddress();
        String host = local.getAddress().getHostAddress();
        listenAddress = (host.contains(":") ? "[" + host + "]" : host) + ":" + local.getPort();
        String seen = local.getAddress().isAnyLocalAddress() ? "" : host;
        InetSocketAddress advertised =
                settings.announced().orElse(InetSocketAddress.createUnresolved(seen, local.getPort()));
        io.execute(() -> {
            handshake.setAdvertisedAddress(advertised.getHostString(), advertised.getPort());
            server.config().setAutoRead(true); // only now, so that no hello is sent without the address
        });
    }

    private TransportException failed(String address, String reason, Throwable cause) {
        close(() -> {}, () -> {});
        return new TransportException("cannot listen on " + address + ": " + reason, cause);
    }

    private void accept(Channel channel) {
        InetSocketAddress remote = (InetSocketAddress) channel.remoteAddress();
        if (closing.get() || remote == null) {
            channel.close();
            return;
        }
        initialize(channel, remote, new PeerLink(events, io::now, null));
    }

    void connect(DialTarget target) {
        PeerLink connection = new PeerLink(events, io::now, target);
        Bootstrap bootstrap = new Bootstrap()
                .group(io.loop())
                .channel(io.socketType())
                .disableResolver() // addresses come resolved
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int)
                        settings.timings().connect().toMillis())
                .handler(new SocketInitializer(channel -> initialize(channel, target.address, connection)));
        bootstrap.connect(target.address).addListener((ChannelFuture done) -> {
            if (!done.isSuccess()) {
                io.execute(() -> connection.unreachable(done.cause())); // without a socket, this runs on another thread
            }
        });
    }

    private void initialize(Channel channel, InetSocketAddress remote, PeerLink connection) {
        channel.config().setOption(ChannelOption.TCP_NODELAY, true);
        channel.config().setOption(ChannelOption.WRITE_BUFFER_WATER_MARK, WATER_MARK);
        channel.config().setRecvByteBufAllocator(new AdaptiveRecvByteBufAllocator(1 << 10, 4 << 10, 64 << 10));
        if (io.isEpoll()) {
            channel.config().setOption(EpollChannelOption.TCP_NOTSENT_LOWAT, (long) UNSENT);
        }
        connection.install(channel, remote, () -> tls.newHandler(!connection.isInbound()));
        sockets.add(connection);
        connection.whenClosed(() -> sockets.remove(connection));
        events.onUnused(connection);
    }

    /**
     * Closes everything and waits for the thread to terminate. Idempotent; a second caller also waits.
     *
     * @param before runs on the I/O thread before the links close
     * @param after runs on the I/O thread after they have closed
     */
    void close(Runnable before, Runnable after) {
        if (closing.compareAndSet(false, true) && !io.execute(() -> closeAll(before, after))) {
            LOG.debug("the thread had ended already");
        }
        io.join();
    }

    private void closeAll(Runnable before, Runnable after) {
        if (server != null) {
            server.close();
        }
        io.run(before);
        List.copyOf(sockets).forEach(link -> link.end(DisconnectReason.SHUTTING_DOWN, "the node is closing"));
        io.run(after);
        // Peers close after reading the goodbye frame; do not wait for those that fail to.
        Countdown countdown = new Countdown(sockets.size(), io::stop);
        List.copyOf(sockets).forEach(connection -> connection.whenClosed(countdown::countDown));
        io.schedule(GOODBYE_TIMEOUT, () -> {
            // Before the thread stops, as only it can release the unwritten buffers.
            List.copyOf(sockets)
                    .forEach(connection -> connection.abort(DisconnectReason.SHUTTING_DOWN, "the node is closing"));
            io.stop();
        });
    }

    /** Initializes new channels. Handles missing classes itself, since Netty would only log a warning. */
    private final class SocketInitializer extends ChannelInitializer<Channel> {
        private final Consumer<Channel> action;

        SocketInitializer(Consumer<Channel> action) {
            this.action = action;
        }

        @Override
        protected void initChannel(Channel channel) {
            action.accept(channel);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) throws Exception {
            if (cause instanceof LinkageError error) {
                io.report(error);
            }
            super.exceptionCaught(ctx, cause);
        }
    }

    /** Runs a task after a number of events. */
    private static final class Countdown {
        private final Runnable task;
        private int left;

        Countdown(int count, Runnable task) {
            this.task = task;
            this.left = count;
            if (count == 0) {
                task.run();
            }
        }

        void countDown() {
            if (--left == 0) {
                task.run();
            }
        }
    }
}
