package org.tallystick.internal.execution;

import org.tallystick.internal.code.check.Charge;
import org.tallystick.internal.common.codec.EncodedTransaction;

/** The {@link ChargingPolicy} of a ledger without fees or quotas. Stateless. */
public final class FreeCharging implements ChargingPolicy {
    /** The violation of a transaction that offers a fee on a ledger without fees. */
    public static final Violation NEEDLESS_FEE =
            new Violation.NeedlessFee("this ledger has no fees; send the transaction without one");

    @Override
    public Charge check(EncodedTransaction transaction) {
        return transaction.transaction().body().fee().isPresent() ? new Denied(NEEDLESS_FEE) : Charge.NONE;
    }
}
