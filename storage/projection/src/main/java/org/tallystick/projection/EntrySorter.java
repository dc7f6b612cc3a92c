package org.tallystick.projection;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Consumer;
import org.tallystick.api.LedgerState.StateEntry;
import org.tallystick.model.Bytes;

/**
 * Sorts the entries of the state by key, with an external merge sort in bounded memory. The state is stored by hash, and H2 writes
 * a page of each index for every row that arrives in that order. Not thread-safe; blocks on disk I/O.
 */
final class EntrySorter implements Closeable {
    private static final Comparator<StateEntry> BY_KEY =
            Comparator.comparing(StateEntry::contract).thenComparing(StateEntry::key);
    private static final int BYTES_PER_ENTRY = 150; // estimated heap overhead
    private static final int BUFFER_BYTES = 16 << 10;

    /**
     * The bounds of a sorter. A larger state is passed on in several sorted sequences.
     *
     * @param runBytes the heap for the entries that are sorted at once
     * @param runs how many such runs are merged
     */
    record Limits(int runBytes, int runs) {
        static final Limits DEFAULT = new Limits(8 << 20, 256);
    }

    private final Path directory;
    private final Limits limits;
    private final Consumer<StateEntry> target;
    private final List<StateEntry> buffered = new ArrayList<>();
    private final Queue<Run> runs = new PriorityQueue<>(Comparator.comparing(run -> run.head, BY_KEY));
    private long bufferedBytes;
    private FileChannel file; // null until the entries exceed one run

    /** @param directory gets a temporary file, which closing deletes */
    EntrySorter(Path directory, Limits limits, Consumer<StateEntry> target) {
        this.directory = directory;
        this.limits = limits;
        this.target = target;
    }

    /** Adds an entry that has a value. */
    void add(StateEntry entry) {
        buffered.add(entry);
        bufferedBytes += BYTES_PER_ENTRY
                + entry.key().size()
                + entry.value().orElseThrow().size();
        try {
            if (bufferedBytes >= limits.runBytes()) {
                writeRun();
            }
            if (runs.size() == limits.runs()) {
                mergeRuns();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Passes on the remaining entries. */
    void finish() throws IOException {
        if (runs.isEmpty()) {
            buffered.sort(BY_KEY);
            buffered.forEach(target);
        } else {
            writeRun();
            mergeRuns();
        }
    }

    private void writeRun() throws IOException {
        if (file == null) {
            file = FileChannel.open(
                    Files.createTempFile(directory, "sort", ".tmp"),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
        }
        Run run = new Run(file.position(), buffered.size());
        DataOutputStream out =
                new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(file), BUFFER_BYTES));
        buffered.sort(BY_KEY);
        for (StateEntry entry : buffered) {
            out.writeUTF(entry.contract());
            write(entry.key(), out);
            write(entry.value().orElseThrow(), out);
        }
        out.flush();
        buffered.clear();
        bufferedBytes = 0;
        run.enqueueNext();
    }

    private static void write(Bytes bytes, DataOutputStream out) throws IOException {
        out.writeInt(bytes.size());
        out.write(bytes.toArray());
    }

    private void mergeRuns() throws IOException {
        for (Run run = runs.poll(); run != null; run = runs.poll()) {
            target.accept(run.head);
            run.enqueueNext();
        }
        file.truncate(0);
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }

    /** Sorted entries in the file, and the first of them that has not been passed on. */
    private final class Run {
        private final DataInputStream in;
        private int unread;
        private StateEntry head;

        Run(long start, int entries) {
            this.in = new DataInputStream(new BufferedInputStream(new RunInput(start), BUFFER_BYTES));
            this.unread = entries;
        }

        void enqueueNext() throws IOException {
            if (unread > 0) {
                unread--;
                head = new StateEntry(in.readUTF(), readBytes(), Optional.of(readBytes()));
                runs.add(this);
            }
        }

        private Bytes readBytes() throws IOException {
            byte[] bytes = new byte[in.readInt()];
            in.readFully(bytes);
            return Bytes.wrap(bytes);
        }
    }

    /** Reads the file from a position of its own. */
    private final class RunInput extends InputStream {
        private long position;

        RunInput(long position) {
            this.position = position;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            int count = file.read(ByteBuffer.wrap(bytes, offset, length), position);
            position += Math.max(0, count);
            return count;
        }
    }
}
