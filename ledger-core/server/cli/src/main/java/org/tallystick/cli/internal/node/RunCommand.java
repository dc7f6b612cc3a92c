package org.tallystick.cli.internal.node;

import java.io.IOException;
import java.net.URI;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.BuildInfo;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.cli.internal.command.CommandContext;
import org.tallystick.cli.internal.command.ControlSocket;
import org.tallystick.cli.internal.command.DevnetLocator;
import org.tallystick.cli.internal.command.DevnetRemedies;
import org.tallystick.cli.internal.command.EnginePluginOption;
import org.tallystick.cli.internal.command.Local;
import org.tallystick.cli.internal.command.RunningHost;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.node.NodeHost;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.ProcessMetrics;
import org.tallystick.node.Setting;
import org.tallystick.node.internal.JoiningNode;
import org.tallystick.node.internal.ReadinessService;
import org.tallystick.node.internal.setup.ChangedContracts;
import org.tallystick.projection.SqlProjection;
import org.tallystick.support.BackgroundTask;
import org.tallystick.support.Backoff;
import org.tallystick.support.LogScope;
import org.tallystick.support.RetryPolicy;
import org.tallystick.support.Scheduler;
import org.tallystick.support.ThrottledLogger;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Opens the node and serves CLI commands until a signal or a fatal error stops it. */
@Command(name = "run", description = "Run the node until it gets SIGTERM or Ctrl-C.")
public final class RunCommand implements Local {
    /** The option with which a devnet starts its own nodes. They stop at the end of their input, since Windows has no SIGTERM. */
    public static final String SUPERVISED = "--supervised";

    private static final String STOPPED = "The node has stopped.";

    @Option(names = SUPERVISED, hidden = true)
    private boolean isSupervised;

    /** For the installation script: the seconds of {@link TrainingLoad} before the node starts. */
    @Option(names = "--train", paramLabel = "SECONDS", hidden = true)
    private int trainingSeconds;

    @Mixin
    private EnginePluginOption engineJars;

    @Override
    public Reply run(CommandContext program) throws Exception {
        engineJars.applyTo(program);
        Optional<Path> devnet = isSupervised ? Optional.empty() : DevnetLocator.devnetOf(program.home());
        if (devnet.isPresent() && DevnetLocator.isRunning(devnet.get())) {
            return startInDevnet(program, devnet.get());
        }
        Logger log = LoggerFactory.getLogger(RunCommand.class);
        CompletableFuture<Reply> end = new CompletableFuture<>();
        program.serveUntil(() -> end.complete(Reply.ok(STOPPED)));
        NodeSettings settings = program.startLog();
        log.info("{}", BuildInfo.current().describe());
        if (trainingSeconds > 0) {
            TrainingLoad.run(settings.file("training"), Duration.ofSeconds(trainingSeconds));
        }
        LogScope logScope = program.processLogScope();
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
                body -> new Thread(() -> logScope.run(body), "tallystick-timer"));
        Scheduler scheduler = Scheduler.of(timer);
        logScope.attach(scheduler);
        try {
            return settings.flag(Setting.TENANTS)
                    ? runHost(program, settings, end, log)
                    : runNode(program, settings, end, timer, log);
        } finally {
            logScope.detach(scheduler);
            timer.shutdownNow();
        }
    }

    /** A running devnet owns the processes of its nodes. This makes each remedy with {@code tallystick run} work there too. */
    private static Reply startInDevnet(CommandContext program, Path devnet) throws InterruptedException {
        String node = DevnetLocator.nameOf(program.home());
        List<String> args = new ArrayList<>(List.of("devnet", "start", node));
        Optional.ofNullable(program.environment().get(Setting.DECLARE_LOSS.variable()))
                .ifPresent(codes -> args.add(DevnetLocator.DECLARE_LOSS + "=" + codes));
        return Reply.ok(program.executeOn(DevnetLocator.settingsIn(devnet), args) + "The devnet runs it. To stop it: "
                        + DevnetLocator.command("stop", List.of(node)))
                .with("name", node);
    }

    private Reply runNode(
            CommandContext program,
            NodeSettings settings,
            CompletableFuture<Reply> end,
            ScheduledExecutorService timer,
            Logger log)
            throws IOException, InterruptedException {
        StartProgress progress = new StartProgress(line -> log.info("{}", line));
        BackgroundTask reporter = taskOn(timer, "logs the startup progress", StartProgress.INTERVAL)
                .startPeriodic(StartProgress.INTERVAL, progress::report);
        log.info("Starting the node in {}.", settings.path(Setting.DIRECTORY));
        try (Ledger ledger = open(settings, progress, healthListener(end));
                ServerSocketChannel control = ControlSocket.listen(settings)) {
            closeAtEnd(control, program, end, log);
            RunningNode node = new RunningNode(ledger, settings);
            program.printReply(startedReply(ledger));
            program.serve(control, node);
            return end.join();
        } finally {
            reporter.close();
        }
    }

    public static BackgroundTask.Builder taskOn(ScheduledExecutorService timer, String task, Duration retryDelay) {
        return BackgroundTask.builder(RetryPolicy.of(Backoff.fixed(retryDelay), task), Scheduler.of(timer), timer);
    }

    private Reply runHost(CommandContext program, NodeSettings settings, CompletableFuture<Reply> end, Logger log)
            throws IOException, InterruptedException {
        log.info("Starting the host in {}.", settings.path(Setting.DIRECTORY));
        NodeHost.Builder builder =
                NodeHost.builder(settings).metrics(new ProcessMetrics(settings.path(Setting.DIRECTORY))::metrics);
        if (!settings.text(Setting.DATABASE_URL).isEmpty()) {
            builder.database(PostgresSource.of(settings));
        }
        try (NodeHost host = builder.open();
                ServerSocketChannel control = ControlSocket.listen(settings)) {
            closeAtEnd(control, program, end, log);
            program.printReply(Reply.ok("The host listens on " + host.listenAddress() + ". Tenants: "
                            + host.tenants().size() + ".")
                    .with("listen", host.listenAddress())
                    .with("page", host.uri().orElse(null)));
            program.serve(control, new RunningHost(host, settings));
            return end.join();
        }
    }

    static Ledger open(NodeSettings settings, StartProgress progress, Consumer<Health> onHealthChange) {
        LedgerBuilder builder = settings.builder(List.of())
                .onHealthChange(onHealthChange)
                .service(progress)
                .service(new ReadinessService(new JoiningNode(settings::file, settings::identity, settings::client)))
                .service(new ProcessMetrics(settings.path(Setting.DIRECTORY)));
        Path directory = settings.path(Setting.DIRECTORY);
        if (DevnetLocator.devnetOf(directory).isPresent()) {
            builder.service(new DevnetRemedies(DevnetLocator.nameOf(directory)));
        }
        settings.addServices(
                builder, settings.flag(Setting.PROJECTION) ? Optional.of(projection(settings)) : Optional.empty());
        progress.onOpeningStore();
        Ledger ledger = builder.open();
        try {
            new ChangedContracts(ledger, settings).rejectInApplication();
        } catch (RuntimeException e) {
            ledger.close();
            throw e;
        }
        progress.opened(ledger);
        return ledger;
    }

    /** Logs health transitions, and exits after a failure that a restart may fix. */
    private static Consumer<Health> healthListener(CompletableFuture<Reply> end) {
        AtomicReference<String> lastLogged = new AtomicReference<>();
        return health -> {
            String kind = health.describe().replaceAll("[0-9]", ""); // ignore changes in progress counters
            if (!kind.equals(lastLogged.getAndSet(kind))) {
                ThrottledLogger.of(RunCommand.class)
                        .about(health.reason()
                                .map(reason -> reason.cause().name())
                                .orElse(health.state().name()))
                        .info("{}", health.describe());
            }
            if (health.state() == Health.State.FAILED
                    && health.needsRestart()) { // the service manager restarts the process
                end.completeExceptionally(Exit.FAILED.because(health.describe()));
            }
        };
    }

    private static Reply startedReply(Ledger ledger) {
        Optional<URI> page = ledger.service(HttpGateway.class).map(HttpGateway::uri);
        String text = "The node listens on " + ledger.operations().listenAddress() + "."
                + page.map(uri -> " Block explorer: " + uri).orElse("");
        return Reply.ok(text)
                .with("listen", ledger.operations().listenAddress())
                .with("page", page.orElse(null));
    }

    /** The input is read only once the node is open: on Windows, a pending read can block the loading of a native library. */
    private void closeAtEnd(
            ServerSocketChannel control, CommandContext program, CompletableFuture<Reply> end, Logger log) {
        end.whenComplete((reply, failure) -> close(control, log));
        if (isSupervised) {
            program.onEndOfInput(() -> end.complete(Reply.ok(STOPPED)));
        }
    }

    private static void close(ServerSocketChannel control, Logger log) {
        try {
            control.close();
        } catch (IOException e) {
            log.warn("cannot close the control socket", e);
        }
    }

    private static SqlProjection projection(NodeSettings settings) {
        if (settings.text(Setting.DATABASE_URL).isEmpty()) {
            return SqlProjection.embedded(settings.path(Setting.DIRECTORY));
        }
        return SqlProjection.into(PostgresSource.of(settings));
    }
}
