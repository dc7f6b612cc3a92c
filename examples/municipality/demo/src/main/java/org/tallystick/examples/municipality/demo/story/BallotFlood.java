package org.tallystick.examples.municipality.demo.story;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.tallystick.api.AccountClient;
import org.tallystick.api.RevertedException;
import org.tallystick.ballot.contract.PollRecords.Cast;
import org.tallystick.ballot.contract.PollRecords.Invalid;
import org.tallystick.ballot.contract.PollRecords.Overview;
import org.tallystick.ballot.contract.PollRecords.OverviewOf;
import org.tallystick.examples.municipality.demo.ConcurrentUsers;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Floods the relays with invalid ballots from unauthenticated clients, and the ledger with invalid ballots from a member.
 * Thread-safe.
 */
final class BallotFlood {
    /** Invalid ballots sent to the relays per honest ballot. */
    private static final int AT_RELAYS_PER_VOTER = 4;

    /** The number of honest ballots per call sent by the member. Every node executes each call. */
    private static final int VOTERS_PER_CALL = 4;

    /** Invalid ballots are reused, because generating them would take CPU time from the nodes. */
    private static final int VOTERS_PER_SET = 100;

    private static final int CONNECTIONS = 16;
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final String ACCEPTED = "ACCEPTED";
    private static final String UNANSWERED = "NO_ANSWER";

    private final DemoTown town;
    private final List<URI> relays;
    private final Map<String, Long> atRelays = new ConcurrentSkipListMap<>();
    private final Map<String, Long> atLedger = new ConcurrentSkipListMap<>();

    BallotFlood(DemoTown town, List<URI> relays) {
        this.town = town;
        this.relays = relays;
    }

    /** Forges ballots of every kind for each poll, in proportion to its voters, with different codes in each round. */
    List<Cast> forge(List<ScenarioPoll> polls, int round, int rounds) {
        List<Cast> forged = new ArrayList<>();
        for (ScenarioPoll poll : polls) {
            Overview rules = town.ledger().query(new OverviewOf(poll.id())).join();
            int sets = poll.voters() / rounds / VOTERS_PER_SET + 1;
            for (int set = round * sets; set < (round + 1) * sets; set++) {
                for (FalseBallot kind : FalseBallot.values()) {
                    int number = set * FalseBallot.values().length + kind.ordinal();
                    forged.add(new Cast(poll.id(), kind.generate(poll, rules, number)));
                }
            }
        }
        return forged;
    }

    /** Sends as fast as the relays respond. Each ballot goes to one relay after another. */
    void sendToRelays(List<Cast> forged, int voters) {
        inParallel(voters * AT_RELAYS_PER_VOTER, number -> {
            URI relay = relays.get((number + number / forged.size()) % relays.size());
            atRelays.merge(post(relay, forged.get(number % forged.size())), 1L, Long::sum);
        });
    }

    /** The foundation's account, which is admitted and has quota, calls the contract at its own node. */
    void sendToLedger(List<Cast> forged, int voters) {
        AccountClient member = town.ledger().account(town.governorKey(DemoTown.FOUNDATION));
        inParallel(
                Math.max(forged.size(), voters / VOTERS_PER_CALL),
                number -> atLedger.merge(call(member, forged.get(number % forged.size())), 1L, Long::sum));
    }

    private static void inParallel(int count, IntConsumer send) {
        ConcurrentUsers.runAll(
                CONNECTIONS,
                lane -> IntStream.iterate(lane, number -> number < count, number -> number + CONNECTIONS)
                        .forEach(send));
    }

    private static String post(URI relay, Cast cast) {
        try {
            URI address = relay.resolve("/relay/polls/" + cast.poll() + "/ballots");
            HttpURLConnection http = (HttpURLConnection) address.toURL().openConnection(Proxy.NO_PROXY);
            http.setReadTimeout(TIMEOUT_MILLIS);
            http.setRequestProperty("content-type", "application/octet-stream");
            http.setDoOutput(true);
            try (OutputStream body = http.getOutputStream()) {
                body.write(cast.ballot().toArray());
            }
            if (http.getResponseCode() == HttpURLConnection.HTTP_OK) {
                return ACCEPTED;
            }
            try (InputStream problem = http.getErrorStream()) {
                return problem == null ? UNANSWERED : reasonIn(Bytes.wrap(problem.readAllBytes()));
            }
        } catch (IOException killed) {
            return UNANSWERED;
        }
    }

    private static String reasonIn(Bytes problem) {
        return JsonMapper.shared().readTree(problem.toArray()).path("reason").asString(UNANSWERED);
    }

    private static String call(AccountClient member, Cast cast) {
        try {
            member.callForOutcome(cast).join().resultOrThrow();
            return ACCEPTED;
        } catch (RevertedException e) {
            return e.reason()
                    .map(reason -> reason instanceof Invalid invalid
                            ? invalid.fault().name()
                            : reason.getClass().getSimpleName())
                    .orElse("Reverted");
        } catch (LedgerException notFinal) {
            return UNANSWERED;
        }
    }

    void report(ScenarioResults results) {
        results.mustReach("false_ballots_at_relays", responseCount(atRelays), 1);
        results.mustReach("false_ballots_at_ledger", responseCount(atLedger), 1);
        results.mustBeZero(
                "false_ballots_accepted", atRelays.getOrDefault(ACCEPTED, 0L) + atLedger.getOrDefault(ACCEPTED, 0L));
        results.note("answers_of_relays", new TreeMap<>(atRelays));
        results.note("answers_of_ledger", new TreeMap<>(atLedger));
    }

    private static long responseCount(Map<String, Long> responses) {
        return responses.values().stream().mapToLong(Long::longValue).sum() - responses.getOrDefault(UNANSWERED, 0L);
    }
}
