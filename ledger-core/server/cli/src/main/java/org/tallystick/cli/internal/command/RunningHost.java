package org.tallystick.cli.internal.command;

import static org.tallystick.codec.JsonText.object;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.api.BuildInfo;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.node.NodeHost;
import org.tallystick.node.NodeHost.Tenant;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.internal.tenant.TenantNames;

/** The running host, as seen by commands executed in its process. */
public record RunningHost(NodeHost host, NodeSettings settings, TenantCommandBulkhead bulkhead)
        implements CommandTarget {
    private static final long POLL_MS = 100;

    public RunningHost(NodeHost host, NodeSettings settings) {
        this(host, settings, new TenantCommandBulkhead(ControlSocket.MAX_COMMANDS, ControlSocket.GREETING_TIMEOUT));
    }

    @Override
    public RunningNode node(Optional<String> tenant, Duration timeout) throws InterruptedException {
        String name = TenantNames.require(tenant.orElseThrow(
                () -> Exit.USAGE.because("name a tenant with --tenant; tallystick tenant list shows them")));
        await(() -> open(name).isPresent(), timeout);
        return open(name)
                .orElseThrow(() -> Exit.NOT_READY.because(
                        name + " is not open. " + tenant(name).describe()));
    }

    private Optional<RunningNode> open(String name) {
        return host.ledger(name).flatMap(ledger -> host.settings(name).map(own -> new RunningNode(ledger, own)));
    }

    @Override
    public RunningHost asHost() {
        return this;
    }

    /** Returns the named tenant, whatever its state; throws if the host has no such tenant. */
    public Tenant tenant(String name) {
        return host.tenant(TenantNames.require(name))
                .orElseThrow(() -> Exit.USAGE.because("this host has no tenant " + name));
    }

    /** Waits until the condition is met or the timeout has passed. */
    private static void await(BooleanSupplier condition, Duration timeout) throws InterruptedException {
        long startNanos = System.nanoTime();
        while (!condition.getAsBoolean() && System.nanoTime() - startNanos < timeout.toNanos()) {
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
        }
    }

    /** Waits for all tenants to become healthy, then lists those that need attention. */
    public Reply status(Duration timeout) throws InterruptedException {
        await(() -> host.tenants().stream().noneMatch(Tenant::needsAttention), timeout);
        List<Tenant> all = host.tenants();
        List<Tenant> troubled = all.stream().filter(Tenant::needsAttention).toList();
        List<String> warnings = host.warnings();
        String text = Stream.of(
                        Stream.of("Tenants: " + all.size() + "; " + troubled.size() + " need attention."),
                        troubled.stream().map(tenant -> tenant.name() + ": " + tenant.describe()),
                        warnings.stream(),
                        Stream.of("Version: " + BuildInfo.current().describe()))
                .flatMap(lines -> lines)
                .collect(Collectors.joining("\n"));
        return Reply.of(troubled.isEmpty() && warnings.isEmpty() ? Exit.OK : Exit.ATTENTION, text)
                .with("tenants", all.size())
                .with("troubled", troubled.stream().map(RunningHost::json).toList())
                .with("warnings", warnings)
                .with("build", Reply.version().json());
    }

    public static Map<String, Object> json(Tenant tenant) {
        return object(
                "name", tenant.name(),
                "id", tenant.chainId(),
                "state", tenant.state().name().toLowerCase(Locale.ROOT),
                "detail", tenant.describe());
    }
}
