package org.tallystick.node.cli;

import java.io.IOException;
import java.io.StringWriter;
import java.io.Writer;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;

/** Carries command lines to a running node, through a socket file that only the node's user can reach. */
final class ControlSocket {
    private static final Logger LOG = LoggerFactory.getLogger(ControlSocket.class);
    private static final int MAX_COMMANDS = 16;
    private static final int MAX_REQUEST = 1 << 20;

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
                SocketChannel client = server.accept();
                room.acquire();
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
            } catch (IOException e) { // as when file descriptors are short; the node goes on
                LOG.warn("no command can be accepted: {}", e.toString());
                TimeUnit.SECONDS.sleep(1);
            }
        }
    }

    private static void answer(SocketChannel client, RunningNode node) {
        try (client) {
            List<?> words = (List<?>) JsonText.valueOf(
                    JsonText.parse(Channels.newInputStream(client).readNBytes(MAX_REQUEST)));
            StringWriter out = new StringWriter();
            StringWriter err = new StringWriter();
            int code = new Tallystick(Path.of((String) words.get(0)), Map.of(), out, err, Optional.of(node))
                    .execute(words.stream().skip(1).toArray(String[]::new));
            write(client, List.of(code, out, err));
        } catch (IOException | MalformedException e) {
            LOG.debug("a command was broken off", e);
        }
    }

    private static void write(SocketChannel channel, List<?> message) throws IOException {
        Channels.newOutputStream(channel).write(JsonText.compact(message).getBytes(StandardCharsets.UTF_8));
        channel.shutdownOutput();
    }

    /** With {@code --wait}, a node that is still starting gets half a minute. */
    private static SocketChannel connect(NodeSettings settings, boolean patient) throws InterruptedException {
        for (int attempt = 0; ; attempt++) {
            try {
                return SocketChannel.open(address(settings));
            } catch (IOException e) {
                if (!patient || attempt == 300) {
                    throw Exit.NOT_READY.because("no node of this user runs in " + settings.path(Setting.DIRECTORY)
                            + "; start it with tallystick run, or name its directory with -d");
                }
                TimeUnit.MILLISECONDS.sleep(100);
            }
        }
    }

    static int send(NodeSettings settings, Path workingDirectory, List<String> words, Writer out, Writer err)
            throws InterruptedException {
        try (SocketChannel node = connect(settings, words.contains("--wait"))) {
            write(
                    node,
                    Stream.concat(Stream.of(workingDirectory), words.stream()).toList());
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
