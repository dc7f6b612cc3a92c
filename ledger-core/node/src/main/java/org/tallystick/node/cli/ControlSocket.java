package org.tallystick.node.cli;

import java.io.EOFException;
import java.io.IOException;
import java.io.StringWriter;
import java.io.Writer;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.codec.JsonNode;
import org.tallystick.internal.codec.JsonText;
import org.tallystick.model.Bytes;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;

/**
 * Carries command lines to a running node, through a socket file that only the node's user can reach. The node greets with one
 * byte when it has room, and only then is the command sent: so a caller that gives up on a frozen node knows that nothing was
 * done.
 */
final class ControlSocket {
    private static final Logger LOG = LoggerFactory.getLogger(ControlSocket.class);
    private static final int MAX_COMMANDS = 16;
    private static final int MAX_REQUEST = 4 << 20;
    private static final int MAX_FILE_NAME = 4_096;
    private static final Duration GREETING = Duration.ofSeconds(30);
    private static final long RETRY_MS = 100;

    private ControlSocket() {}

    private static UnixDomainSocketAddress address(NodeSettings settings) {
        Path file = settings.file("control").resolve("socket");
        if (Bytes.utf8(file.toString()).size() > 100) {
            throw settings.wrong(Setting.DIRECTORY, "its path is too long for a socket; use a shorter one, or a link");
        }
        return UnixDomainSocketAddress.of(file);
    }

    /** Only while the store is open here, which shows that an old socket belongs to no other process. */
    static ServerSocketChannel listen(NodeSettings settings) throws IOException {
        Path file = address(settings).getPath();
        Files.setPosixFilePermissions(
                Files.createDirectories(file.getParent()), PosixFilePermissions.fromString("rwx------"));
        Files.deleteIfExists(file);
        return ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(address(settings));
    }

    /** Answers commands until the socket is closed. */
    static void serve(ServerSocketChannel server, RunningNode node) throws InterruptedException {
        Semaphore room = new Semaphore(MAX_COMMANDS);
        while (server.isOpen()) {
            try {
                if (!room.tryAcquire(RETRY_MS, TimeUnit.MILLISECONDS)) {
                    continue;
                }
                SocketChannel client = server.accept();
                Thread thread = new Thread(
                        () -> {
                            try {
                                answer(client, node);
                            } finally {
                                room.release();
                            }
                        },
                        "tallystick-command");
                thread.setDaemon(true);
                thread.start();
            } catch (ClosedChannelException e) {
                return;
            } catch (IOException | OutOfMemoryError e) { // file descriptors or memory are short; the node goes on
                room.release();
                LOG.warn("no command can be accepted: {}", e.toString());
                TimeUnit.SECONDS.sleep(1);
            }
        }
    }

    private static void answer(SocketChannel client, RunningNode node) {
        try (client) {
            client.write(ByteBuffer.allocate(1));
            List<JsonNode> request = JsonText.parse(
                            Channels.newInputStream(client).readNBytes(MAX_REQUEST))
                    .list(3);
            Map<String, String> identities = new HashMap<>();
            ((List<?>) JsonText.valueOf(request.get(1)))
                    .stream()
                            .map(pair -> (List<?>) pair)
                            .forEach(pair -> identities.put((String) pair.get(0), (String) pair.get(1)));
            CallerFiles files = new CallerFiles(Path.of(request.get(0).text()), identities);
            String[] words = ((List<?>) JsonText.valueOf(request.get(2))).toArray(String[]::new);
            StringWriter out = new StringWriter();
            StringWriter err = new StringWriter();
            int code = new Tallystick(files, Map.of(), out, err, Optional.of(node)).execute(words);
            write(client, List.of(code, out, err));
        } catch (IOException | MalformedException e) {
            LOG.debug("a command was broken off", e);
        }
    }

    private static void write(SocketChannel channel, List<?> message) throws IOException {
        Channels.newOutputStream(channel).write(JsonText.compact(message).getBytes(StandardCharsets.UTF_8));
        channel.shutdownOutput();
    }

    private static SocketChannel connect(NodeSettings settings, Duration patience) throws InterruptedException {
        long began = System.nanoTime();
        while (true) {
            try {
                return greeted(SocketChannel.open(address(settings)));
            } catch (IOException e) {
                if (System.nanoTime() - began >= patience.toNanos()) {
                    throw Exit.NOT_READY.because("no node of this user runs in " + settings.path(Setting.DIRECTORY)
                            + "; start it with tallystick run, or name its directory with -d");
                }
                TimeUnit.MILLISECONDS.sleep(RETRY_MS);
            }
        }
    }

    private static SocketChannel greeted(SocketChannel node) throws IOException {
        try {
            try (Selector selector = Selector.open()) {
                node.configureBlocking(false).register(selector, SelectionKey.OP_READ);
                if (selector.select(GREETING.toMillis()) == 0) {
                    throw Exit.NOT_READY.because(
                            "the node is frozen, or busy with " + MAX_COMMANDS + " other commands; nothing was sent");
                }
            }
            node.configureBlocking(true);
            if (node.read(ByteBuffer.allocate(1)) < 0) {
                throw new EOFException("the node has stopped");
            }
            return node;
        } catch (IOException | RuntimeException e) {
            node.close();
            throw e;
        }
    }

    /** Has the node run a command line; writes its output here, and returns its exit code. */
    static int send(
            NodeSettings settings, Duration patience, CallerFiles files, List<String> words, Writer out, Writer err)
            throws InterruptedException {
        words.stream().filter(word -> word.length() <= MAX_FILE_NAME).forEach(files::note);
        List<List<String>> identities = files.identities().entrySet().stream()
                .map(file -> List.of(file.getKey(), file.getValue()))
                .toList();
        try (SocketChannel node = connect(settings, patience)) {
            write(node, List.of(files.workingDirectory(), identities, words));
            List<JsonNode> answer =
                    JsonText.parse(Channels.newInputStream(node).readAllBytes()).list(3);
            out.write(answer.get(1).text());
            err.write(answer.get(2).text());
            return answer.get(0).natural();
        } catch (IOException | MalformedException e) {
            throw Exit.UNKNOWN.because("the node ended before it answered; the command may have taken effect");
        }
    }
}
