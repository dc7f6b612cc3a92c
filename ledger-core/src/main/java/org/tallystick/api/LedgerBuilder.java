package org.tallystick.api;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.tallystick.contract.Contract;
import org.tallystick.contract.attachments.AttachmentRecords;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.SignatureProvider;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.attachment.HolderOptions;
import org.tallystick.internal.attachment.HolderSetup;
import org.tallystick.internal.attachment.SaltSource;
import org.tallystick.internal.lifecycle.HostEnvironment;
import org.tallystick.internal.node.CodePolicy;
import org.tallystick.internal.node.DueCallKeeper;
import org.tallystick.internal.node.HostResources;
import org.tallystick.internal.node.NodeConfig;
import org.tallystick.internal.node.NodeSupervisor;
import org.tallystick.internal.runtime.OwnThread;
import org.tallystick.internal.runtime.SystemRuntime;
import org.tallystick.internal.sync.SyncLimits;
import org.tallystick.internal.text.Names;
import org.tallystick.model.AccountId;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.proof.Checkpoint;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.storage.AttachmentStore;
import org.tallystick.spi.storage.KeyVault;
import org.tallystick.spi.storage.Storage;
import org.tallystick.spi.transport.Transport;

/**
 * Configures a node and starts it with {@link #open()}. All parts but contracts must be given; nothing is read from files
 * or the class path by itself. Not safe for use by several threads.
 */
public final class LedgerBuilder {
    private static final Duration KEEPER_PAUSE = Duration.ofSeconds(2);

    private final List<Contract<?>> contracts = new ArrayList<>();
    private final List<Signer> furtherKeys = new ArrayList<>();
    private final List<LedgerService> services = new ArrayList<>();
    private Optional<Supplier<HolderSetup>> attachments = Optional.empty();
    private final List<Consumer<AttachmentRecords.ErasureOrder>> onErased = new ArrayList<>();
    private final Set<String> holdsFor = new HashSet<>();
    private final Set<String> declaredLosses = new HashSet<>();
    private Duration auditInterval = Duration.ofDays(1);
    private Optional<Function<Ledger, AccountClient>> keeperAccount = Optional.empty();
    private final Set<Hash> acceptedCode = new HashSet<>();
    private boolean acceptsDecidedCode;
    private Optional<AccountId> governor = Optional.empty();
    private Optional<LedgerHost> host = Optional.empty();
    private Genesis genesis;
    private Identity identity;
    private Storage storage;
    private Transport transport;
    private ConsensusEngine engine;
    private SignatureProvider signatures = SignatureProvider.AUTO;
    private final List<Hash> recoveries = new ArrayList<>();
    private Optional<Checkpoint> checkpoint = Optional.empty();
    private Optional<Duration> trustingPeriod = Optional.empty();
    private SyncLimits syncLimits = SyncLimits.DEFAULT;
    private Clock clock = SystemRuntime.CLOCK;
    private Retention retention = Retention.ALL_BLOCKS;
    private final List<Consumer<StoreDamage>> onStoreDamage = new ArrayList<>();
    private final List<Consumer<Health>> onHealthChange = new ArrayList<>();

    LedgerBuilder() {}

    /** The genesis; must be identical on all nodes. */
    public LedgerBuilder genesis(Genesis value) {
        genesis = Objects.requireNonNull(value, "genesis");
        return this;
    }

    /** The keys of this node. It votes when the ledger lists its validator key, and otherwise observes. */
    public LedgerBuilder identity(Identity value) {
        identity = Objects.requireNonNull(value, "identity");
        return this;
    }

    /**
     * Adds a voting key, used as soon as the ledger lists it for this node: keys are replaced without a pause. It must
     * answer or throw within seconds, as consensus waits for it. If it throws three times in a row, as one in a device that is
     * away, the node is {@linkplain Health.StallReport.KeyUnavailable stalled} until it signs again.
     */
    public LedgerBuilder additionalValidatorKey(Signer value) {
        furtherKeys.add(Objects.requireNonNull(value, "key"));
        return this;
    }

    /**
     * Makes the ledger a tenant of a host, whose threads and memory it shares with other ledgers. Closing the ledger leaves the
     * host open. Without this call the ledger has a host of its own.
     */
    public LedgerBuilder host(LedgerHost value) {
        host = Optional.of(value);
        return this;
    }

    /** The storage for blocks, state and votes. */
    public LedgerBuilder storage(Storage value) {
        storage = Objects.requireNonNull(value, "storage");
        return this;
    }

    /** The network transport to other nodes. */
    public LedgerBuilder transport(Transport value) {
        transport = Objects.requireNonNull(value, "transport");
        return this;
    }

    /** The consensus engine; must be the one that the genesis names. */
    public LedgerBuilder engine(ConsensusEngine value) {
        engine = Objects.requireNonNull(value, "engine");
        return this;
    }

    /**
     * Adds the application's copy of a contract, for typed calls, queries and events. The node never runs it: it runs the code on
     * the ledger. The copy is also the operator's consent to exactly the same code. It may be older or newer than the version in
     * force; a record that it would misread is refused when it is used. The built-in contracts need no call.
     */
    public LedgerBuilder contract(Contract<?> value) {
        contracts.add(Objects.requireNonNull(value, "contract"));
        return this;
    }

    /**
     * The operator's own governor: this node runs the code that this account proposed or approved. Without this call: the governor
     * that has the name of this node's validator in the genesis, if there is one.
     */
    public LedgerBuilder governor(AccountId account) {
        governor = Optional.of(account);
        return this;
    }

    /** Adds code that this node may run once it is released, as {@link LedgerGovernance#acceptCode} does for an open one. */
    public LedgerBuilder acceptCode(Hash hash) {
        acceptedCode.add(Objects.requireNonNull(hash, "hash"));
        return this;
    }

    /**
     * Consents to all code that the governors release. They can then run code in this process that its operator has not seen;
     * the check of that code guards against mistakes, and is no sandbox.
     */
    public LedgerBuilder acceptDecidedCode() {
        acceptsDecidedCode = true;
        return this;
    }

    /**
     * Where this node keeps attachments and their root key. Without this call it can neither hold nor read any. Once it has been a
     * holder, it opens only with the store and the vault that it last used, or after {@link #declareLoss}.
     */
    public LedgerBuilder attachments(AttachmentStore store, KeyVault vault) {
        Objects.requireNonNull(store, "store");
        Objects.requireNonNull(vault, "vault");
        attachments = Optional.of(() -> new HolderSetup(
                store,
                vault,
                identity.nodeKey(),
                SaltSource.SECURE,
                new HolderOptions(holdsFor, auditInterval, declaredLosses, onErased)));
        return this;
    }

    /**
     * Consents to hold the attachments of other organisations whose classes name this node; it always holds those of its own. The
     * node signs this on the ledger. Leaving an organisation out at a later start withdraws the consent: the node takes nothing new,
     * and keeps what it has until that is erased.
     *
     * @param organisations names as in {@code DataClass}, or {@code "*"} for all; added to those of earlier calls
     * @throws IllegalArgumentException for a text that {@linkplain org.tallystick.model.Validator is no name}, or more than 63 in all
     */
    public LedgerBuilder holdFor(String... organisations) {
        for (String name : organisations) {
            if (!name.equals(AttachmentRecords.EVERY_ORGANISATION)) {
                Names.require(name, "an organisation's name");
            }
            if (!holdsFor.contains(name) && holdsFor.size() == AttachmentRecords.MAX_CONSENTS - 1) {
                throw new IllegalArgumentException("a node holds for at most " + holdsFor.size() + " others, or for *");
            }
            holdsFor.add(name);
        }
        return this;
    }

    /**
     * How often a holder reads all its attachments, and asks the other holders for a random part of each. The first audit begins
     * within ten minutes of the start. Health and metrics show what is missing. Without this call: daily.
     *
     * @throws IllegalArgumentException unless it is from one second to 366 days
     */
    public LedgerBuilder auditEvery(Duration interval) {
        if (interval.compareTo(Duration.ofSeconds(1)) < 0 || interval.compareTo(Duration.ofDays(366)) > 0) {
            throw new IllegalArgumentException("audits are 1 second to 366 days apart, not " + interval);
        }
        auditInterval = interval;
        return this;
    }

    /**
     * Declares that attachments, their vault or their log of readings are gone for good, so that the node opens without them. It
     * destroys what is left of keys that do not fit, and fetches the attachments from other holders. Unless only the log was lost,
     * the ledger records the loss, and receipts for attachments from before it are never complete.
     *
     * <p>A code that health gives for derived data declares that this data is deleted. The node then only stops waiting for it.
     *
     * @param code from the message of {@link #open()} or of the node's health; for a successor that has neither attachments
     *     nor vault, also {@code DutiesOf(account).store().lossCode()} at any node. It names one loss and has no effect on any other.
     */
    public LedgerBuilder declareLoss(String code) {
        declaredLosses.add(Objects.requireNonNull(code, "code"));
        return this;
    }

    /**
     * Adds a listener that deletes what the application has derived from erased attachments. It gets each order in force, again after each
     * start, in order, on a thread of its own. While it throws it is called again each second, and the node withholds its word.
     * It must also keep the application from storing more of these attachments afterwards. The node remembers how many listeners it
     * has had, and confirms no erasure with fewer until {@link #declareLoss}.
     */
    public LedgerBuilder onErased(Consumer<AttachmentRecords.ErasureOrder> listener) {
        onErased.add(Objects.requireNonNull(listener, "listener"));
        return this;
    }

    /**
     * Adds a gateway, a projection or another service. They start in this order after the node, and close in reverse before it.
     *
     * @throws IllegalArgumentException for a second {@link Projection}: health and the confirmation of erasures wait for one
     */
    public LedgerBuilder service(LedgerService value) {
        if (value instanceof Projection && services.stream().anyMatch(Projection.class::isInstance)) {
            throw new IllegalArgumentException("a node has one projection, and this one has it already");
        }
        services.add(Objects.requireNonNull(value, "service"));
        return this;
    }

    /**
     * Lets the node make the due calls of all contracts in force, and carry out delayed proposals; see {@link Keeper}. It
     * needs no contract's classes. The account pays for the calls, but is not their sender.
     *
     * @param account gives the account that signs, as in {@code ledger -> ledger.account(key)}; asked when the first call is
     *     due, and may block. What it throws becomes a warning in the node's health.
     */
    public LedgerBuilder keeper(Function<Ledger, AccountClient> account) {
        keeperAccount = Optional.of(account);
        return this;
    }

    /** The implementation that verifies signatures and signs votes. Without this call: {@link SignatureProvider#AUTO}. */
    public LedgerBuilder signatures(SignatureProvider value) {
        signatures = Objects.requireNonNull(value, "signatures");
        return this;
    }

    /**
     * The node's wall clock, such as one for tests. Without this call: the system's. Threads and timeouts do not use it. When it
     * moves ahead of the system's clock the node follows at once, so move it for all nodes together.
     */
    public LedgerBuilder clock(Clock value) {
        clock = Objects.requireNonNull(value, "clock");
        return this;
    }

    /** How long blocks and historical state are kept. Without this call: {@link Retention#ALL_BLOCKS}. */
    public LedgerBuilder retention(Retention value) {
        retention = Objects.requireNonNull(value, "retention");
        return this;
    }

    /**
     * Adds a listener for damage in the store that cannot be repaired. It is called on each change, and with
     * {@link StoreDamage#NONE} when the damage is gone. Calls come one after another on a thread of the node. The damage is also
     * a warning of {@link Health.Running}.
     */
    public LedgerBuilder onStoreDamage(Consumer<StoreDamage> listener) {
        onStoreDamage.add(Objects.requireNonNull(listener, "listener"));
        return this;
    }

    /**
     * Adds a listener for {@link Ledger#health()}. It is called after the node was opened, and within a second of each change,
     * until the node is closed. Its calls come one after another; a slow listener misses intermediate changes, and delays no
     * other listener. On an idle tenant of a {@link LedgerHost}, a change that no block or peer causes takes up to 20 seconds.
     */
    public LedgerBuilder onHealthChange(Consumer<Health> listener) {
        onHealthChange.add(Objects.requireNonNull(listener, "listener"));
        return this;
    }

    /**
     * The chain height above which an empty node starts from a recent snapshot instead of executing all blocks. It then has
     * no blocks below the snapshot. Without this call: 1,000.
     *
     * @param height at least 1; {@link Long#MAX_VALUE} to download every block
     */
    public LedgerBuilder snapshotSyncAbove(long height) {
        syncLimits = new SyncLimits(height);
        return this;
    }

    /**
     * A block that this node trusts, from {@link LedgerGovernance#checkpoint} of a node that you trust. A node below it
     * begins with a snapshot that the checkpoint proves, whatever {@link #snapshotSyncAbove} says, so validators and
     * governors of earlier epochs cannot lead it onto a branch. Until then it takes no part in consensus. A store that
     * contradicts the checkpoint does not open. Without this call a new node trusts the genesis.
     */
    public LedgerBuilder checkpoint(Checkpoint value) {
        checkpoint = Optional.of(value);
        return this;
    }

    /**
     * For how long this node relies on the validators of a block. It does not open when its last block and its
     * {@link #checkpoint} are both older, since those validators may have unbonded. Without this call:
     * {@link Genesis#trustingPeriod()}. Give a longer one only to restart a ledger that has stood still as a whole.
     *
     * @throws IllegalArgumentException unless it is from 1 ms to {@link Checkpoint.Trust#MAX_PERIOD}
     */
    public LedgerBuilder trustingPeriod(Duration value) {
        trustingPeriod = Optional.of(new Checkpoint.Trust(Instant.EPOCH, value).period());
        return this;
    }

    /** Adds a recovery that this node may follow, as {@link LedgerGovernance#acceptRecovery} does for an open one. */
    public LedgerBuilder acceptRecovery(Hash id) {
        recoveries.add(Objects.requireNonNull(id, "id"));
        return this;
    }

    /**
     * Opens the node. Blocks while the store is opened and until the node listens, not until it has peers. An interrupt of
     * the calling thread has no effect.
     *
     * @throws LedgerException when a part is missing or does not fit the genesis, or the Java runtime or class path lacks one
     * @throws org.tallystick.spi.storage.StorageException when the store cannot be opened
     * @throws org.tallystick.spi.transport.TransportException when the address cannot be listened on
     */
    public Ledger open() {
        require(genesis, "genesis");
        require(identity, "identity");
        require(storage, "storage");
        require(transport, "transport");
        require(engine, "engine");

        List<LedgerService> allServices = new ArrayList<>(services);
        keeperAccount.ifPresent(account -> allServices.add(new DueCallKeeper(account, KEEPER_PAUSE)));
        HostResources shared = host.map(LedgerHost::resources).orElseGet(HostResources::unshared);
        Function<NodeConfig.RuntimeFactory, Ledger> opener = runtimes -> NodeSupervisor.open(
                NodeConfig.production(
                        genesis,
                        identity,
                        furtherKeys,
                        storage,
                        transport,
                        engine,
                        new CodePolicy(contracts, governor, acceptedCode, acceptsDecidedCode, shared::load),
                        signatures,
                        syncLimits.with(checkpoint).trustingFor(trustingPeriod.or(genesis::trustingPeriod)),
                        shared,
                        runtimes),
                retention,
                List.copyOf(onStoreDamage),
                onHealthChange,
                allServices,
                attachments.map(Supplier::get),
                true);
        Ledger ledger = HostEnvironment.open(() -> OwnThread.call("open", () -> shared.open(clock, opener)));
        recoveries.forEach(ledger.governance()::acceptRecovery);
        return ledger;
    }

    private static void require(Object part, String name) {
        if (part == null) {
            throw new LedgerException("a ledger needs a " + name + "; call ." + name + "(…) before .open()");
        }
    }
}
