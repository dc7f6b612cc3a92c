package org.example.post;

import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.Proven;
import org.tallystick.contract.RecordContract;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;

/** Accepts letters from wherever its caller says. */
public final class Archive extends RecordContract {
    /** Accepts a letter. */
    public record Keep(
            Proven<Copy.Sent> letter, @MaxBytes(64) String emitter) implements Call<Long> {}

    /** Its own copy of the outbox's record. */
    public static final class Copy {
        private Copy() {}

        /** As in the outbox. */
        public record Sent(Hash destination, long number) implements Event {}
    }

    public Archive() {
        super("archive", 1);
        call(
                Keep.class,
                (call, context) -> context.accept(call.letter(), call.letter().ledger(), call.emitter())
                        .number());
    }
}
