package org.tallystick.benchmarks.network;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.tallystick.benchmarks.fixture.LoopbackEcho;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.p2p.NettyTransport;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.spi.transport.Network;
import org.tallystick.spi.transport.NetworkContext;
import org.tallystick.spi.transport.NetworkListener;
import org.tallystick.spi.transport.Topic;

/**
 * Measures sequential round trips of 256-byte consensus messages between two in-process transports, over loopback with TLS. The
 * baseline is a plain socket with a blocking echo thread.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Warmup(iterations = 4, time = 2)
@Measurement(iterations = 5, time = 2)
@Fork(2)
public class RoundTripBenchmark {
    private static final int SIZE = 256;

    private final byte[] message = new byte[SIZE];
    private final SynchronousQueue<byte[]> responses = new SynchronousQueue<>();
    private Endpoint sender;
    private Endpoint echo;
    private LoopbackEcho bare;

    /** A transport and its runtime. */
    private static final class Endpoint implements NetworkListener, AutoCloseable {
        private final CountDownLatch connected = new CountDownLatch(1);
        private final BiConsumer<NodeId, byte[]> messageHandler;
        private final SystemRuntime runtime;
        private final Network network;

        Endpoint(int number, List<InetSocketAddress> others, BiConsumer<NodeId, byte[]> messageHandler) {
            this.messageHandler = messageHandler;
            runtime = new SystemRuntime("end-" + number, (thread, thrown) -> thrown.printStackTrace(System.err));
            network = NettyTransport.listen("127.0.0.1", 0)
                    .bootstrap(others)
                    .open(new NetworkContext(Hash.ZERO, 1, key(number), node -> true, runtime), this);
        }

        private static PrivateKey key(int number) {
            byte[] seed = new byte[32];
            seed[0] = (byte) number;
            return PrivateKey.fromSeed(seed);
        }

        static NodeId id(int number) {
            return new NodeId(key(number).publicKey());
        }

        InetSocketAddress address() {
            String address = network.listenAddress();
            int colon = address.lastIndexOf(':');
            return new InetSocketAddress(
                    InetAddress.getLoopbackAddress(), Integer.parseInt(address.substring(colon + 1)));
        }

        void send(NodeId to, byte[] payload) {
            network.send(to, MessageKind.CONSENSUS, payload);
        }

        @Override
        public void onConnected(NodeId peer) {
            connected.countDown();
        }

        @Override
        public void onDisconnected(NodeId peer, String reason) {
            // at the end of the measurement
        }

        @Override
        public void onMessage(NodeId from, MessageKind kind, byte[] payload) {
            messageHandler.accept(from, payload);
        }

        @Override
        public boolean wants(Topic topic, Hash id) {
            return false;
        }

        @Override
        public void onGossip(NodeId from, Topic topic, Hash claimedId, byte[] payload) {
            throw new IllegalStateException("nothing is offered");
        }

        @Override
        public void close() {
            network.close();
            runtime.close();
        }
    }

    /** Connects. */
    @Setup
    public void connect() throws IOException, InterruptedException {
        echo = new Endpoint(2, List.of(), (from, payload) -> echo.send(from, payload));
        sender = new Endpoint(1, List.of(echo.address()), (from, payload) -> deliver(payload));
        sender.connected.await();
        echo.connected.await();
        bare = new LoopbackEcho(SIZE);
    }

    private void deliver(byte[] payload) {
        try {
            responses.put(payload);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A round trip over a plain socket. */
    @Benchmark
    public byte[] rawLoopback() throws IOException {
        return bare.roundTrip();
    }

    /** Over the transport. */
    @Benchmark
    public byte[] message() throws InterruptedException {
        sender.send(Endpoint.id(2), message);
        return responses.take();
    }

    /** Closes all. */
    @TearDown
    public void close() throws IOException {
        bare.close();
        sender.close();
        echo.close();
    }
}
