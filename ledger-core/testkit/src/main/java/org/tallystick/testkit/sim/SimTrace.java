package org.tallystick.testkit.sim;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Hash;

/** A running SHA-256 over all simulation events: runs with the same hash behaved identically. */
public final class SimTrace {
    /** The event type. The ordinals are part of the hash. */
    public enum Kind {
        /** A node was started. */
        START,
        /** A node crashed. */
        CRASH,
        /** A task ran; the digest is its executor. */
        TASK,
        /** A scheduled task ran. */
        TIMER,
        /** A connection came up; the digest is the peer. */
        CONNECT,
        /** A connection ended; the digest is the peer. */
        DISCONNECT,
        /** A message arrived. */
        MESSAGE,
        /** An announcement arrived. */
        ANNOUNCE,
        /** A gossiped item arrived. */
        GOSSIP,
        /** A message was lost in transit; the node is the sender. */
        LOST,
        /** Records were appended to the vote journal. */
        JOURNAL,
        /** A batch was committed. */
        COMMIT,
        /** A client submitted a transaction. */
        SUBMIT,
        /** A client received a response. */
        ANSWER,
        /** A fault began or ended. */
        FAULT,
        /** A node's transport relayed a message; the digest is the target machine. */
        RELAY
    }

    private final MessageDigest digest = Sha256.digest();
    private final ByteBuffer buffer = ByteBuffer.allocate(8192);
    private final CRC32C checksum = new CRC32C();
    private final long[] counts = new long[Kind.values().length];
    private byte[] lastPayload;
    private long lastDigest;
    private Consumer<String> log;

    /** Also writes every subsequent event to a log, for debugging. */
    public void logTo(Consumer<String> newLog) {
        log = newLog;
    }

    /** Records an event. */
    public void record(long time, int node, Kind kind, long what) {
        counts[kind.ordinal()]++;
        if (buffer.remaining() < 19) {
            flush();
        }
        buffer.putLong(time).putShort((short) node).put((byte) kind.ordinal()).putLong(what);
        if (log != null) {
            log.accept(String.format(java.util.Locale.ROOT, "%14d n%d %s %x", time, node, kind, what));
        }
    }

    /** The number of events of the given kind. */
    public long count(Kind kind) {
        return counts[kind.ordinal()];
    }

    /** The total number of messages handled, gossip items handled and timers fired. */
    public long events() {
        return count(Kind.MESSAGE) + count(Kind.GOSSIP) + count(Kind.TIMER);
    }

    /** Whether a log is attached, so that building a description is worthwhile. */
    public boolean isLogged() {
        return log != null;
    }

    /** Writes extra detail to the log, without affecting the hash. */
    public void note(long time, int node, String text) {
        if (log != null) {
            log.accept(String.format(java.util.Locale.ROOT, "%14d n%d %s", time, node, text));
        }
    }

    /** A short digest of a payload, for {@link #record}. */
    public long digestOf(byte[] payload) {
        if (payload != lastPayload) { // hash a broadcast once; payloads are never modified
            checksum.reset();
            checksum.update(payload, 0, payload.length);
            lastPayload = payload;
            lastDigest = ((long) payload.length << 32) | checksum.getValue();
        }
        return lastDigest;
    }

    /** The hash of the trace so far. */
    public Hash hash() {
        flush();
        try {
            return Hash.of(((MessageDigest) digest.clone()).digest());
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("the JDK's SHA-256 can be cloned", e);
        }
    }

    private void flush() {
        digest.update(buffer.array(), 0, buffer.position());
        buffer.clear();
    }
}
