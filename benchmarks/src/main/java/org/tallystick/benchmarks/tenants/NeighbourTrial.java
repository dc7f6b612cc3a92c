package org.tallystick.benchmarks.tenants;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.benchmarks.Output;
import org.tallystick.benchmarks.fixture.ProcessUsage;
import org.tallystick.model.Hash;

/**
 * Compares the rate of the busy ledgers with and without a hostile tenant, in turns, so that a machine's drift cancels out.
 *
 * <p>After a flood the hostile tenant still works off its queues, at its share. That can lower the rate of a calm phase by about a
 * twentieth, and raise the ratio as much. So each phase also prints the processor time that the hostile tenant has had.
 */
final class NeighbourTrial {
    /** A round. Each kind of phase comes once early and once late. */
    private static final List<Boolean> ATTACKED = List.of(false, true, true, false);

    private static final Duration BETWEEN_REQUESTS = Duration.ofMillis(10);

    private static final String PROCESSOR_TIME = "tallystick_tenant_processor_seconds_total";
    private static final String THROTTLED_TIME = "tallystick_tenant_throttled_seconds_total";

    private final Fleet fleet;
    private final int busy;
    private final int hostile;
    private final Hash hostileChain;
    private final Duration phase;

    /**
     * Final transfers a second of all busy ledgers, and the requests a second that the hostile tenant made.
     */
    record Rates(double calm, double attacked, double hostileRequests) {
        double ratio() {
            return attacked / calm;
        }
    }

    /** The busy ledgers are the first ones, and the hostile one follows them. */
    NeighbourTrial(Fleet fleet, int busy, Hash hostileChain, Duration phase) {
        this.fleet = fleet;
        this.busy = busy;
        this.hostile = busy;
        this.hostileChain = hostileChain;
        this.phase = phase;
    }

    Rates run(int rounds) throws InterruptedException {
        double calm = 0;
        double attacked = 0;
        double requests = 0;
        for (int round = 0; round < rounds; round++) {
            for (boolean isAttacked : ATTACKED) {
                if (isAttacked) {
                    long began = System.nanoTime();
                    fleet.askAll("flood", hostile);
                    Thread readers = new Thread(this::floodOverHttp);
                    readers.start();
                    attacked += rate("beside the hostile tenant");
                    readers.interrupt();
                    readers.join();
                    requests += sum(fleet.askAll("calm")) / secondsSince(began);
                } else {
                    calm += rate("alone");
                }
            }
        }
        int phasesOfEach = rounds * ATTACKED.size() / 2;
        return new Rates(calm / phasesOfEach, attacked / phasesOfEach, requests / phasesOfEach);
    }

    /** Measures one phase, after a fifth of its time for the queues to fill or drain. */
    private double rate(String label) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(phase.toNanos() / 5);
        Usage usedBefore = usage();
        long before = sum(fleet.askAll("confirmed", 0, busy));
        long began = System.nanoTime();
        TimeUnit.NANOSECONDS.sleep(phase.toNanos());
        double rate = (sum(fleet.askAll("confirmed", 0, busy)) - before) / secondsSince(began);
        Output.say("  %,6.0f transfers/s %-25s  %s", rate, label, usage().since(usedBefore));
        return rate;
    }

    /** Milliseconds of all hosts: of their processes, of the hostile tenant and the busy ones, and for which those were slowed. */
    private record Usage(long hosts, long hostile, long busy, long busyThrottled) {
        String since(Usage before) {
            return String.format(
                    Locale.ROOT,
                    "ms: hosts %,d, busy %,d, hostile %,d; busy throttled %,d",
                    hosts - before.hosts,
                    busy - before.busy,
                    hostile - before.hostile,
                    busyThrottled - before.busyThrottled);
        }
    }

    private Usage usage() {
        return new Usage(
                IntStream.range(0, Books.HOSTS)
                        .mapToLong(host -> ProcessUsage.cpu(fleet.process(host)).toMillis())
                        .sum(),
                sum(fleet.askAll("millis", hostile, hostile + 1, PROCESSOR_TIME)),
                sum(fleet.askAll("millis", 0, busy, PROCESSOR_TIME)),
                sum(fleet.askAll("millis", 0, busy, THROTTLED_TIME)));
    }

    /** Asks for the hostile tenant's blocks. It is paced, since its own processor time is taken from the hosts. */
    private void floodOverHttp() {
        TenantReader reader = new TenantReader(fleet.httpPort(0));
        Optional<String> token = reader.token(hostileChain, TenantsScenario.READER);
        try {
            while (!Thread.currentThread().isInterrupted()) {
                reader.get(hostile, "/v1/blocks?limit=50", token);
                TimeUnit.NANOSECONDS.sleep(BETWEEN_REQUESTS.toNanos());
            }
        } catch (InterruptedException | IOException e) {
            Thread.currentThread().interrupt(); // the phase is over, or the gateway has shut this client out
        }
    }

    private static long sum(List<String> answers) {
        return answers.stream()
                .flatMap(answer -> Stream.of(answer.split(" ")))
                .mapToLong(Long::parseLong)
                .sum();
    }

    static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}
