package org.tallystick.cli.internal.console;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.tallystick.cli.internal.log.ConsoleLog;
import org.tallystick.cli.internal.log.LogFormat;
import org.tallystick.cli.internal.log.LogLevels;
import org.tallystick.internal.common.runtime.HeapMonitor;
import org.tallystick.node.Setting;
import org.tallystick.node.SettingException;
import org.tallystick.node.SettingsFile;
import org.tallystick.support.LogScope;

/** The standard streams and the log of the CLI's own process. An application that runs a command in its JVM keeps its own. */
public final class ProcessConsole {
    /** The name of the CLI's entry point, which is also the logger of what commands print. */
    public static final String MAIN_CLASS = "org.tallystick.cli.TallystickCli";

    /** Makes commands other than {@code run} log, with the syntax of {@link Setting#LOG_LEVEL}. */
    private static final String LEVEL_PROPERTY = "tallystick.log.level";

    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(2);

    // S_IFMT and S_IFCHR of POSIX.
    private static final int FILE_TYPE_MASK = 0xF000;
    private static final int CHARACTER_DEVICE = 0x2000;

    /** Shorter than the time after which a ledger fails, since only a new process is sure to get its memory back. */
    private static final Duration MAX_FULL_HEAP = Duration.ofSeconds(30);

    private static final String FULL_HEAP_MESSAGE = "The heap has been full for " + MAX_FULL_HEAP.toSeconds()
            + " s. The process exits; start it again. If this recurs, give it more memory, or raise -Xmx in JAVA_OPTS.";

    private final StandardStream out = new StandardStream(new FileOutputStream(FileDescriptor.out));
    private final StandardStream err = new StandardStream(new FileOutputStream(FileDescriptor.err));
    private final Optional<ConsoleLog> log;
    private boolean wasHeapFull; // on the heap monitor's thread, like the next field
    private long heapFullSinceNanos;

    /** Takes over {@code System.out}, {@code System.err} and SLF4J. */
    public ProcessConsole() {
        System.setErr(new PrintStream(err, true, charsetOf("stderr")));
        System.setOut(System.err); // keep library and contract output out of the result
        log = ConsoleLog.install();
        try {
            log.ifPresent(own -> own.setLevels(LogLevels.parse(System.getProperty(LEVEL_PROPERTY, "off"))));
        } catch (IllegalArgumentException e) {
            System.err.println("tallystick: " + LEVEL_PROPERTY + " is ignored: " + e.getMessage());
        }
    }

    public Writer out() {
        return new OutputStreamWriter(out, charsetOf("stdout"));
    }

    public Writer err() {
        return new OutputStreamWriter(err, charsetOf("stderr"));
    }

    private static Charset charsetOf(String stream) {
        return Shell.LOCAL == Shell.WINDOWS
                ? WindowsText.outputCharset(stream, System.getProperties())
                : StandardCharsets.UTF_8;
    }

    /** {@link System#console()} is only the fallback: it ignores standard error, and is absent whenever the input is a pipe. */
    @SuppressWarnings("SystemConsoleNull")
    public // it is null without a terminal, except in JDK 22 to 24
    boolean isErrorOnTerminal() {
        try {
            int mode = (Integer) Files.getAttribute(Path.of("/dev/fd/2"), "unix:mode");
            return (mode & FILE_TYPE_MASK) == CHARACTER_DEVICE;
        } catch (IOException | UnsupportedOperationException e) {
            return System.console() != null;
        }
    }

    /** From now on output never blocks, and only a stop signal or a heap that stays full terminates the process. */
    public void serveUntil(Runnable stop) {
        out.detach();
        err.detach();
        Signals.ignoreHangUps();
        Signals.onStop(stop);
        new HeapMonitor().add(this::onHeapSample);
    }

    private void onHeapSample(boolean isFull, long nowNanos) {
        if (isFull && !wasHeapFull) {
            heapFullSinceNanos = nowNanos;
        }
        wasHeapFull = isFull;
        if (isFull && nowNanos - heapFullSinceNanos >= MAX_FULL_HEAP.toNanos()) {
            haltForFullHeap();
        }
    }

    /** Discards standard input on a thread of its own, and runs an action at its end. */
    public void onEndOfInput(Runnable action) {
        Runnable reader = () -> {
            try {
                System.in.transferTo(OutputStream.nullOutputStream());
            } catch (IOException expected) {
                // A broken pipe has ended too.
            }
            action.run();
        };
        Thread thread = new Thread(reader, "tallystick-input");
        thread.setDaemon(true);
        thread.start();
    }

    /** An orderly shutdown needs memory, and a node loses nothing if its process ends abruptly. */
    private void haltForFullHeap() {
        try {
            LoggerFactory.getLogger(ProcessConsole.class).error(FULL_HEAP_MESSAGE);
            drain();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            Runtime.getRuntime().halt(Exit.FAILED.ordinal());
        }
    }

    /** Like {@link #serveUntil}, but closing the terminal also counts as a stop signal. */
    public void superviseUntil(Runnable stop) {
        out.detach();
        err.detach();
        Signals.onStopOrHangUp(stop);
    }

    /** Selects JSON before the settings are validated, so that an error in them is logged as JSON too. */
    public void selectFormatEarly(Path directory, Map<String, String> environment) {
        try {
            String format = environment.get(Setting.LOG_FORMAT.variable());
            if (format == null) {
                format = SettingsFile.read(directory).getOrDefault(Setting.LOG_FORMAT.key(), "text");
            }
            setFormat(LogFormat.parse(format));
        } catch (IOException | SettingException | IllegalArgumentException expected) {
            // Reading the settings reports it.
        }
    }

    /** Starts the log of a node. */
    public void startLog(LogFormat format, LogLevels levels) {
        setFormat(format);
        log.ifPresent(own -> {
            own.setLevels(levels);
            own.captureProcessOutput();
        });
    }

    private void setFormat(LogFormat format) {
        log.ifPresent(own -> {
            own.setFormat(format);
            if (own.isJson()) {
                err.formatNoticesWith(text -> own.format(Level.WARN, StandardStream.class.getName(), text, null));
            }
        });
    }

    /** Returns the scope for the messages of the process that belong to no ledger. */
    public Optional<LogScope> logScope() {
        return log.map(ConsoleLog::processScope);
    }

    /**
     * Logs what a command would print, if the log is JSON.
     *
     * @param thrown null if there is none
     * @return whether it was logged
     */
    public boolean logIfJson(Level level, String text, Throwable thrown) {
        Optional<ConsoleLog> json = log.filter(ConsoleLog::isJson);
        json.ifPresent(own -> own.write(level, MAIN_CLASS, text, thrown));
        return json.isPresent();
    }

    /** Waits briefly for queued output to be written. */
    public void drain() throws InterruptedException {
        out.drain(DRAIN_TIMEOUT);
        err.drain(DRAIN_TIMEOUT);
    }
}
