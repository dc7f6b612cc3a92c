package org.tallystick.p2p;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.model.PublicKey;
import org.tallystick.model.SafeText;
import org.tallystick.p2p.wire.Wire;
import org.tallystick.support.internal.RateLimit;
import org.tallystick.support.internal.RateLimiter;

/**
 * One TLS connection between two ports. It multiplexes a {@link PeerChannel} for each ledger that both host.
 * {@link LinkManager} decides which links stay open. I/O thread only.
 */
final class PeerLink extends ChannelInboundHandlerAdapter implements FrameDecoder.Sink {
    /** The phase of the link. */
    enum Stage {
        /** TCP is connected; TLS is not established yet. */
        SECURING,
        /** Waiting for the peer's HELLO. */
        GREETING,
        /** The peer's HELLO is valid; waiting for its READY. */
        WAITING,
        /** It may carry channels. */
        UP,
        /** Closed; further input is dropped. */
        ENDED
    }

    private static final Logger LOG = LoggerFactory.getLogger(PeerLink.class);
    private static final long GOODBYE_MILLIS = 500;
    private static final int MAX_CAUSES = 16;

    /** The burst allowance for link frames; enough for all of a port's ledgers to close and reopen. */
    private static final int FRAME_BURST = 4 * PeerPort.MAX_LEDGERS;

    private static final int FRAMES_PER_SECOND = 1_000;

    /** The weight of each frame while no channel is up. */
    private static final int UNAUTHENTICATED_FRAME_WEIGHT = 3;

    private final LinkEvents events;
    private final LongSupplier clock;
    private final DialTarget dialled;
    private final RawMeter meter = new RawMeter(this);
    private final LinkChannels channels;
    private final Introductions introductions = new Introductions();
    private final RateLimiter frameRate =
            new RateLimiter(RateLimit.perSecond(FRAMES_PER_SECOND).withBurst(FRAME_BURST));

    private Channel socket;
    private LinkWriter writer;
    private Supplier<ChannelHandler> tls;
    private Consumer<PeerLink> tlsScheduler = PeerLink::secure;
    private String address = "";
    private InetSocketAddress remote;
    private Stage stage = Stage.SECURING;
    private PublicKey port;
    private LinkProofs proofs;
    private long bytesReceived;
    private long lastReceived;
    private long nextPing;
    private long unusedSince;
    private int channelsUp;
    private boolean direct;
    private boolean wasUsed;
    private boolean paused;
    private OptionalLong probeSentAt = OptionalLong.empty(); // also its nonce

    /** Creates an unstarted link; {@code dialled} is null for an inbound link. */
    PeerLink(LinkEvents events, LongSupplier clock, DialTarget dialled) {
        this.events = events;
        this.clock = clock;
        this.dialled = dialled;
        this.channels = new LinkChannels(dialled == null);
        long now = clock.getAsLong();
        this.lastReceived = now;
        this.nextPing = now;
    }

    /** Installs this handler on a new socket. An inbound link starts TLS when the peer does, or when it is scheduled. */
    void install(Channel newSocket, InetSocketAddress newRemote, Supplier<ChannelHandler> newTls) {
        socket = newSocket;
        writer = new LinkWriter(newSocket, clock);
        tls = newTls;
        remote = newRemote;
        address = newRemote.getAddress().getHostAddress() + ":" + newRemote.getPort();
        newSocket.pipeline().addLast(meter, new FrameDecoder(this), this);
        if (!isInbound()) {
            secure();
        }
    }

    /** Starts the TLS handshake. */
    void secure() {
        meter.secure(tls.get());
    }

    /** Sets the callback for the peer's first bytes, which calls {@link #secure} when TLS may start. */
    void deferTls(Consumer<PeerLink> scheduler) {
        tlsScheduler = scheduler;
    }

    void onFirstBytes() {
        tlsScheduler.accept(this);
    }

    // --- accessors ---

    /** The key of the peer's port; null before TLS is done. */
    PublicKey port() {
        return port;
    }

    Stage stage() {
        return stage;
    }

    @Override
    public boolean isUp() {
        return stage == Stage.UP;
    }

    @Override
    public boolean ended() {
        return stage == Stage.ENDED;
    }

    boolean isInbound() {
        return dialled == null;
    }

    /** The address that was dialled; null for an inbound link. */
    DialTarget dialled() {
        return dialled;
    }

    String address() {
        return address;
    }

    InetSocketAddress remote() {
        return remote;
    }

    /** The local socket address. */
    InetSocketAddress local() {
        return (InetSocketAddress) socket.localAddress();
    }

    /** Whether the listener confirmed the dialled address as its own. False before the peer's HELLO. */
    boolean isDirect() {
        return direct;
    }

    LinkChannels channels() {
        return channels;
    }

    Introductions introductions() {
        return introductions;
    }

    /** Null before the peer's hello. */
    LinkProofs proofs() {
        return proofs;
    }

    LinkWriter writer() {
        return writer;
    }

    long lastReceived() {
        return lastReceived;
    }

    long bytesReceived() {
        return bytesReceived;
    }

    /** Whether this link has ever had an established channel. */
    boolean wasUsed() {
        return wasUsed;
    }

    /** How long it has been up without a channel, in nanoseconds. */
    long unusedFor(long now) {
        return isUp() && channelsUp == 0 ? now - unusedSince : 0;
    }

    /** Restarts the idle and stall timers. */
    void resetTimers(long now) {
        lastReceived = now;
        writer.resetStallTimer(now);
        channels.all().forEach(PeerChannel::resetStarvationTimer);
    }

    /** Whether a keep-alive ping is due; true at the first call, and then at most once per interval. */
    boolean shouldPing(long now, Duration interval) {
        if (now - nextPing < 0) {
            return false;
        }
        nextPing = now + interval.toNanos();
        return true;
    }

    /** Sends a PING, whose PONG proves that the peer's process was alive after this call. */
    void probe(long now) {
        probeSentAt = OptionalLong.of(now);
        send(Frames.ping(now));
    }

    /** When the last {@link #probe} was sent; empty once it has a response. */
    OptionalLong unansweredProbe() {
        return probeSentAt;
    }

    // --- the stages ---

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) throws Exception {
        if (event instanceof SslHandshakeCompletionEvent done && stage == Stage.SECURING) {
            if (done.isSuccess()) {
                secured(ctx.pipeline().get(NodeTls.Handler.class).peer());
            } else if (done.cause() instanceof ClosedChannelException) {
                finish(new DisconnectCause(false, null, "connection lost during the TLS handshake"));
            } else if (reportsLinkageError(done.cause())) {
                finish(new DisconnectCause(false, null, "TLS is unavailable on this node: " + done.cause()));
                meter.closeAbruptly();
            } else {
                abort(
                        DisconnectReason.HANDSHAKE_FAILED,
                        "TLS failed: " + done.cause().getMessage());
            }
        }
        super.userEventTriggered(ctx, event);
    }

    /** Called when TLS has authenticated the peer's port key. */
    void secured(PublicKey peersPort) {
        port = peersPort;
        stage = Stage.GREETING;
        events.onSecured(this);
    }

    void onHello(LinkProofs newProofs, boolean isDirect) {
        direct = isDirect;
        proofs = newProofs;
        stage = Stage.WAITING;
    }

    void up() {
        stage = Stage.UP;
        unusedSince = clock.getAsLong();
        meter.release();
    }

    void onChannelUp() {
        wasUsed = true;
        if (channelsUp++ == 0) {
            events.onUsed(this);
        }
    }

    void onChannelDown() {
        if (--channelsUp == 0 && isUp()) {
            unusedSince = clock.getAsLong();
            events.onUnused(this);
        }
    }

    // --- reading ---

    /** Counts bytes read from the socket; returns the running total. */
    long received(int bytes) {
        lastReceived = clock.getAsLong();
        bytesReceived += bytes;
        return bytesReceived;
    }

    @Override
    public boolean accepts(FrameType type) {
        return switch (stage) {
            case GREETING -> type == FrameType.HELLO || type == FrameType.GOODBYE;
            case WAITING -> type == FrameType.READY || type == FrameType.GOODBYE;
            case UP -> type != FrameType.HELLO && type != FrameType.READY;
            case SECURING, ENDED -> false;
        };
    }

    @Override
    public void onFrame(FrameType type, ByteBuf body) throws ProtocolViolation {
        if (type == FrameType.CREDIT && takeCredit(Frames.read(Wire.Credit.parser(), body))) {
            return; // their number is bounded by what this side has sent
        }
        pauseFor(frameRate.acquire(channelsUp > 0 ? 1 : UNAUTHENTICATED_FRAME_WEIGHT, lastReceived));
        switch (type) {
            case GOODBYE -> {
                Wire.Goodbye goodbye = Frames.read(Wire.Goodbye.parser(), body);
                finish(DisconnectCause.byPeer(goodbye.getCode(), goodbye.getText()));
                socket.close();
            }
            case PING -> {
                long nonce = Frames.read(Wire.Ping.parser(), body).getNonce();
                send(Frames.control(
                        FrameType.PONG, Wire.Pong.newBuilder().setNonce(nonce).build()));
            }
            case PONG -> onPong(Frames.read(Wire.Pong.parser(), body).getNonce());
            case CREDIT -> LOG.trace("credit for a channel that has ended");
            default -> events.onFrame(this, type, body);
        }
    }

    private void onPong(long nonce) {
        if (probeSentAt.equals(OptionalLong.of(nonce))) {
            probeSentAt = OptionalLong.empty();
        }
        writer.onPong(nonce, clock.getAsLong());
    }

    private boolean takeCredit(Wire.Credit credit) {
        PeerChannel channel = channels.get(credit.getChannel());
        if (channel == null || !channel.isUp()) {
            return false;
        }
        channel.onCredit(credit.getUnits());
        return true;
    }

    @Override
    public void onSegment(int number, int typeByte, ByteBuf body) throws ProtocolViolation {
        PeerChannel channel = channels.get(number);
        if (channel != null && channel.isUp()) {
            channel.onSegment(typeByte, body);
        } else {
            channels.dropStray(number, body.readableBytes());
        }
    }

    /** The peer's process is at fault, so its node is penalized in every ledger. */
    @Override
    public void onViolation(String text) {
        channels.all().stream()
                .filter(PeerChannel::isUp)
                .forEach(channel -> channel.ledger().penalize(channel.peer(), PeerReputation.VIOLATION, text));
        end(DisconnectReason.VIOLATION, text);
    }

    /** Pauses reading until the rate limit allows it again; TCP applies backpressure meanwhile. */
    private void pauseFor(long nanos) {
        if (nanos <= 0 || paused) {
            return;
        }
        paused = true;
        socket.config().setAutoRead(false);
        socket.eventLoop().schedule(this::resume, nanos, TimeUnit.NANOSECONDS);
    }

    private void resume() {
        long debt = frameRate.delayNanos(clock.getAsLong()); // may have grown since the pause began
        if (debt > 0) {
            socket.eventLoop().schedule(this::resume, debt, TimeUnit.NANOSECONDS);
        } else {
            paused = false;
            socket.config().setAutoRead(true);
        }
    }

    // --- writing ---

    /** Sends a link frame ahead of all queued channel frames. Never closes the link during the call. */
    void send(OutFrame frame) {
        if (!ended() && !writer.write(frame)) {
            socket.eventLoop().execute(() -> abort(DisconnectReason.TOO_SLOW, "the peer is not reading"));
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) throws Exception {
        writer.onWritabilityChanged();
        super.channelWritabilityChanged(ctx);
    }

    // --- closing ---

    /** Closes the link, sending the reason to the peer. Idempotent. */
    void end(DisconnectReason code, String text) {
        if (ended()) {
            return;
        }
        if (stage == Stage.SECURING || !socket.isWritable()) {
            abort(code, text);
            return;
        }
        finish(new DisconnectCause(true, code, text));
        // The peer closes after reading this. Closing first could make its TCP stack drop the goodbye frame.
        socket.writeAndFlush(Segments.ofLink(socket.alloc(), Frames.goodbye(code, text)));
        socket.eventLoop().schedule(meter::closeAbruptly, GOODBYE_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Closes the link immediately, without notifying the peer. Idempotent. */
    void abort(DisconnectReason code, String text) {
        finish(new DisconnectCause(true, code, text));
        meter.closeAbruptly();
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) throws Exception {
        finish(new DisconnectCause(false, null, "connection lost"));
        super.channelInactive(ctx);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        LOG.debug("connection with {} failed", address, SafeText.thrown(cause));
        reportsLinkageError(cause);
        finish(new DisconnectCause(false, null, "connection lost: " + cause.getMessage()));
        meter.closeAbruptly();
    }

    /** A dialled address could not be reached. */
    void unreachable(Throwable cause) {
        LOG.debug("{} cannot be reached", address, SafeText.thrown(cause));
        reportsLinkageError(cause);
        String reason =
                String.valueOf(cause.getMessage()).replaceAll("^.* failed[^:]*: |: \\S*/\\S*$", ""); // less the address
        finish(new DisconnectCause(false, null, PeerText.printable(reason)));
    }

    /** Returns whether a local class failed to link. If so, notifies the node, as the peer is not at fault. */
    private boolean reportsLinkageError(Throwable thrown) {
        Throwable cause = thrown;
        for (int i = 0; i < MAX_CAUSES && cause != null; i++) {
            if (cause instanceof LinkageError error) {
                events.onLinkageError(error);
                return true;
            }
            cause = cause.getCause();
        }
        return false;
    }

    /** Runs a task on the I/O thread when the socket is closed. */
    void whenClosed(Runnable task) {
        socket.closeFuture().addListener(closed -> task.run());
    }

    private void finish(DisconnectCause disconnectCause) {
        if (ended()) {
            return;
        }
        Stage reached = stage;
        stage = Stage.ENDED;
        events.onEnded(this, reached, disconnectCause);
        channels.all().forEach(channel -> channel.finish(disconnectCause));
    }
}
