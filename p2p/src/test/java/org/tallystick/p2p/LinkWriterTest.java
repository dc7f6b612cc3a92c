package org.tallystick.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.spi.transport.MessageKind;

class LinkWriterTest {
    private final EmbeddedChannel socket = new EmbeddedChannel();
    private final LinkWriter writer = new LinkWriter(socket, () -> 0);
    private final ByteBudget budget = new ByteBudget(1 << 30);

    @Test
    void channelsAreServedRoundRobinRegardlessOfPriority() {
        socket.config().setWriteBufferWaterMark(new WriteBufferWaterMark(1 << 20, 1 << 20));
        socket.unsafe().outboundBuffer().setUserDefinedWritability(1, false);
        enqueue(1, MessageKind.CONSENSUS, 250_000);
        enqueue(3, MessageKind.SYNC_RESPONSE, 8_000);
        enqueue(5, MessageKind.STATUS, 10);
        socket.runPendingTasks();
        socket.unsafe().outboundBuffer().setUserDefinedWritability(1, true);
        writer.onWritabilityChanged();
        socket.runPendingTasks();

        List<Integer> channels = new ArrayList<>();
        for (ByteBuf segment = socket.readOutbound(); segment != null; segment = socket.readOutbound()) {
            if (segment.getByte(Integer.BYTES) != FrameType.PING.code()) {
                channels.add(segment.getInt(Segments.LINK_HEADER));
            }
            segment.release();
        }
        assertThat(channels).containsExactly(1, 3, 5, 1, 3, 1, 1);
    }

    private void enqueue(int channel, MessageKind kind, int bytes) {
        SendQueue queue = new SendQueue(channel, TransportLimits.DEFAULT, budget.share(), () -> 0);
        queue.offer(Frames.direct(kind, new byte[bytes]));
        writer.wake(queue);
    }
}
