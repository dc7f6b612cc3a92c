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
 * The contracts of the library. They have no state of their own, so all nodes of a JVM share them. Each is made when it is first
 * needed, since reading the records of all is the largest part of a start.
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

    /** Those that a ledger can list. */
    private static final List<Shared<?>> ALL = List.of(
            ACCESS, ACCOUNTS, ATTACHMENTS, BRIDGE, FEES, MEMBERS, REGISTRY, STAKING, TOKEN, APPROVALS, GOVERNANCE);

    /** The two others call contracts that need the brake. */
    private static final List<Class<?>> WITH_ONLY_OWN_CODE = ALL.stream()
            .filter(shared -> shared != APPROVALS && shared != GOVERNANCE)
            .<Class<?>>map(shared -> shared.type)
            .toList();

    private static final Map<ContractId, Bytes> SCHEMAS =
            new ConcurrentHashMap<>(); // of those that a ledger has listed

    private BuiltInContracts() {}

    /** A contract that knows no engine. Its name is spelled out, since reading its {@code ID} would initialise its class. */
    private static final class Shared<C extends RecordContract> {
        private final String name;
        private final Class<C> type;
        private final Supplier<C> maker;
        private final AtomicReference<C> made = new AtomicReference<>();

        Shared(String name, Class<C> type, Supplier<C> maker) {
            this.name = name;
            this.type = type;
            this.maker = maker;
        }

        /** Takes no lock, as initialisers of classes call it. Threads that race get the same instance. */
        C get() {
            if (made.get() == null) {
                made.compareAndSet(null, maker.get());
            }
            return made.get();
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

    /** Reads the state and encodes calls. A node executes with its own, which knows the engine. */
    public static StakingContract staking() {
        return STAKING.get();
    }

    static TokenContract token() {
        return TOKEN.get();
    }

    /** Whether a contract is of the class of one that a ledger can list. */
    public static boolean has(Contract<?> contract) {
        return ALL.stream().anyMatch(shared -> shared.type == contract.getClass());
    }

    /** Whether a call of a contract runs only code of the library, and so needs no brake. */
    public static boolean runsOnlyOwnCode(Contract<?> contract) {
        return WITH_ONLY_OWN_CODE.contains(contract.getClass());
    }

    /**
     * The schema of a built-in contract as the state has it; empty for any other. It has no labels: a later version of the library
     * may word them otherwise, and the state must stay the same.
     */
    public static Bytes schema(ContractId id) {
        return ReleaseRules.isBuiltIn(id.name()) ? SCHEMAS.computeIfAbsent(id, BuiltInContracts::print) : Bytes.EMPTY;
    }

    /** The one with a name, for its schema only: it knows no engine. */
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

    /** The contract {@code staking} that takes the evidence of an engine. */
    public static StakingContract stakingFor(ConsensusEngine engine) {
        EvidenceVerifier verifier = engine.evidenceVerifier();
        return new StakingContract((evidence, validators, signatures) ->
                evidence.engine().equals(engine.name()) && verifier.proves(evidence, validators, signatures));
    }

    /** The names of those that a ledger can ever run. Without a registry it keeps the contracts of its genesis. */
    public static List<String> namesFor(Genesis genesis) {
        return ALL.stream()
                .map(shared -> shared.name)
                .filter(name -> genesis.lists(RegistryContract.ID) || genesis.lists(new ContractId(name)))
                .toList();
    }

    /** Those with which a node executes a ledger. */
    public static List<RecordContract> of(Genesis genesis, ConsensusEngine engine) {
        if (genesis.lists(RegistryContract.ID)
                || genesis.contracts().stream()
                        .anyMatch(listed -> listed.codeHash().isPresent())) {
            // Code on the ledger reaches these whether they are listed or not. They must not be made under its brake.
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

    /** Those that a ledger can list, with the governance contract that knows its engine; so all but {@code batch}. */
    public static List<RecordContract> with(GovernanceContract governance) {
        return ALL.stream()
                .<RecordContract>map(shared -> shared == GOVERNANCE ? governance : shared.get())
                .toList();
    }

    /** The same with a bridge that can read the certificates of an engine. */
    public static List<RecordContract> with(GovernanceContract governance, BridgeContract bridge) {
        return with(governance).stream()
                .map(contract -> contract instanceof BridgeContract ? bridge : contract)
                .toList();
    }

    /** The encoded call that enters an attachment, whose content is a personal record of a class, in the register. */
    static Bytes registration(Deposit deposit, Class<?> personal) {
        String retentionClass = personal.getAnnotation(Personal.class).value();
        return attachments()
                .codec()
                .encode(new AttachmentRecords.Register(deposit, personal.getSimpleName(), retentionClass));
    }
}
