package org.tallystick.node;

import java.util.Locale;
import org.tallystick.anchor.Witnesses;

/** The node settings. CLI help, IDE completion and error messages are generated from this enum. */
public enum Setting {
    DIRECTORY("ledger", "The node's directory; other paths are relative to it"),
    DEVELOPMENT("false", "Whether to create keys and a single-node network if they are missing"),
    APPLICATION("", "The name of an application on the class path that runs in this node; none if empty"),
    GENESIS("genesis.json", "The genesis file"),
    KEYS("node.p12", "The file with the node's keys"),
    WATERMARKS("watermarks", "The directory of the signing watermark; writable, and never restored with the store"),
    VALIDATOR_KEY("", "The pkcs11: or vault: URI of the voting key; the key in the node's file if empty"),
    RECOVERY_KEY("recovery.p12", "The key file or HSM or Vault URI of the governor's recovery key"),
    ACCOUNT("account.p12", "The key file or HSM or Vault URI of the key that signs this organisation's calls"),
    ACCOUNT_ID("", "The id of that account, if its key has been rotated"),
    PASSPHRASE_FILE("passphrase", "The file with the passphrase of the key files"),
    LISTEN("127.0.0.1:30303", "HOST:PORT on which other nodes connect"),
    ANNOUNCE("", "IP:PORT advertised to peers, if it differs from the listen address"),
    PEERS("", "Comma-separated HOST:PORT addresses of bootstrap peers"),
    CHECKPOINT("", "A checkpoint file that the node trusts instead of the genesis validators; none if empty"),
    TRUSTING_DAYS(
            "",
            "Trusting period in days, after which startup needs a newer checkpoint; derived from the genesis if empty"),
    AUTO_REJOIN("true", "Whether a validator that cannot reproduce a contract call rejoins from a snapshot"),
    RECOVERIES("", "Ids of the recoveries that the node may follow"),
    GOVERNOR("", "The id of the governor whose approval lets the node run code; the account if empty"),
    ACCEPTED_CODE("", "Hashes of other code that the node may run"),
    ACCEPT_DECIDED_CODE("false", "Whether the node runs all code approved by governance"),
    KEEP_BLOCKS("0", "The number of blocks to retain, at least 256; 0 disables pruning"),
    QUOTA_MB("0", "Disk quota of a ledger's directory in megabytes, at least 4; 0 for no limit"),
    HOLD_FOR("", "Other organisations whose attachments this node consents to store, or * for all"),
    TRUSTEE("false", "Whether the node is a trustee of the polls that its organisation approves"),
    AUDIT_HOURS("24", "Interval in hours between audits of the attachments and their replicas"),
    DECLARE_LOSS("", "The code of a permanently lost store, from the startup error or the health"),
    KEEPER("true", "Whether the account submits due calls of all contracts and executes delayed proposals"),
    FEE_LIMIT("", "Maximum fee that the account offers per transaction; the ledger's default if empty"),
    RELAY("false", "Whether the gateway shows all polls to the public, and the account submits their ballots"),
    OTHER_RELAYS("", "https://HOST of other gateways that relay, which a voter's page tries next"),
    BRIDGES("", "Other tenants whose events the account relays to this one, each TENANT/CONTRACT:CONTRACT/CALL"),
    PROJECTION("true", "Whether to write tables and events into the database"),
    DATABASE_URL("", "jdbc:postgresql://HOST/DATABASE?user=USER; H2 in the directory if empty"),
    DATABASE_PASSWORD_FILE("", "The file with the database's password"),
    GATEWAY_LISTEN("", "HOST:PORT of the HTTP API and block explorer; disabled if empty"),
    GATEWAY_ADDRESSES("", "https://HOST:PORT under which clients reach the gateway"),
    GATEWAY_KEY_STORE("", "The PKCS #12 file with the gateway's certificate"),
    GATEWAY_PASSWORD_FILE("passphrase", "The file with the password of that key store"),
    GATEWAY_PUBLIC("", "Scopes that need no sign-in, such as metrics, or all"),
    GATEWAY_READERS("", "Ids of accounts that may read everything"),
    GATEWAY_CONNECTIONS("1000", "Maximum open gateway connections; half of them may be streams"),
    GATEWAY_WORK_MILLIS("100", "Rate limit per client, in milliseconds of gateway work per second"),
    GATEWAY_PROXIES("", "IP addresses or ranges of reverse proxies whose X-Forwarded-For names the client"),
    GATEWAY_ORIGINS("", "https://HOST origins that may call the gateway (CORS)"),
    GATEWAY_SUBDOMAINS("", "https://DOMAIN under which each tenant has the host name NAME.DOMAIN; none if empty"),
    GATEWAY_TOKEN_FILE("", "The file with the bearer token for the metrics of all tenants; none if empty"),
    TENANTS("false", "Whether the node is a host of many ledgers, each in a directory under tenants"),
    HOST_THREADS("0", "Maximum threads across all tenants, at least 64; 0 for 2048"),
    HOST_MEMORY_MB("0", "Heap megabytes for the tenants' mempools and caches; 0 for a quarter of the heap"),
    HOST_CACHE_MB("128", "Off-heap megabytes for the caches and buffers of the tenants' stores"),
    HOST_LISTEN("", "HOST:PORT for tenant migrations from the organisation's other hosts; disabled if empty"),
    HOST_POD("", "This host's pod name, ending in its ordinal; not part of a pod set if empty"),
    HOST_POD_ADDRESS("", "HOST:PORT at which each pod accepts tenant migrations, with {} for its ordinal"),
    HOST_PODS_FILE("pods", "The file with the number of pods that get tenants; read every second"),
    ANCHOR_AUTHORITIES("", "Addresses of RFC 3161 authorities that witness this node's anchors"),
    ANCHOR_ROOTS("authorities.pem", "The file with the root certificates of those authorities"),
    ANCHOR_ETHEREUM("", "JSON-RPC addresses of nodes of an Ethereum chain that witnesses the anchors"),
    ANCHOR_ETHEREUM_CHAIN("", "The id of that chain"),
    ANCHOR_ETHEREUM_KEY("ethereum.key", "The key file of the Ethereum account that pays for anchors"),
    ANCHOR_ETHEREUM_MAX_GWEI(
            Long.toString(Witnesses.DEFAULT_MAX_COST_GWEI), "Maximum cost of one Ethereum anchor, in gwei"),
    ANCHOR_MINUTES("60", "Interval in minutes between anchors"),
    ANCHOR_RENEW_DAYS("30", "Days before a certificate expires at which its time-stamps are renewed"),
    ANCHOR_KEY("anchor.p12", "The key file or HSM or Vault URI of the key that signs checkpoints and their calls"),
    ANCHOR_ML_DSA_KEY("", "The file with a key that signs checkpoints with ML-DSA too; none if empty");

    private final String preset;
    private final String meaning;

    Setting(String preset, String meaning) {
        this.preset = preset;
        this.meaning = meaning;
    }

    /** Returns the key used in a settings file, such as {@code gateway.key-store}. */
    public String key() {
        return name().toLowerCase(Locale.ROOT)
                .replaceFirst("^(gateway|database|anchor|host)_", "$1.")
                .replace('_', '-');
    }

    /** Returns the default value. */
    public String preset() {
        return preset;
    }

    /** Returns the description, without a full stop. */
    public String meaning() {
        return meaning;
    }

    /** Returns whether the setting applies only to the CLI. A host application has a database bean and does not sign recoveries. */
    public boolean isCliOnly() {
        return name().startsWith("DATABASE") || this == RECOVERY_KEY;
    }

    /** Returns whether this setting applies to a whole {@link NodeHost} and cannot be set per tenant. */
    public boolean isHostLevel() {
        return switch (this) {
            case DIRECTORY, DEVELOPMENT, GENESIS, TENANTS -> true;
            case KEYS, VALIDATOR_KEY, RECOVERY_KEY, ACCOUNT, PASSPHRASE_FILE -> true;
            case LISTEN, ANNOUNCE, DATABASE_URL, DATABASE_PASSWORD_FILE -> true;
            case GATEWAY_LISTEN, GATEWAY_KEY_STORE, GATEWAY_PASSWORD_FILE, GATEWAY_PROXIES -> true;
            case GATEWAY_CONNECTIONS, GATEWAY_WORK_MILLIS, GATEWAY_SUBDOMAINS, GATEWAY_TOKEN_FILE -> true;
            default -> name().startsWith("HOST_");
        };
    }
}
