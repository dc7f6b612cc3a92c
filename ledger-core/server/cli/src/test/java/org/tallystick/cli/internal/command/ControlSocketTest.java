package org.tallystick.cli.internal.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.BuildInfo;
import org.tallystick.cli.internal.console.CallerFiles;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;

@Timeout(60)
@EnabledOnOs(OS.LINUX)
class ControlSocketTest {
    /** A command that has given up keeps its place in the queue of connections, which here has two. */
    @Test
    void commandsGiveUpOnAFrozenNodeAlsoWhenItsQueueIsFull(@TempDir Path directory) throws IOException {
        UnixDomainSocketAddress address = UnixDomainSocketAddress.of(directory.resolve("socket"));
        try (ServerSocketChannel frozen = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            frozen.bind(address, 1);
            for (int command = 0; command < 5; command++) {
                assertThatExceptionOfType(Exit.CommandFailure.class)
                        .isThrownBy(() -> ControlSocket.awaitGreeting(address, Duration.ofMillis(50)))
                        .withMessageContaining("nothing was sent");
            }
        }
    }

    @Test
    void aSocketMayHaveAPathAboveTheSystemsLimit(@TempDir Path directory) throws Exception {
        Path file = Files.createDirectory(directory.resolve("d".repeat(200))).resolve("socket");
        UnixDomainSocketAddress address = UnixDomainSocketAddress.of(file);
        try (ServerSocketChannel frozen = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            Path link;
            try (ShortSocketAddress shortAddress = ShortSocketAddress.of(address)) {
                frozen.bind(shortAddress.get());
                link = shortAddress.get().getPath().getParent();
            }

            assertThat(file).exists();
            assertThat(link.getParent()).doesNotExist();
            assertThatExceptionOfType(Exit.CommandFailure.class)
                    .isThrownBy(() -> ControlSocket.awaitGreeting(address, Duration.ofMillis(50)))
                    .withMessageContaining("unresponsive");
        }
    }

    /** The large request, as with a jar, does not fit into the socket. */
    @ParameterizedTest
    @ValueSource(ints = {100, 4 << 20})
    void aNodeThatFreezesAfterItsGreetingLeavesTheOutcomeUnknown(int requestBytes, @TempDir Path directory)
            throws IOException {
        try (ServerSocketChannel frozen = listenIn(directory);
                SocketChannel node = SocketChannel.open(frozen.getLocalAddress())) {
            assertThatExceptionOfType(Exit.CommandFailure.class)
                    .isThrownBy(() ->
                            ControlSocket.exchange(node, ByteBuffer.allocate(requestBytes), Duration.ofMillis(50)))
                    .matches(failure -> failure.exit == Exit.UNKNOWN);
        }
    }

    @Test
    void aLongCommandSendsHeartbeats(@TempDir Path directory) throws Exception {
        try (ServerSocketChannel server = listenIn(directory);
                SocketChannel node = SocketChannel.open(server.getLocalAddress());
                SocketChannel caller = server.accept()) {
            int received = ControlSocket.withHeartbeat(caller, Duration.ofMillis(1), () -> {
                try {
                    return Channels.newInputStream(node).readNBytes(3)[2];
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });

            assertThat(received).isEqualTo(' ');
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aUsageErrorNamesTheNodesVersionIfItDiffers(boolean differs, @TempDir Path directory) throws Exception {
        String version = differs ? "0.10.0" : BuildInfo.current().version();
        CommandInterpreter interpreter = (target, files, out, err, args) -> {
            boolean isKnown = args[0].equals("--version");
            ((StringWriter) (isKnown ? out : err)).write(isKnown ? "{\"version\":\"" + version + "\"}" : "unknown");
            return (isKnown ? Exit.OK : Exit.USAGE).ordinal();
        };
        NodeSettings settings = new NodeSettings("", Map.of(Setting.DIRECTORY, directory.toString()));
        StringWriter err = new StringWriter();
        try (ServerSocketChannel server = ControlSocket.listen(settings)) {
            ControlSocket.commandThread(new FutureTask<>(() -> {
                        ControlSocket.serve(server, null, interpreter);
                        return null;
                    }))
                    .start();

            int code = ControlSocket.send(
                    settings, Duration.ZERO, CallerFiles.in(directory), List.of("trust"), new StringWriter(), err);

            assertThat(code).isEqualTo(Exit.USAGE.ordinal());
            assertThat(err.toString()).startsWith("unknown");
            assertThat(err.toString().contains("the node runs version " + version))
                    .isEqualTo(differs);
        }
    }

    private static ServerSocketChannel listenIn(Path directory) throws IOException {
        return ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                .bind(UnixDomainSocketAddress.of(directory.resolve("socket")));
    }
}
