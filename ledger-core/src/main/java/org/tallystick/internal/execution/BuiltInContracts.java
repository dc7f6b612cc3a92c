package org.tallystick.internal.execution;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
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

/** The contracts of the library. They have no state of their own, so all nodes of a JVM share them. */
public final class BuiltInContracts {
    static final AccessContract ACCESS = new AccessContract();
    static final AccountsContract ACCOUNTS = new AccountsContract();
    static final AttachmentsContract ATTACHMENTS = new AttachmentsContract();
    public static final BatchContract BATCH = new BatchContract();
    static final BridgeContract BRIDGE = new BridgeContract();
    static final FeesContract FEES = new FeesContract();
    static final MembersContract MEMBERS = new MembersContract();

    /** Reads the state and encodes calls. A node executes with its own, which knows the engine. */
    public static final StakingContract STAKING = new StakingContract();

    static final TokenContract TOKEN = new TokenContract();

    /** Apart from the next, since it calls contracts that need the brake. */
    private static final ApprovalsContract APPROVALS = new ApprovalsContract();

    private static final List<RecordContract> SHARED =
            List.of(ACCESS, ACCOUNTS, ATTACHMENTS, BRIDGE, FEES, MEMBERS, new RegistryContract(), STAKING, TOKEN);

    private static final Map<ContractId, Bytes> SCHEMAS =
            new ConcurrentHashMap<>(); // of those that a ledger has listed

    private static final List<Class<?>> SHARED_CLASSES =
            SHARED.stream().<Class<?>>map(Object::getClass).toList();

    private BuiltInContracts() {}

    /** Whether a call of a contract runs only code of the library, and so needs no brake. */
    public static boolean runsOnlyOwnCode(Contract<?> contract) {
        return SHARED_CLASSES.contains(contract.getClass());
    }

    /**
     * The schema of a built-in contract as the state has it; empty for any other. It has no labels: a later version of the library
     * may word them otherwise, and the state must stay the same.
     */
    public static Bytes schema(ContractId id) {
        return ReleaseRules.isBuiltIn(id.name()) ? SCHEMAS.computeIfAbsent(id, BuiltInContracts::print) : Bytes.EMPTY;
    }

    /** Those that a ledger can list, for their schemas only: they know no engine. */
    public static List<RecordContract> forSchemas() {
        return WithoutEngine.ALL;
    }

    /** Made when it is first needed. */
    private static final class WithoutEngine {
        static final List<RecordContract> ALL = with(new GovernanceContract());
    }

    private static Bytes print(ContractId id) {
        return forSchemas().stream()
                .filter(contract -> contract.id().equals(id))
                .map(contract ->
                        Bytes.utf8(contract.codec().schema().withoutLabels().toJson()))
                .findFirst()
                .orElse(Bytes.EMPTY);
    }

    /** The contract {@code staking} that takes the evidence of an engine. */
    public static StakingContract staking(ConsensusEngine engine) {
        EvidenceVerifier verifier = engine.evidenceVerifier();
        return new StakingContract((evidence, validators, signatures) ->
                evidence.engine().equals(engine.name()) && verifier.proves(evidence, validators, signatures));
    }

    /** Those with which a node executes a ledger. */
    public static List<RecordContract> of(Genesis genesis, ConsensusEngine engine) {
        GovernanceContract governance =
                new GovernanceContract(config -> engine.require(config.validators(), config.parameters()));
        return with(governance, new BridgeContract(engine::finalityVerifier)).stream()
                .map(contract -> contract.equals(STAKING) && genesis.staking().isPresent() ? staking(engine) : contract)
                .toList();
    }

    /** Those that a ledger can list, with the governance contract that knows its engine; so all but {@code batch}. */
    public static List<RecordContract> with(GovernanceContract governance) {
        return Stream.concat(SHARED.stream(), Stream.of(APPROVALS, governance)).toList();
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
        return ATTACHMENTS
                .codec()
                .encode(new AttachmentRecords.Register(deposit, personal.getSimpleName(), retentionClass));
    }
}
