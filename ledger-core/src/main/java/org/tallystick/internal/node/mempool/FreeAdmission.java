package org.tallystick.internal.node.mempool;

import java.util.Optional;
import org.tallystick.api.Rejection;
import org.tallystick.contract.Payer;
import org.tallystick.internal.execution.FreeCharging;
import org.tallystick.internal.execution.PayerResolver;

/** The {@link AdmissionPolicy} of a ledger without fees or quotas: a transaction needs only capacity in the mempool. */
public record FreeAdmission(PayerResolver payers, MempoolFairShares shares) implements AdmissionPolicy {
    @Override
    public Verdict check(Offer offer) {
        Payer payer = payers.of(offer.body(), offer.state(), offer.now());
        return verdict(offer, payer, shares.check(offer, payer));
    }

    /** Returns the verdict on a ledger without fees, given the result of the capacity checks. */
    public static Verdict verdict(Offer offer, Payer payer, Optional<Rejection> overCapacity) {
        if (offer.body().fee().isPresent()) {
            return new Verdict.Rejected(FreeCharging.NEEDLESS_FEE.toRejection());
        }
        return overCapacity.isPresent() ? new Verdict.Rejected(overCapacity.get()) : new Verdict.Accepted(offer, payer);
    }
}
