package org.tallystick.ballot.internal.record;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.tallystick.ballot.contract.PollRecords;
import org.tallystick.ballot.contract.PollRecords.CredentialList;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.Overview;
import org.tallystick.ballot.contract.internal.Election;
import org.tallystick.ballot.contract.internal.RecordJson;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerException;

/**
 * Generates a poll's archive lazily as it is read. It buffers one event or one credential batch at a time, so a slow reader of
 * a large poll uses little memory. Not thread-safe.
 */
public final class RecordStream extends InputStream {
    /** JSON size of a listed credential: its digits, two quotes, and the preceding comma or bracket. */
    private static final int BYTES_PER_CREDENTIAL = 64 + 3;

    /** Approximate expansion factor of a ballot encoded as JSON. */
    private static final int JSON_BYTES_PER_BYTE = 2;

    private final LedgerRecord record;
    private final Head head;
    private final CredentialList list;
    private final long maxEvents;
    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private final ArchiveWriter writer;
    private InputStream unread = InputStream.nullInputStream();
    private int writtenCredentials;

    /**
     * @param poll a poll whose election is fixed; the archive ends with its head's last event
     * @param maxEvents truncates the archive to this number of events; at least 1
     */
    public RecordStream(PollQueries ledger, Overview poll, long maxEvents) {
        this.record = new LedgerRecord(ledger, poll);
        this.head = poll.head();
        this.list = poll.terms().credentials();
        this.maxEvents = maxEvents;
        try {
            this.writer =
                    new ArchiveWriter(written, poll.election().orElseThrow().fixed());
        } catch (IOException e) {
            throw new UncheckedIOException("memory cannot be written", e);
        }
    }

    /** Estimates a stream's heap usage: the election as JSON and as terms, and a batch or a ballot as JSON, buffered twice. */
    public static long heapBytes(Overview poll) {
        long ofElection = poll.election().orElseThrow().json().size();
        long ofBallot =
                (long) JSON_BYTES_PER_BYTE * Election.ballotSize(poll.terms().protocolQuestions());
        return 2 * (ofElection + ofBallot + BYTES_PER_CREDENTIAL * PollRecords.BATCH_SIZE);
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
        try {
            if (writtenCredentials < list.size()) {
                writeBatch();
            } else if (record.events() < maxEvents) {
                write(record.next(head));
            }
        } catch (LedgerException e) {
            throw new IOException("the record cannot be read: " + e.getMessage(), e);
        }
        unread = new ByteArrayInputStream(written.toByteArray());
        written.reset();
        return unread;
    }

    /** The terms contain the list's hash and size, so its file can be started before the list is read. */
    private void writeBatch() throws IOException {
        List<Bytes> batch = record.batch(writtenCredentials / PollRecords.BATCH_SIZE + 1);
        long fileSize = (long) BYTES_PER_CREDENTIAL * list.size() + 1;
        if (writtenCredentials == 0) {
            write(record.electionAndTrustees(head));
            writer.beginData(list.hash(), fileSize);
        }
        for (Bytes credential : batch) {
            String item = (writtenCredentials == 0 ? "[" : ",") + RecordJson.point(credential);
            written.write(item.getBytes(StandardCharsets.US_ASCII));
            writtenCredentials++;
        }
        if (writtenCredentials == list.size()) {
            written.write(']');
            writer.endData(fileSize);
        }
    }

    private void write(List<ArchiveEntry> entries) throws IOException {
        for (ArchiveEntry entry : entries) {
            writer.write(entry);
        }
    }
}
