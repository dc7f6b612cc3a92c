package org.tallystick.ballot.contract;

import static org.tallystick.ballot.contract.PollChecks.require;

import java.time.Instant;
import org.tallystick.ballot.contract.PollRecords.Deadline;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.TooLate;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateReader;

/**
 * Computes a poll's deadlines. An emergency stop extends a deadline by exactly the time that elapses during it, so an expired
 * deadline stays expired.
 */
final class PollClock {
    private PollClock() {}

    static Deadline until(CallContext context, Instant end) {
        return new Deadline(end, context.stoppedFor(context.timestamp()).toMillis());
    }

    static Instant deadline(StateReader state, Head head, Instant now) {
        Deadline deadline = head.deadline();
        return head.phase().isOver()
                ? deadline.at()
                : deadline.at().plusMillis(state.stoppedFor(now).toMillis() - deadline.stoppedMs());
    }

    /** Returns the head with its deadline as of this block. Reverts if the deadline has passed. */
    static Head inTime(CallContext context, Head head) throws ContractRevert {
        Instant end = deadline(context, head, context.timestamp());
        require(context.timestamp().isBefore(end), new TooLate(end));
        return head.in(head.phase(), until(context, end));
    }
}
