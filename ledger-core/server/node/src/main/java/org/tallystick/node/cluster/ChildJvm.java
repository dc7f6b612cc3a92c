package org.tallystick.node.cluster;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.support.Experimental;

/**
 * Runs a main class in a child JVM with this JVM's Java installation and class path. The child exits within a second of its
 * parent, even if the parent is killed.
 *
 * <pre>{@code
 * try (ChildJvm child = ChildJvm.command(Worker.class).jvmOptions("-Xmx256m").start()) {
 *     String answer = child.ask("status");
 * }
 * }</pre>
 *
 * <p>Read the child's standard output in one way only: with {@link #ask}, with {@link Command#onLine}, or through {@link
 * #process()}. A child whose output is not read blocks when the pipe is full. Lines are UTF-8. Thread-safe.
 */
@Experimental
public final class ChildJvm implements AutoCloseable {
    private final Process process;
    private final Optional<Path> errorLog;
    private final CompletableFuture<Void> outputRead = new CompletableFuture<>();

    private ChildJvm(Process process, Optional<Path> errorLog) {
        this.process = process;
        this.errorLog = errorLog;
    }

    /** Returns a command builder for a class with a {@code main} method. The class need not be public. */
    public static Command command(Class<?> mainClass) {
        return new Command(mainClass);
    }

    /** Returns the underlying process, for access to its id, exit code and streams. */
    public Process process() {
        return process;
    }

    /** Returns whether the child is still running. */
    public boolean isAlive() {
        return process.isAlive();
    }

    /**
     * Writes a line to the child's standard input and blocks until it writes a line to its standard output.
     *
     * @throws IOException if the child exits before responding
     */
    public synchronized String ask(String line) throws IOException {
        BufferedWriter input = process.outputWriter(StandardCharsets.UTF_8);
        input.write(line + "\n");
        input.flush();
        String response = process.inputReader(StandardCharsets.UTF_8).readLine();
        if (response == null) {
            throw new IOException("the child JVM exited without a response: " + lastError());
        }
        return response;
    }

    /** Returns the last error log line that is not a stack frame; empty unless {@link Command#errorsTo} was set. */
    public String lastError() {
        if (errorLog.isEmpty()) {
            return "";
        }
        try {
            return new String(Files.readAllBytes(errorLog.get()), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !Character.isWhitespace(line.charAt(0)))
                    .reduce("", (earlier, later) -> later);
        } catch (IOException e) {
            return "its log cannot be read: " + e;
        }
    }

    /**
     * Closes the child's standard input to request a graceful exit, and kills it after the timeout. Blocks until it has exited.
     *
     * @return whether the child ended without being killed
     */
    public boolean stop(Duration limit) {
        boolean ended = false;
        try {
            requestStop();
            ended = process.waitFor(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        kill();
        return ended;
    }

    /**
     * Closes the child's standard input to request a graceful exit, and returns at once.
     *
     * @return whether the input was closed; false if the child has exited with input still unwritten
     */
    public boolean requestStop() {
        try {
            process.getOutputStream().close();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Kills the child (SIGKILL). Blocks until it has exited and {@link Command#onLine} has received all output, so that
     * listener must not call this method.
     */
    public void kill() {
        process.toHandle().destroyForcibly(); // Process.destroyForcibly would discard unread output
        process.onExit().join();
        outputRead.join();
        process.destroyForcibly(); // closes the pipes
    }

    /** Equivalent to {@link #kill()}. */
    @Override
    public void close() {
        kill();
    }

    private void readLines(Consumer<String> listener) {
        Thread reader = new Thread(() -> readToTheEnd(listener), "child-jvm-" + process.pid());
        reader.setDaemon(true);
        reader.start();
    }

    private void readToTheEnd(Consumer<String> listener) {
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            output.lines().forEach(listener);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            outputRead.complete(null);
        }
    }

    /** Reusable launch configuration for child JVMs. Not thread-safe. */
    public static final class Command {
        private static final Pattern COLLECTOR =
                Pattern.compile("([\"']?)-XX:\\+Use(Serial|Parallel|G1|Z|Shenandoah|Epsilon)GC\\1");
        private static final List<String> OPTION_VARIABLES =
                List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

        private final Class<?> mainClass;
        private final List<String> jvmOptions = new ArrayList<>();
        private final List<String> arguments = new ArrayList<>();
        private final Map<String, String> environment = new HashMap<>();
        private final List<String> hiddenPrefixes = new ArrayList<>();
        private Optional<Path> errorLog = Optional.empty();
        private Optional<Consumer<String>> lineListener = Optional.empty();
        private Path javaHome = Path.of(System.getProperty("java.home"));
        private boolean watchesParent = true;

        private Command(Class<?> mainClass) {
            this.mainClass = mainClass;
        }

        /** Sets the child's Java installation, instead of this JVM's. */
        public Command javaHome(Path directory) {
            javaHome = directory;
            return this;
        }

        /** Adds JVM options, such as {@code -Xmx256m}. A garbage collector option overrides one set in the environment. */
        public Command jvmOptions(String... options) {
            return jvmOptions(List.of(options));
        }

        /** Adds a list of JVM options. */
        public Command jvmOptions(List<String> options) {
            jvmOptions.addAll(options);
            return this;
        }

        /** Adds arguments for {@code main}, converted with {@code toString()}. They are visible to other users of the machine. */
        public Command arguments(Object... values) {
            Stream.of(values).map(Object::toString).forEach(arguments::add);
            return this;
        }

        /** Adds a variable to the environment that the child inherits. */
        public Command environment(String name, String value) {
            environment.put(name, value);
            return this;
        }

        /** Keeps the child from inheriting the environment variables whose names start with a prefix. */
        public Command withoutEnvironment(String prefix) {
            hiddenPrefixes.add(prefix);
            return this;
        }

        /** Appends the child's standard error to a file. By default it goes to this process's standard error. */
        public Command errorsTo(Path log) {
            errorLog = Optional.of(log.toAbsolutePath());
            return this;
        }

        /** Passes each line of the child's standard output to a listener, in order, on a dedicated thread. */
        public Command onLine(Consumer<String> listener) {
            lineListener = Optional.of(listener);
            return this;
        }

        /**
         * Declares that the program exits at EOF on standard input, which occurs when the parent terminates. The child then
         * runs without a parent watchdog thread and can close its files cleanly.
         */
        public Command exitsOnEndOfInput() {
            watchesParent = false;
            return this;
        }

        /**
         * Starts the child without waiting for its {@code main}.
         *
         * @throws UncheckedIOException if the process cannot be started, or the error log cannot be written
         */
        public ChildJvm start() {
            return start(List.of());
        }

        ChildJvm start(List<String> firstArguments) {
            ProcessBuilder builder = new ProcessBuilder(commandLine(firstArguments));
            builder.environment()
                    .keySet()
                    .removeIf(name -> hiddenPrefixes.stream().anyMatch(name::startsWith));
            builder.environment().putAll(environment);
            if (jvmOptions.stream().anyMatch(COLLECTOR.asMatchPredicate())) { // the JVM rejects two collectors
                for (String variable : OPTION_VARIABLES) {
                    builder.environment()
                            .computeIfPresent(
                                    variable,
                                    (name, options) ->
                                            COLLECTOR.matcher(options).replaceAll(""));
                }
            }
            try {
                ChildJvm child =
                        new ChildJvm(builder.redirectError(errorTarget()).start(), errorLog);
                lineListener.ifPresentOrElse(child::readLines, () -> child.outputRead.complete(null));
                return child;
            } catch (IOException e) {
                throw new UncheckedIOException("cannot start " + mainClass.getName(), e);
            }
        }

        private List<String> commandLine(List<String> firstArguments) {
            List<String> words = new ArrayList<>();
            words.add(javaHome.resolve("bin").resolve("java").toString());
            words.addAll(javaArguments(classPath(), firstArguments));
            return words;
        }

        /**
         * Returns the arguments after {@code java}, for callers that launch the process themselves, for example remotely. That
         * requires {@link #exitsOnEndOfInput}, because a remote process cannot monitor this one.
         *
         * @param firstArguments for {@code main}, before those of {@link #arguments}
         */
        public List<String> javaArguments(String classPath, List<String> firstArguments) {
            List<String> words = new ArrayList<>(jvmOptions);
            words.addAll(List.of("-cp", classPath));
            if (watchesParent) {
                words.add(ParentWatchdog.class.getName());
                words.add(Long.toString(ProcessHandle.current().pid()));
            }
            words.add(mainClass.getName());
            words.addAll(firstArguments);
            words.addAll(arguments);
            return words;
        }

        /** Test runners put a modular application on the module path; the child gets those jars on its class path. */
        private static String classPath() {
            return Stream.of("java.class.path", "jdk.module.path")
                    .map(property -> System.getProperty(property, ""))
                    .filter(path -> !path.isEmpty())
                    .collect(Collectors.joining(File.pathSeparator));
        }

        private ProcessBuilder.Redirect errorTarget() throws IOException {
            if (errorLog.isEmpty()) {
                return ProcessBuilder.Redirect.INHERIT;
            }
            Files.createDirectories(errorLog.get().getParent());
            return ProcessBuilder.Redirect.appendTo(errorLog.get().toFile());
        }
    }
}
