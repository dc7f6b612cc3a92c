package org.tallystick.ballot.server;

import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.ballot.Registrar;
import org.tallystick.ballot.Relay;
import org.tallystick.ballot.Trustee;
import org.tallystick.ballot.contract.Poll;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.HeadOf;
import org.tallystick.ballot.contract.PollRecords.Option;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.Propose;
import org.tallystick.ballot.contract.PollRecords.QuestionTerms;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.ballot.contract.TrusteeRecords.Consent;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.fixtures.AdjustableClock;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.GatewayLimits;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.model.Amount;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;

/** One node with a relay, and the trustees of three governors. The guide to polls shows its code. */
final class PollingNode implements AutoCloseable {
    static final URI OTHER_RELAY = URI.create("https://relay.example.org/ledger");

    private static final Map<String, PrivateKey> GOVERNORS =
            Map.of("delft", Town.MUNICIPALITY, "gouda", Town.FOUNDATION, "leiden", Town.FAMILY);

    final HttpGateway gateway =
            HttpGateway.listen("127.0.0.1", 0).limits(new GatewayLimits(1_000, 100_000, Duration.ofSeconds(20)));

    /** A second gateway, on which a few requests use up the budget of an address. */
    final HttpGateway frugal =
            HttpGateway.listen("127.0.0.1", 0).limits(new GatewayLimits(1_000, 1, Duration.ofSeconds(20)));

    final Ledger ledger;

    private final AdjustableClock clock = new AdjustableClock();
    private Duration shift = Duration.ZERO;

    /** A poll with its secret codes. */
    record Held(String id, List<String> codes, Registrar registrar, Terms terms) {}

    PollingNode(Path directory) {
        List<Governor> governors = GOVERNORS.entrySet().stream()
                .map(named -> new Governor(
                        named.getKey(),
                        Town.id(named.getValue()),
                        named.getValue().publicKey()))
                .sorted(Comparator.comparing(Governor::account))
                .toList();
        LedgerBuilder builder = Town.node(
                        directory, genesis -> genesis.governance(new Governance(governors, 2, 2)), new Poll())
                .clock(clock);
        GOVERNORS.forEach((name, key) -> builder.service(
                new Trustee(node -> node.account(key), directory.resolve(name), Duration.ofMillis(20))));
        PrivateKey key = Town.key(4);
        List<URI> otherRelays = List.of(OTHER_RELAY);
        Relay relay = new Relay(node -> node.account(key), otherRelays);
        builder.service(relay).service(gateway.routes(new RelayRoutes(relay)));
        ledger = builder.service(frugal.routes(new RelayRoutes(relay))).open();
        ledger.ready().join();
        Town.decide(
                ledger,
                new AccessContract.Grant(
                        new AccessContract.Holder(Poll.ORGANISER, GovernanceContract.ACCOUNT, "delft"),
                        AccessContract.Terms.UNLIMITED));
    }

    /** Proposes a referendum that closes in a day. */
    Held propose(int voters) {
        String poll = Registrar.newPollId();
        List<String> codes = Registrar.newCodes(voters);
        Registrar registrar = Registrar.of(poll, codes);
        Instant opens = ledger.now().minusSeconds(60);
        Instant closes = opens.plus(Duration.ofDays(1));
        int minTurnout = 2;
        int threshold = 2;
        Terms terms = new Terms(
                poll,
                "delft",
                "The bridge",
                "",
                List.of(new QuestionTerms("Should it be built?", 1, 1, true, Optional.empty())),
                List.of(new Option(0, "Yes", Amount.ZERO), new Option(0, "No", Amount.ZERO)),
                opens,
                closes,
                minTurnout,
                List.of("delft", "gouda", "leiden"),
                threshold,
                registrar.list());
        Town.decide(ledger, new Propose(terms));
        return new Held(poll, codes, registrar, terms);
    }

    /** Uploads the list, consents for all trustees, and waits until they have opened the poll. */
    Held open(Held proposed) throws InterruptedException {
        Registrar registrar = proposed.registrar();
        AccountClient account = ledger.account(Town.MUNICIPALITY);
        registrar.upload(ledger, account);
        GOVERNORS.forEach((organisation, key) -> consent(proposed.terms(), organisation, ledger.account(key)));
        awaitPhase(proposed, Phase.OPEN);
        return proposed;
    }

    private static void consent(Terms terms, String organisation, AccountClient governor) {
        governor.call(new Consent(terms.poll(), new Poll().hashOf(terms), organisation, governor.id()))
                .join();
    }

    /** Moves the clock past the end of all polls, and waits for the result of one. */
    void count(Held poll) {
        shift = shift.plusDays(1);
        clock.setAhead(shift);
        awaitPhase(poll, Phase.COUNTED);
    }

    Head head(Held poll) {
        return ledger.query(new HeadOf(poll.id())).join().orElseThrow();
    }

    private void awaitPhase(Held poll, Phase phase) {
        await().pollInterval(Duration.ofMillis(20))
                .atMost(Duration.ofMinutes(2))
                .until(() -> head(poll).phase() == phase);
    }

    @Override
    public void close() {
        ledger.close();
    }
}
