package org.tallystick.benchmarks.poll;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A program that has run to its end.
 *
 * @param output what it wrote to standard output and standard error
 * @param cpuSeconds user and system time of all its threads and child processes, from its start
 */
record TimedRun(int status, String output, double cpuSeconds) {
    /** Java cannot read the CPU time of a process that has exited, but the shell prints it as the last line of {@code times}. */
    private static final String SCRIPT = "\"$@\"; status=$?; LC_ALL=C; times; exit $status";

    private static final String TIME = "(\\d+)m([\\d.]+)s";
    private static final Pattern TIMES = Pattern.compile(TIME + " " + TIME + "\n" + TIME + " " + TIME + "\n\\z");
    private static final int CHILDREN_USER = 5;
    private static final int CHILDREN_SYSTEM = 7;

    /** Runs a command to completion in the given directory. */
    static TimedRun of(Path directory, List<String> command) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of("sh", "-c", SCRIPT, "sh"));
        words.addAll(command);
        Process shell = new ProcessBuilder(words)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        shell.getOutputStream().close();
        String printed = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return read(shell.waitFor(), printed);
    }

    /** Separates the program's output from the two lines that the shell appends. */
    static TimedRun read(int status, String printed) throws IOException {
        Matcher times = TIMES.matcher(printed);
        if (!times.find()) {
            throw new IOException("the shell did not report the CPU time: " + printed);
        }
        return new TimedRun(
                status,
                printed.substring(0, times.start()),
                seconds(times, CHILDREN_USER) + seconds(times, CHILDREN_SYSTEM));
    }

    private static double seconds(Matcher times, int minutesGroup) {
        return 60 * Double.parseDouble(times.group(minutesGroup)) + Double.parseDouble(times.group(minutesGroup + 1));
    }
}
