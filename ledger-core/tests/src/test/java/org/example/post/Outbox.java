package org.example.post;

import java.util.List;
import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.RecordContract;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxItems;

/** Emits letters for other ledgers. */
public final class Outbox extends RecordContract {
    /** Emits a letter for each number. */
    public record Send(Hash destination, @MaxItems(64) List<Long> numbers) implements Call<Void> {}

    /** A letter for one ledger. */
    public record Sent(Hash destination, long number) implements Event {}

    /** The same bytes under another name. */
    public record Drafted(Hash destination, long number) implements Event {}

    public Outbox() {
        super("outbox", 1);
        act(
                Send.class,
                (call, context) ->
                        call.numbers().forEach(number -> context.emit(new Sent(call.destination(), number))));
    }
}
