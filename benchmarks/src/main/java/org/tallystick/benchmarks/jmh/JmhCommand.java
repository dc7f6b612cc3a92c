package org.tallystick.benchmarks.jmh;

import static org.tallystick.benchmarks.Output.say;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.results.format.ResultFormatFactory;
import org.openjdk.jmh.results.format.ResultFormatType;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.VerboseMode;
import org.tallystick.benchmarks.Checkout;
import org.tallystick.benchmarks.ExitStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs microbenchmarks, and prints each figure beside the limits that were measured in the same run. */
@Command(
        name = "jmh",
        description = {
            "Runs microbenchmarks with JMH.",
            "A benchmark whose name starts with \"raw\" measures a limit: the machine or a bare library. The report gives"
                    + " the ratio of each figure to its limits. All figures also go to benchmarks/target/jmh.json."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  bench.sh jmh hot-path                  the four steps of every transaction",
            "  bench.sh jmh -l                        list the benchmarks",
            "  bench.sh jmh crypto -f 1 -wi 2 -i 3    a quick look at signatures"
        })
public final class JmhCommand implements Callable<Integer> {
    private static final String HOT_PATH = "hot-path";

    @Spec
    private CommandSpec spec;

    @Parameters(
            paramLabel = "ARGUMENT",
            description = "A regular expression for the names of benchmarks, and JMH's own options. The name"
                    + " hot-path stands for a short run of hashing, decoding, validation and a contract's call."
                    + " Default: all benchmarks, which takes long.")
    private List<String> arguments = new ArrayList<>();

    private JmhCommand() {}

    @Override
    public Integer call() throws IOException, RunnerException {
        CommandLineOptions given = parseArguments();
        if (given.shouldList()) {
            new Runner(given).list();
            return ExitStatus.PASSED;
        }
        Path result =
                Path.of(given.getResult().orElse(Checkout.target("jmh.json").toString()));
        Files.createDirectories(result.toAbsolutePath().getParent());
        if (given.getIncludes().contains(HOT_PATH)) {
            runHotPath(given, result);
        } else {
            new Runner(options(given, result).build()).run();
            report(Figure.read(result));
        }
        return ExitStatus.PASSED;
    }

    private static ChainedOptionsBuilder options(Options given, Path result) {
        return new OptionsBuilder()
                .parent(given)
                .addProfiler(GCProfiler.class)
                .jvmArgsAppend("-Xmx2g", "--enable-native-access=ALL-UNNAMED")
                .resultFormat(ResultFormatType.JSON)
                .result(result.toString());
    }

    /** Each step has its own warm-up, and so its own run of JMH. The file of results holds those of all so far. */
    private void runHotPath(Options given, Path result) throws IOException, RunnerException {
        if (given.getIncludes().size() > 1) {
            throw new ParameterException(spec.commandLine(), HOT_PATH + " cannot be combined with other names.");
        }
        say("%s", HotPathStep.HEADING);
        List<RunResult> results = new ArrayList<>();
        for (HotPathStep step : HotPathStep.ALL) {
            Options options = step.select(options(given, result), given)
                    .verbosity(given.verbosity().orElse(VerboseMode.SILENT))
                    .build();
            results.addAll(new Runner(options).run());
            ResultFormatFactory.getInstance(ResultFormatType.JSON, result.toString())
                    .writeOut(results);
            say("%s", step.line(Figure.read(result)));
        }
    }

    private CommandLineOptions parseArguments() {
        try {
            return new CommandLineOptions(arguments.toArray(String[]::new));
        } catch (CommandLineOptionException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage(), e);
        }
    }

    private static void report(List<Figure> figures) {
        List<Figure> sorted = figures.stream()
                .sorted(Comparator.comparing(Figure::suite)
                        .thenComparing(Figure::parameters)
                        .thenComparing(figure -> !figure.isLimit())
                        .thenComparing(Figure::name))
                .toList();
        say("");
        for (Figure figure : sorted) {
            say("%s%s", describe(figure), figure.isLimit() ? "" : ratiosToLimits(figure, sorted));
        }
    }

    private static String describe(Figure figure) {
        double errorPercent = 100 * figure.error() / figure.score();
        String text = String.format(
                Locale.ROOT, "%-64s %14.2f ± %5.1f %% %s", figure.title(), figure.score(), errorPercent, figure.unit());
        if (figure.allocation().isEmpty()) {
            return text;
        }
        return text
                + String.format(Locale.ROOT, " %8.0f B/op", figure.allocation().getAsDouble());
    }

    private static String ratiosToLimits(Figure figure, List<Figure> run) {
        StringBuilder ratios = new StringBuilder();
        for (Figure limit : run) {
            if (figure.hasLimit(limit)) {
                ratios.append(String.format(Locale.ROOT, "  %.2f x %s", figure.ratioTo(limit), limit.name()));
            }
        }
        return ratios.toString();
    }
}
