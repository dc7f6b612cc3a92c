package org.tallystick.acceptance;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.awaitility.Awaitility;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.ballot.Registrar;
import org.tallystick.ballot.RelayVoter;
import org.tallystick.ballot.contract.Poll;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.HeadOf;
import org.tallystick.ballot.contract.PollRecords.Option;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.Propose;
import org.tallystick.ballot.contract.PollRecords.QuestionTerms;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.ballot.contract.TrusteeRecords.Consent;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.Call;
import org.tallystick.contract.Query;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.examples.municipality.demo.SharedClock;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.node.Setting;
import org.tallystick.node.cluster.ChildJvm;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.proof.LightClient;

/**
 * Four organisations, each with a node, a trustee and a relay, and one clock. Trustees and relays count from 1. The last node has a
 * process of its own, which logs all that Tallystick can log.
 */
final class AttackedCluster implements AutoCloseable {
    static final int SIZE = 4;
    static final int THRESHOLD = 3;
    static final int MIN_TURNOUT = 2;

    /** The attacker's requests come from here, and those of honest voters from 127.0.0.1. */
    static final String OTHER_ADDRESS = "127.0.0.77";

    private static final Pattern VERDICT = Pattern.compile("\"(?:reason|outcome)\"\\s*:\\s*\"(\\w+)\"");

    final LocalCluster nodes;
    final SharedClock clock;
    final Path log;

    /** An account without any role, which sends straight to the ledger. */
    final AccountClient attacker;

    private final List<URI> gateways = new ArrayList<>();
    private final ChildJvm lastNode;

    /** A poll with the codes of its voters. */
    record CodedPoll(String id, List<String> codes) {}

    AttackedCluster(Path directory) throws IOException {
        nodes = LocalCluster.in(directory)
                .contract(new Poll())
                .setting(Setting.KEEPER, "false") // the test sends the due calls
                .create();
        try {
            clock = new SharedClock(directory);
            log = directory.resolve("last-node.log");
            IntStream.range(0, SIZE)
                    .forEach(index -> gateways.add(URI.create("http://127.0.0.1:" + nodes.reservePort())));
            lastNode = nodes.spawn(SIZE - 1, commandFor(directory));
            for (int index = 0; index < SIZE - 1; index++) {
                start(index);
            }
            nodes.awaitRunning(0, 1, 2);
            attacker = ledger().account(nodes.accountKey("attacker"));
            nodes.decide(new AccessContract.GrantToGuest(
                    new AccessContract.Holder(Poll.ORGANISER, GovernanceContract.ACCOUNT, nodes.name(0)),
                    AccessContract.Terms.UNLIMITED));
        } catch (IOException | RuntimeException e) {
            nodes.close();
            throw e;
        }
    }

    private ChildJvm.Command commandFor(Path directory) {
        return ChildJvm.command(AttackedNode.class)
                .jvmOptions("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Djava.io.tmpdir=" + directory)
                .jvmOptions("-Dslf4j.provider=org.slf4j.simple.SimpleServiceProvider")
                .jvmOptions("-Dorg.slf4j.simpleLogger.log.org.tallystick=trace")
                .arguments(gateways.get(SIZE - 1).getPort())
                .errorsTo(log)
                .exitsOnEndOfInput();
    }

    private void start(int index) {
        int port = gateways.get(index).getPort();
        nodes.start(index, builder -> AttackedNode.equip(builder, nodes, index, clock, port));
    }

    Ledger ledger() {
        return nodes.node(0);
    }

    <R> R query(Query<R> query) {
        return ledger().query(query).join();
    }

    /** Sends a call of the attacker; throws if it reverts. */
    <R> R send(Call<R> call) {
        return attacker.callForOutcome(call).join().resultOrThrow();
    }

    Head head(CodedPoll poll) {
        return query(new HeadOf(poll.id())).orElseThrow();
    }

    /** Proposes two questions: yes, no or blank; and one or two of three. */
    void propose(Registrar list, Duration open) {
        List<QuestionTerms> questions = List.of(
                new QuestionTerms("A bridge?", 1, 1, true, Optional.empty()),
                new QuestionTerms("Which colours?", 1, 2, false, Optional.empty()));
        List<Option> options = IntStream.range(0, 5)
                .mapToObj(option -> new Option(option < 2 ? 0 : 1, "Option " + option, Amount.ZERO))
                .toList();
        List<String> trustees = IntStream.range(0, SIZE).mapToObj(nodes::name).toList();
        Instant opens = clock.instant().minusSeconds(60);
        nodes.decide(new Propose(new Terms(
                list.poll(),
                nodes.name(0),
                "The bridge",
                "",
                questions,
                options,
                opens,
                opens.plus(open),
                MIN_TURNOUT,
                trustees,
                THRESHOLD,
                list.list())));
    }

    /** Creates a poll and starts its key ceremony. The first organisation nominates the given account, the others their services. */
    CodedPoll startCeremony(int voters, Duration open, AccountId firstTrustee) {
        CodedPoll poll = new CodedPoll(Registrar.newPollId(), Registrar.newCodes(voters));
        Registrar registrar = Registrar.of(poll.id(), poll.codes());
        propose(registrar, open);
        registrar.calls().forEach(this::send);
        IntStream.range(0, SIZE)
                .mapToObj(index -> {
                    AccountId service =
                            index == 0 ? firstTrustee : governor(index).id();
                    return governor(index)
                            .callForOutcome(new Consent(poll.id(), head(poll).terms(), nodes.name(index), service));
                })
                .toList()
                .forEach(consent -> consent.join().resultOrThrow());
        return poll;
    }

    /** A poll that four honest trustees have opened. */
    CodedPoll open(int voters, Duration open) {
        CodedPoll poll = startCeremony(voters, open, governor(0).id());
        await(poll, Phase.OPEN);
        return poll;
    }

    private AccountClient governor(int index) {
        return ledger().account(nodes.governorKey(index));
    }

    /** Moves the clock past the end of the poll's present phase, and waits for another. */
    Head passDeadline(CodedPoll poll, Phase next) {
        catchUp();
        clock.advance(
                Duration.between(clock.instant(), head(poll).deadline().at()).plusSeconds(1));
        return await(poll, next);
    }

    /** Returns when all nodes show a phase. */
    Head await(CodedPoll poll, Phase phase) {
        await("the phase " + phase, () -> head(poll).phase() == phase);
        catchUp();
        return head(poll);
    }

    static void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .atMost(Duration.ofMinutes(2))
                .until(condition);
    }

    /** Returns when every node has all blocks that one of them has now. */
    void catchUp() {
        long highest = heights().max().orElseThrow();
        await("block " + highest, () -> heights().allMatch(height -> height >= highest));
    }

    private LongStream heights() {
        try {
            return LongStream.concat(
                    nodes.nodes().stream().mapToLong(node -> node.head().height()),
                    LongStream.of(Long.parseLong(lastNode.ask("height"))));
        } catch (IOException e) {
            throw new AssertionError(lastNode.lastError(), e);
        }
    }

    /** The calls in all blocks of a node, also those that have reverted. */
    static List<Bytes> callsIn(Ledger node) {
        return LongStream.rangeClosed(
                        Math.max(1, node.chain().firstRetained()), node.head().height())
                .mapToObj(height -> node.chain().block(height).join().orElseThrow())
                .flatMap(block -> block.block().transactions().stream())
                .map(transaction -> transaction.body().call())
                .toList();
    }

    Path seed(CodedPoll poll, int trustee) {
        return AttackedNode.seedsOf(nodes, trustee - 1).resolve(poll.id() + ".seed");
    }

    /** An honest voter, who tries the last relay first. */
    RelayVoter voter() {
        List<URI> lastFirst = IntStream.range(0, SIZE)
                .mapToObj(place -> gateways.get(SIZE - 1 - place))
                .toList();
        return new RelayVoter(lastFirst, LightClient.of(nodes.genesis(), new BftEngine()::finalityVerifier));
    }

    /** Posts a ballot from {@link #OTHER_ADDRESS}. Returns the relay's verdict, or the entire response if it has none. */
    String post(int relay, String poll, Bytes ballot) throws IOException {
        int port = gateways.get(relay - 1).getPort();
        InetAddress from = InetAddress.getByName(OTHER_ADDRESS);
        try (Socket socket = new Socket(InetAddress.getByName("127.0.0.1"), port, from, 0)) {
            String request = "POST /relay/polls/" + poll + "/ballots HTTP/1.1\r\nhost: 127.0.0.1:" + port
                    + "\r\nconnection: close\r\ncontent-type: application/octet-stream\r\ncontent-length: "
                    + ballot.size() + "\r\n\r\n" + new String(ballot.toArray(), ISO_8859_1);
            socket.setSoTimeout(120_000);
            socket.getOutputStream().write(request.getBytes(ISO_8859_1));
            String response = new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
            Matcher verdict = VERDICT.matcher(response);
            return verdict.find() ? verdict.group(1) : response;
        }
    }

    /** The record, as the last relay serves it. */
    byte[] export(CodedPoll poll) throws IOException {
        URI address = gateways.get(SIZE - 1).resolve("/relay/polls/" + poll.id() + "/record.bel");
        try (InputStream record = address.toURL().openStream()) {
            return record.readAllBytes();
        }
    }

    @Override
    public void close() {
        nodes.close();
    }
}
