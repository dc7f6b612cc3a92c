package org.tallystick.ballot.internal.record;

import org.tallystick.ballot.contract.model.PollFault;
import org.tallystick.model.SafeText;

/** Reports the first error in a record. The message is one line that is safe to print. */
public final class RecordRejected extends Exception {
    private static final long serialVersionUID = 1L;

    private final PollFault fault;

    RecordRejected(PollFault fault, String message) {
        // JSON errors quote the file, whose padding could push its text to the start of a terminal line.
        super(SafeText.line(message).replaceAll("\\p{Zs}+", " "));
        this.fault = fault;
    }

    static void require(boolean condition, PollFault fault, String otherwise) throws RecordRejected {
        if (!condition) {
            throw new RecordRejected(fault, otherwise);
        }
    }

    /** The kind of fault. */
    public PollFault fault() {
        return fault;
    }
}
