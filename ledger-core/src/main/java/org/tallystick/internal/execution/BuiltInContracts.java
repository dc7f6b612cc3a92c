package org.tallystick.internal.execution;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.tallystick.bridge.BridgeContract;
import org.tallystick.contract.Contract;
import org.tallystick.contract.Deposit;
import org.tallystick.contract.Personal;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.accounts.AccountsContract;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.attachments.AttachmentRecords;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.staking.StakingContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.internal.contract.ReleaseRules;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Genesis;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.consensus.EvidenceVerifier;

/**
 * The built-in contracts. The instances are stateless, so all nodes in a JVM share them. Each is created lazily, because
 * introspecting all their records would dominate startup time.
 */
public final class BuiltInContracts {
    public static final BatchContract BATCH = new BatchContract();

    private static final Shared<AccessContract> ACCESS =
            new Shared<>("access", AccessContract.class, AccessContract::new);
    private static final Shared<AccountsContract> ACCOUNTS =
            new Shared<>("accounts", AccountsContract.class, AccountsContract::new);
    private static final Shared<AttachmentsContract> ATTACHMENTS =
            new Shared<>("attachments", AttachmentsContract.class, AttachmentsContract::new);
    private static final Shared<BridgeContract> BRIDGE =
            new Shared<>("bridge", BridgeContract.class, BridgeContract::new);
    private static final Shared<FeesContract> FEES = new Shared<>("fees", FeesContract.class, FeesContract::new);
    private static final Shared<MembersContract> MEMBERS =
            new Shared<>("members", MembersContract.class, MembersContract::new);
    private static final Shared<RegistryContract> REGISTRY =
            new Shared<>("registry", RegistryContract.class, RegistryContract::new);
    private static final Shared<StakingContract> STAKING =
            new Shared<>("staking", StakingContract.class, StakingContract::new);
    private static final Shared<TokenContract> TOKEN = new Shared<>("token", TokenContract.class, TokenContract::new);
    private static final Shared<ApprovalsContract> APPROVALS =
            new Shared<>("approvals", ApprovalsContract.class, ApprovalsContract::new);
    private static final Shared<GovernanceContract> GOVERNANCE =
            new Shared<>("governance", GovernanceContract.class, GovernanceContract::new);

    /** The contracts that a ledger can list. */
    private static final List<Shared<?>> ALL = List.of(
            ACCESS, ACCOUNTS, ATTACHMENTS, BRIDGE, FEES, MEMBERS, REGISTRY, STAKING, TOKEN, APPROVALS, GOVERNANCE);

    /** Excludes the two that call other contracts, which need the execution limiter. */
    private static final List<Class<?>> WITH_ONLY_OWN_CODE = ALL.stream()
            .filter(shared -> shared != APPROVALS && shared != GOVERNANCE)
            .<Class<?>>map(shared -> shared.type)
            .toList();

    private static final Map<ContractId, Bytes> SCHEMAS =
            new ConcurrentHashMap<>(); // only for contracts that a ledger has listed

    private BuiltInContracts() {}

    /**
     * A lazily created, engine-independent contract. Its name is a literal, since reading its {@code ID} would initialise its
     * class.
     */
    private static final class Shared<C extends RecordContract> {
        private final String name;
        private final Class<C> type;
        private final Supplier<C> factory;
        private final AtomicReference<C> instance = new AtomicReference<>();

        Shared(String name, Class<C> type, Supplier<C> factory) {
            this.name = name;
            this.type = type;
            this.factory = factory;
        }

        /** Lock-free, because class initialisers call it. Racing threads get the same instance. */
        C get() {
            if (instance.get() == null) {
                instance.compareAndSet(null, factory.get());
            }
            return instance.get();
        }
    }

    static AccessContract access() {
        return ACCESS.get();
    }

    static AccountsContract accounts() {
        return ACCOUNTS.get();
    }

    static AttachmentsContract attachments() {
        return ATTACHMENTS.get();
    }

    static BridgeContract bridge() {
        return BRIDGE.get();
    }

    static FeesContract fees() {
        return FEES.get();
    }

    static MembersContract members() {
        return MEMBERS.get();
    }

    /** Returns an instance for reading state and encoding calls. A node executes with its own engine-specific instance. */
    public static StakingContract staking() {
        return STAKING.get();
    }

    static TokenContract token() {
        return TOKEN.get();
    }

    /** Returns whether a contract is an instance of a built-in contract that a ledger can list. */
    public static boolean has(Contract<?> contract) {
        return ALL.stream().anyMatch(shared -> shared.type == contract.getClass());
    }

    /** Returns whether a contract is part of the library, although it may call application contracts. */
    public static boolean isLibraryCode(Contract<?> contract) {
        return runsOnlyOwnCode(contract)
                || contract instanceof BatchContract
                || contract instanceof ApprovalsContract
                || contract instanceof GovernanceContract;
    }

    /** Returns whether a contract runs only library code, and therefore needs no execution limiter. */
    public static boolean runsOnlyOwnCode(Contract<?> contract) {
        return WITH_ONLY_OWN_CODE.contains(contract.getClass());
    }

    /**
     * Returns a built-in contract's schema as stored in the state; empty for other contracts. It has no labels, because a later
     * library version may reword them and the state must not change.
     */
    public static Bytes schema(ContractId id) {
        return ReleaseRules.isBuiltIn(id.name()) ? SCHEMAS.computeIfAbsent(id, BuiltInContracts::print) : Bytes.EMPTY;
    }

    /** Returns the named contract, for its schema only: it is not bound to an engine. */
    public static Optional<RecordContract> named(String name) {
        return ALL.stream()
                .filter(shared -> shared.name.equals(name))
                .findFirst()
                .map(Shared::get);
    }

    private static Bytes print(ContractId id) {
        return named(id.name())
                .map(contract ->
                        Bytes.utf8(contract.codec().schema().withoutLabels().toJson()))
                .orElse(Bytes.EMPTY);
    }

    /** Returns a {@code staking} contract that accepts the given engine's evidence. */
    public static StakingContract stakingFor(ConsensusEngine engine) {
        EvidenceVerifier verifier = engine.evidenceVerifier();
        return new StakingContract((evidence, validators, signatures) ->
                evidence.engine().equals(engine.name()) && verifier.proves(evidence, validators, signatures));
    }

    /**
     * Returns the names of all built-in contracts that a ledger can ever run. Without a registry, these are the genesis
     * contracts.
     */
    public static List<String> namesFor(Genesis genesis) {
        return ALL.stream()
                .map(shared -> shared.name)
                .filter(name -> genesis.lists(RegistryContract.ID) || genesis.lists(new ContractId(name)))
                .toList();
    }

    /** Returns the built-in contracts with which a node executes a ledger. */
    public static List<RecordContract> of(Genesis genesis, ConsensusEngine engine) {
        if (genesis.lists(RegistryContract.ID)
                || genesis.contracts().stream()
                        .anyMatch(listed -> listed.codeHash().isPresent())) {
            // Deployed code can reach these even if they are not listed. They must not be initialised under its
            // execution limiter.
            List.of(ACCESS, ATTACHMENTS, BRIDGE).forEach(Shared::get);
        }
        return namesFor(genesis).stream()
                .map(name -> forEngine(name, genesis, engine))
                .toList();
    }

    private static RecordContract forEngine(String name, Genesis genesis, ConsensusEngine engine) {
        if (name.equals(GOVERNANCE.name)) {
            return new GovernanceContract(config -> engine.require(config.validators(), config.parameters()));
        } else if (name.equals(BRIDGE.name)) {
            return new BridgeContract(engine::finalityVerifier);
        } else if (name.equals(STAKING.name) && genesis.staking().isPresent()) {
            return stakingFor(engine);
        }
        return named(name).orElseThrow();
    }

    /** Returns all built-in contracts except {@code batch}, using the given engine-specific governance contract. */
    public static List<RecordContract> with(GovernanceContract governance) {
        return ALL.stream()
                .<RecordContract>map(shared -> shared == GOVERNANCE ? governance : shared.get())
                .toList();
    }

    /** Overload with a bridge that can verify an engine's certificates. */
    public static List<RecordContract> with(GovernanceContract governance, BridgeContract bridge) {
        return with(governance).stream()
                .map(contract -> contract instanceof BridgeContract ? bridge : contract)
                .toList();
    }

    /** Returns the encoded call that registers an attachment containing a personal record of the given class. */
    static Bytes registration(Deposit deposit, Class<?> personal) {
        String retentionClass = personal.getAnnotation(Personal.class).value();
        return attachments()
                .codec()
                .encode(new AttachmentRecords.Register(deposit, personal.getSimpleName(), retentionClass));
    }
}
