package org.tallystick.cli;

import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.cli.internal.command.ControlSocket;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.node.NodeSettings;
import org.tallystick.spi.transport.NetworkContext;
import org.tallystick.spi.transport.Transport;

/** A standalone node with a fault that no setting causes: another protocol version, or a wrong clock. */
final class MisconfiguredNode {
    /** While this file exists in the working directory, the clock is ten minutes behind. */
    static final String WRONG_CLOCK = "wrong-clock";

    private MisconfiguredNode() {}

    /** Takes the node's directory, and the number to add to the protocol version. */
    public static void main(String[] args) throws IOException, InterruptedException {
        NodeSettings settings = NodeSettings.load(Path.of(args[0]).toAbsolutePath(), System.getenv());
        LedgerBuilder builder = settings.builder(List.of())
                .transport(withVersionOffset(settings.transport(), Integer.parseInt(args[1])))
                .clock(new HostClock());
        try (Ledger ledger = builder.open();
                ServerSocketChannel control = ControlSocket.listen(settings)) {
            ControlSocket.serve(control, new RunningNode(ledger, settings), TallystickCli::executeAt);
        }
    }

    private static Transport withVersionOffset(Transport transport, int offset) {
        return (context, listener) -> transport.open(
                new NetworkContext(
                        context.chainId(),
                        context.protocolVersion() + offset,
                        context.nodeKey(),
                        context.admission(),
                        context.essential(),
                        context.member(),
                        context.runtime()),
                listener);
    }

    private static final class HostClock extends Clock {
        @Override
        public Instant instant() {
            return Clock.systemUTC().instant().minus(Duration.ofMinutes(Files.exists(Path.of(WRONG_CLOCK)) ? 10 : 0));
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            throw new UnsupportedOperationException();
        }
    }
}
