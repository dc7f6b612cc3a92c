package org.tallystick.gateway.internal.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import java.nio.charset.StandardCharsets;
import java.util.function.LongSupplier;
import org.tallystick.gateway.internal.http.Dispatcher.AdmittedRequest;
import org.tallystick.gateway.internal.reply.ChainPosition;
import org.tallystick.gateway.internal.reply.EventStream;
import org.tallystick.gateway.internal.reply.HttpProblem;
import org.tallystick.gateway.internal.routes.EventFeed;
import org.tallystick.gateway.internal.routes.EventFeed.StreamPiece;
import org.tallystick.gateway.internal.shares.GatewayPlaces;

/**
 * Writes one event stream. It asks the {@link EventFeed} for a piece only when the socket has taken the last, and checks the
 * reader's access before each. It ends with its channel, or with a last message that names a problem. Only on the connection's
 * thread.
 */
final class StreamFollower {
    private final EventStream stream;
    private final AdmittedRequest admitted;
    private final Channel channel;
    private final GatewayPlaces.Lease lease;
    private final Dispatcher dispatcher;
    private final EventFeed feed;
    private final LongSupplier nanoTime;
    private final StreamPace pace;

    private ChainPosition position;
    private boolean isPieceUnderWay;
    private long lastReadyAtNanos;

    StreamFollower(
            EventStream stream,
            AdmittedRequest admitted,
            Channel channel,
            GatewayPlaces.Lease lease,
            GatewaySite site,
            LongSupplier nanoTime) {
        this.stream = stream;
        this.admitted = admitted;
        this.channel = channel;
        this.lease = lease;
        this.dispatcher = site.dispatcher();
        this.feed = site.feed().orElseThrow();
        this.nanoTime = nanoTime;
        this.position = stream.from();
        this.lastReadyAtNanos = nanoTime.getAsLong();
        this.pace = new StreamPace(nanoTime);
    }

    /** When the stream last had nothing left to write. It falls behind while the client does not read. */
    long lastReadyAtNanos() {
        return lastReadyAtNanos;
    }

    /** Begins the next piece, if the last has gone and there is news or a heartbeat is due. */
    void wake() {
        if (isPieceUnderWay) {
            return;
        }
        lastReadyAtNanos = nanoTime.getAsLong();
        if (pace.isHeartbeatDue()
                || (!pace.isPaused()
                        && feed.hasNews(position, admitted.request().payer()))) {
            isPieceUnderWay = true;
            ChainPosition from = position;
            dispatcher
                    .authorizeAgain(admitted)
                    .thenCompose(allowed -> feed.nextPiece(stream, from, admitted.request()))
                    .whenCompleteAsync(this::onPiece, channel.eventLoop());
        }
    }

    private void onPiece(StreamPiece piece, Throwable fault) {
        if (!channel.isActive()) {
            return;
        }
        if (fault != null) {
            endWith(dispatcher.problemOf(fault));
            return;
        }
        if (piece.isWithheld()) {
            pace.onWithheld();
            if (!pace.isHeartbeatDue()) {
                isPieceUnderWay = false;
                return;
            }
        }
        try {
            write(piece);
        } catch (HttpProblem noMemory) {
            endWith(noMemory);
        }
    }

    private void write(StreamPiece piece) {
        byte[] bytes = piece.text().getBytes(StandardCharsets.UTF_8);
        lease.holdBytes(bytes.length);
        position = piece.next();
        channel.writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(bytes)))
                .addListener(write -> onWritten(piece, write.isSuccess()));
    }

    private void onWritten(StreamPiece piece, boolean succeeded) {
        lease.releaseBytes();
        if (!succeeded) { // no further piece begins, and the connection ends
            return;
        }
        pace.onWritten();
        isPieceUnderWay = false;
        if (feed.isFollowedByMore(piece)) {
            wake();
        }
    }

    private void endWith(HttpProblem problem) {
        byte[] message = EventFeed.problemMessage(problem).getBytes(StandardCharsets.UTF_8);
        channel.writeAndFlush(new DefaultLastHttpContent(Unpooled.wrappedBuffer(message)))
                .addListener(ChannelFutureListener.CLOSE);
    }
}
