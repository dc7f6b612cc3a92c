package org.tallystick.spring;

import java.util.List;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.tallystick.node.Setting;

/** The properties that only the starter has. All others are settings of the node. */
final class StarterProperties {
    static final String PREFIX = "tallystick.";

    /** A boolean. */
    static final Setting ENABLED = Setting.of("enabled", "true", "Whether to open a node");
    /** A boolean. */
    static final Setting PROPOSE_RELEASES = Setting.of(
            "propose-releases",
            "false",
            "Whether the account proposes or approves the release of contract beans that are newer than the ledger's");
    /** A boolean. */
    static final Setting CLI =
            Setting.of("cli", "true", "Whether the CLI can reach the node, through a socket in its directory");
    /** A name. */
    static final Setting SQL_SCHEMA = Setting.of(
            "sql.schema", "tallystick", "The schema of the projection's tables; the application's own if empty");
    /** A list of names. */
    static final Setting SQL_CONTRACTS = Setting.of(
            "sql.contracts",
            "",
            "Contracts besides the beans, such as token, whose tables are created before they have rows",
            Setting.Trait.LIST);
    /** A list of URLs. */
    static final Setting CLIENT_GATEWAYS = Setting.of(
            "client.gateways",
            "",
            "https://HOST of the gateways that the application uses instead of a node of its own",
            Setting.Trait.LIST);
    /** A hash. */
    static final Setting CLIENT_CHAIN_ID =
            Setting.of("client.chain-id", "", "The id of the ledger behind those gateways");

    static final List<Setting> ALL =
            List.of(ENABLED, PROPOSE_RELEASES, CLI, SQL_SCHEMA, SQL_CONTRACTS, CLIENT_GATEWAYS, CLIENT_CHAIN_ID);

    private StarterProperties() {}

    static String text(Environment environment, Setting property) {
        return Binder.get(environment)
                .bind(PREFIX + property.key(), String.class)
                .orElse(property.preset())
                .strip();
    }

    static List<String> list(Environment environment, Setting property) {
        return Binder.get(environment)
                .bind(PREFIX + property.key(), Bindable.listOf(String.class))
                .orElse(List.of());
    }
}
