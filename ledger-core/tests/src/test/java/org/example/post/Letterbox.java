package org.example.post;

import java.util.Optional;
import org.tallystick.bridge.BridgeContract;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Event;
import org.tallystick.contract.Proven;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateValue;
import org.tallystick.model.Hash;

/** Counts letters from the outbox of the {@code delft} ledger. Rejects negative numbers until configured to accept them. */
public final class Letterbox extends RecordContract {
    /** Takes a letter. */
    public record Receive(Proven<Outbox.Sent> letter) implements Call<Void> {}

    /** From now on negative numbers are welcome. */
    public record Relent() implements Call<Void> {}

    /** How often a number has arrived. */
    public record CountOf(long number) implements Query<Long> {}

    /** The chain id that the bridge has for {@code delft}. */
    public record Sender() implements Query<Optional<Hash>> {}

    /** A letter has arrived. */
    public record Received(long number) implements Event {}

    /** The number is negative. */
    public record Unwelcome() implements Reason {}

    private final StateMap<Long, Long> counts = lookup("counts", Long.class, Long.class);
    private final StateValue<Boolean> lenient = value("lenient", Boolean.class);

    public Letterbox() {
        super("inbox", 1);
        act(Receive.class, this::receive);
        act(Relent.class, (call, context) -> lenient.set(context, true));
        query(CountOf.class, (query, state) -> counts.get(state, query.number()).orElse(0L));
        query(
                Sender.class,
                (query, state) ->
                        state.query(new BridgeContract.ClientOf("delft")).map(BridgeContract.Client::chainId));
    }

    private void receive(Receive call, CallContext context) throws ContractRevert {
        Outbox.Sent letter = context.accept(call.letter(), "delft", "outbox");
        require(letter.number() >= 0 || lenient.get(context).isPresent(), new Unwelcome());
        counts.update(context, letter.number(), 0L, count -> count + 1);
        context.emit(new Received(letter.number()));
    }
}
