package org.tallystick.cli.internal.ledger;

import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.tallystick.cli.internal.command.CommandContext;
import org.tallystick.cli.internal.command.ControlSocket;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.ProgressBar;

/**
 * Carries the progress of an export from the node to the CLI's progress bar, through a small file beside the export. The CLI
 * removes that file when it is stopped, which ends the export.
 */
final class ExportProgress implements Closeable {
    private static final long REDRAW_MILLIS = 200;
    private static final int SIZE = 2 * Long.BYTES;

    private final Path file;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Thread drawing;

    private ExportProgress(Path file, PrintWriter terminal) {
        this.file = file;
        this.drawing = ControlSocket.commandThread(() -> draw(terminal));
    }

    private static Path fileOf(Path export) {
        return export.resolveSibling("." + export.getFileName() + ".progress");
    }

    /** Shows the progress until it is closed. Runs in the CLI's process. */
    static ExportProgress show(CommandContext program, Path export) throws IOException {
        Path file = fileOf(export);
        Files.deleteIfExists(file.getParent().toRealPath().resolve(file.getFileName())); // names a missing directory
        Files.write(file, new byte[SIZE], StandardOpenOption.CREATE_NEW);
        program.deleteAtExit(file);
        ExportProgress progress = new ExportProgress(file, program.terminal());
        progress.drawing.start();
        return progress;
    }

    /** Reports the progress. Runs in the node's process. */
    static void report(Path export, long written, long total) {
        byte[] counts =
                ByteBuffer.allocate(SIZE).putLong(written).putLong(total).array();
        try {
            Files.write(fileOf(export), counts, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
        } catch (IOException e) {
            throw Exit.FAILED.because("the export was stopped, and has left no file");
        }
    }

    private void draw(PrintWriter terminal) {
        try (ProgressBar bar = new ProgressBar(terminal, 0, System::nanoTime)) {
            while (!ended.await(REDRAW_MILLIS, TimeUnit.MILLISECONDS)) {
                ByteBuffer counts = ByteBuffer.wrap(Files.readAllBytes(file));
                bar.showEntries(counts.getLong(), counts.getLong());
            }
        } catch (IOException | InterruptedException stopped) {
            ended.countDown();
        }
    }

    @Override
    public void close() throws IOException {
        ended.countDown();
        try {
            drawing.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        Files.deleteIfExists(file);
    }
}
