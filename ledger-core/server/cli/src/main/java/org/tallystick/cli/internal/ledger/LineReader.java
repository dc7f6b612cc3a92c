package org.tallystick.cli.internal.ledger;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import org.tallystick.model.Bytes;

/**
 * Reads whole lines ahead on its own thread, and hands them over in chunks of bounded size. A chunk has whatever has arrived, so
 * a file gives full chunks, and a line from a slow pipe does not wait for others. Thread-safe.
 */
final class LineReader implements AutoCloseable {
    /** Enough for the largest content as JSON, with every character escaped. */
    static final int MAX_LINE_BYTES = 400_000;

    static final int MAX_CHUNK_LINES = 4_096;

    /** A chunk ends with the line that brings it to this size. */
    private static final int FULL_CHUNK_BYTES = 1 << 20;

    private static final int READ_BYTES = 64 << 10;

    /**
     * Consecutive lines.
     *
     * @param text the lines, each followed by a line feed
     * @param end the number of bytes in the input up to the end of the last line
     */
    record Chunk(Bytes text, int lines, long end) {}

    // Guarded by this.
    private final ByteArrayOutputStream text = new ByteArrayOutputStream();
    private int lines;
    private long end;
    private boolean isAtEnd;
    private boolean isClosed;
    private IOException failure;

    private LineReader() {}

    /** Starts to read after a number of lines. The input is closed at its end, or once a read returns after {@link #close}. */
    static LineReader start(InputStream input, long skip) {
        LineReader reader = new LineReader();
        Thread thread = new Thread(() -> reader.readAll(input, skip), "tallystick-input");
        thread.setDaemon(true);
        thread.start();
        return reader;
    }

    private void readAll(InputStream input, long skip) {
        IOException problem = new IOException("the input was not read to its end");
        try (input) {
            long count = split(input, skip);
            problem = count < skip
                    ? new IOException("--skip is " + skip + ", but the input has " + count + " lines")
                    : null;
        } catch (IOException e) {
            problem = e;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            finish(problem);
        }
    }

    /** Returns the number of lines read. The last one needs no line feed. */
    private long split(InputStream input, long skip) throws IOException, InterruptedException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        byte[] buffer = new byte[READ_BYTES];
        long count = 0;
        long offset = 0;
        for (int size = input.read(buffer); size >= 0; size = input.read(buffer)) {
            for (int start = 0; start < size; ) {
                int stop = indexOfLineFeed(buffer, start, size);
                // A skipped line may have any length; one byte of it shows that it exists.
                line.write(buffer, start, count < skip && line.size() > 0 ? 0 : stop - start);
                if (line.size() > MAX_LINE_BYTES) {
                    throw new IOException("line " + (count + 1) + " has more than " + MAX_LINE_BYTES + " bytes");
                } else if (stop < size) {
                    if (++count > skip && !add(line, offset + stop + 1)) {
                        return count;
                    }
                    line.reset();
                }
                start = stop + 1;
            }
            offset += size;
        }
        if (line.size() > 0 && ++count > skip) {
            add(line, offset);
        }
        return count;
    }

    /** Returns the limit if there is none. */
    private static int indexOfLineFeed(byte[] bytes, int from, int limit) {
        int index = from;
        while (index < limit && bytes[index] != '\n') {
            index++;
        }
        return index;
    }

    /** Waits while the chunk is full. Returns false if the reader is closed. */
    private synchronized boolean add(ByteArrayOutputStream line, long endOfLine)
            throws IOException, InterruptedException {
        while (!isClosed && (lines == MAX_CHUNK_LINES || text.size() >= FULL_CHUNK_BYTES)) {
            wait();
        }
        line.writeTo(text);
        text.write('\n');
        lines++;
        end = endOfLine;
        notifyAll();
        return !isClosed;
    }

    private synchronized void finish(IOException problem) {
        failure = problem;
        isAtEnd = true;
        notifyAll();
    }

    /**
     * Waits for at least one line; empty at the end of the input.
     *
     * @throws IOException if the next line cannot be read, or is too long
     * @throws InterruptedException also if the reader is closed
     */
    synchronized Optional<Chunk> next() throws IOException, InterruptedException {
        while (lines == 0 && !isAtEnd && !isClosed) {
            wait();
        }
        if (isClosed) {
            throw new InterruptedException();
        } else if (lines == 0 && failure != null) {
            throw failure;
        }
        Chunk chunk = new Chunk(Bytes.wrap(text.toByteArray()), lines, end);
        text.reset();
        lines = 0;
        notifyAll();
        return chunk.lines() == 0 ? Optional.empty() : Optional.of(chunk);
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        notifyAll();
    }
}
