package org.tallystick.contract.attachments;

import java.time.Instant;
import java.util.List;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.Deposit;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.attachments.AttachmentsContract.Withdrawal;
import org.tallystick.model.Hash;

/**
 * The deposits that no call may name any more, although their time has not passed. They are numbered, so that a holder reads each
 * once. A row is needed only until its deposit lapses; later withdrawals remove it.
 */
record WithdrawnDeposits(StateMap<Long, Withdrawal> numbered, StateMap<Hash, Boolean> commitments) {
    /** More than a withdrawal adds, so that the tables shrink after a burst. */
    private static final int REMOVED_FOR_EACH = 2;

    boolean contains(StateReader state, Hash commitment) {
        return commitments.get(state, commitment).isPresent();
    }

    List<Withdrawal> after(StateReader state, long number) {
        return numbered.entries(state).after(number).first(AttachmentRecords.MAX_BATCH).stream()
                .map(StateMap.Entry::value)
                .toList();
    }

    /** Leaves out a deposit that is withdrawn already, or whose end is so far that its row would keep later ones. */
    void add(CallContext context, Deposit deposit) {
        Hash commitment = deposit.commitment();
        Instant validUntil = deposit.terms().validUntil();
        Instant latest = context.timestamp().plus(AttachmentsContract.DEPOSIT_TIME.multipliedBy(2));
        if (contains(context, commitment) || validUntil.isAfter(latest)) {
            return;
        }
        long number = numbered.entries(context).last().map(StateMap.Entry::key).orElse(0L) + 1;
        removeLapsed(context);
        numbered.put(context, number, new Withdrawal(number, commitment, validUntil));
        commitments.put(context, commitment, true);
    }

    private void removeLapsed(CallContext context) {
        for (StateMap.Entry<Long, Withdrawal> row : numbered.entries(context).first(REMOVED_FOR_EACH)) {
            if (context.timestamp().isAfter(row.value().validUntil())) {
                numbered.remove(context, row.key());
                commitments.remove(context, row.value().commitment());
            }
        }
    }
}
