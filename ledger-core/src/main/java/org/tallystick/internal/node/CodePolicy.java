package org.tallystick.internal.node;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.tallystick.contract.Contract;
import org.tallystick.internal.code.LoadedCode;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;

/**
 * The host application's policy for running contract code.
 *
 * @param hostCopies the application's own contracts, which serve as typed clients and imply consent to exactly their code;
 *     never executed
 * @param governor the governor whose approval counts as the operator's consent; if empty, taken from the genesis
 * @param accepted hashes of code to which the operator consents
 * @param acceptsAll whether the operator consents to all code that governance approves
 * @param loader validates and loads code; the simulator shares loaded code between nodes
 * @param logsStackTraces whether reverts and exceptions of contracts are logged with their source lines
 */
public record CodePolicy(
        List<Contract<?>> hostCopies,
        Optional<AccountId> governor,
        Set<Hash> accepted,
        boolean acceptsAll,
        Function<ContractCode, Contract<?>> loader,
        boolean logsStackTraces) {
    /** Accepts only genesis code and code approved by the node's own governor. */
    public static final CodePolicy DEFAULT = new CodePolicy(List.of(), Optional.empty(), Set.of(), false);

    public CodePolicy {
        hostCopies = List.copyOf(hostCopies);
        accepted = Set.copyOf(accepted);
    }

    /** Creates a policy that logs no stack traces. */
    public CodePolicy(
            List<Contract<?>> hostCopies,
            Optional<AccountId> governor,
            Set<Hash> accepted,
            boolean acceptsAll,
            Function<ContractCode, Contract<?>> loader) {
        this(hostCopies, governor, accepted, acceptsAll, loader, false);
    }

    /** Creates a policy that uses one class loader per version per node. */
    public CodePolicy(
            List<Contract<?>> hostCopies, Optional<AccountId> governor, Set<Hash> accepted, boolean acceptsAll) {
        this(hostCopies, governor, accepted, acceptsAll, LoadedCode::load);
    }

    /**
     * Returns the account whose approval counts for a node. The default is the governor with the same name as the node's
     * validator in the genesis. Later names are ignored, because the other governors can change them.
     */
    Optional<AccountId> governorOf(NodeId node, Genesis genesis) {
        return governor.or(() -> genesis.validators().validators().stream()
                .filter(validator -> validator.node().equals(node))
                .flatMap(validator -> genesis.governance().stream()
                        .flatMap(governance -> governance.governors().stream())
                        .filter(candidate -> candidate.name().equals(validator.name())))
                .map(Governor::account)
                .findFirst());
    }
}
