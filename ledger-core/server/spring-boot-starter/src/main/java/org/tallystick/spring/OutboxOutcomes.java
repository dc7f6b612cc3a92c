package org.tallystick.spring;

import java.util.Optional;
import org.tallystick.contract.Reason;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.QuotaRecords.StateQuotaExceeded;
import org.tallystick.model.ContractId;
import org.tallystick.model.Outcome;

/** Tells a contract's verdict on a call, which is final, from a condition of the ledger, which can pass. */
final class OutboxOutcomes {
    private static final String UNKNOWN_CALLEE = "unknown-contract";
    private static final String INDEX_NOT_READY = "index-not-ready";
    private static final String NO_CONTRACT = "a contract that it needs is not released";

    private OutboxOutcomes() {}

    /** Returns why the same call may succeed later; empty if the outcome is final. Such an outcome leaves the key free. */
    static Optional<String> obstacle(Outcome outcome) {
        if (outcome instanceof Outcome.Failed failed) {
            return switch (failed.cause()) {
                case OUT_OF_RESOURCES -> Optional.of("it has run out of resources");
                case UNKNOWN_CONTRACT -> Optional.of(NO_CONTRACT);
                case EXCEPTION -> Optional.empty();
            };
        } else if (outcome instanceof Outcome.Reverted reverted) {
            if (is(reverted, AccessContract.ID, AccessContract.Stopped.class)) {
                return Optional.of("a contract is paused");
            } else if (is(reverted, MembersContract.ID, StateQuotaExceeded.class)) {
                return Optional.of("the state quota is used up");
            } else if (reverted.code().equals(UNKNOWN_CALLEE)) {
                return Optional.of(NO_CONTRACT);
            } else if (reverted.code().equals(INDEX_NOT_READY)) {
                return Optional.of("an index is being built");
            }
        }
        return Optional.empty();
    }

    /** Whether the outcome ends the call without effect, while another attempt could still use its key. */
    static boolean needsClosedKey(Outcome outcome) {
        boolean isKeyUsed = outcome.returnValue().isPresent()
                || (outcome instanceof Outcome.Reverted reverted
                        && reverted.code().equals(Outcome.IDEMPOTENCY_KEY_REUSED));
        return !isKeyUsed && obstacle(outcome).isEmpty();
    }

    private static boolean is(Outcome.Reverted reverted, ContractId contract, Class<? extends Reason> reason) {
        return reverted.contract().equals(contract) && reverted.code().equals(reason.getSimpleName());
    }
}
