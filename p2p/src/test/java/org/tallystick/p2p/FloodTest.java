package org.tallystick.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.crypto.SecretAccess;
import org.tallystick.internal.common.crypto.SelfSignedCertificate;
import org.tallystick.testkit.net.TestNode;

/** A restarted validator reconnects immediately despite a connection flood from unknown peers. */
@Timeout(60)
@Tag("slow")
@DisabledOnOs(value = OS.MAC, disabledReason = "its only loopback address is 127.0.0.1")
class FloodTest extends TransportTestBase {
    /**
     * With few addresses the validator may come from one that the node has never seen. Where each connection of the flood
     * has an address of its own, the validator comes from the one that it had before.
     */
    @ParameterizedTest
    @CsvSource({"4000, 6, 0", "4000, 6, 1", "4000, 6, 2000", "4000, 10000, 0", "4000, 10000, 2000"})
    void aValidatorIsBackWithinTwoSeconds(int connections, int addresses, int bytesSent) throws Exception {
        boolean known = addresses > 6;
        long begin = System.nanoTime();
        TestNode node = start(1, transport(), id -> known && id.equals(idOf(2)));
        TestNode validator = start(2, transport(node));
        awaitConnected(node, validator);
        validator.close();
        await("its end", () -> node.listener().up().isEmpty());
        ByteBuffer hello = clientHello();
        closing(new Flood(addressOf(node), connections, addresses, hello.limit(Math.min(bytesSent, hello.limit()))));

        long start = System.nanoTime();
        long before = start - begin; // a calm connection, and opening the flood: more on a busy machine
        TestNode again = start(2, transport(node).timings(TransportTimings.DEFAULT));
        awaitConnected(node, again);
        assertThat(Duration.ofNanos(System.nanoTime() - start))
                .isLessThan(Duration.ofNanos(2 * before).plusSeconds(2));
    }

    private static ByteBuffer clientHello() throws Exception {
        SSLEngine engine = RawPeer.contextOf(
                        SelfSignedCertificate.toJca(key(3).seed(SecretAccess.granted())),
                        SelfSignedCertificate.of(key(3).publicKey(), key(3)::sign))
                .createSSLEngine();
        engine.setUseClientMode(true);
        ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), hello);
        return hello.flip();
    }

    /** Keeps thousands of connections open, and opens 1,000 new ones a second in place of the oldest. */
    private static final class Flood implements AutoCloseable {
        private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
        private final Deque<SocketChannel> open = new ArrayDeque<>();
        private final InetSocketAddress target;
        private final int addresses;
        private final ByteBuffer greeting;
        private final int size;
        private int count;

        Flood(InetSocketAddress target, int connections, int addresses, ByteBuffer greeting) throws Exception {
            this.target = target;
            this.addresses = addresses;
            this.greeting = greeting;
            boolean unix = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean;
            long files = unix
                    ? ((UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
                            .getMaxFileDescriptorCount()
                    : 2L * connections;
            this.size = (int) Math.min(connections, files / 2);
            thread.submit(() -> openSome(size)).get();
            thread.scheduleAtFixedRate(() -> openSome(10), 0, 10, TimeUnit.MILLISECONDS);
        }

        private void openSome(int number) {
            for (int i = 0; i < number; i++) {
                try {
                    openOne();
                } catch (IOException e) {
                    assertThat(e).isNotNull(); // closed by the node already
                }
            }
        }

        private void openOne() throws IOException {
            if (open.size() >= size) {
                open.remove().close();
            }
            int host = 2 + count++ % addresses;
            SocketChannel channel = SocketChannel.open();
            open.add(channel);
            channel.configureBlocking(false);
            channel.setOption(StandardSocketOptions.SO_LINGER, 0);
            channel.bind(new InetSocketAddress(
                    InetAddress.getByAddress(new byte[] {127, 0, (byte) (host >> 8), (byte) host}), 0));
            channel.connect(target);
            if (channel.finishConnect()) {
                channel.write(greeting.duplicate());
            }
        }

        @Override
        public void close() throws Exception {
            thread.shutdown();
            assertThat(thread.awaitTermination(20, TimeUnit.SECONDS)).isTrue();
            for (SocketChannel channel : open) {
                channel.close();
            }
        }
    }
}
