package org.tallystick;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.tallystick.CounterBuilds.activeVersion;
import static org.tallystick.CounterBuilds.count;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.AccountClient;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.Health;
import org.tallystick.contract.Contract;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** A ledger that began with one statement gains validators and governors, on real sockets and disks. */
@Timeout(300)
class GrowthIT {
    private static final String ANY_PORT = "127.0.0.1:0";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir
    private Path temporary;

    private final List<Tallystick> nodes = new ArrayList<>();
    private CounterBuilds builds;

    @BeforeEach
    void createBuilds() {
        builds = new CounterBuilds(temporary);
    }

    @AfterEach
    void close() throws IOException {
        nodes.forEach(Tallystick::close);
        builds.close();
    }

    private TallystickBuilder node(String name, Contract<?> contract) {
        return Tallystick.builder(temporary.resolve(name)).contracts(contract);
    }

    private Tallystick track(Tallystick node) {
        nodes.add(node);
        return node;
    }

    private Tallystick join(TallystickBuilder builder, Tallystick peer) {
        return track(builder.peers(peer.operations().listenAddress()).join(peer.genesisFile()));
    }

    @Test
    void aJoiningNodeHasTheEarlierWritesOnceItIsReady() throws Exception {
        Contract<?> counter = builds.counter(1, 1);
        Tallystick first = track(node("first", counter).listen(ANY_PORT).open());
        first.log("orders").append("before the join").join();
        Tallystick second = join(node("second", counter).acceptDecidedCode(), first);
        var read = second.ready().thenCompose(ready -> second.log("orders").get(0));

        first.addValidators(second.card()).join();

        assertThat(read.join()).map(entry -> entry.text()).contains("before the join");
    }

    @Test
    void aLedgerGrowsToFourValidatorsReleasesAVersionAndSurvivesAFailure() throws Exception {
        Contract<?> counter = builds.counter(1, 1);
        Hash chainId;
        try (Tallystick alone = node("first", counter).open()) {
            chainId = alone.chainId();
            count(alone, counter);
            alone.log("orders").append("before the growth").join();
        }
        Tallystick first = track(node("first", counter).listen(ANY_PORT).open());
        Tallystick second = join(node("second", counter).acceptDecidedCode(), first);
        Tallystick third = join(node("third", counter).acceptDecidedCode(), first);
        Tallystick fourth = join(node("fourth", counter).acceptDecidedCode(), first);

        first.addValidators(second.card(), third.card(), fourth.card()).join();
        first.addValidators(second.card()).join();
        assertThat(first.config().validators().validators()).hasSize(4);
        assertThat(count(fourth, counter)).isEqualTo(2);
        assertThat(fourth.chainId()).isEqualTo(chainId);
        assertThat(fourth.log("orders")
                        .prove(0)
                        .join()
                        .verify(first.lightClient())
                        .text())
                .isEqualTo("before the growth");

        Contract<?> next = builds.counter(2, 10);
        assertThatThrownBy(second.release(next)::join).hasMessageContaining("is not a governor");
        first.release(next).join();
        assertThat(count(third, counter)).isEqualTo(12);

        fourth.close();
        Tallystick reopened = track(node("fourth", next).acceptDecidedCode().open());
        await().atMost(TIMEOUT).until(() -> reopened.operations().peers().size() == 3);
        first.close();
        reopened.ready().join();
        assertThat(count(reopened, next)).isEqualTo(22);
    }

    @Test
    void aLedgerWhoseTimeIsAMonthAheadGrowsWithCorrectClocks() {
        Clock wrong = Clock.offset(Clock.systemUTC(), Duration.ofDays(30));
        Path home = temporary.resolve("assen");
        Tallystick.builder(home).name("assen").open().close();
        try (Tallystick ahead = Tallystick.builder(home)
                .customize(builder -> builder.clock(wrong))
                .open()) {
            ahead.log("orders").append("a month ahead").join();
        }
        Tallystick founder = track(Tallystick.builder(home).listen(ANY_PORT).open());
        List<Tallystick> others = Stream.of("breda", "cuijk", "delft")
                .map(name -> join(Tallystick.builder(temporary.resolve(name)).name(name), founder))
                .toList();

        founder.addValidators(others.stream().map(Tallystick::card).toArray(Path[]::new))
                .join();

        await().atMost(TIMEOUT)
                .until(() -> nodes.stream().allMatch(node -> node.config().equals(founder.config())));
        founder.close();
        for (Tallystick node : others) {
            issue(node.account(PrivateKey.generate(new SecureRandom()))).join();
            assertThat(node.now()).isAfter(node.hostTime().plus(Duration.ofDays(29)));
        }
    }

    @Test
    void eachNewMemberAdmitsItsOwnKeysAndTheFounderCanBeRemoved() {
        Tallystick founder = track(Tallystick.builder(temporary.resolve("assen"))
                .name("assen")
                .listen(ANY_PORT)
                .open());
        List<Tallystick> others = Stream.of("breda", "cuijk", "delft")
                .map(name -> join(Tallystick.builder(temporary.resolve(name)).name(name), founder))
                .toList();
        Path[] cards = others.stream().map(Tallystick::card).toArray(Path[]::new);
        founder.addValidators(cards).join();
        founder.addGovernors(cards).join();
        Tallystick breda = others.get(0);
        await().atMost(TIMEOUT)
                .until(() -> nodes.stream().allMatch(node -> node.config().equals(founder.config())));

        PrivateKey everywhere = PrivateKey.generate(new SecureRandom());
        nodes.stream().map(node -> issue(node.account(everywhere))).toList().forEach(CompletableFuture::join);
        AccountClient clerk = breda.account(PrivateKey.generate(new SecureRandom()));
        issue(clerk).join();
        assertThat(breda.query(new MembersContract.OrganisationOf(clerk.id())).join())
                .contains("breda");

        Proposal removal = breda.governance()
                .proposal(
                        new Change.RemoveValidator(founder.config().validators().validators().stream()
                                .filter(validator -> validator.name().equals("assen"))
                                .findFirst()
                                .orElseThrow()
                                .key()),
                        new Change.RemoveGovernor(founder.account().id()),
                        new MembersContract.RemoveOrganisation("assen"));
        Hash id = breda.account()
                .call(new GovernanceContract.Propose(removal))
                .join()
                .value();
        for (Tallystick voter : others.subList(1, 3)) {
            voter.account()
                    .call(new GovernanceContract.Approve(breda.account().id(), id))
                    .join();
        }
        await().atMost(TIMEOUT).until(() -> breda.config().validators().size() == 3);
        assertThatThrownBy(issue(breda.account(founder.accountKey()))::join).hasMessageContaining("have removed it");
        issue(clerk).join();
    }

    @Test
    void aGovernorThatIsNoValidatorIsAdmittedToo() {
        Tallystick first = track(
                Tallystick.builder(temporary.resolve("assen")).listen(ANY_PORT).open());
        Tallystick observer =
                join(Tallystick.builder(temporary.resolve("breda")).name("breda"), first);

        first.addGovernors(observer.card()).join();

        await().atMost(TIMEOUT).until(() -> observer.config().equals(first.config()));
        issue(observer.account(PrivateKey.generate(new SecureRandom()))).join();
    }

    private static CompletableFuture<?> issue(AccountClient account) {
        return account.call(new TokenContract.Issue("EUR", account.id(), Amount.of(1)));
    }

    @Test
    void aClosedNetworkAdmitsANewValidatorButNoneThatClaimsAMembersName() throws Exception {
        Contract<?> counter = builds.counter(1, 1);
        Tallystick first =
                track(node("first", counter).name("assen").listen(ANY_PORT).open());
        Tallystick impostor = join(node("impostor", counter).name("assen"), first);
        assertThatThrownBy(first.addValidators(impostor.card())::join).hasMessageContaining("admit it first");

        Path withPeers = temporary.resolve("genesis.json");
        GenesisFile.save(
                withPeers,
                new GenesisFile.Content(
                        first.genesis(), List.of(first.operations().listenAddress())));
        Tallystick second = track(node("second", counter).name("breda").join(withPeers));
        first.addValidators(second.card()).join();
        await().atMost(TIMEOUT).until(() -> second.config().epoch() == 1); // it may be a block behind its admission

        assertThat(count(second, counter)).isEqualTo(1);
        assertThat(impostor.head().height()).isZero();
    }

    @Test
    void aPartnerJoinsADevelopedLedgerAndThenMustApproveEachRelease() throws Exception {
        node("first", builds.counter(1, 1)).open().close();
        node("first", builds.counter(1, 2)).development(true).open().close();
        Contract<?> edited = builds.counter(1, 3);
        Tallystick first =
                track(node("first", edited).development(true).listen(ANY_PORT).open());
        assertThat(activeVersion(first)).isEqualTo(3);

        Tallystick partner = join(node("partner", edited).name("breda"), first);
        first.addValidators(partner.card()).join();
        first.addGovernors(partner.card()).join();
        assertThat(count(partner, edited)).isEqualTo(3);
        assertThat(first.config().governance().orElseThrow().threshold()).isEqualTo(2);

        Contract<?> next = builds.counter(4, 10);
        CompletableFuture<Void> proposed = first.release(next);
        await().atMost(TIMEOUT)
                .until(() -> !partner.governance()
                        .status()
                        .join()
                        .orElseThrow()
                        .open()
                        .isEmpty());
        assertThat(activeVersion(first)).isEqualTo(3);
        partner.release(next).join();
        proposed.join();
        assertThat(count(first, edited)).isEqualTo(13);
        assertThat(partner.health().findings(Health.Cause.AWAITING_CONSENT)).isEmpty();

        assertThatThrownBy(() -> node("partner", edited).peers("127.0.0.1:1").join(otherGenesis()))
                .hasMessageContaining("another process");
        partner.close();
        assertThatThrownBy(() -> node("partner", edited).join(otherGenesis())).hasMessageContaining("another ledger");
    }

    @Test
    void theCliGrowsAnEmbeddedLedgerAndReleasesAVersion() throws Exception {
        Contract<?> counter = builds.counter(1, 1);
        Tallystick first = track(node("first", counter).listen(ANY_PORT).open());
        String address = first.operations().listenAddress();
        cli("second", "init", "second", "--listen", ANY_PORT);
        cli("second", "join", first.genesisFile(), first.chainId().toHex(), "--peers", address);
        Tallystick second = track(node("second", counter).acceptDecidedCode().open());

        cli("first", "propose", "add", second.card());
        await().atMost(TIMEOUT).until(() -> first.config().epoch() == 1);
        cli("first", "status", "--wait");
        cli("first", "propose", "release", builds.jarOf(builds.counter(2, 10)));
        await().atMost(TIMEOUT).until(() -> activeVersion(second) == 2);

        assertThat(count(second, counter)).isEqualTo(10);
        assertThat(second.config().validators().validators()).hasSize(2);
    }

    private void cli(String node, Object... words) {
        String[] arguments = Stream.concat(Stream.of("-d", temporary.resolve(node)), Stream.of(words))
                .map(Object::toString)
                .toArray(String[]::new);
        StringWriter output = new StringWriter();
        assertThat(org.tallystick.cli.TallystickCli.run(output, output, arguments))
                .as(output::toString)
                .isZero();
    }

    private Path otherGenesis() {
        try (Tallystick other = Tallystick.open(temporary.resolve("other"))) {
            return other.genesisFile();
        }
    }
}
