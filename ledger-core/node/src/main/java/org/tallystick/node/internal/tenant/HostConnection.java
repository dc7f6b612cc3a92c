package org.tallystick.node.internal.tenant;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import javax.net.ssl.SSLSocket;
import org.slf4j.LoggerFactory;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.SafeText;

/**
 * A connection between two hosts of one organisation, for one request. For one thread; any thread may close it.
 *
 * <p>After the handshake each side sends the version and its host's id. A request is its kind, a record, a number of bytes and the
 * declared losses. An answer is a verdict, a generation and a reason.
 */
public final class HostConnection implements AutoCloseable {
    private static final int VERSION = 1;
    private static final int BUFFER_BYTES = 64 << 10;
    private static final int MAX_REASON = 1_000;
    private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration SILENCE_TIMEOUT = Duration.ofSeconds(90);

    /** What a host asks of another. */
    public enum Kind {
        /** To note that the sender founds or adds a ledger. */
        CLAIM,
        /** Whether it would take a tenant now; this changes nothing. */
        OFFER,
        /** To take a tenant that the sender has fenced. */
        HAND_OVER
    }

    /**
     * A request.
     *
     * @param tenant whose holder is the sender for a claim, and else the receiver
     * @param bytes of the tenant's files
     */
    public record Request(Kind kind, TenantRecord tenant, long bytes, Set<String> declaredLosses) {}

    /** How a request has ended, or goes on. */
    public enum Verdict {
        /** For a hand-over: the receiver has the tenant on its disk, or has had it. */
        ACCEPTED,
        /** For a hand-over: the receiver has never had this generation, and will not get it unless it is sent again. */
        REFUSED,
        /** Nothing is known; ask again. */
        LATER,
        /** The receiver waits for the files; another answer follows them. */
        SEND
    }

    /** An answer, with the highest generation of the ledger that the receiver knows. */
    public record Answer(Verdict verdict, long generation, String reason) {
        /** An answer whose generation does not matter. */
        public static Answer of(Verdict verdict, String reason) {
            return new Answer(verdict, 0, reason);
        }
    }

    private final Socket plain;
    private final long began = System.nanoTime();
    private volatile long lastProgress = began;
    private volatile String peerId; // null until the handshake is done
    private DataInputStream in;
    private DataOutputStream out;

    HostConnection(Socket plain) {
        this.plain = plain;
    }

    void handshake(HostTls tls, boolean asClient, String ownId) throws IOException {
        plain.setTcpNoDelay(true);
        SSLSocket socket = tls.secure(plain, asClient);
        in = new DataInputStream(new BufferedInputStream(
                new FilterInputStream(socket.getInputStream()) {
                    @Override
                    public int read(byte[] bytes, int offset, int length) throws IOException {
                        lastProgress = System.nanoTime();
                        return super.read(bytes, offset, length);
                    }
                },
                BUFFER_BYTES));
        out = new DataOutputStream(new BufferedOutputStream(
                new FilterOutputStream(socket.getOutputStream()) {
                    @Override
                    public void write(byte[] bytes, int offset, int length) throws IOException {
                        lastProgress = System.nanoTime();
                        this.out.write(bytes, offset, length);
                    }
                },
                BUFFER_BYTES));
        out.writeInt(VERSION);
        out.writeUTF(ownId);
        out.flush();
        if (in.readInt() != VERSION) {
            throw new IOException("the other host runs a version of Tallystick that moves tenants in another way");
        }
        peerId = in.readUTF();
    }

    /** The id of the other host. */
    public String peerId() {
        return peerId;
    }

    InetAddress remote() {
        return plain.getInetAddress();
    }

    boolean isAuthenticated() {
        return peerId != null;
    }

    boolean isOverdue(long nowNanos) {
        return isAuthenticated()
                ? nowNanos - lastProgress > SILENCE_TIMEOUT.toNanos()
                : nowNanos - began > HANDSHAKE_TIMEOUT.toNanos();
    }

    boolean isClosed() {
        return plain.isClosed();
    }

    /** Sends a request, and waits for its first answer. */
    public Answer ask(Request request) throws IOException {
        out.writeUTF(request.kind().name());
        out.writeUTF(request.tenant().toJson());
        out.writeLong(request.bytes());
        out.writeUTF(String.join(",", request.declaredLosses()));
        out.flush();
        return readAnswer();
    }

    /** Sends the files after {@link Verdict#SEND}, and waits for the last answer. */
    public Answer send(TenantArchive files) throws IOException {
        files.writeTo(out);
        return readAnswer();
    }

    private Answer readAnswer() throws IOException {
        try {
            return new Answer(Verdict.valueOf(in.readUTF()), in.readLong(), in.readUTF());
        } catch (IllegalArgumentException e) {
            throw new IOException("the other host's answer is malformed", e);
        }
    }

    Request readRequest() throws IOException {
        try {
            return new Request(
                    Kind.valueOf(in.readUTF()),
                    TenantRecord.parse(in.readUTF()),
                    in.readLong(),
                    Set.of(in.readUTF().split(",")));
        } catch (MalformedException | IllegalArgumentException e) {
            throw new IOException("the other host's request is malformed", e);
        }
    }

    /** Asks for the files of a hand-over, and reads them into an empty directory. */
    public void receive(Request request, Path directory) throws IOException {
        answer(Answer.of(Verdict.SEND, ""));
        TenantArchive.read(in, request.bytes(), directory);
    }

    void answer(Answer answer) throws IOException {
        out.writeUTF(answer.verdict().name());
        out.writeLong(answer.generation());
        out.writeUTF(SafeText.line(answer.reason(), MAX_REASON));
        out.flush();
    }

    /** Waits until the other side has closed. Closing first could reset the connection before it has read the answer. */
    void awaitEnd() throws IOException {
        if (in.read() >= 0) {
            throw new IOException("the other host has sent more than one request");
        }
    }

    /** Closes the socket beneath TLS, which never blocks. Every message carries its own end. */
    @Override
    public void close() {
        try {
            plain.close();
        } catch (IOException e) {
            LoggerFactory.getLogger(HostConnection.class).debug("a connection to a host cannot be closed", e);
        }
    }
}
