package org.tallystick.internal.node.policy;

import org.tallystick.internal.execution.ChargingPolicy;
import org.tallystick.internal.execution.FreeCharging;
import org.tallystick.internal.execution.PayerResolver;
import org.tallystick.internal.execution.PendingBlock;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.fees.FeeAdmission;
import org.tallystick.internal.node.fees.FeeCharging;
import org.tallystick.internal.node.fees.FeeFilter;
import org.tallystick.internal.node.lifecycle.LedgerClock;
import org.tallystick.internal.node.mempool.AdmissionFilter;
import org.tallystick.internal.node.mempool.AdmissionPolicy;
import org.tallystick.internal.node.mempool.FreeAdmission;
import org.tallystick.internal.node.mempool.MempoolCoordinator;
import org.tallystick.internal.node.mempool.MempoolFairShares;
import org.tallystick.internal.node.mempool.MempoolLimits;
import org.tallystick.internal.node.mempool.TransactionValidator;
import org.tallystick.internal.node.peers.PeerNetwork;
import org.tallystick.internal.node.quota.QuotaAdmission;
import org.tallystick.internal.node.quota.QuotaCharging;
import org.tallystick.internal.node.quota.QuotaFilter;
import org.tallystick.model.Genesis;

/**
 * Chooses a ledger's policies: fees if its genesis has an economy, quotas if it has members, and otherwise free transactions.
 * A genesis cannot have both, and no later release can add or remove either.
 */
public final class LedgerPolicies {
    private LedgerPolicies() {}

    /** The {@link ChargingPolicy.Factory} of every ledger. */
    public static ChargingPolicy charging(PendingBlock block) {
        if (block.contracts().has(Genesis.FEES_CONTRACT)) {
            return new FeeCharging(block);
        }
        return block.contracts().has(Genesis.MEMBERS_CONTRACT) ? new QuotaCharging(block) : new FreeCharging();
    }

    /** The {@link AdmissionPolicy.Factory} of every ledger. */
    public static AdmissionPolicy admission(MempoolLimits limits, PayerResolver payers, MempoolFairShares shares) {
        if (payers.hasFees()) {
            return new FeeAdmission(limits, payers, shares);
        }
        return payers.hasMembers() ? new QuotaAdmission(payers, shares) : new FreeAdmission(payers, shares);
    }

    /** Returns the checks before signature verification. */
    public static AdmissionFilter filter(
            PayerResolver payers,
            FinalChain chain,
            LedgerClock clock,
            PeerNetwork peerNetwork,
            MempoolCoordinator coordinator,
            TransactionValidator validator) {
        if (payers.hasFees()) {
            return new FeeFilter(payers, chain, clock, peerNetwork, coordinator, validator);
        }
        return payers.hasMembers()
                ? new QuotaFilter(coordinator, validator)
                : (peer, transaction) -> validator.checkEnvelope(transaction).isEmpty();
    }
}
