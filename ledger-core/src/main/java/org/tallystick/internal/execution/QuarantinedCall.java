package org.tallystick.internal.execution;

import java.util.List;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;

/**
 * A transaction that this node has dropped and rejects, because it would prevent blocks from becoming final.
 *
 * @param contracts the contracts that may be at fault, also inside a batch, order or proposal; usually one
 */
public record QuarantinedCall(Hash transaction, AccountId sender, List<ContractId> contracts, Cause cause) {
    /** The reason for a quarantine. */
    public enum Cause {
        /** Validators computed different results, or only some of them computed one. */
        NONDETERMINISTIC,
        /** The call exceeded its deadline. */
        TIMEOUT,
        /** The call threw an Error. */
        ERROR
    }

    public QuarantinedCall {
        contracts = List.copyOf(contracts);
    }

    /** Returns a clause that names the contracts and the cause. */
    public String reason() {
        String problem = switch (cause) {
            case NONDETERMINISTIC -> " gave different results on different validators";
            case TIMEOUT -> " exceeded the execution deadline";
            case ERROR -> " failed with an Error";
        };
        return "contract " + String.join(" or ", names()) + problem;
    }

    /** Returns the ids of the contracts. */
    public List<String> names() {
        return contracts.stream().map(ContractId::name).toList();
    }
}
