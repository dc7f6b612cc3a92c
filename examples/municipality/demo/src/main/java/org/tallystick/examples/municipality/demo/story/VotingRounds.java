package org.tallystick.examples.municipality.demo.story;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import org.tallystick.ballot.contract.PollRecords.Cast;
import org.tallystick.examples.municipality.demo.ConcurrentUsers;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.DemoWait;
import org.tallystick.examples.municipality.demo.story.Electorate.Elector;

/** The voting phase. In each round residents vote, invalid ballots flood in, payments continue, and a node is killed. */
record VotingRounds(DemoTown town, Electorate electorate, BallotFlood flood, TillTraffic till, Consumer<String> log) {
    /** This trustee's seeds are deleted, so the tally requires all three others. */
    static final String LOSES_SEEDS = DemoTown.NEIGHBOUR;

    /** One per round. Each is a validator, relay and trustee running in its own process. */
    static final List<String> VICTIMS = List.of(LOSES_SEEDS, DemoTown.TOWN, DemoTown.AUDITOR);

    /** Blocks until everyone has voted and all nodes are running again. */
    void run(List<ScenarioPoll> polls, ScenarioResults results) {
        // the flood includes second ballots from these voters
        polls.forEach(poll -> electorate.vote(new Elector(poll, 0)));
        List<Double> restarts = new ArrayList<>();
        for (int round = 0; round < VICTIMS.size(); round++) {
            String victim = VICTIMS.get(round);
            Queue<Elector> waiting = Electorate.ofRound(polls, round, VICTIMS.size());
            int voters = waiting.size();
            List<Cast> forged = flood.forge(polls, round, VICTIMS.size());
            List<Runnable> concurrentTasks = List.of(
                    () -> electorate.vote(waiting),
                    () -> flood.sendToRelays(forged, voters),
                    () -> flood.sendToLedger(forged, voters),
                    () -> till.sellUntil(waiting::isEmpty),
                    () -> restarts.add(killAndRestart(victim, waiting, voters)));
            ConcurrentUsers.forEach(concurrentTasks, Runnable::run);
            log.accept(polls.stream().mapToInt(ScenarioPoll::cast).sum() + " voters have the proof of their ballot");
        }
        results.note("nodes_killed", restarts.size());
        results.note("restart_s", restarts);
        electorate.report(results);
        flood.report(results);
        till.report(results);
    }

    /**
     * Kills a node once a third of the voters have started, and restarts it at the halfway point. Returns its catch-up time in
     * seconds.
     */
    private double killAndRestart(String victim, Queue<Elector> waiting, int voters) {
        DemoWait.await("a third of the voters", () -> waiting.size() <= voters * 2 / 3);
        town.stop(victim);
        log.accept("the node of the " + victim + " is killed");
        if (victim.equals(LOSES_SEEDS)) {
            deleteSeeds(town.home(victim));
        }
        DemoWait.await("half of the voters", () -> waiting.size() <= voters / 2);
        Stopwatch restart = new Stopwatch();
        town.start(victim);
        new NodeReader(town, victim).catchUp();
        log.accept("it is back after " + restart.seconds() + " s");
        return restart.seconds();
    }

    private void deleteSeeds(Path home) {
        try {
            for (Path file : PollSecrets.filesOfSeeds(home)) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        log.accept("its trustee's seeds are deleted");
    }
}
