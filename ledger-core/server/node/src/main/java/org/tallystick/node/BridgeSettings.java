package org.tallystick.node;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.api.Ledger;
import org.tallystick.relay.EventRelay;

/**
 * Builds a tenant's cross-chain relays from its {@code bridges} setting. The governors register each source under its local
 * tenant name.
 */
record BridgeSettings(NodeSettings settings) {
    /** A source tenant, optionally followed by the source contract and the target contract and call. */
    private static final Pattern ROUTE = Pattern.compile("([a-z][a-z0-9-]*)(?:/([^/:]+):([^/:]+)/([A-Z]\\w*))?");

    /** Creates one relay per source; {@code tenants} looks up the ledger of an open tenant. */
    List<EventRelay> relays(Function<String, Optional<Ledger>> tenants) {
        Map<String, EventRelay> bySource = new LinkedHashMap<>();
        settings.each(Setting.BRIDGES, text -> {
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

    /** Rejects the setting on a single-ledger node, which has no source ledger to read. */
    void requireNone() {
        if (!settings.text(Setting.BRIDGES).isEmpty()) {
            throw settings.wrong(Setting.BRIDGES, "bridges are available only to a tenant of a host");
        }
    }
}
