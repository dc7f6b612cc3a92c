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
 * Unexpired deposits that calls may no longer reference. They are numbered, so that a custodian reads each once. Later
 * withdrawals garbage-collect the rows of expired deposits.
 */
record WithdrawnDeposits(StateMap<Long, Withdrawal> numbered, StateMap<Hash, Boolean> commitments) {
    /** Exceeds the number of entries a withdrawal adds, so that the tables shrink after a burst. */
    private static final int REMOVALS_PER_WITHDRAWAL = 2;

    boolean contains(StateReader state, Hash commitment) {
        return commitments.get(state, commitment).isPresent();
    }

    List<Withdrawal> after(StateReader state, long number) {
        return numbered.entries(state).after(number).first(AttachmentRecords.MAX_BATCH).stream()
                .map(StateMap.Entry::value)
                .toList();
    }

    /** Skips a deposit that is already withdrawn, or whose expiry is so distant that its row would block garbage collection. */
    void add(CallContext context, Deposit deposit) {
        Hash commitment = deposit.commitment();
        Instant validUntil = deposit.terms().validUntil();
        Instant latest = context.timestamp().plus(AttachmentsContract.DEPOSIT_TTL.multipliedBy(2));
        if (contains(context, commitment) || validUntil.isAfter(latest)) {
            return;
        }
        long number = numbered.entries(context).last().map(StateMap.Entry::key).orElse(0L) + 1;
        removeExpired(context);
        numbered.put(context, number, new Withdrawal(number, commitment, validUntil));
        commitments.put(context, commitment, true);
    }

    private void removeExpired(CallContext context) {
        for (StateMap.Entry<Long, Withdrawal> row : numbered.entries(context).first(REMOVALS_PER_WITHDRAWAL)) {
            if (context.timestamp().isAfter(row.value().validUntil())) {
                numbered.remove(context, row.key());
                commitments.remove(context, row.value().commitment());
            }
        }
    }
}
