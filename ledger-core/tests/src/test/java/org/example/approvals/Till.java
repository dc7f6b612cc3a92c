package org.example.approvals;

import java.util.Optional;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Event;
import org.tallystick.contract.Personal;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateValue;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;

/** A contract that accepts payment calls only from an office, and reports who ordered them. */
public final class Till extends RecordContract {
    /** Returns the total. Reverts for a negative amount, after writing state and emitting an event. */
    public record Pay(long cents) implements Call<Long> {}

    /** Needs neither role nor approval. */
    public record Noise(int events, @MaxBytes(4_096) Bytes answer) implements Call<Bytes> {}

    public record File(Attachment<Note> note) implements Call<Void> {}

    @Personal("notes")
    public record Note(@MaxBytes(100) String text) {}

    public record Total() implements Query<Long> {}

    public record Paid(long cents, AccountId sender, Optional<Ordered> order) implements Event {}

    public record Ordered(Hash id, Hash preparer, Hash approver) {}

    public record Heard(AccountId sender) implements Event {}

    public record Negative(long cents) implements Reason {}

    private final StateValue<Long> total = value("total", Long.class);

    public Till() {
        super("till", 1);
        call(Pay.class, this::pay);
        call(Noise.class, (noise, context) -> {
            for (int i = 0; i < noise.events(); i++) {
                context.emit(new Heard(context.sender()));
            }
            return noise.answer();
        });
        voidCall(File.class, (file, context) -> {});
        query(Total.class, (ask, state) -> total.get(state).orElse(0L));
    }

    private long pay(Pay pay, CallContext context) throws ContractRevert {
        context.approvals().requireApproval();
        context.requireRole("payer", "delft", Amount.ZERO);
        long after = total.get(context).orElse(0L) + pay.cents();
        total.set(context, after);
        Optional<Ordered> ordered =
                context.approvals().order().map(order -> new Ordered(order.id(), order.preparer(), order.approver()));
        context.emit(new Paid(pay.cents(), context.sender(), ordered));
        require(pay.cents() >= 0, new Negative(pay.cents()));
        return after;
    }
}
