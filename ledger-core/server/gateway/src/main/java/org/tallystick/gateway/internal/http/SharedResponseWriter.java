package org.tallystick.gateway.internal.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.gateway.internal.request.RequestProgress;
import org.tallystick.gateway.internal.response.GatewayReply;
import org.tallystick.gateway.internal.response.GatewayResponse;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.shares.GatewayCapacity;
import org.tallystick.internal.client.remote.SharedRequestCodec;
import org.tallystick.internal.client.remote.SharedRequestCodec.PartResponse;

/**
 * Writes the response to each part of a shared request when it is ready. Until then a part holds a connection slot, and unsent
 * responses hold memory. Confined to the connection's thread, except for {@link #onReply}.
 */
final class SharedResponseWriter {
    /** The transactions of a block complete one by one. A response waits this long for others, to share a write with them. */
    private static final long LINGER_MILLIS = 1;

    /** Callbacks to the connection. */
    interface SharedResponseListener {
        /** Returns the response for a part that has failed. */
        GatewayResponse responseTo(Throwable failure);

        /** Called when the socket has taken the last byte. */
        void onWritten();

        /** Closes the connection immediately. */
        void abort();
    }

    private final List<RequestProgress> parts;
    private final Channel channel;
    private final GatewayCapacity.Lease lease;
    private final SharedResponseListener listener;
    private final Queue<PartReply> ready = new ConcurrentLinkedQueue<>();
    private final AtomicInteger unfinished;
    private final AtomicBoolean isLingering = new AtomicBoolean();
    private int unwritten;
    private long unsentBytes;

    /** Has either a reply or a failure. */
    private record PartReply(int index, GatewayReply reply, Throwable failure) {}

    SharedResponseWriter(
            List<RequestProgress> parts,
            Channel channel,
            GatewayCapacity.Lease lease,
            SharedResponseListener listener) {
        this.parts = parts;
        this.channel = channel;
        this.lease = lease;
        this.listener = listener;
        this.unfinished = new AtomicInteger(parts.size());
        this.unwritten = parts.size();
    }

    void start() {
        for (int i = 0; i < parts.size(); i++) {
            int index = i;
            parts.get(i).reply().whenComplete((reply, failure) -> onReply(new PartReply(index, reply, failure)));
        }
    }

    private void onReply(PartReply reply) {
        ready.add(reply);
        if (unfinished.decrementAndGet() == 0) {
            channel.eventLoop().execute(this::writeReady);
        } else if (isLingering.compareAndSet(false, true)) {
            var unused = channel.eventLoop().schedule(this::writeReady, LINGER_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void writeReady() {
        isLingering.set(false);
        if (ready.isEmpty() || !channel.isActive()) {
            return;
        }
        try {
            write(takeReady());
        } catch (HttpProblem noMemory) { // the client sends the remaining parts again
            listener.abort();
        } catch (RuntimeException | Error e) {
            listener.abort();
            throw e;
        }
    }

    private byte[] takeReady() {
        CanonicalWriter frames = new CanonicalWriter(GatewayCapacity.FREE_BYTES / 4);
        for (PartReply part = ready.poll(); part != null; part = ready.poll()) {
            GatewayResponse response =
                    part.failure() == null ? (GatewayResponse) part.reply() : listener.responseTo(part.failure());
            lease.holdBytes(unsentBytes + frames.size() + response.body().size());
            SharedRequestCodec.write(
                    new PartResponse(part.index(), response.status().code(), response.body()), frames);
            parts.get(part.index()).dropWork();
            unwritten--;
        }
        return frames.toArray();
    }

    private void write(byte[] frames) {
        boolean isLast = unwritten == 0;
        int size = frames.length;
        unsentBytes += size;
        lease.holdSlots(Math.max(1, unwritten));
        channel.writeAndFlush(
                        isLast
                                ? new DefaultLastHttpContent(Unpooled.wrappedBuffer(frames))
                                : new DefaultHttpContent(Unpooled.wrappedBuffer(frames)))
                .addListener(write -> {
                    unsentBytes -= size;
                    if (!write.isSuccess()) {
                        listener.abort();
                    } else if (isLast) {
                        listener.onWritten();
                    } else if (unsentBytes == 0) {
                        lease.releaseBytes();
                    }
                });
    }
}
