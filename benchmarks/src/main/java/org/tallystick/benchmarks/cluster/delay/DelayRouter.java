package org.tallystick.benchmarks.cluster.delay;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.tallystick.testkit.sim.scenario.ScenarioText;

/**
 * The router process between {@link Namespaces}. It delays IP packets, so the latency also affects TCP's handshake, slow start
 * and acknowledgements.
 *
 * <p>For each input line it prints statistics since the previous one: packets forwarded, packets lost, and the p50 and p99
 * excess delay in microseconds. It exits when its input closes.
 */
final class DelayRouter {
    /** The VXLAN port, on the router and on every node. */
    static final int PORT = 4789;

    private static final int MAX_DATAGRAM_BYTES = 65_535;

    /** The kernel caps this at {@code net.core.rmem_max}. */
    private static final int SOCKET_BUFFER_BYTES = 16 << 20;

    private final DatagramChannel socket;
    private final List<InetSocketAddress> nodes;
    private final DelayLine line;
    private final Histogram lateMicros = new Histogram(2);
    private final Thread sender = thread("send", this::send);
    private long lostEarlier;

    private DelayRouter(String network, int count) throws IOException {
        line = new DelayLine(ScenarioText.profile(network), count);
        nodes = IntStream.range(0, count)
                .mapToObj(node -> new InetSocketAddress(Namespaces.wireEndOfNode(node), PORT))
                .toList();
        socket = DatagramChannel.open(StandardProtocolFamily.INET)
                .setOption(StandardSocketOptions.SO_RCVBUF, SOCKET_BUFFER_BYTES)
                .bind(new InetSocketAddress(PORT));
    }

    /** Arguments: the name of a simulated network and the number of nodes. */
    public static void main(String[] args) throws IOException {
        DelayRouter router = new DelayRouter(args[0], Integer.parseInt(args[1]));
        router.sender.start();
        thread("receive", router::receive).start();
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        while (input.readLine() != null) {
            System.out.println(router.takeStatistics());
        }
    }

    private interface Loop {
        void run() throws IOException;
    }

    private static Thread thread(String name, Loop loop) {
        Runnable task = () -> {
            try {
                loop.run();
            } catch (IOException e) {
                System.err.println("the router cannot " + name + ": " + e);
                System.exit(1);
            }
        };
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    private void receive() throws IOException {
        ByteBuffer buffer = ByteBuffer.allocateDirect(MAX_DATAGRAM_BYTES);
        while (true) {
            socket.receive(buffer.clear());
            long now = System.nanoTime();
            byte[] packet = new byte[buffer.flip().remaining()];
            buffer.get(packet);
            synchronized (line) {
                long before = line.nanosToNext(now);
                line.add(packet, now);
                if (line.nanosToNext(now) < before) {
                    LockSupport.unpark(sender);
                }
            }
        }
    }

    private void send() throws IOException {
        while (true) {
            Optional<DelayLine.Packet> due;
            long wait;
            synchronized (line) {
                long now = System.nanoTime();
                wait = line.nanosToNext(now);
                due = line.poll(now);
                due.ifPresent(packet -> lateMicros.recordValue((now - packet.dueNanos()) / 1_000));
            }
            if (due.isPresent()) {
                socket.send(
                        ByteBuffer.wrap(due.get().bytes()), nodes.get(due.get().to()));
            } else {
                LockSupport.parkNanos(wait);
            }
        }
    }

    private String takeStatistics() throws IOException {
        long lostInKernel = lostInKernel();
        synchronized (line) {
            long lost = lostInKernel + line.dropped();
            String response = lateMicros.getTotalCount() + " " + (lost - lostEarlier) + " "
                    + lateMicros.getValueAtPercentile(50) + " " + lateMicros.getValueAtPercentile(99);
            lostEarlier = lost;
            lateMicros.reset();
            return response;
        }
    }

    /** Counts datagrams dropped because the socket buffer was full. The router's namespace has only this socket. */
    private static long lostInKernel() throws IOException {
        List<List<String>> namesAndValues = Files.readAllLines(Path.of("/proc/self/net/snmp")).stream()
                .filter(row -> row.startsWith("Udp: "))
                .map(row -> Arrays.asList(row.split(" ", -1)))
                .toList();
        return Long.parseLong(namesAndValues.get(1).get(namesAndValues.get(0).indexOf("RcvbufErrors")));
    }
}
