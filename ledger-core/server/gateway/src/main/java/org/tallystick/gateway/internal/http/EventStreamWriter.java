package org.tallystick.gateway.internal.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import java.nio.charset.StandardCharsets;
import java.util.function.LongSupplier;
import org.tallystick.gateway.internal.http.Dispatcher.AdmittedRequest;
import org.tallystick.gateway.internal.response.ChainPosition;
import org.tallystick.gateway.internal.response.EventStream;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.routes.EventFeed;
import org.tallystick.gateway.internal.routes.EventFeed.StreamChunk;
import org.tallystick.gateway.internal.shares.GatewayCapacity;
import org.tallystick.internal.client.remote.WireCodec;

/**
 * Writes one event stream with backpressure. It requests a chunk from the {@link EventFeed} only after the socket has accepted
 * the previous one, and re-authorizes the reader before and after reading each, so that no chunk has a block that follows the reader's
 * removal. It ends when the channel closes, or with a final error event. A {@linkplain WireCodec#POLL_HEADER poll} also ends by
 * itself, so that a buffering proxy passes it on.
 * Confined to the connection's thread.
 */
final class EventStreamWriter {
    /** A poll has more chunks only to finish its first block, since the Java client resumes at the start of a block. */
    private static final int CHUNKS_PER_POLL = 16;

    private final EventStream stream;
    private final AdmittedRequest admitted;
    private final Channel channel;
    private final GatewayCapacity.Lease lease;
    private final Dispatcher dispatcher;
    private final EventFeed feed;
    private final LongSupplier nanoTime;
    private final StreamThrottle throttle;
    private final boolean isPoll;

    private ChainPosition position;
    private boolean isChunkInFlight;
    private long lastReadyAtNanos;
    private long chunksWritten;

    EventStreamWriter(
            EventStream stream,
            AdmittedRequest admitted,
            Channel channel,
            GatewayCapacity.Lease lease,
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
        this.throttle = new StreamThrottle(nanoTime);
        this.isPoll =
                admitted.request().head().headers().find(WireCodec.POLL_HEADER).isPresent();
    }

    /** The last time the stream had nothing left to write. Does not advance while the client is not reading. */
    long lastReadyAtNanos() {
        return lastReadyAtNanos;
    }

    /** Starts the next chunk, if the previous one has been written and there is new data or a heartbeat is due. */
    void wake() {
        if (isChunkInFlight) {
            return;
        }
        lastReadyAtNanos = nanoTime.getAsLong();
        if (throttle.isHeartbeatDue()
                || (!throttle.isPaused()
                        && feed.hasNewData(position, admitted.request().payer()))) {
            isChunkInFlight = true;
            ChainPosition from = position;
            dispatcher
                    .authorizeAgain(admitted)
                    .thenCompose(allowed -> feed.nextChunk(stream, from, admitted.request()))
                    .thenCompose(chunk -> dispatcher.authorizeAgain(admitted).thenApply(stillAllowed -> chunk))
                    .whenCompleteAsync(this::onChunk, channel.eventLoop());
        }
    }

    private void onChunk(StreamChunk chunk, Throwable failure) {
        if (!channel.isActive()) {
            return;
        }
        if (failure != null) {
            closeWith(dispatcher.problemOf(failure));
            return;
        }
        if (chunk.isThrottled()) {
            throttle.onThrottled();
            if (!throttle.isHeartbeatDue()) {
                isChunkInFlight = false;
                return;
            }
        }
        try {
            write(chunk);
        } catch (HttpProblem noMemory) {
            closeWith(noMemory);
        }
    }

    private void write(StreamChunk chunk) {
        byte[] bytes = chunk.text().getBytes(StandardCharsets.UTF_8);
        lease.holdBytes(bytes.length);
        position = chunk.next();
        channel.writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(bytes)))
                .addListener(write -> onWritten(chunk, write.isSuccess()));
    }

    private void onWritten(StreamChunk chunk, boolean succeeded) {
        lease.releaseBytes();
        if (!succeeded) { // no further chunk starts, and the connection closes
            return;
        }
        chunksWritten++;
        if (isPoll && completesPoll(chunk)) {
            closeAfter(new byte[0]);
            return;
        }
        throttle.onWritten();
        isChunkInFlight = false;
        if (feed.isFollowedByMore(chunk)) {
            wake();
        }
    }

    private boolean completesPoll(StreamChunk chunk) {
        boolean hasPassedBlock = chunk.next().height() > stream.from().height();
        if (chunk.isThrottled()) {
            return hasPassedBlock;
        }
        return !feed.isFollowedByMore(chunk) || (hasPassedBlock && chunksWritten >= CHUNKS_PER_POLL);
    }

    private void closeWith(HttpProblem problem) {
        closeAfter(EventFeed.problemMessage(problem).getBytes(StandardCharsets.UTF_8));
    }

    private void closeAfter(byte[] message) {
        channel.writeAndFlush(new DefaultLastHttpContent(Unpooled.wrappedBuffer(message)))
                .addListener(ChannelFutureListener.CLOSE);
    }
}
