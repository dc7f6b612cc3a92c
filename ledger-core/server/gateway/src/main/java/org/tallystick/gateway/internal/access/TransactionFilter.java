package org.tallystick.gateway.internal.access;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.NestedCall;
import org.tallystick.model.Outcome;
import org.tallystick.model.Receipt;
import org.tallystick.model.Transaction;

/**
 * Decides which final transactions the reader of one request may see. A proof covers a whole transaction, so a transaction is
 * shown whole or not at all: the reader needs the scopes of each contract that it or a contract calls, that emits an event or that reverts,
 * also if the revert only fails an order's step or postpones a proposal. Auxiliary contracts count only if there is no other.
 * Reads on the calling thread; not thread-safe.
 */
public final class TransactionFilter {
    private static final ContractCodec APPROVALS = new ApprovalsContract().codec();
    private static final ContractCodec GOVERNANCE = new GovernanceContract().codec();

    private final boolean isUnrestricted;
    private final Set<String> auxiliaryContracts;
    private final Predicate<String> mayReadContract;
    private final Map<String, Boolean> decisions = new HashMap<>();

    /** @param mayReadContract receives untrusted names, each at most once */
    TransactionFilter(boolean isUnrestricted, Set<String> auxiliaryContracts, Predicate<String> mayReadContract) {
        this.isUnrestricted = isUnrestricted;
        this.auxiliaryContracts = auxiliaryContracts;
        this.mayReadContract = mayReadContract;
    }

    /** Whether the reader may see every transaction. */
    public boolean isUnrestricted() {
        return isUnrestricted;
    }

    /** Whether the reader may see all data of a contract. */
    public boolean allows(String contract) {
        return isUnrestricted || decisions.computeIfAbsent(contract, mayReadContract::test);
    }

    /** Whether the reader may see a transaction and its receipt. */
    public boolean allows(Transaction body, Receipt receipt) {
        if (isUnrestricted) {
            return true;
        }
        Set<String> contracts = contractsOf(body, receipt);
        contracts.remove(BatchContract.ID.name());
        if (!auxiliaryContracts.containsAll(contracts)) {
            contracts.removeAll(auxiliaryContracts);
        }
        return !contracts.isEmpty() && contracts.stream().allMatch(this::allows);
    }

    private static Set<String> contractsOf(Transaction body, Receipt receipt) {
        Set<String> contracts = new TreeSet<>(Set.of(body.contract().name()));
        BatchContract.partsOf(body).forEach(part -> contracts.add(part.contract()));
        ApprovalsContract.partsOf(body).forEach(part -> contracts.add(part.contract()));
        receipt.events().forEach(event -> contracts.add(event.contract().name()));
        for (NestedCall call : receipt.calls()) {
            contracts.add(call.caller().name());
            contracts.add(call.contract().name());
        }
        try {
            revertOf(body, receipt.outcome()).ifPresent(reverted -> {
                contracts.add(reverted.contract().name());
                reverted.path().forEach(contract -> contracts.add(contract.name()));
            });
            for (ContractEvent event : receipt.events()) {
                if (event.contract().equals(GovernanceContract.ID)
                        && GOVERNANCE.event(event) instanceof GovernanceContract.Postponed postponed) {
                    contracts.add(postponed.contract());
                }
            }
        } catch (MalformedException e) {
            throw new IllegalStateException("the receipt of a built-in contract does not fit its schema", e);
        }
        return contracts;
    }

    /** Reads a step's failure from the result, since a repeat has no events. */
    private static Optional<Outcome.Reverted> revertOf(Transaction body, Outcome outcome) throws MalformedException {
        Optional<Bytes> result = outcome.returnValue();
        if (result.isPresent()
                && body.contract().equals(ApprovalsContract.ID)
                && APPROVALS.call(body.call()) instanceof ApprovalsContract.Run run) {
            return APPROVALS.decodeResult(run, result.get()).failure().map(ApprovalsContract.StepFailure::reverted);
        }
        return outcome instanceof Outcome.Reverted reverted ? Optional.of(reverted) : Optional.empty();
    }
}
