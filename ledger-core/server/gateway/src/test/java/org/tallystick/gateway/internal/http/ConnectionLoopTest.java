package org.tallystick.gateway.internal.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.ServerSocketChannel;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.support.LogScope;

@Timeout(120)
class ConnectionLoopTest {
    private static final String THREAD = "loop-under-test";

    private final ConnectionLoop loop = new ConnectionLoop(THREAD, new LogScope(System::nanoTime));
    private final BlockingQueue<RecordedConnection> accepted = new LinkedBlockingQueue<>();
    private ServerSocketChannel socket;

    /** Notes the thread of each call that it gets. */
    private static final class RecordedConnection implements ConnectionLoop.LoopConnection {
        final Channel channel;
        volatile boolean fails;
        final BlockingQueue<String> ticks = new LinkedBlockingQueue<>();
        final List<String> aborts = new CopyOnWriteArrayList<>();

        RecordedConnection(Channel channel) {
            this.channel = channel;
        }

        @Override
        public void tick() {
            if (fails) {
                throw new StackOverflowError();
            }
            ticks.add(Thread.currentThread().getName());
        }

        @Override
        public void abort() {
            aborts.add(Thread.currentThread().getName());
            channel.close();
        }
    }

    @BeforeEach
    void startLoop() throws IOException {
        socket = ServerSocketChannel.open().bind(new InetSocketAddress("127.0.0.1", 0));
        loop.start(socket, channel -> {
            RecordedConnection connection = new RecordedConnection(channel);
            accepted.add(connection);
            return connection;
        });
    }

    @AfterEach
    void closeLoop() throws InterruptedException {
        loop.close().orElseThrow().join();
    }

    private Socket connect() throws IOException {
        return new Socket("127.0.0.1", socket.socket().getLocalPort());
    }

    @Test
    void itTicksAConnectionOnItsOwnThreadAgainAndAgain() throws Exception {
        try (Socket client = connect()) {
            RecordedConnection connection = accepted.take();

            assertThat(List.of(connection.ticks.take(), connection.ticks.take()))
                    .containsOnly(THREAD);
        }
    }

    @Test
    void aConnectionWhoseCheckFailsIsAbortedAndTheOthersAreStillChecked() throws Exception {
        try (Socket first = connect()) {
            RecordedConnection failing = accepted.take();
            failing.fails = true;
            assertThat(first.getInputStream().read()).isEqualTo(-1);
        }
        try (Socket second = connect()) {
            assertThat(accepted.take().ticks.take()).isEqualTo(THREAD);
        }
    }

    @Test
    void closingAbortsTheOpenConnectionsButHasForgottenTheClosedOnes() throws Exception {
        connect().close();
        RecordedConnection hungUp = accepted.take();
        hungUp.channel.closeFuture().sync();
        try (Socket client = connect()) {
            RecordedConnection open = accepted.take();
            assertThat(loop.hasStopped()).isFalse();

            loop.close().orElseThrow().join();

            assertThat(open.aborts).containsExactly(THREAD);
            assertThat(hungUp.aborts).isEmpty();
            assertThat(client.getInputStream().read()).isEqualTo(-1);
            assertThat(socket.isOpen()).isFalse();
            assertThat(loop.hasStopped()).isTrue();
        }
    }
}
