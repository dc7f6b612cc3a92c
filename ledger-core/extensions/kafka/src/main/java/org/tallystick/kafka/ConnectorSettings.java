package org.tallystick.kafka;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigValue;
import org.apache.kafka.common.config.types.Password;
import org.tallystick.api.TrustFile;
import org.tallystick.client.RemoteLedger;
import org.tallystick.contract.store.StoreRecords;
import org.tallystick.crypto.KeyFile;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;

/** The validated settings of a connector. Immutable. */
final class ConnectorSettings {
    static final String GATEWAYS = "ledger.gateways";
    static final String TRUST_FILE = "ledger.trust.file";
    static final String CHAIN_ID = "ledger.chain.id";
    static final String KEY_FILE = "ledger.key.file";
    static final String KEY_PASSPHRASE = "ledger.key.passphrase";
    static final String HEADERS = "ledger.headers";
    static final String UNVERIFIED_READS = "ledger.unverified.reads";
    static final String LOG = "ledger.log";
    static final String STORE = "ledger.store";
    static final String CONTRACT = "ledger.contract";
    static final String EVENTS = "ledger.events";
    static final String START_HEIGHT = "ledger.start.height";
    static final String TOPIC = "topic";
    static final String HEARTBEAT_TOPIC = "heartbeat.topic";

    private static final List<String> SOURCES = List.of(LOG, STORE, CONTRACT);

    /** The settings that replace the methods of the client's builder. */
    private static final Map<String, String> BY_BUILDER_METHOD = Map.of(
            "RemoteLedger.builder", TRUST_FILE,
            "RemoteLedger.Builder.acceptRecovery", TRUST_FILE,
            "RemoteLedger.Builder.signIn", KEY_FILE,
            "RemoteLedger.Builder.unverifiedReads()", UNVERIFIED_READS);

    private final AbstractConfig values;
    private final String source;
    private final Optional<TrustFile> trust;

    /** Reads the trust file. Throws {@link ConfigException} for the first invalid setting. */
    ConnectorSettings(Map<String, String> given) {
        for (ConfigValue value : validate(given).configValues()) {
            if (!value.errorMessages().isEmpty()) {
                throw new ConfigException(value.errorMessages().get(0));
            }
        }
        values = new AbstractConfig(definition(), given, false);
        source = SOURCES.stream()
                .filter(name -> values.getString(name) != null)
                .findFirst()
                .orElseThrow();
        trust = Optional.ofNullable(values.getString(TRUST_FILE)).map(ConnectorSettings::loadTrust);
    }

    private static TrustFile loadTrust(String file) {
        try {
            return TrustFile.load(Path.of(file));
        } catch (LedgerException | IllegalArgumentException e) {
            throw new ConfigException(TRUST_FILE, file, e.getMessage());
        }
    }

    /** Rewrites a message of the client, so that its remedy names a setting instead of a Java method. */
    static String withSettingNames(String message) {
        String rewritten = message;
        for (Map.Entry<String, String> method : BY_BUILDER_METHOD.entrySet()) {
            rewritten = rewritten.replace(method.getKey(), "the setting " + method.getValue());
        }
        return rewritten;
    }

    static ConfigDef definition() {
        ConfigDef.Validator topic =
                matching("[a-zA-Z0-9._-]{1,249}", "a topic's name has 1 to 249 of a-z, A-Z, 0-9, '.', '_' and '-'");
        return connectionDefinition()
                .define(
                        LOG,
                        ConfigDef.Type.STRING,
                        null,
                        each(StoreRecords::requireName),
                        Importance.HIGH,
                        "A log to publish.")
                .define(
                        STORE,
                        ConfigDef.Type.STRING,
                        null,
                        each(StoreRecords::requireName),
                        Importance.HIGH,
                        "A key-value store whose changes to publish.")
                .define(
                        CONTRACT,
                        ConfigDef.Type.STRING,
                        null,
                        each(ContractId::new),
                        Importance.HIGH,
                        "A contract whose events to publish.")
                .define(
                        UNVERIFIED_READS,
                        ConfigDef.Type.BOOLEAN,
                        false,
                        Importance.LOW,
                        "Whether to publish a log's entries without verifying their proofs.")
                .define(
                        EVENTS,
                        ConfigDef.Type.LIST,
                        "",
                        Importance.MEDIUM,
                        "The names of the contract's events; empty for all.")
                .define(
                        START_HEIGHT,
                        ConfigDef.Type.LONG,
                        0,
                        ConfigDef.Range.atLeast(0),
                        Importance.LOW,
                        "The first block of a store or contract, while the connector has no offset.")
                .define(
                        TOPIC,
                        ConfigDef.Type.STRING,
                        ConfigDef.NO_DEFAULT_VALUE,
                        topic,
                        Importance.HIGH,
                        "The topic to publish to.")
                .define(
                        HEARTBEAT_TOPIC,
                        ConfigDef.Type.STRING,
                        "tallystick-heartbeats",
                        topic,
                        Importance.LOW,
                        "The topic for the records that advance the offset while nothing matches.");
    }

    private static ConfigDef connectionDefinition() {
        return new ConfigDef()
                .define(
                        GATEWAYS,
                        ConfigDef.Type.LIST,
                        ConfigDef.NO_DEFAULT_VALUE,
                        each(address -> RemoteLedger.builder(Hash.ZERO).gateways(address)),
                        Importance.HIGH,
                        "The addresses of the ledger's gateways, such as https://ledger.example.org.")
                .define(
                        TRUST_FILE,
                        ConfigDef.Type.STRING,
                        null,
                        Importance.HIGH,
                        "The ledger's trust file, on each worker.")
                .define(
                        CHAIN_ID,
                        ConfigDef.Type.STRING,
                        null,
                        matching("[0-9a-fA-F]{64}", "a chain id has 64 hexadecimal digits"),
                        Importance.LOW,
                        "The ledger's chain id, instead of its trust file.")
                .define(
                        KEY_FILE,
                        ConfigDef.Type.STRING,
                        null,
                        Importance.HIGH,
                        "A file on each worker with the key to sign in.")
                .define(
                        KEY_PASSPHRASE,
                        ConfigDef.Type.PASSWORD,
                        null,
                        Importance.HIGH,
                        "The passphrase of the key file.")
                .define(
                        HEADERS,
                        ConfigDef.Type.PASSWORD,
                        null,
                        (name, value) -> parseHeaders((Password) value),
                        Importance.LOW,
                        "HTTP headers for the gateways, as lines of the form Name: value.");
    }

    /** Adapts a check of the library, for a text or each item of a list. */
    private static ConfigDef.Validator each(Consumer<String> check) {
        return (name, value) -> {
            try {
                if (value instanceof List<?> items) {
                    items.forEach(item -> check.accept((String) item));
                } else if (value != null) {
                    check.accept((String) value);
                }
            } catch (IllegalArgumentException e) {
                throw new ConfigException(name, value, e.getMessage());
            }
        };
    }

    private static ConfigDef.Validator matching(String pattern, String explanation) {
        return each(text -> {
            if (!text.matches(pattern)) {
                throw new IllegalArgumentException(explanation);
            }
        });
    }

    private static Map<String, String> parseHeaders(Password lines) {
        Map<String, String> headers = new HashMap<>();
        for (String line :
                lines == null ? List.<String>of() : lines.value().lines().toList()) {
            String[] parts = line.split(":", 2);
            if (parts.length < 2 || headers.put(parts[0].strip(), parts[1].strip()) != null) {
                throw new ConfigException(HEADERS, lines, "expected one line of the form Name: value for each header");
            }
        }
        return headers;
    }

    /** Checks each setting, and how they combine. Opens no file or connection, since another worker may run the task. */
    static Config validate(Map<String, String> given) {
        ConfigDef definition = definition();
        Map<String, ConfigValue> results = new LinkedHashMap<>(definition.validateAll(given));
        Predicate<String> isSet = name -> given.get(name) != null;
        for (String name : List.of(GATEWAYS, TOPIC, START_HEIGHT, EVENTS, HEARTBEAT_TOPIC, UNVERIFIED_READS)) {
            ConfigValue result = results.get(name);
            boolean isEmpty = result.value() == null
                    || (name.equals(GATEWAYS) && List.of().equals(result.value()));
            if (isEmpty && result.errorMessages().isEmpty()) {
                result.addErrorMessage(name + " needs a value");
            }
        }
        for (List<String> choice : List.of(List.of(TRUST_FILE, CHAIN_ID), SOURCES)) {
            if (choice.stream().filter(isSet).count() != 1) {
                choice.forEach(
                        name -> results.get(name).addErrorMessage("set exactly one of " + String.join(", ", choice)));
            }
        }
        if (isSet.test(KEY_FILE) != isSet.test(KEY_PASSPHRASE)) {
            results.get(KEY_FILE).addErrorMessage("set both " + KEY_FILE + " and " + KEY_PASSPHRASE + ", or neither");
        }
        if (isSet.test(EVENTS) && !isSet.test(CONTRACT)) {
            results.get(EVENTS).addErrorMessage(EVENTS + " applies only to " + CONTRACT);
        }
        if (isSet.test(UNVERIFIED_READS) && !isSet.test(LOG)) {
            results.get(UNVERIFIED_READS)
                    .addErrorMessage(UNVERIFIED_READS + " applies only to " + LOG + ", since events have no proofs");
        }
        if (isSet.test(START_HEIGHT) && isSet.test(LOG)) {
            results.get(START_HEIGHT)
                    .addErrorMessage("a log is published from its first entry; remove " + START_HEIGHT);
        }
        if (isSet.test(TOPIC)
                && given.get(TOPIC).strip().equals(results.get(HEARTBEAT_TOPIC).value())) {
            results.get(HEARTBEAT_TOPIC).addErrorMessage(HEARTBEAT_TOPIC + " must differ from " + TOPIC);
        }
        for (String name : given.keySet()) {
            if (name.startsWith("ledger.") && !results.containsKey(name)) {
                Stream<String> known = definition.names().stream().filter(other -> other.startsWith("ledger."));
                ConfigValue unknown = new ConfigValue(name);
                unknown.addErrorMessage("there is no setting " + name + "; there are " + known.toList());
                results.put(name, unknown);
            }
        }
        return new Config(List.copyOf(results.values()));
    }

    /**
     * Identifies what is published, so that an offset is never applied to another ledger or source. It has one member, since a
     * worker compares partitions as serialized bytes: in another order, it would find no offset and publish everything again.
     */
    Map<String, String> partition() {
        return Map.of(
                "source", chainId() + "/" + source.substring("ledger.".length()) + "/" + values.getString(source));
    }

    private Hash chainId() {
        return trust.map(file -> file.checkpoint().chainId()).orElseGet(() -> Hash.fromHex(values.getString(CHAIN_ID)));
    }

    Feed feed() {
        RecordFactory records =
                new RecordFactory(partition(), values.getString(TOPIC), values.getString(HEARTBEAT_TOPIC));
        String name = values.getString(source);
        long startHeight = values.getLong(START_HEIGHT);
        return switch (source) {
            case LOG -> new LogFeed(records, name);
            case STORE -> ContractFeed.ofStore(records, name, startHeight);
            default -> ContractFeed.ofContract(records, new ContractId(name), values.getList(EVENTS), startHeight);
        };
    }

    /** Decrypts the key, which takes a moment. */
    RemoteLedger.Builder client() {
        RemoteLedger.Builder builder = trust.map(RemoteLedger::builder)
                .orElseGet(() -> RemoteLedger.builder(chainId()))
                .gateways(values.getList(GATEWAYS).toArray(String[]::new))
                .headers(parseHeaders(values.getPassword(HEADERS)));
        if (values.getBoolean(UNVERIFIED_READS)) {
            builder.unverifiedReads();
        }
        return values.getString(KEY_FILE) == null ? builder : builder.signIn(key());
    }

    private PrivateKey key() {
        String file = values.getString(KEY_FILE);
        SortedMap<String, PrivateKey> keys;
        try {
            keys = KeyFile.openAll(
                    Path.of(file), values.getPassword(KEY_PASSPHRASE).value().toCharArray());
        } catch (LedgerException | IllegalArgumentException e) {
            throw new ConfigException(KEY_FILE, file, e.getMessage());
        }
        if (keys.size() != 1) {
            throw new ConfigException(KEY_FILE, file, "the file must have one key, but has " + keys.keySet());
        }
        return keys.get(keys.firstKey());
    }
}
