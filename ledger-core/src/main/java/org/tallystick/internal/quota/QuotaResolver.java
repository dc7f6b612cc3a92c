package org.tallystick.internal.quota;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.contract.Payer;
import org.tallystick.contract.Payer.Purpose;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.QuotaRecords.QuotaUse;
import org.tallystick.contract.members.QuotaState;
import org.tallystick.internal.execution.PayerResolver;
import org.tallystick.internal.state.StateReads;
import org.tallystick.model.AccountId;
import org.tallystick.model.Transaction;

/** Resolves the quotas that a transaction is charged to, on a ledger with members. Thread-safe. */
public record QuotaResolver(PayerResolver payers) {
    /**
     * Returns the payer of a transaction, and the quotas that apply. The sender's organisation pays for a reserved call once the
     * reserved capacity is exhausted.
     *
     * @param size the encoded size of the transaction in bytes
     * @param time the block's timestamp, or the current time for a future block
     */
    public QuotaCharge chargeOf(Transaction body, int size, StateReads state, long time) {
        Payer payer = payers.of(body, state, time);
        QuotaCharge charge = chargeOf(payer, body.sender(), state, time);
        if (!payer.isReserved() || charge.shortfall(body, size).isEmpty()) {
            return charge;
        }
        Payer fallback = payers.ordinary(body, state);
        return fallback.purpose() == Purpose.OUTSIDERS ? charge : chargeOf(fallback, body.sender(), state, time);
    }

    /** Returns the quotas that apply to a sender's transactions under the given payer. */
    QuotaCharge chargeOf(Payer payer, AccountId sender, StateReads state, long time) {
        List<QuotaUse> quotas = new ArrayList<>(2);
        if (payers.hasMembers() && payer.purpose() != Purpose.OBJECTION) {
            for (QuotaUse use : QuotaState.of(state.of(MembersContract.ID), payer, sender)) {
                quotas.add(use.refilledAt(Instant.ofEpochMilli(time)));
            }
        }
        return new QuotaCharge(payer, quotas);
    }
}
