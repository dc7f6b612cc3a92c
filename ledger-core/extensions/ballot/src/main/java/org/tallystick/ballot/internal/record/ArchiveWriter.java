package org.tallystick.ballot.internal.record;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import org.tallystick.ballot.contract.internal.RecordJson;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Streams a Belenios archive. The format has no trailer blocks, so no finishing step is needed. The caller closes the stream. */
public final class ArchiveWriter {
    static final String HEADER_NAME = "BELENIOS";

    private final OutputStream out;
    private final long seconds;

    /** Writes the archive header with the poll's start time. */
    public ArchiveWriter(OutputStream out, Instant startedAt) throws IOException {
        this.out = out;
        this.seconds = startedAt.getEpochSecond();
        write(HEADER_NAME, Bytes.utf8("{\"version\":" + RecordJson.VERSION + ",\"timestamp\":\"" + seconds + "\"}"));
    }

    /** Appends a file. */
    public void write(ArchiveEntry entry) throws IOException {
        write(entry.name(), entry.content());
    }

    /** Starts a data file. The caller writes the content directly to the stream, then calls {@link #endData}. */
    void beginData(Hash hash, long size) throws IOException {
        out.write(new TarHeader(ArchiveEntry.nameOf(hash, false), size, seconds).toBlock());
    }

    void endData(long size) throws IOException {
        out.write(new byte[new TarHeader("", size, seconds).padding()]);
    }

    private void write(String name, Bytes content) throws IOException {
        TarHeader header = new TarHeader(name, content.size(), seconds);
        out.write(header.toBlock());
        out.write(content.toArray());
        out.write(new byte[header.padding()]);
    }
}
