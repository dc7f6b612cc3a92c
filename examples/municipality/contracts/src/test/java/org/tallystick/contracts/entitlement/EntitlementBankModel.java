package org.tallystick.contracts.entitlement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.tallystick.contract.Call;
import org.tallystick.contracts.entitlement.PayoutRecords.EntryId;
import org.tallystick.contracts.entitlement.PayoutRecords.NoteDebit;
import org.tallystick.contracts.entitlement.PayoutRecords.PayOut;
import org.tallystick.contracts.entitlement.PayoutRecords.PayoutId;
import org.tallystick.contracts.entitlement.PayoutRecords.Repay;
import org.tallystick.contracts.entitlement.PayoutRecords.Settle;
import org.tallystick.contracts.entitlement.PayoutRecords.Settlement;
import org.tallystick.contracts.entitlement.PayoutRecords.WriteOff;
import org.tallystick.contracts.entitlement.SchemeRecords.Payee;
import org.tallystick.model.Hash;

/** The town's money in a random play. It follows the calls that succeed, and never reads the contract's state. */
final class EntitlementBankModel {
    private final Map<PayoutId, Long> transfers = new HashMap<>();
    private final Set<PayoutId> debited = new HashSet<>();
    private final Set<PayoutId> undone = new HashSet<>();
    private final Set<EntryId> entries = new HashSet<>();
    private final Map<Payee, Long> cash = new HashMap<>();
    private final Map<Payee, Long> forgiven = new HashMap<>();

    /** What has gone to a payee, less what has come back. */
    long cash(Payee payee) {
        return cash.getOrDefault(payee, 0L);
    }

    long forgiven(Payee payee) {
        return forgiven.getOrDefault(payee, 0L);
    }

    void follow(Call<?> call, EntitlementBooks before) {
        if (call instanceof PayOut payOut) {
            assertThat(before.isSuspended(payOut.payout().payee()))
                    .as("a suspended shop is paid")
                    .isFalse();
            assertThat(transfers.put(payOut.payout(), payOut.amount().units()))
                    .as("a payout is changed")
                    .isNull();
            cash.merge(payOut.payout().payee(), payOut.amount().units(), Long::sum);
        } else if (call instanceof NoteDebit debit) {
            settle(debit.payout(), Settlement.DEBITED, debit.entry());
        } else if (call instanceof Settle settle) {
            settle(settle.payout(), settle.settlement(), settle.entry());
        } else if (call instanceof Repay repay) {
            use(repay.payee(), repay.entry());
            cash.merge(repay.payee(), -repay.amount().units(), Long::sum);
        } else if (call instanceof WriteOff off) {
            forgiven.merge(
                    before.payments().get(off.payment()).sale().earner(),
                    off.amount().units(),
                    Long::sum);
        }
    }

    private void settle(PayoutId id, Settlement settlement, Hash entry) {
        use(id.payee(), entry);
        if (settlement == Settlement.DEBITED && !debited.contains(id) && undone.remove(id)) { // paid though rejected
            cash.merge(id.payee(), transfers.get(id), Long::sum);
        }
        assertThat(undone).as("payouts that came back").doesNotContain(id);
        assertThat(debited.contains(id))
                .as("a debit comes before a return only")
                .isEqualTo(settlement == Settlement.RETURNED);
        if (settlement == Settlement.DEBITED) {
            debited.add(id);
        } else {
            undone.add(id);
            cash.merge(id.payee(), -transfers.get(id), Long::sum);
        }
    }

    private void use(Payee payee, Hash entry) {
        assertThat(entries.add(new EntryId(payee.scheme().town(), entry)))
                .as("an entry is new")
                .isTrue();
    }
}
