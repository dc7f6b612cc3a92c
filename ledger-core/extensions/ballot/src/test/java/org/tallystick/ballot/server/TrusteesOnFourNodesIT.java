package org.tallystick.ballot.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.AccountClient;
import org.tallystick.ballot.Registrar;
import org.tallystick.ballot.Trustee;
import org.tallystick.ballot.contract.Poll;
import org.tallystick.ballot.contract.PollRecords.Cast;
import org.tallystick.ballot.contract.PollRecords.ElectionOf;
import org.tallystick.ballot.contract.PollRecords.FixedElection;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.HeadOf;
import org.tallystick.ballot.contract.PollRecords.Option;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.Propose;
import org.tallystick.ballot.contract.PollRecords.QuestionTerms;
import org.tallystick.ballot.contract.PollRecords.Result;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.ballot.contract.TrusteeRecords.Consent;
import org.tallystick.ballot.contract.TrusteeRecords.MessagesOf;
import org.tallystick.ballot.contract.TrusteeRecords.Step;
import org.tallystick.ballot.contract.internal.Election;
import org.tallystick.ballot.internal.record.BallotEncryptor;
import org.tallystick.contract.Query;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Amount;
import org.tallystick.node.Setting;
import org.tallystick.node.cluster.LocalCluster;

/** Four nodes with sockets and disks, each with its trustee. */
@Timeout(400)
class TrusteesOnFourNodesIT {
    private static final Duration VOTING = Duration.ofHours(2);

    private final String poll = Registrar.newPollId();
    private final List<String> codes = Registrar.newCodes(3);
    private volatile Duration ahead = Duration.ZERO;
    private LocalCluster cluster;

    @TempDir
    private Path directory;

    @Test
    void oneRestartsDuringTheCeremonyAndMissesTheVoteWhileAnotherLosesItsSeed() throws Exception {
        try (LocalCluster created = LocalCluster.in(directory)
                .validators(4)
                .contract(new Poll())
                .setting(Setting.KEEPER, "false") // the test sends the due calls
                .create()) {
            cluster = created;
            IntStream.range(0, 4).forEach(this::start);
            cluster.awaitRunning(0, 1, 2, 3);
            Terms terms = proposeAndConsent();
            until(() -> Files.exists(seeds(3).resolve(poll + ".seed")));
            cluster.stop(3);
            start(3);
            until(() -> head().phase() == Phase.OPEN);

            cluster.stop(3);
            Files.delete(seeds(0).resolve(poll + ".seed"));
            vote(terms);
            ahead = VOTING;
            until(() -> query(new MessagesOf(poll, 1, Step.DECRYPTION)).size() == 2);
            assertThat(head().phase()).isEqualTo(Phase.CLOSED);

            start(3);
            until(() -> head().phase() == Phase.COUNTED);
            Result result = head().result().orElseThrow();
            assertThat(result.trustees()).containsExactly(2, 3, 4);
            assertThat(result.questions().get(0).votes()).containsExactly(2, 1);
            until(() ->
                    IntStream.range(0, 4).allMatch(node -> seeds(node).toFile().list().length == 0));
        }
    }

    private void start(int node) {
        InstantSource time = () -> Instant.now().plus(ahead);
        Clock clock = time.withZone(ZoneOffset.UTC);
        Trustee trustee =
                new Trustee(ledger -> ledger.account(cluster.governorKey(node)), seeds(node), Duration.ofMillis(100));
        cluster.start(node, builder -> builder.clock(clock).service(trustee));
    }

    private Path seeds(int node) {
        return directory.resolve("seeds-" + node);
    }

    private Terms proposeAndConsent() throws InterruptedException {
        Registrar list = Registrar.of(poll, codes);
        Instant opens = Instant.ofEpochSecond(cluster.node(0).now().getEpochSecond() - 60);
        Terms terms = new Terms(
                poll,
                "town",
                "Bridge",
                "",
                List.of(new QuestionTerms("A bridge?", 1, 1, false, Optional.empty())),
                List.of(new Option(0, "Yes", Amount.ZERO), new Option(0, "No", Amount.ZERO)),
                opens,
                opens.plus(VOTING),
                3,
                IntStream.range(0, 4).mapToObj(cluster::name).toList(),
                3,
                list.list());
        AccessContract.Holder governors = new AccessContract.Holder(Poll.ORGANISER, GovernanceContract.ACCOUNT, "town");
        cluster.decide(new AccessContract.GrantToGuest(governors, AccessContract.Terms.UNLIMITED), new Propose(terms));
        cluster.awaitSameHead(0, 1, 2, 3);
        list.upload(cluster.node(0), governor(0));
        for (int node = 0; node < 4; node++) {
            AccountClient governor = governor(node);
            governor.callForOutcome(new Consent(poll, head().terms(), cluster.name(node), governor.id()))
                    .join()
                    .resultOrThrow();
        }
        return terms;
    }

    private void vote(Terms terms) {
        FixedElection fixed = query(new ElectionOf(poll)).orElseThrow();
        BallotEncryptor maker = new BallotEncryptor(
                new Election(poll, Sha256.hash(fixed.json()), fixed.key(), terms.protocolQuestions()));
        AccountClient relay = cluster.node(0).account(cluster.accountKey("relay"));
        IntStream.range(0, codes.size())
                .mapToObj(voter -> relay.callForOutcome(
                        new Cast(poll, maker.createBallot(codes.get(voter), List.of(List.of(voter % 2))))))
                .toList()
                .forEach(cast -> cast.join().resultOrThrow());
    }

    private AccountClient governor(int node) {
        return cluster.node(node).account(cluster.governorKey(node));
    }

    private Head head() {
        return query(new HeadOf(poll)).orElseThrow();
    }

    private <R> R query(Query<R> query) {
        return cluster.node(0).query(query).join();
    }

    private static void until(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(20))
                .atMost(Duration.ofMinutes(3))
                .until(condition);
    }
}
