package org.tallystick.internal.quota;

import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.mempool.AdmissionFilter;
import org.tallystick.internal.mempool.MempoolCoordinator;
import org.tallystick.internal.mempool.TransactionValidator;
import org.tallystick.model.NodeId;

/** The {@link AdmissionFilter} of a ledger with members: a payer without capacity causes no signature verification. Thread-safe. */
public record QuotaFilter(MempoolCoordinator coordinator, TransactionValidator validator) implements AdmissionFilter {
    @Override
    public boolean isWorthVerifying(NodeId peer, EncodedTransaction transaction) {
        return coordinator.wouldAdd(transaction)
                && validator.checkEnvelope(transaction).isEmpty();
    }
}
