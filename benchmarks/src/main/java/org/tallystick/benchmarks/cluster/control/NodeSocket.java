package org.tallystick.benchmarks.cluster.control;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A Unix domain socket on which the load generator accepts one node process. It is in a directory that only its owner can enter,
 * and is removed when the node has connected. Thread-safe.
 *
 * <p>The connection is non-blocking, with selectors. A blocking channel would be closed by an interrupt of any thread that writes,
 * and Linux would wake its reader whenever the other end reads.
 */
public final class NodeSocket implements ControlChannel.Connector, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeSocket.class);

    private final Path path;
    private final ServerSocketChannel server;

    /** Starts listening. */
    public NodeSocket() throws IOException {
        path = Files.createTempDirectory("tallystick-").resolve("control");
        server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            server.bind(UnixDomainSocketAddress.of(path));
        } catch (IOException e) {
            close();
            throw new IOException("cannot listen on " + path + "; set java.io.tmpdir to a short local path", e);
        }
    }

    /** The argument for {@link #dial}. */
    public Path path() {
        return path;
    }

    @Override
    public ControlChannel connect() throws IOException {
        try {
            return channelOf(server.accept());
        } finally {
            close();
        }
    }

    /** Opens the node's end. */
    public static ControlChannel dial(Path path) throws IOException {
        return channelOf(SocketChannel.open(UnixDomainSocketAddress.of(path)));
    }

    /** Stops listening, which fails a waiting {@link #connect}. An accepted connection stays open. */
    @Override
    public void close() {
        try {
            server.close();
            Files.deleteIfExists(path);
            Files.deleteIfExists(path.getParent());
        } catch (IOException e) {
            LOG.warn("cannot remove {}: {}", path, e.toString());
        }
    }

    private static ControlChannel channelOf(SocketChannel socket) throws IOException {
        socket.configureBlocking(false);
        return new ControlChannel(new SocketInput(socket), new SocketOutput(socket));
    }

    private static Selector selectorFor(SocketChannel socket, int operation) throws IOException {
        return socket.register(Selector.open(), operation).selector();
    }

    private static void await(Selector selector) throws IOException {
        try {
            selector.select(key -> {});
        } catch (ClosedSelectorException e) {
            throw new IOException("the control socket is closed", e);
        }
    }

    private static final class SocketInput extends InputStream {
        private final SocketChannel socket;
        private final Selector readable;

        SocketInput(SocketChannel socket) throws IOException {
            this.socket = socket;
            this.readable = selectorFor(socket, SelectionKey.OP_READ);
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            int count = 0;
            while (count == 0 && length > 0) {
                await(readable);
                count = socket.read(ByteBuffer.wrap(bytes, offset, length));
            }
            return count;
        }

        @Override
        public void close() throws IOException {
            try (socket) {
                readable.close();
            }
        }
    }

    private static final class SocketOutput extends OutputStream {
        private final SocketChannel socket;
        private final Selector writable;

        SocketOutput(SocketChannel socket) throws IOException {
            this.socket = socket;
            this.writable = selectorFor(socket, SelectionKey.OP_WRITE);
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            ByteBuffer buffer = ByteBuffer.wrap(bytes, offset, length);
            for (socket.write(buffer); buffer.hasRemaining(); socket.write(buffer)) {
                await(writable);
            }
        }

        @Override
        public void close() throws IOException {
            try (socket) {
                writable.close();
            }
        }
    }
}
