package org.tallystick.benchmarks.cluster.host;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * A POSIX shell that a command has started, on this machine or another. It ends with its input, so it never outlives this JVM.
 *
 * <p>The command gets one more word, {@code sh}, and all else travels on standard input. So it does not matter that {@code ssh}
 * splits its arguments again and {@code kubectl exec} does not. A shell reads ahead, so nothing is sent before it has answered
 * what was sent earlier. Safe for use by several threads.
 */
public final class HostShell implements AutoCloseable {
    private static final Duration ANSWER_LIMIT = Duration.ofMinutes(2);
    private static final Duration END_LIMIT = Duration.ofSeconds(15);
    private static final long SLOWEST_UPLOAD_BYTES_PER_SECOND = 100_000;
    private static final int MAX_ANSWER_BYTES = 1 << 20;

    private final String command;
    private final Process process;
    private final Redirect errors;

    /** Ends each answer. It is random, so that no greeting of a login and no output contains it. */
    private final String mark = UUID.randomUUID().toString();

    private long pid;

    private HostShell(String command, Redirect errors) throws IOException {
        this.command = command;
        this.errors = errors;
        this.process = new ProcessBuilder("sh", "-c", "exec " + command + " sh")
                .redirectError(errors)
                .start();
    }

    /**
     * Starts a shell, and blocks until it answers.
     *
     * @param errors where the standard error of the command goes, and later that of {@link #become}
     * @throws IOException with the last error of the command, if it ends or does not answer within two minutes
     */
    public static HostShell open(String command, Redirect errors) throws IOException {
        HostShell shell = new HostShell(command, errors);
        try {
            shell.run(":"); // skips what a login prints
            shell.pid = Long.parseLong(shell.run("echo $$"));
            return shell;
        } catch (IOException | RuntimeException e) {
            shell.close();
            throw e;
        }
    }

    /** A word as a shell reads it back unchanged. */
    public static String quote(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }

    /** Words as a shell reads them back unchanged. */
    public static String quote(List<String> words) {
        return words.stream().map(HostShell::quote).collect(Collectors.joining(" "));
    }

    /** The id of the shell's process on its own machine. {@link #become} keeps it. */
    public long pid() {
        return pid;
    }

    /**
     * Runs a script in the shell itself, so that its directory, variables and traps last.
     *
     * @return what it printed, without space around it
     * @throws IOException with that output, if its status is not 0
     */
    public synchronized String run(String script) throws IOException {
        return exchange(line("{ " + script + "\n} </dev/null 2>&1; " + answer()), ANSWER_LIMIT);
    }

    /** Writes a file, whose directory exists. It appears whole or not at all. A failure ends the shell. */
    public synchronized void upload(String path, byte[] content) throws IOException {
        String draft = quote(path + "." + mark);
        // After a failure the shell must not read on: it would take the rest of the file for commands.
        String script = String.join(
                " ",
                "true;",
                answer() + ";",
                "head -c " + content.length + " >" + draft,
                "&& [ $(wc -c <" + draft + ") -eq " + content.length + " ]",
                "&& mv -f " + draft + " " + quote(path),
                "|| { rm -f " + draft + "; exit 1; };",
                answer());
        exchange(line(script), ANSWER_LIMIT);
        exchange(content, ANSWER_LIMIT.plusSeconds(content.length / SLOWEST_UPLOAD_BYTES_PER_SECOND));
    }

    /**
     * Replaces the shell by a program. Afterwards only {@link #pid}, {@link #lastError} and {@link #close} may be called.
     *
     * @param program a line for the shell
     * @return the local process whose streams lead to the program
     */
    public synchronized Process become(String program) throws IOException {
        exchange(line("true; " + answer() + "; exec " + program), ANSWER_LIMIT);
        return process;
    }

    private String answer() {
        return "printf '\\n" + mark + " %s\\n' $?";
    }

    private static byte[] line(String script) {
        return (script + "\n").getBytes(StandardCharsets.UTF_8);
    }

    private String exchange(byte[] request, Duration limit) throws IOException {
        CompletableFuture<Void> answered = new CompletableFuture<Void>().orTimeout(limit.toSeconds(), TimeUnit.SECONDS);
        answered.whenComplete((unused, timeout) -> {
            if (timeout != null) {
                kill();
            }
        });
        StringBuilder output = new StringBuilder();
        String line;
        try {
            OutputStream input = process.getOutputStream();
            input.write(request);
            input.flush();
            for (line = readLine(); !line.startsWith(mark); line = readLine()) {
                output.append(output.length() < MAX_ANSWER_BYTES ? line + "\n" : "");
            }
        } catch (IOException e) {
            close();
            String what = answered.isDone() ? " has not answered for " + limit.toSeconds() + " s" : " has ended";
            throw new IOException("the shell of `" + command + "`" + what + ": " + lastError(), e);
        } finally {
            answered.complete(null);
        }
        if (!line.equals(mark + " 0")) {
            throw new IOException(
                    "through `" + command + "`: " + output.toString().strip());
        }
        return output.toString().strip();
    }

    /** Takes no byte beyond the line, since the next may belong to the program that the shell becomes. */
    private String readLine() throws IOException {
        InputStream output = process.getInputStream();
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = output.read(); next != '\n'; next = output.read()) {
            if (next < 0 || line.size() > MAX_ANSWER_BYTES) {
                throw new IOException("no whole line");
            }
            line.write(next);
        }
        return line.toString(StandardCharsets.UTF_8);
    }

    /** The last line of the error output that is no frame of a stack trace, if that output goes to a file. */
    public String lastError() {
        File log = errors.file();
        if (log == null) {
            return "see above";
        }
        try {
            return new String(Files.readAllBytes(log.toPath()), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !Character.isWhitespace(line.charAt(0)))
                    .reduce("", (earlier, later) -> later);
        } catch (IOException e) {
            return "its log cannot be read: " + e;
        }
    }

    /** Closes the input, and blocks until the command has ended. It is killed after 15 s. */
    @Override
    public void close() {
        CompletableFuture<Process> ended = process.onExit();
        // On another thread, since a write that is stuck holds the stream until the process is killed.
        Thread closer = new Thread(this::closeInput, "close-shell");
        closer.setDaemon(true);
        closer.start();
        ended.completeOnTimeout(process, END_LIMIT.toSeconds(), TimeUnit.SECONDS)
                .join();
        kill();
        process.onExit().join();
    }

    private void closeInput() {
        try {
            process.getOutputStream().close();
        } catch (IOException e) {
            kill(); // it has stopped reading
        }
    }

    private void kill() {
        if (process.isAlive()) {
            List<ProcessHandle> descendants = process.descendants().toList();
            process.toHandle().destroyForcibly();
            descendants.forEach(ProcessHandle::destroyForcibly); // they would hold the pipes open
        }
    }
}
