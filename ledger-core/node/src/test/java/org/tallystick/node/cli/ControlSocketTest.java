package org.tallystick.node.cli;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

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
}
