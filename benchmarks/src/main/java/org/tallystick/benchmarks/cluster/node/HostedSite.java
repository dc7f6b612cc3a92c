package org.tallystick.benchmarks.cluster.node;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.benchmarks.cluster.control.ControlChannel;
import org.tallystick.benchmarks.cluster.control.ControlKind;
import org.tallystick.benchmarks.cluster.control.NodeLink;
import org.tallystick.benchmarks.cluster.control.NodeUsage;
import org.tallystick.benchmarks.cluster.host.HostSession;
import org.tallystick.codec.MalformedException;

/** A node on a remote host. It reports its own resource usage; the last report is used while it is unresponsive. */
final class HostedSite implements NodeSite {
    private static final Logger LOG = LoggerFactory.getLogger(HostedSite.class);
    private static final int RESPONSE_TIMEOUT_SECONDS = 30;

    private final HostSession session;
    private final List<String> javaArguments;
    private volatile Optional<HostSession.Program> program = Optional.empty();
    private volatile NodeUsage usage = new NodeUsage(Duration.ZERO, 0, 0);

    HostedSite(HostSession session, List<String> javaArguments) {
        this.session = session;
        this.javaArguments = List.copyOf(javaArguments);
    }

    @Override
    public Started start() throws IOException {
        HostSession.Program started = session.startJava(javaArguments);
        program = Optional.of(started);
        Process process = started.process();
        return new Started(process, () -> new ControlChannel(process.getInputStream(), process.getOutputStream()));
    }

    @Override
    public void kill() throws IOException {
        usage = new NodeUsage(Duration.ZERO, 0, usage.diskBytes());
        program.orElseThrow().kill();
    }

    /** Stops the node gracefully and waits for it to exit. */
    void stop() {
        program.ifPresent(HostSession.Program::close);
    }

    @Override
    public Duration cpu(NodeLink link) {
        return requestUsage(link).cpu();
    }

    @Override
    public long residentKibibytes(NodeLink link) {
        return requestUsage(link).residentKibibytes();
    }

    @Override
    public long diskBytes(NodeLink link) {
        return requestUsage(link).diskBytes();
    }

    private NodeUsage requestUsage(NodeLink link) {
        try {
            if (link != null) {
                usage = NodeUsage.decode(
                        link.request(ControlKind.USAGE, new byte[0]).get(RESPONSE_TIMEOUT_SECONDS, TimeUnit.SECONDS));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException | MalformedException e) {
            LOG.warn("node{} did not report its resource usage: {}", link.node() + 1, e.toString());
        }
        return usage;
    }

    @Override
    public String lastErrorLine() {
        return program.map(HostSession.Program::lastError).orElse("");
    }
}
