package org.tallystick.gateway.internal.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.tallystick.gateway.internal.response.HttpProblem;

class InboundLimiterTest {
    private static final int MAX_BODY_BYTES = 64 << 10;
    private static final int FULL_READ = InboundLimiter.MAX_READ_BYTES;

    private final List<String> events = new ArrayList<>();
    private final InboundLimiter gate = new InboundLimiter(new InboundLimiter.InboundListener() {
        @Override
        public int maxBodyBytes() {
            return MAX_BODY_BYTES;
        }

        @Override
        public void onBytes() {}

        @Override
        public void reject(HttpProblem problem) {
            events.add(problem.reason());
        }

        @Override
        public void onReadingStopped() {
            events.add("stopped");
        }
    });
    private final EmbeddedChannel channel = new EmbeddedChannel(gate);

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    private void receive(int pieces, int bytesEach) {
        for (int piece = 0; piece < pieces; piece++) {
            channel.writeInbound(Unpooled.wrappedBuffer(new byte[bytesEach]));
        }
    }

    private boolean isReading() {
        return channel.config().isAutoRead();
    }

    @Test
    void eachRequestIsReadOnlyAsFarAsItsHeadUntilItIsAdmitted() {
        for (int request = 0; request < 5; request++) {
            receive(1, FULL_READ);
            assertThat(isReading()).isTrue();
            receive(1, FULL_READ);
            assertThat(isReading()).isFalse();

            gate.admit();
            receive(2, FULL_READ);
            assertThat(isReading()).isTrue();
            gate.reset();
        }
        assertThat(events).isEmpty();
    }

    @Test
    void aRequestThatDripsIsRejectedAndOneInSmallPacketsIsNot() {
        receive(200, 64);
        gate.reset();
        receive(16, 1);
        assertThat(events).isEmpty();

        receive(1, 1);
        assertThat(events).containsExactly("TOO_SLOW");
    }

    @Test
    void framingMayDoubleABodyAndNoMore() {
        gate.admit();
        receive(2 * MAX_BODY_BYTES / FULL_READ, FULL_READ);
        assertThat(events).isEmpty();

        receive(1, 1);
        assertThat(events).containsExactly("TOO_LARGE");
    }

    @Test
    void discardedBytesAreReleasedAndNotReadWithoutEnd() {
        gate.discard();
        ByteBuf largest = Unpooled.wrappedBuffer(new byte[2 * MAX_BODY_BYTES]);
        channel.writeInbound(largest);
        assertThat(largest.refCnt()).isZero();
        assertThat(channel.inboundMessages()).isEmpty();
        assertThat(isReading()).isTrue();

        receive(1, 1);
        gate.discard();
        assertThat(isReading()).isFalse();
        assertThat(events).containsExactly("stopped");
    }
}
