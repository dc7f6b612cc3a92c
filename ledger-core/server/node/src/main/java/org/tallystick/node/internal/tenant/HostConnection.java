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
import javax.net.ssl.SSLSocket;
import org.slf4j.LoggerFactory;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.SafeText;

/**
 * A single-request connection between two hosts of one organisation. Not thread-safe, but any thread may close it.
 *
 * <p>After the handshake, each side sends the protocol version and its host id. A request consists of its kind, a record and a
 * byte count. A response consists of a verdict, a generation and a reason.
 */
public final class HostConnection implements AutoCloseable {
    private static final int VERSION = 2;
    private static final int BUFFER_BYTES = 64 << 10;
    private static final int MAX_REASON = 1_000;
    private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(90);

    /** The request type. */
    public enum Kind {
        /** Checks whether the receiver would accept a tenant now, without side effects. */
        OFFER,
        /** Transfers a tenant that the sender has fenced. */
        HAND_OVER
    }

    /**
     * A request between hosts.
     *
     * @param tenant the tenant record
     * @param bytes the size of the tenant's files
     */
    public record Request(Kind kind, TenantRecord tenant, long bytes) {}

    /** The final or intermediate status of a request. */
    public enum Verdict {
        /** For a migration: the receiver has persisted the tenant, now or earlier. */
        ACCEPTED,
        /** For a migration: the receiver never had this generation, and will not get it unless it is resent. */
        REFUSED,
        /** The outcome is unknown; retry. */
        LATER,
        /** The receiver is ready for the files; a second response follows them. */
        SEND
    }

    /** A response, with the highest generation of the ledger known to the receiver. */
    public record Response(Verdict verdict, long generation, String reason) {
        /** Creates a response whose generation is irrelevant. */
        public static Response of(Verdict verdict, String reason) {
            return new Response(verdict, 0, reason);
        }
    }

    private final Socket plain;
    private final long startNanos = System.nanoTime();
    private volatile long lastProgress = startNanos;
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
            throw new IOException(
                    "the other host runs a version of Tallystick with an incompatible migration protocol");
        }
        peerId = in.readUTF();
    }

    /** Returns the remote host's id. */
    public String peerId() {
        return peerId;
    }

    InetAddress remote() {
        return plain.getInetAddress();
    }

    boolean isAuthenticated() {
        return peerId != null;
    }

    boolean isTimedOut(long nowNanos) {
        return isAuthenticated()
                ? nowNanos - lastProgress > IDLE_TIMEOUT.toNanos()
                : nowNanos - startNanos > HANDSHAKE_TIMEOUT.toNanos();
    }

    boolean isClosed() {
        return plain.isClosed();
    }

    /** Sends a request and waits for the first response. */
    public Response request(Request request) throws IOException {
        out.writeUTF(request.kind().name());
        out.writeUTF(request.tenant().toJson());
        out.writeLong(request.bytes());
        out.flush();
        return readResponse();
    }

    /** Sends the files after {@link Verdict#SEND} and waits for the final response. */
    public Response send(TenantArchive files) throws IOException {
        files.writeTo(out);
        return readResponse();
    }

    private Response readResponse() throws IOException {
        try {
            return new Response(Verdict.valueOf(in.readUTF()), in.readLong(), in.readUTF());
        } catch (IllegalArgumentException e) {
            throw new IOException("the other host's response is malformed", e);
        }
    }

    Request readRequest() throws IOException {
        try {
            return new Request(Kind.valueOf(in.readUTF()), TenantRecord.parse(in.readUTF()), in.readLong());
        } catch (MalformedException | IllegalArgumentException e) {
            throw new IOException("the other host's request is malformed", e);
        }
    }

    /** Requests the files of a migration and writes them into an empty directory. */
    public void receive(Request request, Path directory) throws IOException {
        respond(Response.of(Verdict.SEND, ""));
        TenantArchive.read(in, request.bytes(), directory);
    }

    void respond(Response response) throws IOException {
        out.writeUTF(response.verdict().name());
        out.writeLong(response.generation());
        out.writeUTF(SafeText.line(response.reason(), MAX_REASON));
        out.flush();
    }

    /** Waits for the peer to close. Closing first could reset the connection before the peer has read the response. */
    void awaitEnd() throws IOException {
        if (in.read() >= 0) {
            throw new IOException("the other host has sent more than one request");
        }
    }

    /** Closes the underlying socket rather than the TLS layer, so it never blocks. Messages are self-delimiting. */
    @Override
    public void close() {
        try {
            plain.close();
        } catch (IOException e) {
            LoggerFactory.getLogger(HostConnection.class).debug("a connection to a host cannot be closed", e);
        }
    }
}
