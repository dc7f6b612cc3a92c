package org.tallystick.consensus.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.consensus.bft.BftTraceRecorder;
import org.tallystick.fixtures.Programs;

/** Checks simulator runs of {@code bft} against the rules of its formal model. Needs spin and gcc. */
class TraceValidationIT {
    private static final Path ROOT = MutantHunt.enclosingCheckout();
    private static final Path TRACES = Path.of("target", "traces");
    private static final int SEEDS = Integer.getInteger("tallystick.trace.seeds", 8);
    private static final int MAX_MUTANT_SEEDS = 40;

    @TempDir
    Path directory;

    /** The exit code of {@code check.sh trace}, and its line for each trace. */
    private record Verdicts(int code, List<String> lines) {}

    @Test
    void theRulesAllowEveryStepOfTheEngine() throws Exception {
        List<Path> traces = new ArrayList<>();
        for (long seed = 1; seed <= SEEDS; seed++) {
            traces.addAll(BftTraceRecorder.record(seed, TRACES));
        }

        Verdicts verdicts = check(traces);

        assertThat(verdicts.lines()).hasSameSizeAs(traces).allMatch(line -> line.contains(": accepted: "));
        assertThat(verdicts.code()).isZero();
        List<String> words = new ArrayList<>();
        for (Path trace : traces) {
            Files.readAllLines(trace).forEach(line -> words.add(line.substring(0, line.indexOf(' '))));
        }
        assertThat(words.stream().distinct()).contains("notarize", "nullify", "finalize", "final", "commit", "restart");
        assertThat(traces).as("traces of later epochs").hasSizeGreaterThan(SEEDS);
        System.out.println(traces.size() + " traces, " + words.size() + " lines");
    }

    @Test
    void eachRuleRejectsATraceThatWasEditedToBreakIt() throws Exception {
        String trace = Files.readString(BftTraceRecorder.record(4, directory).get(0));

        Verdicts verdicts = check(List.of(
                write("Notarize", trace.replaceFirst("(?m)^notarize .*\n", "$0$0")),
                write("Nullify", trace.replaceFirst("(?m)^nullify .*\n", "$0$0")),
                write("Finalize", trace.replaceFirst("(?m)^finalize .*\n", "$0$0")),
                write("Propose", trace.replaceAll("(?m)^(block \\d+) \\d+", "$1 0")),
                write("Certificates", trace.replaceAll("(?m)^receive-nullify .*\n", "")),
                write("Final", trace.replaceAll("(?m)^receive-finalize .*\n", "")),
                write("Agreement", trace + "block 9999 0 0\ncommit 1 9999 0\n"),
                write("Syntax", trace + "vote 1 1 1\n")));

        assertThat(verdicts.lines()).hasSize(8).allMatch(line -> line.matches(".*/(\\w+): rejected: .* violates \\1"));
        assertThat(verdicts.code()).isOne();
    }

    @Test
    void anEngineThatAcceptsSmallNotarizationsIsRejected() throws Exception {
        assertThat(firstRejection("f + 1 votes make a notarization", 4)).contains("violates");
    }

    @Test
    void anEngineThatForgetsItsVotesInARestartIsRejected() throws Exception {
        assertThat(firstRejection("own votes forgotten in a restart", 6)).contains("violates");
    }

    /** Records a mutant with one seed after another, until the model rejects a trace. */
    private String firstRejection(String name, long firstSeed) throws Exception {
        Mutant mutant = MutantHunt.all().stream()
                .filter(candidate -> candidate.name().equals(name))
                .findFirst()
                .orElseThrow();
        Method record = MutantLoader.of(mutant.sources(ROOT))
                .loadClass(BftTraceRecorder.class.getName())
                .getMethod("record", long.class, Path.class);
        for (long seed = firstSeed; seed < firstSeed + MAX_MUTANT_SEEDS; seed++) {
            Verdicts verdicts = check((List<?>) record.invoke(null, seed, directory));
            if (verdicts.code() != 0) {
                System.out.println(name + ": " + verdicts.lines());
                return String.join("\n", verdicts.lines());
            }
        }
        throw new AssertionError("the model accepts all traces of the mutant \"" + name + "\"");
    }

    private Path write(String rule, String trace) throws IOException {
        return Files.writeString(directory.resolve(rule), trace);
    }

    private Verdicts check(List<?> traces) throws Exception {
        List<String> command = new ArrayList<>(List.of("sh", ROOT + "/consensus/model/check.sh", "trace"));
        traces.forEach(trace -> command.add(trace.toString()));
        Programs.Ended ended = Programs.attempt(new ProcessBuilder(command));
        return new Verdicts(ended.code(), ended.output().lines().toList());
    }
}
