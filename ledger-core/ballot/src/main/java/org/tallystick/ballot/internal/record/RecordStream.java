package org.tallystick.ballot.internal.record;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import org.tallystick.model.LedgerException;

/** An archive that is written while it is read, so that only one event is in memory. For one thread at a time. */
public final class RecordStream extends InputStream {
    private final Supplier<List<ArchiveEntry>> events;
    private final Instant began;
    private ArchiveWriter writer; // made with the first read, since it writes the header at once
    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private InputStream unread = InputStream.nullInputStream();

    /** @param events gives the files of one event after another, and then none */
    public RecordStream(Instant began, Supplier<List<ArchiveEntry>> events) {
        this.began = began;
        this.events = events;
    }

    @Override
    public int read() throws IOException {
        return withNextBytes().read();
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        return length == 0 ? 0 : withNextBytes().read(target, offset, length);
    }

    private InputStream withNextBytes() throws IOException {
        if (unread.available() > 0) {
            return unread;
        }
        if (writer == null) {
            writer = new ArchiveWriter(written, began);
        }
        try {
            for (ArchiveEntry entry : events.get()) {
                writer.write(entry);
            }
        } catch (LedgerException e) {
            throw new IOException("the record cannot be read: " + e.getMessage(), e);
        }
        unread = new ByteArrayInputStream(written.toByteArray());
        written.reset();
        return unread;
    }
}
