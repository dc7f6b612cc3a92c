package org.tallystick.internal.node.quota;

import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.node.mempool.AdmissionFilter;
import org.tallystick.internal.node.mempool.MempoolCoordinator;
import org.tallystick.internal.node.mempool.TransactionValidator;
import org.tallystick.model.NodeId;

/** The {@link AdmissionFilter} of a ledger with members: a payer without capacity causes no signature verification. Thread-safe. */
public record QuotaFilter(MempoolCoordinator coordinator, TransactionValidator validator) implements AdmissionFilter {
    @Override
    public boolean isWorthVerifying(NodeId peer, EncodedTransaction transaction) {
        return coordinator.wouldAdd(transaction)
                && validator.checkEnvelope(transaction).isEmpty();
    }
}
