package org.tallystick.gateway.internal.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.Channel;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.support.LogScope;

@Timeout(120)
class ListeningSocketTest {
    private final ListeningSocket socket = new ListeningSocket("test", new LogScope(System::nanoTime));
    private final CompletableFuture<InetSocketAddress> bound = new CompletableFuture<>();
    private final BlockingQueue<String> acceptingThreads = new LinkedBlockingQueue<>();
    private final CompletableFuture<Void> release = new CompletableFuture<>();
    private final List<Socket> clients = new ArrayList<>();

    private record SilentConnection(Channel channel) implements ConnectionLoop.LoopConnection {
        @Override
        public void tick() {}

        @Override
        public void abort() {
            channel.close();
        }
    }

    private ConnectionLoop.LoopConnection occupyTheThread(Channel channel) {
        acceptingThreads.add(Thread.currentThread().getName());
        release.join();
        return new SilentConnection(channel);
    }

    @AfterEach
    void closeAll() throws Exception {
        release.complete(null);
        for (Thread thread : socket.close()) {
            thread.join();
        }
        for (Socket client : clients) {
            client.close();
        }
    }

    @Test
    void whileSomeOfItsFourThreadsAreBusyAnotherAcceptsTheNextConnection() throws Exception {
        socket.open(new InetSocketAddress("127.0.0.1", 0), bound::complete, this::occupyTheThread);

        List<String> threads = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            clients.add(new Socket("127.0.0.1", bound.join().getPort()));
            threads.add(acceptingThreads.take());
        }

        assertThat(threads).containsExactlyInAnyOrder("test/io-0", "test/io-1", "test/io-2", "test/io-3");
        assertThat(socket.hasStopped()).isFalse();
    }

    @Test
    void aPortThatIsTakenIsReportedBeforeAnyConnectionIsAccepted() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            InetSocketAddress address = new InetSocketAddress("127.0.0.1", taken.getLocalPort());

            assertThatThrownBy(() -> socket.open(address, bound::complete, this::occupyTheThread))
                    .isInstanceOf(BindException.class);
            assertThat(bound).isNotDone();
        }
    }
}
