package org.tallystick.node.cli;

import java.io.IOException;
import java.net.URI;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerBuilder;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.GovernanceStatus;
import org.tallystick.contract.governance.Readiness;
import org.tallystick.gateway.HttpGateway;
import org.tallystick.model.PublicKey;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.cli.Tallystick.Local;
import org.tallystick.node.cli.Tallystick.Reply;
import org.tallystick.projection.SqlProjection;
import picocli.CommandLine.Command;

/** Opens the node, and answers the commands of other processes until a signal or a fatal fault ends it. */
@Command(name = "run", description = "Run the node until it gets SIGTERM or Ctrl-C.")
final class RunCommand implements Local {
    private static final long FIRST_CHECK_SECONDS = 1;
    private static final long CHECK_INTERVAL_SECONDS = 2;
    private static final Duration READINESS_VALIDITY = Duration.ofMinutes(10);
    private static final Duration READINESS_RETRY = Duration.ofSeconds(20);
    private static final Duration READINESS_RENEWAL = Duration.ofMinutes(5);

    private Instant nextAnnouncement = Instant.MIN;

    @Override
    public Reply run(Tallystick program) throws Exception {
        Logger log = LoggerFactory.getLogger(RunCommand.class);
        CompletableFuture<Reply> end = new CompletableFuture<>();
        program.serveUntil(() -> end.complete(Reply.ok("The node has stopped.")));
        NodeSettings settings = program.settingsAsOwner();
        StartProgress progress = new StartProgress(line -> log.info("{}", line));
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        long interval = StartProgress.INTERVAL.toMillis();
        timer.scheduleAtFixedRate(progress::report, interval, interval, TimeUnit.MILLISECONDS);
        log.info("Starting the node in {}.", settings.path(Setting.DIRECTORY));
        try (Ledger ledger = open(settings, progress, healthListener(log, end));
                ServerSocketChannel control = ControlSocket.listen(settings)) {
            end.whenComplete((reply, failure) -> close(control, log));
            RunningNode node = new RunningNode(ledger, settings);
            timer.scheduleWithFixedDelay(
                    () -> announceReadiness(node, log), FIRST_CHECK_SECONDS, CHECK_INTERVAL_SECONDS, TimeUnit.SECONDS);
            program.say(startedReply(ledger));
            ControlSocket.serve(control, node);
            return end.join();
        } finally {
            timer.shutdownNow();
        }
    }

    private static Ledger open(NodeSettings settings, StartProgress progress, Consumer<Health> onHealthChange) {
        LedgerBuilder builder =
                settings.builder(List.of()).onHealthChange(onHealthChange).service(progress);
        settings.addServices(
                builder, settings.flag(Setting.PROJECTION) ? Optional.of(projection(settings)) : Optional.empty());
        progress.opensStore();
        Ledger ledger = builder.open();
        progress.opened(ledger);
        return ledger;
    }

    /** Logs each new kind of health, and ends the program after a fault that a restart may mend. */
    private static Consumer<Health> healthListener(Logger log, CompletableFuture<Reply> end) {
        AtomicReference<String> lastLogged = new AtomicReference<>();
        return health -> {
            String kind = health.describe().replaceAll("[0-9]", ""); // progress alone is no news
            if (!kind.equals(lastLogged.getAndSet(kind))) {
                log.info("{}", health.describe());
            }
            if (health instanceof Health.Failed && health.needsRestart()) { // which is up to the service manager
                end.completeExceptionally(Exit.FAILED.because(health.describe()));
            }
        };
    }

    private static Reply startedReply(Ledger ledger) {
        Optional<URI> page = ledger.service(HttpGateway.class).map(HttpGateway::uri);
        String text = "The node listens on " + ledger.operations().listenAddress() + "."
                + page.map(uri -> " Its page: " + uri).orElse("");
        return Reply.ok(text)
                .with("listen", ledger.operations().listenAddress())
                .with("page", page.orElse(null));
    }

    private static void close(ServerSocketChannel control, Logger log) {
        try {
            control.close();
        } catch (IOException e) {
            log.warn("the socket for commands cannot be closed", e);
        }
    }

    private static SqlProjection projection(NodeSettings settings) {
        if (settings.text(Setting.DATABASE_URL).isEmpty()) {
            return SqlProjection.embedded(settings.path(Setting.DIRECTORY));
        }
        return SqlProjection.into(PostgresSource.of(settings));
    }

    /** A validator that the governors have approved takes its seat by stating that it has caught up. */
    private void announceReadiness(RunningNode node, Logger log) {
        Ledger ledger = node.ledger();
        try {
            if (ledger.genesis().governance().isEmpty()
                    || !ledger.health().isRunning()
                    || ledger.now().isBefore(nextAnnouncement)) {
                return;
            }
            Optional<Readiness> ready = ledger.governance().readiness(READINESS_VALIDITY);
            if (ready.isPresent() && isAwaited(node, ready.get().key())) {
                nextAnnouncement = ledger.now().plus(READINESS_RETRY); // stays if the call fails
                node.settings()
                        .client(ledger)
                        .call(new GovernanceContract.Ready(ready.get()))
                        .join()
                        .resultOrThrow();
                nextAnnouncement = ledger.now().plus(READINESS_RENEWAL);
            }
        } catch (RuntimeException | OutOfMemoryError e) { // else the timer would not try again
            log.warn("this node cannot state that it is ready to validate: {}", e.getMessage());
        }
    }

    /** Whether an approved proposal makes a key that of a validator. */
    private static boolean isAwaited(RunningNode node, PublicKey key) {
        GovernanceStatus status = node.governance();
        return status.open().stream()
                .filter(open -> open.isApproved(status.governance()) && node.isAlive(open))
                .flatMap(open -> open.proposal().changes().stream())
                .anyMatch(change -> givesSeatTo(change, key));
    }

    private static boolean givesSeatTo(Change change, PublicKey key) {
        if (change instanceof Change.AddValidator add) {
            return add.validator().key().equals(key);
        }
        return change instanceof Change.ReplaceValidator replace
                && replace.by().key().equals(key);
    }
}
