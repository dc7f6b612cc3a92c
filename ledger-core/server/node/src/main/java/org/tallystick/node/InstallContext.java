package org.tallystick.node;

import java.util.Optional;
import java.util.function.Function;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.gateway.spi.RouteProvider;

/** A node that is about to open, as {@link NodeExtension#install} sees it. Valid only during that call. Not thread-safe. */
public final class InstallContext {
    private final NodeSettings settings;
    private final LedgerBuilder builder;
    private final Optional<HttpGateway> gateway;
    private final Optional<Function<String, Optional<Ledger>>> tenants;

    InstallContext(
            NodeSettings settings,
            LedgerBuilder builder,
            Optional<HttpGateway> gateway,
            Optional<Function<String, Optional<Ledger>>> tenants) {
        this.settings = settings;
        this.builder = builder;
        this.gateway = gateway;
        this.tenants = tenants;
    }

    /** Returns the settings of this node or tenant, with its directory and its account. They stay valid while it is open. */
    public NodeSettings settings() {
        return settings;
    }

    /** Adds a service, which starts after the SQL projection and before the application and the gateway. */
    public void service(LedgerService service) {
        builder.service(service);
    }

    /** Adds routes to the gateway. Does nothing if the node has none. */
    public void routes(RouteProvider provider) {
        gateway.ifPresent(present -> present.routes(provider));
    }

    /** Returns whether the node has a gateway, which {@link Setting#GATEWAY_LISTEN} enables. */
    public boolean hasGateway() {
        return gateway.isPresent();
    }

    /**
     * Returns a lookup of the host's open ledgers by tenant name; empty unless this node is a tenant. The lookup is thread-safe,
     * does not block, and may be kept. Do not close or cache its ledgers.
     */
    public Optional<Function<String, Optional<Ledger>>> tenants() {
        return tenants;
    }
}
