package org.tallystick.benchmarks.cold;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import org.tallystick.benchmarks.Checkout;
import org.tallystick.benchmarks.ExitStatus;
import org.tallystick.benchmarks.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Follows a cluster from its first second until it is warm, with and without compiler settings. */
@Command(
        name = "warm",
        sortOptions = false,
        description = {
            "Draws how the throughput of a new cluster rises as its JVMs get warm.",
            "Runs 800 clients twice: with the JVM's compilers as they come, and with the compiler settings of the program."
                    + " Writes warm.svg and warm.json."
        })
public final class WarmCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(names = "--for", paramLabel = "TIME", description = "The length of each run, from 2m to 1h. Default: 4m.")
    private Duration length = Duration.ofMinutes(4);

    @Option(names = "--out", paramLabel = "DIR", description = "Where the files go. Default: benchmarks/target/warm.")
    private Path out;

    private WarmCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (length.toMinutes() < 2 || length.compareTo(Duration.ofHours(1)) > 0) {
            throw new ParameterException(spec.commandLine(), "--for must be from 2m to 1h.");
        }
        Path directory = Files.createDirectories(out == null ? Checkout.target("warm") : out);
        Map<String, Contender> contenders = new LinkedHashMap<>();
        contenders.put("JVM defaults", Contender.plain(Checkout.root()));
        contenders.put("compiler settings", Contender.tuned(Checkout.root()));
        WarmingCurves curves = WarmingCurves.measure(contenders, (int) length.toSeconds());
        Files.writeString(directory.resolve("warm.svg"), curves.svg());
        Json.write(directory.resolve("warm.json"), curves.fields());
        curves.lines().forEach(spec.commandLine().getOut()::println);
        spec.commandLine().getOut().println("The chart is " + directory.resolve("warm.svg"));
        return ExitStatus.PASSED;
    }
}
