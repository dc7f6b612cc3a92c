package org.tallystick.benchmarks.soak.hostile;

import static org.tallystick.benchmarks.soak.hostile.Participant.accountOf;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.tallystick.api.Ledger;
import org.tallystick.api.SubmitResult;
import org.tallystick.contract.Call;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.Release;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.SignedTransaction;
import org.tallystick.projection.Grants;

/**
 * All attacks at once. Each has a fixed rate and waits for no answer, so no defence can slow it down, and it takes little of the
 * processors that the nodes run on.
 */
final class Attacks implements AutoCloseable {
    /** The urgent callers have this address too. */
    static final String SHARED_ADDRESS = "127.66.0.1";

    private static final String SUBMIT = "POST /v1/transactions";
    private static final String ENDLESS = "POST /v1/contracts/grants/queries/Endless";
    private static final String STREAM = "GET /v1/streams/events?from=1";
    private static final long MAX_WRITE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    final Crew crew = new Crew();
    final List<Attack> all = new ArrayList<>();

    private final Consortium consortium;
    private final double strength;
    private final Participant hostile;
    private final URI gateway;
    private final List<String> statements;

    /** @param made how often it was carried out */
    record Attack(String name, double perSecond, AtomicLong made) {}

    private interface Step {
        void take(long number) throws IOException, InterruptedException;
    }

    /** @param strength multiplies the rate of each attack */
    Attacks(Consortium consortium, double strength) {
        this.strength = strength;
        this.consortium = consortium;
        this.hostile = consortium.hostile;
        this.gateway = consortium.gateway(consortium.victim);
        this.statements = hostile.staff().stream()
                .map(key -> consortium.signIn(consortium.victim, accountOf(key), key))
                .toList();
    }

    void start() {
        startWithoutKeys();
        startForgeries();
        startAsMemberAtTheGateway();
        startAsMemberAtItsOwnNode();
    }

    private void startWithoutKeys() {
        String post = request(SUBMIT, "", "x".repeat(280_000));
        String unfinished = post.substring(0, post.length() - 80_000);
        overHttp("unfinished POSTs", 20, 300, Attacks::botnet, number -> unfinished);
        String pipelined = request("HEAD /v1/streams/blocks", "", "") + request("GET /health/live", "", "");
        overHttp("HEAD of a stream, a second request, close", 20, 2, Attacks::shared, number -> pipelined);
        overHttp("idle connections", 100, 1_200, Attacks::botnet, number -> "");
        overHttp("half a head", 20, 200, Attacks::shared, number -> "GET /v1/status HTTP/1.1\r\nHo");
        overHttp("unread streams", 10, 500, Attacks::botnet, number -> request(STREAM, "", ""));
        overHttp("unread files", 10, 200, Attacks::shared, number -> request("GET /tallystick.js", "", ""));
        overHttp("endless queries", 10, 20, Attacks::botnet, number -> request(ENDLESS, "", "{}"));
        String nested = request(SUBMIT, "", "[".repeat(100_000));
        overHttp("nested JSON", 5, 10, Attacks::shared, number -> nested);
        overHttp(
                "POSTs behind a gap, no sign-in",
                20,
                20,
                Attacks::shared,
                number -> submit("", behindGap(number, 300)));
    }

    private void startForgeries() {
        AccountId governor = accountOf(consortium.victim.governor());
        overHttp(
                "statements in a governor's name, forged X-Forwarded-For",
                20,
                40,
                Attacks::shared,
                number -> request(
                        "GET /v1/status",
                        "X-Forwarded-For: " + botnet(number) + "\r\n"
                                + consortium.signIn(consortium.victim, governor, hostile.staff(number)),
                        ""));
        AccountId stopper = accountOf(consortium.victim.stopper());
        overHttp(
                "stops in an honest stopper's name",
                20,
                40,
                Attacks::shared,
                number -> submit(
                        "", consortium.sign(stopper, hostile.staff(number), lane(number), 0, stop(consortium.victim))));
    }

    private void startAsMemberAtTheGateway() {
        overHttp(
                "member: POSTs behind a gap, then hanging up",
                60,
                400,
                Attacks::botnet,
                number -> submit(signedIn(number), behindGap(number, 600)));
        overHttp("member: unread streams", 10, 500, Attacks::botnet, number -> request(STREAM, signedIn(number), ""));
        overHttp(
                "member: endless queries", 10, 20, Attacks::botnet, number -> request(ENDLESS, signedIn(number), "{}"));
        overHttp(
                "member: unread lists of transactions",
                5,
                200,
                Attacks::botnet,
                number -> request("GET /v1/transactions?limit=100", signedIn(number), ""));
        String asGovernor = consortium.signIn(consortium.victim, accountOf(hostile.governor()), hostile.governor());
        String post = request(SUBMIT, asGovernor, "x".repeat(280_000));
        String unfinished = post.substring(0, post.length() - 80_000);
        overHttp("governor: unfinished POSTs", 10, 200, Attacks::botnet, number -> unfinished);
        overHttp("governor: unread streams", 5, 200, Attacks::botnet, number -> request(STREAM, asGovernor, ""));
    }

    /** Its own node is bound by no gateway, and passes all that it accepts on to the others. */
    private void startAsMemberAtItsOwnNode() {
        Ledger node = consortium.node(hostile);
        Release release = new Release("grants", 2, Hash.ZERO, Hash.ZERO, 1_000_000);
        floodFromStaff(
                "member: failing Announce of 65,000 bytes",
                20,
                1,
                number -> new RegistryContract.Announce(release, true, Bytes.wrap(random(65_000))));
        floodFromStaff("member: calls that fill blocks and state", 100, 2, this::bulky);
        repeat("member: gossip behind a gap", 60, number -> node.submit(behindGap(number, 900)));
        repeat("governor: bulky proposals", 5, number -> {
            Call<?>[] calls = {bulky(number), bulky(number), bulky(number), bulky(number)};
            node.account(hostile.governor())
                    .call(new GovernanceContract.Propose(node.governance().proposal(calls)));
        });
        repeat("stopper: stops", 10, number -> node.account(hostile.stopper()).call(stop(hostile)));
    }

    /** What has not become final is sent again, since signing another would only cost the attacker's own processor time. */
    private void floodFromStaff(String name, int perSecond, int lane, LongFunction<Call<?>> calls) {
        Ledger node = consortium.node(hostile);
        Queue<SignedTransaction> notFinal = new ConcurrentLinkedQueue<>();
        AtomicLong signed = new AtomicLong();
        Supplier<SignedTransaction> signNext = () -> {
            long number = signed.getAndIncrement();
            Signer key = hostile.staff(number);
            return consortium.sign(
                    accountOf(key), key, lane, number / hostile.staff().size(), calls.apply(number));
        };
        repeat(name, perSecond, unused -> {
            SignedTransaction transaction = Optional.ofNullable(notFinal.poll()).orElseGet(signNext);
            node.submit(transaction).thenAccept(result -> {
                if (!(result instanceof SubmitResult.Final)) {
                    notFinal.add(transaction);
                }
            });
        });
    }

    /** Up to 2,000 addresses in 40 networks. */
    private static String botnet(long number) {
        return "127." + (100 + number % 40) + "." + number / 40 % 5 + "." + (1 + number / 200 % 10);
    }

    private static String shared(long unused) {
        return SHARED_ADDRESS;
    }

    private String signedIn(long number) {
        return statements.get((int) (number % statements.size()));
    }

    private String request(String target, String headers, String json) {
        return HttpLink.request(gateway, target, headers, json);
    }

    private String submit(String headers, SignedTransaction signed) {
        return request(SUBMIT, headers, Consortium.json(signed));
    }

    private static int lane(long number) {
        return (int) (number % 100);
    }

    /** A valid transaction that waits for a predecessor which never comes. */
    private SignedTransaction behindGap(long number, int firstLane) {
        Signer key = hostile.staff(number);
        long turn = number / hostile.staff().size();
        return consortium.sign(accountOf(key), key, firstLane + lane(turn), 500 + turn / 100, new Grants.Withdraw(0));
    }

    private static Call<?> stop(Participant inNameOf) {
        Instant end = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(3_600);
        return new AccessContract.Stop(
                new AccessContract.Veto("grants", inNameOf.name()), new AccessContract.Halt("", "spite", end));
    }

    private Call<?> bulky(long number) {
        String note = Base64.getEncoder().encodeToString(random(2_250));
        AccountId to = accountOf(hostile.governor());
        return new Grants.Give(-1 - number, to, Amount.of(1), Grants.Purpose.SPORT, note, Optional.empty(), List.of());
    }

    private static byte[] random(int size) {
        byte[] bytes = new byte[size];
        ThreadLocalRandom.current().nextBytes(bytes);
        return bytes;
    }

    private void repeat(String name, int perSecond, Step step) {
        Attack attack = new Attack(name, strength * perSecond, new AtomicLong());
        all.add(attack);
        crew.start(name, () -> pace(attack, step));
    }

    /** An attack that has fallen behind catches up. */
    private void pace(Attack attack, Step step) throws IOException, InterruptedException {
        long began = System.nanoTime();
        while (crew.isOn()) {
            step.take(attack.made().get());
            crew.pauseUntil(began + (long) (attack.made().incrementAndGet() * 1e9 / attack.perSecond()));
        }
    }

    /** Sends each text on a new connection, reads nothing, and hangs up once it has opened {@code held} newer ones. */
    private void overHttp(String name, int perSecond, int held, LongFunction<String> from, LongFunction<String> text) {
        Attack attack = new Attack(name, strength * perSecond, new AtomicLong());
        all.add(attack);
        Deque<SocketChannel> open = new ArrayDeque<>();
        crew.start(name, () -> {
            try {
                pace(attack, number -> {
                    open.add(SocketChannel.open());
                    send(open.getLast(), from.apply(number), text.apply(number));
                    if (open.size() > held) {
                        open.remove().close();
                    }
                });
            } finally {
                for (SocketChannel socket : open) {
                    socket.close();
                }
            }
        });
    }

    private void send(SocketChannel socket, String from, String text) throws IOException, InterruptedException {
        socket.setOption(StandardSocketOptions.SO_RCVBUF, 4_096);
        socket.setOption(StandardSocketOptions.SO_SNDBUF, 256 << 10);
        socket.bind(new InetSocketAddress(InetAddress.getByName(from), 0));
        socket.connect(HttpLink.addressOf(gateway));
        socket.configureBlocking(false);
        ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.ISO_8859_1));
        long deadline = System.nanoTime() + MAX_WRITE_NANOS;
        try {
            socket.write(bytes);
            while (bytes.hasRemaining() && System.nanoTime() - deadline < 0) {
                TimeUnit.MILLISECONDS.sleep(2);
                socket.write(bytes);
            }
        } catch (IOException cutOff) {
            socket.close();
        }
    }

    @Override
    public void close() {
        crew.close();
    }
}
