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
 * What the host says about the ledger's code.
 *
 * @param hostCopies the application's own contracts: typed clients, and consent to exactly their code; they never run
 * @param governor whose approval is the operator's consent; if empty, the genesis names it
 * @param accepted hashes of code to which the operator consents
 * @param acceptsAll whether the operator consents to all that the governors decide
 * @param loader checks and loads code; the simulator shares what it has loaded between nodes
 */
public record CodePolicy(
        List<Contract<?>> hostCopies,
        Optional<AccountId> governor,
        Set<Hash> accepted,
        boolean acceptsAll,
        Function<ContractCode, Contract<?>> loader) {
    /** Consent by the genesis and by the node's own governor only. */
    public static final CodePolicy DEFAULT = new CodePolicy(List.of(), Optional.empty(), Set.of(), false);

    public CodePolicy {
        hostCopies = List.copyOf(hostCopies);
        accepted = Set.copyOf(accepted);
    }

    /** With a class loader for each version and node. */
    public CodePolicy(
            List<Contract<?>> hostCopies, Optional<AccountId> governor, Set<Hash> accepted, boolean acceptsAll) {
        this(hostCopies, governor, accepted, acceptsAll, LoadedCode::load);
    }

    /**
     * The account whose approval counts for a node. By default that of the governor that has the name of the node's validator in
     * the genesis. Later names do not count: the other governors can change those.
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
