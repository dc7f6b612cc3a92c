package org.tallystick.node.cli;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.codec.ContractCodeCodec;
import org.tallystick.internal.codec.JsonNode;
import org.tallystick.internal.codec.JsonText;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;

/**
 * Carries command lines to a running node, through a socket file that only the node's user can reach. The node greets with one
 * byte when it has room, and only then is the command sent: so a caller that gives up on a frozen node knows that nothing was
 * done. While the command runs, the node sends a space as a heartbeat: so a caller can tell a long command from a frozen node.
 *
 * <p>Request and answer are each one JSON list, after which the sender shuts its output down. Before the request stands the {@linkplain
 * CallerFiles#code() packaged code}: the number of contracts, and each one's length and encoding.
 *
 * <ul>
 *   <li>request: the caller's working directory, the pairs of {@link CallerFiles#identities()}, and the command's words;
 *   <li>answer: the exit code, the standard output, and the standard error.
 * </ul>
 */
final class ControlSocket {
    private static final Logger LOG = LoggerFactory.getLogger(ControlSocket.class);
    /** Of one ledger. */
    static final int MAX_COMMANDS = 16;

    /** The option that tells the node how much of a command's timeout is used up. */
    static final String WAITED = "--waited";

    /** Of all tenants together, with those that wait for their {@link TenantTurns turn}. */
    private static final int MAX_COMMANDS_OF_HOST = 256;

    private static final int MAX_REQUEST_BYTES = 4 << 20;
    private static final int MAX_CONTRACTS = 64;
    private static final int MAX_FILE_NAME = 4_096;
    static final Duration GREETING_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(2);
    private static final int READ_BYTES = 64 << 10;
    private static final long RETRY_MS = 100;
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(1);
    private static final int MAX_PATH_BYTES = 100; // operating systems allow a socket little more
    private static final int PARTS_OF_MESSAGE = 3;

    private ControlSocket() {}

    private static UnixDomainSocketAddress address(NodeSettings settings) {
        Path file = settings.file("control").resolve("socket");
        if (Bytes.utf8(file.toString()).size() > MAX_PATH_BYTES) {
            throw settings.wrong(Setting.DIRECTORY, "its path is too long for a socket; use a shorter one, or a link");
        }
        return UnixDomainSocketAddress.of(file);
    }

    /** Replaces an old socket file. Call it only while the store is open, which shows that no other node uses that file. */
    static ServerSocketChannel listen(NodeSettings settings) throws IOException {
        Path file = address(settings).getPath();
        Files.setPosixFilePermissions(
                Files.createDirectories(file.getParent()), PosixFilePermissions.fromString("rwx------"));
        Files.deleteIfExists(file);
        return ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(address(settings));
    }

    /** Answers commands until the socket is closed. */
    static void serve(ServerSocketChannel server, Running node) throws InterruptedException {
        Semaphore freeSlots = new Semaphore(node instanceof RunningHost ? MAX_COMMANDS_OF_HOST : MAX_COMMANDS);
        while (server.isOpen()) {
            try {
                if (!freeSlots.tryAcquire(RETRY_MS, TimeUnit.MILLISECONDS)) {
                    continue;
                }
                answerInBackground(server.accept(), node, freeSlots);
            } catch (ClosedChannelException e) {
                return;
            } catch (IOException | OutOfMemoryError e) { // file descriptors or memory are short; the node goes on
                freeSlots.release();
                LOG.warn("no command can be accepted: {}", e.toString());
                TimeUnit.MILLISECONDS.sleep(PAUSE_AFTER_FAILURE.toMillis());
            }
        }
    }

    private static void answerInBackground(SocketChannel client, Running node, Semaphore freeSlots) {
        Runnable task = () -> {
            try {
                answer(client, node);
            } finally {
                freeSlots.release();
            }
        };
        Thread thread = new Thread(task, "tallystick-command");
        thread.setDaemon(true);
        thread.start();
    }

    private static void answer(SocketChannel client, Running node) {
        try (client) {
            client.write(ByteBuffer.allocate(1)); // the greeting
            DataInputStream input = new DataInputStream(Channels.newInputStream(client));
            List<ContractCode> packaged = readCode(input);
            byte[] json = input.readNBytes(MAX_REQUEST_BYTES);
            List<JsonNode> request = JsonText.parse(json).list(PARTS_OF_MESSAGE);
            Map<String, String> identities = identitiesIn(request.get(1));
            CallerFiles files = new CallerFiles(Path.of(request.get(0).text()), identities, packaged);
            String[] words = ((List<?>) JsonText.valueOf(request.get(2))).toArray(String[]::new);
            StringWriter out = new StringWriter();
            StringWriter err = new StringWriter();
            Tallystick program = new Tallystick(files, Map.of(), out, err, Optional.of(node));
            int code = withHeartbeat(client, HEARTBEAT_INTERVAL, () -> program.execute(words));
            Channels.newOutputStream(client).write(encode(List.of(code, out, err)));
            client.shutdownOutput();
        } catch (IOException | MalformedException | InterruptedException e) {
            LOG.debug("a command was broken off", e);
        }
    }

    /** Runs a command on this thread. No heartbeat follows the return. */
    static int withHeartbeat(SocketChannel client, Duration interval, IntSupplier command) throws InterruptedException {
        CountDownLatch done = new CountDownLatch(1);
        Runnable beat = () -> {
            try {
                while (!done.await(interval.toMillis(), TimeUnit.MILLISECONDS)) {
                    client.write(ByteBuffer.wrap(new byte[] {' '}));
                }
            } catch (IOException | InterruptedException e) {
                LOG.debug("the caller of a command has gone", e);
            }
        };
        Thread thread = new Thread(beat, "tallystick-heartbeat");
        thread.setDaemon(true);
        thread.start();
        try {
            return command.getAsInt();
        } finally {
            done.countDown();
            thread.join();
        }
    }

    private static List<ContractCode> readCode(DataInputStream input) throws IOException, MalformedException {
        List<ContractCode> packaged = new ArrayList<>();
        for (int left = readSize(input, MAX_CONTRACTS); left > 0; left--) {
            byte[] encoded = input.readNBytes(readSize(input, ContractCode.MAX_BYTES));
            packaged.add(ContractCodeCodec.decode(Bytes.wrap(encoded)));
        }
        return packaged;
    }

    private static int readSize(DataInputStream input, int max) throws IOException {
        int size = input.readInt();
        if (size < 0 || size > max) {
            throw new IOException("expected a size up to " + max + ", not " + size);
        }
        return size;
    }

    private static ByteBuffer request(List<ContractCode> packaged, List<?> message) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream output = new DataOutputStream(bytes);
        output.writeInt(packaged.size());
        for (ContractCode code : packaged) {
            byte[] encoded = code.encode().toArray();
            output.writeInt(encoded.length);
            output.write(encoded);
        }
        output.write(encode(message));
        return ByteBuffer.wrap(bytes.toByteArray());
    }

    private static Map<String, String> identitiesIn(JsonNode pairs) {
        Map<String, String> identities = new HashMap<>();
        for (Object item : (List<?>) JsonText.valueOf(pairs)) {
            List<?> nameAndIdentity = (List<?>) item;
            identities.put((String) nameAndIdentity.get(0), (String) nameAndIdentity.get(1));
        }
        return identities;
    }

    private static byte[] encode(List<?> message) {
        return JsonText.compact(message).getBytes(StandardCharsets.UTF_8);
    }

    private static SocketChannel connect(NodeSettings settings, Duration patience) throws InterruptedException {
        long began = System.nanoTime();
        while (true) {
            try {
                return awaitGreeting(address(settings), GREETING_TIMEOUT);
            } catch (IOException e) {
                if (System.nanoTime() - began >= patience.toNanos()) {
                    throw Exit.NOT_READY.because("no node of this user runs in " + settings.path(Setting.DIRECTORY)
                            + "; start it with tallystick run, or name its directory with -d");
                }
                TimeUnit.MILLISECONDS.sleep(RETRY_MS);
            }
        }
    }

    /** The time covers connecting too. That blocks once earlier commands have filled the queue of a frozen node. */
    static SocketChannel awaitGreeting(UnixDomainSocketAddress address, Duration timeout)
            throws IOException, InterruptedException {
        SocketChannel node = SocketChannel.open(StandardProtocolFamily.UNIX);
        FutureTask<Boolean> greeting =
                new FutureTask<>(() -> node.connect(address) && node.read(ByteBuffer.allocate(1)) > 0);
        Thread thread = new Thread(greeting, "tallystick-connect");
        thread.setDaemon(true);
        boolean isGreeted = false;
        try {
            thread.start();
            isGreeted = greeting.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            if (!isGreeted) {
                throw new EOFException("the node has stopped");
            }
            return node;
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        } catch (TimeoutException e) {
            throw Exit.NOT_READY.because("the node is frozen, or busy with too many other commands; nothing was sent");
        } finally {
            if (!isGreeted) {
                node.close(); // which ends the thread
            }
        }
    }

    /** Sends a request, and returns the answer. Gives up when the node neither takes nor sends a byte within the timeout. */
    static byte[] exchange(SocketChannel node, ByteBuffer request, Duration timeout)
            throws IOException, InterruptedException {
        try (Selector selector = Selector.open()) {
            SelectionKey key = node.configureBlocking(false).register(selector, SelectionKey.OP_WRITE);
            while (request.hasRemaining()) {
                if (node.write(request) == 0) {
                    awaitNode(selector, timeout);
                }
            }
            node.shutdownOutput();
            key.interestOps(SelectionKey.OP_READ);
            ByteArrayOutputStream answer = new ByteArrayOutputStream();
            ByteBuffer part = ByteBuffer.allocate(READ_BYTES);
            for (int size = 0; size >= 0; size = node.read(part.clear())) {
                answer.write(part.array(), 0, size);
                awaitNode(selector, timeout);
            }
            return answer.toByteArray();
        }
    }

    private static void awaitNode(Selector selector, Duration timeout) throws IOException, InterruptedException {
        selector.selectedKeys().clear();
        // The second look is for a caller that was itself suspended for that long, as by Ctrl-Z.
        boolean isReady = selector.select(timeout.toMillis()) > 0 || selector.selectNow() > 0;
        if (Thread.interrupted()) {
            throw new InterruptedException();
        } else if (!isReady) {
            throw Exit.UNKNOWN.because("the node froze before it answered; the command may still take effect");
        }
    }

    /** Has the node run a command line; writes its output here, and returns its exit code. */
    static int send(
            NodeSettings settings, Duration patience, CallerFiles files, List<String> words, Writer out, Writer err)
            throws InterruptedException {
        if (files.code().size() > MAX_CONTRACTS) {
            throw Exit.USAGE.because("a command takes at most " + MAX_CONTRACTS + " contracts; choose with --only");
        }
        // Only the node knows which words name files, so every word and every value after = that could is identified.
        words.stream()
                .flatMap(word -> Stream.of(
                        word, word.substring(word.indexOf('=') + 1), word.substring(word.lastIndexOf('=') + 1)))
                .filter(word -> word.length() <= MAX_FILE_NAME && word.indexOf(0) < 0)
                .forEach(files::note);
        List<List<String>> identities = files.identities().entrySet().stream()
                .map(file -> List.of(file.getKey(), file.getValue()))
                .toList();
        long began = System.nanoTime();
        try (SocketChannel node = connect(settings, patience)) {
            List<String> sent = new ArrayList<>(words);
            if (!patience.isZero()) {
                sent.add(0, WAITED + "=" + Duration.ofNanos(System.nanoTime() - began));
            }
            ByteBuffer request = request(files.code(), List.of(files.workingDirectory(), identities, sent));
            List<JsonNode> answer =
                    JsonText.parse(exchange(node, request, GREETING_TIMEOUT)).list(PARTS_OF_MESSAGE);
            out.write(answer.get(1).text());
            err.write(answer.get(2).text());
            return answer.get(0).natural();
        } catch (IOException | MalformedException e) {
            throw Exit.UNKNOWN.because("the node ended before it answered; the command may have taken effect");
        }
    }
}
