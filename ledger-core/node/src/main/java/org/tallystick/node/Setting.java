package org.tallystick.node;

import java.util.Locale;
import org.tallystick.anchor.Witnesses;

/** What can be set for one node. Help, completion in editors and error messages follow from this list. */
public enum Setting {
    DIRECTORY("ledger", "The node's directory; other paths are relative to it"),
    DEVELOPMENT("false", "Whether to make keys and a ledger of this one node if they are missing"),
    APPLICATION("", "The name of an application on the class path that runs in this node; none if empty"),
    GENESIS("genesis.json", "The genesis file"),
    KEYS("node.p12", "The file with the node's keys"),
    VALIDATOR_KEY("", "The pkcs11: or vault: address of the voting key; the one in the node's file if empty"),
    RECOVERY_KEY("recovery.p12", "The file or device with the governor's recovery key"),
    ACCOUNT("account.p12", "The file or device with the key that signs this organisation's calls"),
    ACCOUNT_ID("", "The id of that account, if it began with another key"),
    PASSPHRASE_FILE("passphrase", "The file with the passphrase of the key files"),
    LISTEN("127.0.0.1:30303", "HOST:PORT on which other nodes connect"),
    ANNOUNCE("", "IP:PORT that other nodes should dial, if it is another"),
    PEERS("", "HOST:PORT of other nodes, with commas between them"),
    CHECKPOINT("", "A checkpoint file that the node trusts in place of the first validators; none if empty"),
    TRUSTING_DAYS("", "The days after which the node needs a newer checkpoint to start; by the genesis if empty"),
    RECOVERIES("", "Ids of the recoveries that the node may follow"),
    GOVERNOR("", "The id of the governor whose approval lets the node run code; the account if empty"),
    ACCEPTED_CODE("", "Hashes of other code that the node may run"),
    ACCEPT_DECIDED_CODE("false", "Whether the node runs all code that the governors decide on"),
    KEEP_BLOCKS("0", "The number of blocks to keep, from 256; 0 for all"),
    QUOTA_MB("0", "The megabytes that all files in a ledger's directory may take, from 4; 0 for no limit"),
    HOLD_FOR("", "Other organisations whose attachments this node consents to hold, or * for all"),
    TRUSTEE("false", "Whether the node is a trustee of the polls that its organisation approves"),
    AUDIT_HOURS("24", "The hours between two audits of the attachments and their other copies"),
    DECLARE_LOSS("", "The code of a store that is gone for good, from the message of a refused start"),
    KEEPER(
            "true",
            "Whether the account makes the calls of all contracts that are due, and carries out delayed proposals"),
    FEE_LIMIT(
            "",
            "The most that the account offers for one transaction on a ledger with fees; the ledger's default if empty"),
    RELAY("false", "Whether the gateway shows all polls to the public, and the account submits their ballots"),
    OTHER_RELAYS("", "https://HOST of other gateways that relay, which a voter's page tries next"),
    BRIDGES("", "Other tenants whose events the account relays to this one, each TENANT/CONTRACT:CONTRACT/CALL"),
    PROJECTION("true", "Whether to write tables and events into the database"),
    DATABASE_URL("", "jdbc:postgresql://HOST/DATABASE?user=USER; H2 in the directory if empty"),
    DATABASE_PASSWORD_FILE("", "The file with the database's password"),
    GATEWAY_LISTEN("", "HOST:PORT for HTTP and the page; none if empty"),
    GATEWAY_ADDRESSES("", "https://HOST:PORT under which clients reach the gateway"),
    GATEWAY_KEY_STORE("", "The PKCS #12 file with the gateway's certificate"),
    GATEWAY_PASSWORD_FILE("passphrase", "The file with the password of that key store"),
    GATEWAY_PUBLIC("", "Scopes that need no sign-in, such as metrics, or all"),
    GATEWAY_READERS("", "Ids of accounts that may read everything"),
    GATEWAY_CONNECTIONS("1000", "The connections that the gateway keeps open; half of them may be streams"),
    GATEWAY_WORK_MILLIS("100", "The milliseconds of work a second that the gateway does for one client"),
    GATEWAY_PROXIES("", "IP addresses or ranges of reverse proxies whose X-Forwarded-For names the client"),
    GATEWAY_ORIGINS("", "https://HOST of other sites whose pages may call the gateway"),
    GATEWAY_SUBDOMAINS("", "https://DOMAIN under which each tenant has the host name NAME.DOMAIN; none if empty"),
    GATEWAY_TOKEN_FILE("", "The file with the bearer token for the metrics of all tenants; none if empty"),
    TENANTS("false", "Whether the node is a host of many ledgers, each in a directory under tenants"),
    HOST_THREADS("0", "The most threads of all tenants together, from 64; 0 for 2048"),
    HOST_MEMORY_MB("0", "The megabytes of heap for their pending calls and caches; 0 for a quarter of it"),
    HOST_CACHE_MB("128", "The megabytes outside the heap for the caches and buffers of their stores"),
    HOST_LISTEN("", "HOST:PORT on which the organisation's other hosts hand tenants over; none if empty"),
    HOST_POD("", "This host's name in a set of pods, which ends with its number; in no set if empty"),
    HOST_POD_ADDRESS("", "HOST:PORT at which each pod takes tenants, with {} for its number"),
    HOST_PODS_FILE("pods", "The file with the number of pods that get tenants; read every second"),
    ANCHOR_AUTHORITIES("", "Addresses of RFC 3161 authorities that witness this node's anchors"),
    ANCHOR_ROOTS("authorities.pem", "The file with the root certificates of those authorities"),
    ANCHOR_ETHEREUM("", "JSON-RPC addresses of nodes of an Ethereum chain that witnesses the anchors"),
    ANCHOR_ETHEREUM_CHAIN("", "The id of that chain"),
    ANCHOR_ETHEREUM_KEY("ethereum.key", "The file with the key of the account that pays there"),
    ANCHOR_ETHEREUM_MAX_GWEI(Long.toString(Witnesses.DEFAULT_MAX_COST_GWEI), "The most that one anchor may cost there"),
    ANCHOR_MINUTES("60", "The minutes between two anchors"),
    ANCHOR_RENEW_DAYS("30", "The days before a certificate ends at which its stamps are renewed"),
    ANCHOR_KEY("anchor.p12", "The file or device with the key that signs checkpoints and their calls"),
    ANCHOR_ML_DSA_KEY("", "The file with a key that signs checkpoints with ML-DSA too; none if empty");

    private final String preset;
    private final String meaning;

    Setting(String preset, String meaning) {
        this.preset = preset;
        this.meaning = meaning;
    }

    /** The name in a file, such as {@code gateway.key-store}. */
    public String key() {
        return name().toLowerCase(Locale.ROOT)
                .replaceFirst("^(gateway|database|anchor|host)_", "$1.")
                .replace('_', '-');
    }

    /** The value when none is given. */
    public String preset() {
        return preset;
    }

    /** What it is for, without a full stop. */
    public String meaning() {
        return meaning;
    }

    /** Whether only the program has it; a host has a bean for its database, and signs no recovery. */
    public boolean isOfProgram() {
        return name().startsWith("DATABASE") || this == RECOVERY_KEY;
    }

    /** Whether it is the same for all tenants of a {@link NodeHost}, so that no tenant can set it. */
    public boolean isOfHost() {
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
