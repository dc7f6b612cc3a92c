package org.tallystick.p2p;

import static org.tallystick.p2p.TransportTestBase.idOf;
import static org.tallystick.p2p.TransportTestBase.item;
import static org.tallystick.p2p.TransportTestBase.key;

import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.transport.NetworkContext;
import org.tallystick.support.LogScope;
import org.tallystick.testkit.net.RecordingListener;

/**
 * The parts of a port without sockets, TLS and threads. The test plays the other side of each {@link FakeLink}, and time passes only
 * when it says so. Ledgers and keys are named by numbers.
 */
final class FakePort {
    /** The node key of ledgers for which no other is given. */
    static final int OWN = 1;

    /** The time in which each link is looked after once. */
    static final Duration ROUND = Duration.ofMillis(2_500);

    static final PublicKey KEY = key(100).publicKey();

    /** No link ends for silence or for lack of a channel. */
    static final TransportTimings TIMINGS = TransportTimings.DEFAULT
            .withKeepAlive(Duration.ofHours(1), Duration.ofHours(2))
            .withHandshake(Duration.ofHours(1), Duration.ofHours(1))
            .withWriteStall(ROUND.multipliedBy(4));

    private static final Duration STEP = Duration.ofMillis(50);

    /** The first ledger's listener. */
    final RecordingListener listener = new RecordingListener();

    /** The hosts of {@link #connectFrom} with which TLS has begun, in that order. */
    final List<String> handshakes = new ArrayList<>();

    private final EmbeddedChannel thread = new EmbeddedChannel();
    private final InlineRuntime runtime = new InlineRuntime();
    private final Map<Hash, LedgerPeers> ledgers = new LinkedHashMap<>();
    private final Map<InetSocketAddress, DialTarget> dialled = new HashMap<>();
    private final RecentRejections rejections;
    private final PortContext parts;
    final IoThread io;
    private final LinkManager manager;
    private int lastPortKey = 100;

    FakePort() {
        this(TransportLimits.DEFAULT);
    }

    FakePort(TransportLimits limits) {
        thread.freezeTime();
        io = new IoThread(thread.eventLoop(), runtime);
        Map<PublicKey, PeerLink> links = new HashMap<>();
        KnownHosts hosts = new KnownHosts(() -> ledgers.values().stream().flatMap(LedgerPeers::knownHosts));
        Dialer dialer = new Dialer(
                io, runtime, TIMINGS, host -> new InetAddress[0], links, target -> dialled.put(target.address, target));
        rejections =
                new RecentRejections("played port", hosts, runtime::wallClockMillis, new LogScope(runtime::nanoTime));
        ChannelHandshake handshake = new ChannelHandshake(io, KEY, ledgers, rejections);
        KnownHosts members = new KnownHosts(() -> ledgers.values().stream().flatMap(LedgerPeers::memberHosts));
        parts = new PortContext(
                io, limits, TIMINGS, PortBudgets.of(limits), hosts, members, links.values(), dialer, handshake);
        manager = new LinkManager(parts, KEY, links, rejections);
    }

    static InetSocketAddress address(int port) {
        return AddressBook.address("127.0.0.1", port);
    }

    /** The rule of a closed ledger. */
    static Predicate<NodeId> only(int... keys) {
        Set<NodeId> nodes = IntStream.of(keys).mapToObj(number -> idOf(number)).collect(Collectors.toSet());
        return nodes::contains;
    }

    LedgerPeers open(int ledger, Predicate<NodeId> admission, InetSocketAddress... bootstrap) {
        return open(ledger, OWN, admission, bootstrap);
    }

    LedgerPeers open(int ledger, int nodeKey, Predicate<NodeId> admission, InetSocketAddress... bootstrap) {
        return open(new NetworkContext(item(ledger), 1, key(nodeKey), admission, runtime), bootstrap);
    }

    /** Opens a ledger that admits all nodes, and lists some as members. */
    LedgerPeers openHybrid(int ledger, Predicate<NodeId> member) {
        return open(new NetworkContext(item(ledger), 1, key(OWN), node -> true, node -> false, member, runtime));
    }

    /** Opens a ledger that admits all nodes, and cannot do without some. */
    LedgerPeers openWithValidators(int ledger, Predicate<NodeId> validator) {
        return open(new NetworkContext(item(ledger), 1, key(OWN), node -> true, validator, node -> true, runtime));
    }

    private LedgerPeers open(NetworkContext context, InetSocketAddress... bootstrap) {
        LedgerPeers peers = new LedgerPeers(
                parts, List.of(bootstrap), context, ledgers.isEmpty() ? listener : new RecordingListener());
        Hash tag = LinkProofs.tag(context.chainId(), KEY);
        ledgers.put(tag, peers);
        List.copyOf(parts.links()).forEach(link -> parts.handshake().onLedgerAdded(link, tag, peers));
        peers.maintain();
        return peers;
    }

    void close(LedgerPeers ledger) {
        ledgers.values().remove(ledger);
        ledger.close();
    }

    /** A direct link that a new port has dialled. */
    FakeLink accept() {
        return accept(newPortKey(), /* isDirect= */ true);
    }

    FakeLink accept(PublicKey from, boolean isDirect) {
        return new FakeLink(this, new PeerLink(manager, runtime::nanoTime, null), address(9), from, isDirect);
    }

    /** A direct link that a new port has dialled from a host. */
    FakeLink acceptFrom(String host) {
        PeerLink link = new PeerLink(manager, runtime::nanoTime, null);
        return new FakeLink(this, link, AddressBook.address(host, 9), newPortKey(), /* isDirect= */ true);
    }

    /** A TCP connection from a host, which has sent some bytes and whose TLS never ends. */
    PeerLink connectFrom(String host, int bytes) {
        PeerLink link = new PeerLink(manager, runtime::nanoTime, null);
        link.install(new EmbeddedChannel(), AddressBook.address(host, 9), () -> {
            handshakes.add(host);
            return new ChannelInboundHandlerAdapter();
        });
        manager.onUnused(link);
        if (link.received(bytes) > 0) {
            link.onFirstBytes();
        }
        return link;
    }

    /** Simulates a new port responding at an address that is being dialled. */
    FakeLink answer(InetSocketAddress address) {
        return answer(address, newPortKey(), /* isDirect= */ true);
    }

    FakeLink answer(InetSocketAddress address, PublicKey there, boolean isDirect) {
        return new FakeLink(this, linkTo(address), address, there, isDirect);
    }

    /** Simulates a port that already has a direct link responding at another address that is being dialled. */
    void answerAgain(InetSocketAddress address, PublicKey there) {
        PeerLink link = linkTo(address);
        link.install(new EmbeddedChannel(), address, ChannelInboundHandlerAdapter::new);
        link.secured(there);
        runTasks();
    }

    /** Lets the attempt at an address fail. */
    void refuse(InetSocketAddress address) {
        linkTo(address).unreachable(new IllegalStateException("refused"));
    }

    private PeerLink linkTo(InetSocketAddress address) {
        DialTarget target = Objects.requireNonNull(dialled.remove(address), "the address is not being dialled");
        return new PeerLink(manager, runtime::nanoTime, target);
    }

    /** The addresses with a connection attempt in progress. */
    List<InetSocketAddress> dialling() {
        return new ArrayList<>(dialled.keySet());
    }

    /** Makes the parallel executor throw an error instead of accepting its next task. */
    void failNextParallelTask() {
        runtime.failsNextTask = true;
    }

    PublicKey newPortKey() {
        return key(++lastPortKey).publicKey();
    }

    /** Those that belong to no ledger. */
    List<ConnectionRejection> rejections() {
        return rejections.list();
    }

    /** How many signatures have been checked beside the I/O thread. */
    int checks() {
        return runtime.parallelTasks;
    }

    void runTasks() {
        thread.runPendingTasks();
    }

    void advance(Duration time) {
        for (long left = time.toNanos(); left > 0; left -= STEP.toNanos()) {
            runtime.nanos += STEP.toNanos();
            thread.advanceTimeBy(STEP.toNanos(), TimeUnit.NANOSECONDS);
            thread.runScheduledPendingTasks();
            runTasks();
        }
    }

    /** Runs each task immediately. */
    private static final class InlineRuntime implements NodeRuntime {
        private final Random random = new Random(1);
        long nanos;
        int parallelTasks;
        boolean failsNextTask;

        @Override
        public long wallClockMillis() {
            return TimeUnit.NANOSECONDS.toMillis(nanos);
        }

        @Override
        public long nanoTime() {
            return nanos;
        }

        @Override
        public RandomGenerator random() {
            return random;
        }

        @Override
        public Executor serial(String name) {
            return Runnable::run;
        }

        @Override
        public Executor callbacks(String name) {
            return Runnable::run;
        }

        @Override
        public Executor parallel() {
            return task -> {
                if (failsNextTask) {
                    failsNextTask = false;
                    throw new OutOfMemoryError("simulated");
                }
                parallelTasks++;
                task.run();
            };
        }

        @Override
        public int parallelism() {
            return 1;
        }

        @Override
        public Scheduled schedule(Duration delay, Runnable task) {
            throw new UnsupportedOperationException("a port has its timers on the I/O thread");
        }

        @Override
        public void close() {}
    }
}
