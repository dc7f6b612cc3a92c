package org.tallystick.cli;

import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;
import org.tallystick.cli.internal.command.CommandTarget;
import org.tallystick.cli.internal.command.ControlSocket;
import org.tallystick.cli.internal.command.RunningHost;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.node.NodeHost;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.SettingException;
import org.tallystick.support.ThrottledLogger;

/**
 * Serves the CLI's commands inside an application that embeds a node, through the {@link ControlSocket} in the node's directory.
 * If the socket cannot be opened, the application runs without it and a warning is logged. Thread-safe.
 */
public final class ControlServer implements LedgerService {
    private static final ThrottledLogger LOG = ThrottledLogger.of(ControlServer.class);

    /** A command that waits for the ledger ignores interrupts, and ends when the ledger is closed. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private final NodeSettings settings;
    private final ExecutorService threads = Executors.newCachedThreadPool(ControlSocket::commandThread);
    private ServerSocketChannel socket; // guarded by this; null unless it is open

    /** Creates the server for the node with these settings. Add it to that node's builder. */
    public ControlServer(NodeSettings settings) {
        this.settings = settings;
    }

    /** Starts a server for an open multi-tenant host. Close it before the host. */
    public static ControlServer serving(NodeHost host, NodeSettings settings) {
        ControlServer server = new ControlServer(settings);
        server.serve(new RunningHost(host, settings));
        return server;
    }

    @Override
    public void start(Ledger ledger) {
        serve(new RunningNode(ledger, settings));
    }

    private synchronized void serve(CommandTarget target) {
        try {
            ServerSocketChannel opened = ControlSocket.listen(settings);
            socket = opened;
            threads.submit(() -> {
                ControlSocket.serve(opened, target, TallystickCli::executeAt, threads);
                return null;
            });
        } catch (IOException | SettingException | UnsupportedOperationException e) {
            LOG.warn("the CLI cannot reach this node, since its control socket cannot be opened: {}", e.toString());
        }
    }

    @Override
    public synchronized void close() {
        try {
            if (socket != null) {
                socket.close();
                Files.deleteIfExists(ControlSocket.address(settings).getPath());
            }
        } catch (IOException e) {
            LOG.warn("cannot close the control socket", e);
        }
        socket = null;
        threads.shutdownNow();
        try {
            threads.awaitTermination(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
