package org.tallystick.examples.municipality.demo.story;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.tallystick.ballot.RelayVoter;
import org.tallystick.ballot.contract.PollRecords.Overview;
import org.tallystick.examples.municipality.demo.ConcurrentUsers;
import org.tallystick.examples.municipality.demo.DemoWait;
import org.tallystick.model.Bytes;
import org.tallystick.proof.LightClient;

/** Simulated residents who vote over HTTP like the voting page, and trust only proofs. Thread-safe. */
final class Electorate {
    /** Number of concurrent voters. */
    private static final int CONCURRENCY = 64;

    private final List<List<URI>> routes = new ArrayList<>();
    private final LightClient lightClient;
    private final Timings times = new Timings();
    private final AtomicInteger repeats = new AtomicInteger();

    /** A resident, identified by the index of her letter. */
    record Elector(ScenarioPoll poll, int number) {}

    /** Each relay is the first choice of some voters. */
    Electorate(List<URI> relays, LightClient lightClient) {
        this.lightClient = lightClient;
        List<URI> order = new ArrayList<>(relays);
        while (routes.size() < relays.size()) {
            routes.add(List.copyOf(order));
            Collections.rotate(order, 1);
        }
    }

    /** Returns the voters for a zero-based round. The first voter of each poll is excluded from all rounds. */
    static Queue<Elector> ofRound(List<ScenarioPoll> polls, int round, int rounds) {
        List<Elector> due = new ArrayList<>();
        for (ScenarioPoll poll : polls) {
            int later = poll.voters() - 1;
            IntStream.rangeClosed(later * round / rounds + 1, later * (round + 1) / rounds)
                    .forEach(number -> due.add(new Elector(poll, number)));
        }
        Collections.shuffle(due, new Random(round));
        return new ConcurrentLinkedQueue<>(due);
    }

    /** Drains the queue and waits until every voter has a proof. */
    void vote(Queue<Elector> waiting) {
        try {
            ConcurrentUsers.runAll(Math.min(CONCURRENCY, waiting.size() / 4 + 1), lane -> {
                for (Elector next = waiting.poll(); next != null; next = waiting.poll()) {
                    vote(next);
                }
            });
        } finally {
            waiting.clear(); // others wait for the queue to shrink
        }
    }

    /** Throws if the relays reject the ballot. */
    void vote(Elector voter) {
        Visit visit = new Visit(voter);
        times.of(() -> {
            DemoWait.await("the proof of a ballot", visit::press);
            return visit;
        });
        voter.poll().count(voter.number());
    }

    void report(ScenarioResults results) {
        results.note("vote_ms", times.summary());
        results.note("votes_sent_again", repeats.get());
    }

    /** One voter's session. If no relay returns a proof, the voter retries, which resends the same ballot. */
    private final class Visit {
        private final Elector voter;
        private Optional<Bytes> ballot = Optional.empty();

        Visit(Elector voter) {
            this.voter = voter;
        }

        boolean press() {
            ScenarioPoll poll = voter.poll();
            RelayVoter route = new RelayVoter(routes.get(voter.number() % routes.size()), lightClient);
            try {
                Overview proven = route.prove(poll.id());
                if (ballot.isEmpty()) {
                    List<List<Integer>> choices = List.of(poll.choiceOf(voter.number()));
                    ballot = Optional.of(RelayVoter.seal(proven, poll.codeOf(voter.number()), choices));
                }
                route.cast(proven, ballot.orElseThrow());
                return true;
            } catch (IOException unproven) {
                repeats.incrementAndGet();
                return false;
            }
        }
    }
}
