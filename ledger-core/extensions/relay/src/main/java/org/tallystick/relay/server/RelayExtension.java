package org.tallystick.relay.server;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.api.Ledger;
import org.tallystick.node.InstallContext;
import org.tallystick.node.NodeExtension;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.relay.EventRelay;
import org.tallystick.support.Experimental;

/**
 * Runs the {@link EventRelay}s that a tenant's {@code bridges} setting describes, with the tenant's account. The governors
 * register each source under its local tenant name.
 */
@SuppressWarnings("exports") // the node is an optional dependency
@Experimental
public final class RelayExtension implements NodeExtension {
    /** A list of routes. */
    public static final Setting BRIDGES = Setting.of(
            "bridges",
            "",
            "Other tenants whose events the account relays to this one, each TENANT/CONTRACT:CONTRACT/CALL (experimental)",
            Setting.Trait.LIST,
            Setting.Trait.NOT_INHERITED);

    /** A source tenant, optionally followed by the source contract and the target contract and call. */
    private static final Pattern ROUTE = Pattern.compile("([a-z][a-z0-9-]*)(?:/([^/:]+):([^/:]+)/([A-Z]\\w*))?");

    @Override
    public List<Setting> settings() {
        return List.of(BRIDGES);
    }

    @Override
    public void validate(NodeSettings settings) {
        relays(settings, tenant -> Optional.empty());
    }

    @Override
    public void install(InstallContext node) {
        NodeSettings settings = node.settings();
        if (node.tenants().isPresent()) {
            relays(settings, node.tenants().get()).forEach(node::service);
        } else if (!settings.text(BRIDGES).isEmpty()) {
            throw settings.wrong(BRIDGES, "bridges are available only to a tenant of a host");
        }
    }

    /** Creates one relay per source; {@code tenants} looks up the ledger of an open tenant. */
    static List<EventRelay> relays(NodeSettings settings, Function<String, Optional<Ledger>> tenants) {
        Map<String, EventRelay> bySource = new LinkedHashMap<>();
        settings.each(BRIDGES, text -> {
            Matcher route = ROUTE.matcher(text);
            if (!route.matches()) {
                throw new IllegalArgumentException(text
                        + " is not a valid route. Expected TENANT/CONTRACT:CONTRACT/CALL (source, then target), as in"
                        + " delft/citypass:settlement/Guarantee");
            }
            EventRelay relay = bySource.computeIfAbsent(
                    route.group(1), name -> EventRelay.from(name, () -> tenants.apply(name), settings::client));
            return route.group(2) == null ? relay : relay.carry(route.group(2), route.group(3), route.group(4));
        });
        return List.copyOf(bySource.values());
    }
}
