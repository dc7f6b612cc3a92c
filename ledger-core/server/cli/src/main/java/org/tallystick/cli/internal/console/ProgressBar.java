package org.tallystick.cli.internal.console;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.Locale;
import java.util.function.LongSupplier;

/** Shows on one line of a terminal how far an input has been written, and erases that line at the end. Not thread-safe. */
public final class ProgressBar implements AutoCloseable {
    private static final int CELLS = 24;
    private static final double NANOS_PER_SECOND = 1e9;

    private final PrintWriter terminal;
    private final long totalBytes;
    private final LongSupplier nanoTime;
    private final long startNanos;
    private int width; // of the text on the screen

    /** @param totalBytes 0 if it is unknown, as for a pipe; only the count and the rate are shown then */
    public ProgressBar(PrintWriter terminal, long totalBytes, LongSupplier nanoTime) {
        this.terminal = terminal;
        this.totalBytes = totalBytes;
        this.nanoTime = nanoTime;
        this.startNanos = nanoTime.getAsLong();
    }

    /**
     * Redraws the line.
     *
     * @param lines written since the start
     * @param bytes the size of those lines
     * @param position in the input, which is larger if lines were skipped
     */
    public void show(long lines, long bytes, long position) {
        show(lines, "lines", bytes, position, totalBytes);
    }

    /** Redraws the line for a job that is measured in entries instead of bytes. */
    public void showEntries(long entries, long total) {
        show(entries, "entries", entries, entries, total);
    }

    private void show(long count, String unit, long progress, long position, long total) {
        double seconds = Math.max(1, nanoTime.getAsLong() - startNanos) / NANOS_PER_SECOND;
        String text = String.format(Locale.ROOT, "%,d %s  %,.0f/s", count, unit, count / seconds);
        if (total > 0) {
            long done = Math.min(position, total); // the file may have grown
            int filled = (int) (CELLS * done / total);
            String bar = "#".repeat(filled) + "-".repeat(CELLS - filled);
            text = String.format(Locale.ROOT, "[%s] %3d%%  %s", bar, 100 * done / total, text);
            if (progress > 0) {
                Duration left = Duration.ofSeconds(Math.round(seconds * (total - done) / progress));
                text += String.format(Locale.ROOT, "  %d:%02d left", left.toMinutes(), left.toSecondsPart());
            }
        }
        draw(text);
    }

    /** Replaces the line with another text. */
    public void draw(String text) {
        terminal.print("\r" + text + " ".repeat(Math.max(0, width - text.length())));
        terminal.flush();
        width = text.length();
    }

    @Override
    public void close() {
        width += "^C".length(); // which the terminal may have echoed
        draw("");
        draw("");
    }
}
