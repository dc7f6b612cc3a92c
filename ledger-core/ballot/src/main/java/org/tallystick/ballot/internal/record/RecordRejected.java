package org.tallystick.ballot.internal.record;

import org.tallystick.contracts.poll.PollFault;
import org.tallystick.model.SafeText;

/** The first fault of a record. The message is one line that is safe to print. */
public final class RecordRejected extends Exception {
    private static final long serialVersionUID = 1L;

    private final PollFault fault;

    RecordRejected(PollFault fault, String message) {
        // The reader of JSON cites the file, whose padding could push its words to the start of a terminal's line.
        super(SafeText.line(message).replaceAll("\\p{Zs}+", " "));
        this.fault = fault;
    }

    static void require(boolean holds, PollFault fault, String otherwise) throws RecordRejected {
        if (!holds) {
            throw new RecordRejected(fault, otherwise);
        }
    }

    /** The kind of fault. */
    public PollFault fault() {
        return fault;
    }
}
