package org.tallystick.spring;

import java.util.List;
import java.util.Map;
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
    /** A path. */
    static final Setting CLIENT_TRUST_FILE =
            Setting.of("client.trust-file", "", "The trust file of the ledger behind those gateways");
    /** A hash. */
    static final Setting CLIENT_CHAIN_ID =
            Setting.of("client.chain-id", "", "The id of that ledger, instead of its trust file");
    /** A map, whose keys follow the property's name. */
    static final Setting CLIENT_HEADERS = Setting.of(
            "client.headers",
            "",
            "HTTP headers for every request to those gateways, each as client.headers.NAME=VALUE");
    /** A boolean. */
    static final Setting CLIENT_ALLOW_STALE_READS = Setting.of(
            "client.allow-stale-reads",
            "false",
            "Whether to read from a node that is cut off or behind, if none is in sync");
    /** A boolean. */
    static final Setting CLIENT_UNVERIFIED_READS = Setting.of(
            "client.unverified-reads",
            "false",
            "Whether to accept the result of a read from a gateway without a proof");
    /** A boolean. */
    static final Setting CLIENT_TRUST_GATEWAYS = Setting.of(
            "client.trust-gateways",
            "false",
            "Whether to accept the outcomes of writes and the results of reads from a gateway without a proof");

    static final List<Setting> ALL = List.of(
            ENABLED,
            PROPOSE_RELEASES,
            CLI,
            SQL_SCHEMA,
            SQL_CONTRACTS,
            CLIENT_GATEWAYS,
            CLIENT_TRUST_FILE,
            CLIENT_CHAIN_ID,
            CLIENT_HEADERS,
            CLIENT_ALLOW_STALE_READS,
            CLIENT_UNVERIFIED_READS,
            CLIENT_TRUST_GATEWAYS);

    private StarterProperties() {}

    static String text(Environment environment, Setting property) {
        return Binder.get(environment)
                .bind(PREFIX + property.key(), String.class)
                .orElse(property.preset())
                .strip();
    }

    static boolean flag(Environment environment, Setting property) {
        return Binder.get(environment)
                .bind(PREFIX + property.key(), Boolean.class)
                .orElse(Boolean.valueOf(property.preset()));
    }

    static Map<String, String> map(Environment environment, Setting property) {
        return Binder.get(environment)
                .bind(PREFIX + property.key(), Bindable.mapOf(String.class, String.class))
                .orElse(Map.of());
    }

    static List<String> list(Environment environment, Setting property) {
        return Binder.get(environment)
                .bind(PREFIX + property.key(), Bindable.listOf(String.class))
                .orElse(List.of());
    }
}
