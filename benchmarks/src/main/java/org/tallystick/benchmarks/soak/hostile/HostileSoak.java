package org.tallystick.benchmarks.soak.hostile;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.tallystick.benchmarks.fixture.TemporaryDirectory;
import org.tallystick.benchmarks.soak.hostile.HonestLoad.Window;
import picocli.CommandLine;

/** Attacks a ledger of four organisations from within and without; {@code ledger-core/docs/reference/trials.md} has the method. */
@CommandLine.Command(
        name = "hostile",
        sortOptions = false,
        description = {
            "Attacks a ledger from within and without.",
            "One of four member organisations attacks, and so do clients without keys. Honest calls"
                    + " must go on. Takes about four minutes, and needs Linux."
        })
public final class HostileSoak implements Callable<Integer> {
    private static final int MAX_SECONDS = 295;
    private static final int FULL_SECONDS = 220;
    private static final double MIN_RATE_KEPT = 0.8;
    private static final double MAX_STOP_SECONDS = 2;
    /** An attack that made fewer of its steps was starved of processor time, and then the run proves nothing. */
    private static final double MIN_ATTACK_MADE = 0.9;

    private static final double UNPACED = Double.POSITIVE_INFINITY;
    private static final double MIB = 1 << 20;

    @CommandLine.Option(
            names = "--seconds",
            paramLabel = "SECONDS",
            defaultValue = "" + FULL_SECONDS,
            description = "Length of all phases together, from 10 to ${DEFAULT-VALUE}, which is the default. A"
                    + " short run also measures the JVM's compiler.")
    private int seconds;

    @CommandLine.Option(
            names = "--load",
            paramLabel = "PART",
            defaultValue = "0.5",
            description = "The honest rate, as a part of the peak without attack. Default: ${DEFAULT-VALUE}.")
    private double load;

    @CommandLine.Option(
            names = "--strength",
            paramLabel = "FACTOR",
            defaultValue = "1",
            description = "Multiplies the rate of every attack. Default: ${DEFAULT-VALUE}.")
    private double strength;

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec;

    private final List<String> broken = new ArrayList<>();

    /** The windows at the honest rate and at the peak, and what the urgent callers saw. */
    private record Siege(Window paced, Window peak, List<Double> stopSeconds, int urgentFailures) {}

    @Override
    public Integer call() throws InterruptedException {
        if (seconds < 10 || seconds > FULL_SECONDS || load <= 0 || load > 1 || strength <= 0) {
            throw new CommandLine.ParameterException(
                    spec.commandLine(),
                    "--seconds is from 10 to " + FULL_SECONDS
                            + ", --load above 0 and at most 1, and --strength above 0");
        }
        FutureTask<String> run = new FutureTask<>(this::run);
        Thread thread = new Thread(run, "soak");
        thread.setDaemon(true);
        thread.start();
        try {
            String figures = run.get(MAX_SECONDS, TimeUnit.SECONDS);
            say("%s: %s", broken.isEmpty() ? "HELD" : "BROKEN (" + String.join(", ", broken) + ")", figures);
            return broken.isEmpty() ? 0 : 1;
        } catch (TimeoutException e) {
            say("BROKEN: the soak did not end within %d s", MAX_SECONDS);
        } catch (ExecutionException e) {
            e.getCause().printStackTrace(spec.commandLine().getErr());
            spec.commandLine().getErr().flush();
            say("BROKEN: %s", e.getCause());
        }
        return 1;
    }

    private String run() throws IOException, InterruptedException {
        try (TemporaryDirectory directory = new TemporaryDirectory();
                Consortium consortium = new Consortium(directory.path());
                HonestLoad honest = new HonestLoad(consortium)) {
            consortium.start();
            honest.start();
            phase(honest, "warming up", UNPACED, 50);
            double rate = load * phase(honest, "peak", UNPACED, 10).rate();
            Window before = phase(honest, "before the attack", rate, 15);
            DiskAccount disk = new DiskAccount(consortium);
            Siege siege = besiege(consortium, honest, rate);
            phase(honest, "settling", rate, 5);
            Window after = phase(honest, "after the attack", rate, 15);
            Window peakAfter = phase(honest, "peak after the attack", UNPACED, 15);
            honest.close();
            long placesLost = placesLost(consortium);
            return judge(List.of(before, after), siege, peakAfter, disk.balance(), placesLost);
        }
    }

    private Siege besiege(Consortium consortium, HonestLoad honest, double rate) throws InterruptedException {
        Attacks attacks = new Attacks(consortium, strength);
        UrgentCallers urgent = new UrgentCallers(consortium);
        long began = System.nanoTime();
        Window paced;
        Window peak;
        double elapsed;
        try (attacks;
                urgent) {
            attacks.start();
            urgent.start();
            paced = phase(honest, "under attack", rate, 95);
            peak = phase(honest, "peak under attack", UNPACED, 15);
            elapsed = (System.nanoTime() - began) / 1e9;
        }
        for (Attacks.Attack attack : attacks.all) {
            say("  %,7d times  %s", attack.made().get(), attack.name());
            require(attack.made().get() >= MIN_ATTACK_MADE * attack.perSecond() * elapsed, "attack too weak");
        }
        say(
                "  The attackers' threads took %.2f of a processor. The gateway refused %,d requests, and closed %,d"
                        + " connections to make room.",
                attacks.crew.cpuSeconds() / elapsed,
                consortium.gatewayFigure("refusals_total"),
                consortium.gatewayFigure("displaced_total"));
        urgent.failures.stream().limit(10).forEach(failure -> say("  failed: %s", failure));
        return new Siege(paced, peak, urgent.stopSeconds, urgent.failures.size());
    }

    /** @param fullSeconds its length in a full run */
    private Window phase(HonestLoad honest, String name, double rate, int fullSeconds) throws InterruptedException {
        honest.offer(rate);
        Window window = honest.measure((double) fullSeconds * seconds / FULL_SECONDS);
        say(
                "%-22s %,6.0f calls/s; p50 %.0f ms, p99 %.0f ms%s",
                name,
                window.rate(),
                window.p50Millis(),
                window.p99Millis(),
                window.setbacks().isEmpty() ? "" : "; tried again after " + window.setbacks());
        return window;
    }

    /** The connections, streams and bytes that are still in use some seconds after all clients have hung up. */
    private static long placesLost(Consortium consortium) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(5);
        while (consortium.gatewayFigure("places") > 0 && System.nanoTime() - deadline < 0) {
            TimeUnit.MILLISECONDS.sleep(50);
        }
        return consortium.gatewayFigure("places");
    }

    private String judge(List<Window> calm, Siege siege, Window peakAfter, DiskAccount.Balance disk, long placesLost) {
        double calmRate = calm.stream().mapToDouble(Window::rate).max().orElseThrow();
        double kept = siege.paced().rate() / calmRate;
        double keptByVictim = siege.paced().rateOfVictim()
                / calm.stream().mapToDouble(Window::rateOfVictim).max().orElseThrow();
        double slowestStop = Collections.max(siege.stopSeconds());
        require(calmRate > 0 && kept >= MIN_RATE_KEPT && keptByVictim >= MIN_RATE_KEPT, "rate");
        require(slowestStop <= MAX_STOP_SECONDS, "stop");
        require(siege.urgentFailures() == 0, "urgent requests");
        require(disk.holds(), "disk");
        require(placesLost == 0, "places");
        return String.format(
                Locale.ROOT,
                "at strength %s honest calls kept %.2f of %.0f/s, %.2f at the attacked gateway (at least %.1f; of the peak %.2f, not judged);"
                        + " slowest of %d stops %.2f s (at most %.0f); %d urgent requests failed; disk grew %.1f MiB (at most"
                        + " %.1f), hostile calls in blocks %.1f MiB (at most %.1f); %d places lost",
                strength,
                kept,
                calmRate,
                keptByVictim,
                MIN_RATE_KEPT,
                siege.peak().rate() / peakAfter.rate(),
                siege.stopSeconds().size(),
                slowestStop,
                MAX_STOP_SECONDS,
                siege.urgentFailures(),
                disk.grown() / MIB,
                disk.allowed() / MIB,
                disk.hostileStored() / MIB,
                disk.hostileAllowed() / MIB,
                placesLost);
    }

    private void require(boolean holds, String name) {
        if (!holds && !broken.contains(name)) {
            broken.add(name);
        }
    }

    private void say(String format, Object... values) {
        spec.commandLine().getOut().println(String.format(Locale.ROOT, format, values));
        spec.commandLine().getOut().flush();
    }
}
