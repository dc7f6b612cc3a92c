package org.tallystick.cli.internal.command;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.StringWriter;
import java.io.Writer;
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
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.tallystick.api.BuildInfo;
import org.tallystick.cli.internal.console.CallerFiles;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.codec.ContractCodeCodec;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.support.ThrottledLogger;
import org.tallystick.support.internal.FileModes;

/**
 * Unix domain socket that forwards CLI commands to a running node. Only the node's user can access it.
 *
 * <p>The node sends a one-byte greeting when it has capacity, and the client sends the command only after that. A client that
 * times out waiting for the greeting therefore knows that nothing was executed. While a command runs, the node sends spaces as
 * heartbeats, so the client can distinguish a slow command from a hung node.
 *
 * <p>Request and response are each one JSON list, after which the sender shuts down its output. The request is preceded by the
 * {@linkplain CallerFiles#code() packaged code}: the number of contracts, then each contract's length and encoding.
 *
 * <ul>
 * <li>request: the caller's working directory, the pairs of {@link CallerFiles#identities()}, and the arguments;
 * <li>response: the exit code, standard output, and standard error.
 * </ul>
 */
public final class ControlSocket {
    private static final ThrottledLogger LOG = ThrottledLogger.of(ControlSocket.class);
    /** Maximum concurrent commands per ledger. */
    static final int MAX_COMMANDS = 16;

    /** The option that tells the node how much of a command's timeout has elapsed. */
    static final String WAITED = "--waited";

    /** Maximum across all tenants, including commands waiting for a {@link TenantCommandBulkhead permit}. */
    private static final int MAX_COMMANDS_PER_HOST = 256;

    private static final int MAX_REQUEST_BYTES = 4 << 20;
    private static final int MAX_CONTRACTS = 64;
    private static final int MAX_FILE_NAME = 4_096;
    static final Duration GREETING_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(2);
    private static final int READ_BYTES = 64 << 10;
    private static final long RETRY_MS = 100;
    private static final Duration ACCEPT_BACKOFF = Duration.ofSeconds(1);
    private static final int MESSAGE_PARTS = 3;

    private ControlSocket() {}

    public static UnixDomainSocketAddress address(NodeSettings settings) {
        return UnixDomainSocketAddress.of(settings.file("control").resolve("socket"));
    }

    /** Replaces any stale socket file. Call only while the store is open, which guarantees that no other node uses the file. */
    public static ServerSocketChannel listen(NodeSettings settings) throws IOException {
        Path file = address(settings).getPath();
        FileModes.set(Files.createDirectories(file.getParent()), "rwx------");
        Files.deleteIfExists(file);
        try (ShortSocketAddress address = ShortSocketAddress.of(address(settings))) {
            return UnixSockets.listen(address.get());
        }
    }

    /** Serves commands until the socket is closed. */
    public static void serve(ServerSocketChannel server, CommandTarget node, CommandInterpreter interpreter)
            throws InterruptedException {
        serve(server, node, interpreter, task -> commandThread(task).start());
    }

    public static Thread commandThread(Runnable task) {
        Thread thread = new Thread(task, "tallystick-command");
        thread.setDaemon(true);
        return thread;
    }

    /** @param threads runs each command at once, on a thread of its own */
    public static void serve(
            ServerSocketChannel server, CommandTarget node, CommandInterpreter interpreter, Executor threads)
            throws InterruptedException {
        Semaphore freeSlots = new Semaphore(node instanceof RunningHost ? MAX_COMMANDS_PER_HOST : MAX_COMMANDS);
        ThrottledLogger log = LOG.forAnyThread(System::nanoTime);
        while (server.isOpen()) {
            try {
                if (!freeSlots.tryAcquire(RETRY_MS, TimeUnit.MILLISECONDS)) {
                    continue;
                }
                handleAsync(server.accept(), node, interpreter, freeSlots, threads);
            } catch (ClosedChannelException e) {
                return;
            } catch (IOException | OutOfMemoryError e) { // out of file descriptors or memory; the node keeps running
                freeSlots.release();
                log.warn("cannot accept commands: {}", e.toString());
                TimeUnit.MILLISECONDS.sleep(ACCEPT_BACKOFF.toMillis());
            }
        }
    }

    private static void handleAsync(
            SocketChannel client,
            CommandTarget node,
            CommandInterpreter interpreter,
            Semaphore freeSlots,
            Executor threads)
            throws IOException {
        Runnable task = () -> {
            try {
                handle(client, node, interpreter);
            } finally {
                freeSlots.release();
            }
        };
        try {
            threads.execute(task);
        } catch (RejectedExecutionException e) { // the server is closing
            client.close();
        }
    }

    private static void handle(SocketChannel client, CommandTarget node, CommandInterpreter interpreter) {
        try (client) {
            client.write(ByteBuffer.allocate(1)); // the greeting
            DataInputStream input = new DataInputStream(Channels.newInputStream(client));
            List<ContractCode> packaged = readCode(input);
            byte[] json = input.readNBytes(MAX_REQUEST_BYTES);
            List<JsonNode> request = JsonText.parse(json).list(MESSAGE_PARTS);
            Map<String, String> identities = identitiesIn(request.get(1));
            CallerFiles files = new CallerFiles(Path.of(request.get(0).text()), identities, packaged);
            String[] args = ((List<?>) JsonText.valueOf(request.get(2))).toArray(String[]::new);
            StringWriter out = new StringWriter();
            StringWriter err = new StringWriter();
            int code =
                    withHeartbeat(client, HEARTBEAT_INTERVAL, () -> interpreter.execute(node, files, out, err, args));
            Channels.newOutputStream(client).write(encode(List.of(code, out, err)));
            client.shutdownOutput();
        } catch (IOException | MalformedException | InterruptedException e) {
            LOG.debug("a command was aborted", e);
        }
    }

    /** Runs a command on this thread. No heartbeat is sent after this method returns. */
    static int withHeartbeat(SocketChannel client, Duration interval, IntSupplier command) throws InterruptedException {
        CountDownLatch done = new CountDownLatch(1);
        Runnable beat = () -> {
            try {
                while (!done.await(interval.toMillis(), TimeUnit.MILLISECONDS)) {
                    client.write(ByteBuffer.wrap(new byte[] {' '}));
                }
            } catch (IOException | InterruptedException e) {
                LOG.debug("the CLI client has disconnected", e);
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

    private static SocketChannel connect(NodeSettings settings, Duration startupTimeout) throws InterruptedException {
        long startNanos = System.nanoTime();
        while (true) {
            try {
                return awaitGreeting(address(settings), GREETING_TIMEOUT);
            } catch (IOException e) {
                if (System.nanoTime() - startNanos >= startupTimeout.toNanos()) {
                    Path directory = settings.path(Setting.DIRECTORY);
                    throw Exit.NOT_READY.because(
                            DevnetLocator.startAdvice(directory)
                                    .orElse(
                                            "no node of this user runs in " + directory
                                                    + "; start it with tallystick run, or name its directory with -d. If it is still starting, its log shows the progress"));
                }
                TimeUnit.MILLISECONDS.sleep(RETRY_MS);
            }
        }
    }

    /** The timeout includes connecting, which blocks once earlier commands have filled a hung node's backlog. */
    static SocketChannel awaitGreeting(UnixDomainSocketAddress address, Duration timeout)
            throws IOException, InterruptedException {
        try (ShortSocketAddress shortAddress = ShortSocketAddress.of(address)) {
            return awaitGreetingAt(shortAddress.get(), timeout);
        }
    }

    private static SocketChannel awaitGreetingAt(UnixDomainSocketAddress address, Duration timeout)
            throws IOException, InterruptedException {
        SocketChannel node = UnixSockets.open();
        FutureTask<Boolean> greeting =
                new FutureTask<>(() -> UnixSockets.connect(node, address) && node.read(ByteBuffer.allocate(1)) > 0);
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
            throw Exit.NOT_READY.because(
                    "the node is unresponsive, or busy with too many other commands; nothing was sent");
        } finally {
            if (!isGreeted) {
                node.close(); // unblocks the thread
            }
        }
    }

    /** Sends a request and returns the response. Fails if the node neither reads nor writes a byte within the timeout. */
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
            ByteArrayOutputStream response = new ByteArrayOutputStream();
            ByteBuffer part = ByteBuffer.allocate(READ_BYTES);
            for (int size = 0; size >= 0; size = node.read(part.clear())) {
                response.write(part.array(), 0, size);
                awaitNode(selector, timeout);
            }
            return response.toByteArray();
        }
    }

    private static void awaitNode(Selector selector, Duration timeout) throws IOException, InterruptedException {
        selector.selectedKeys().clear();
        // Select again in case this process was itself suspended, for example by Ctrl-Z.
        boolean isReady = selector.select(timeout.toMillis()) > 0 || selector.selectNow() > 0;
        if (Thread.interrupted()) {
            throw new InterruptedException();
        } else if (!isReady) {
            throw Exit.UNKNOWN.because("the node stopped responding; the command may still take effect");
        }
    }

    /** Runs a command on the node, prints its output locally, and returns its exit code. */
    public static int send(
            NodeSettings settings,
            Duration startupTimeout,
            CallerFiles files,
            List<String> args,
            Writer out,
            Writer err)
            throws InterruptedException {
        if (files.code().size() > MAX_CONTRACTS) {
            throw Exit.USAGE.because("a command takes at most " + MAX_CONTRACTS + " contracts; choose with --only");
        }
        // Only the node knows which arguments are files, so identify every argument and every value after = that could
        // be one.
        args.stream()
                .flatMap(word -> Stream.of(
                        word, word.substring(word.indexOf('=') + 1), word.substring(word.lastIndexOf('=') + 1)))
                .filter(word -> word.length() <= MAX_FILE_NAME)
                .forEach(files::recordIdentity);
        List<List<String>> identities = files.identities().entrySet().stream()
                .map(file -> List.of(file.getKey(), file.getValue()))
                .toList();
        long startNanos = System.nanoTime();
        try (SocketChannel node = connect(settings, startupTimeout)) {
            List<String> sent = new ArrayList<>(args);
            if (!startupTimeout.isZero()) {
                sent.add(0, WAITED + "=" + Duration.ofNanos(System.nanoTime() - startNanos));
            }
            ByteBuffer request = request(files.code(), List.of(files.workingDirectory(), identities, sent));
            List<JsonNode> response =
                    JsonText.parse(exchange(node, request, GREETING_TIMEOUT)).list(MESSAGE_PARTS);
            out.write(response.get(1).text());
            err.write(response.get(2).text());
            int code = response.get(0).natural();
            if (code == Exit.USAGE.ordinal()) {
                err.write(describeOtherVersion(address(settings), files));
            }
            return code;
        } catch (IOException | MalformedException e) {
            throw Exit.UNKNOWN.because("the node exited before it responded; the command may have taken effect");
        }
    }

    /** The node parses each command, so it may not know one of this CLI. Returns a line if its version differs. */
    private static String describeOtherVersion(UnixDomainSocketAddress address, CallerFiles files)
            throws InterruptedException {
        String own = BuildInfo.current().version();
        try (SocketChannel node = awaitGreeting(address, GREETING_TIMEOUT)) {
            List<?> message = List.of(files.workingDirectory(), List.of(), List.of("--version", "--json"));
            List<JsonNode> response = JsonText.parse(exchange(node, request(List.of(), message), GREETING_TIMEOUT))
                    .list(MESSAGE_PARTS);
            JsonNode version = JsonText.parse(response.get(1).text()).members().get("version");
            return version == null || version.text().equals(own)
                    ? ""
                    : "tallystick: the node runs version " + version.text() + ", and this CLI is " + own
                            + "; restart the node with this version, or use the CLI of its own"
                            + System.lineSeparator();
        } catch (IOException | MalformedException | Exit.CommandFailure e) {
            return ""; // the command's own error is the result
        }
    }
}
