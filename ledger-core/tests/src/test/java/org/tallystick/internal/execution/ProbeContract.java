package org.tallystick.internal.execution;

import java.util.List;
import org.tallystick.contract.ApprovalContext;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Personal;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.internal.common.contract.Decision;
import org.tallystick.internal.common.contract.SystemContext;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;

/** The application contract of the recorded chains. Their genesis lists it without code, so no hash depends on this class. */
public final class ProbeContract extends RecordContract {
    static final ContractId ID = new ContractId("probe");

    /** Stores a value of the given size, or deletes it if the size is 0. */
    public record Put(long key, int size) implements Call<Void> {}

    /** Takes an amount of the sender's tokens, in a nested call. */
    public record Collect(Hash asset, Amount amount) implements Call<Void> {}

    /** Uses resource units. */
    public record Burn(long units) implements Call<Void> {}

    /** Writes a value, and then fails in the given way. */
    public record Fail(Mode mode) implements Call<Void> {}

    /** Uses an operation that only one system contract, or some of them, may use. */
    public record Escalate(Operation operation) implements Call<Void> {}

    /** Succeeds only in an approved order or a proposal. */
    public record Approved() implements Call<Void> {}

    /** Registers an attachment. */
    public record Attach(Attachment<Note> note) implements Call<Void> {}

    /** The content of an attachment. */
    @Personal("notes")
    public record Note(@MaxBytes(100) String text) {}

    /** The reason of {@link Mode#REVERT}. */
    public record Requested() implements Reason {}

    /** How a call fails. */
    public enum Mode {
        REVERT,
        EXCEPTION,
        ERROR
    }

    /** The privileged operations. */
    public enum Operation {
        CALL_ALL,
        APPROVE_RELEASES,
        MOVE_TOKENS,
        STATE_OF,
        CALL_AS,
        IN_ORDER,
        SET_ACCOUNT
    }

    private final StateMap<Long, Bytes> values = unorderedTable("values", Long.class, Bytes.class);

    ProbeContract() {
        super(ID.name(), 1);
        voidCall(Put.class, (put, context) -> {
            if (put.size() == 0) {
                values.remove(context, put.key());
            } else {
                values.put(context, put.key(), Bytes.wrap(new byte[put.size()]));
            }
        });
        voidCall(
                Burn.class,
                (burn, context) -> ((ContractCallContext) context).scope.meter().use(burn.units()));
        voidCall(
                Collect.class,
                (collect, context) -> context.call(new TokenContract.TransferFrom(
                        collect.asset(), context.sender(), context.self(), collect.amount())));
        voidCall(Fail.class, this::fail);
        voidCall(Escalate.class, (escalate, context) -> escalate(escalate.operation(), (SystemContext) context));
        voidCall(Approved.class, (approved, context) -> context.approvals().requireApproval());
        voidCall(Attach.class, (attach, context) -> {});
    }

    private void fail(Fail call, CallContext context) throws ContractRevert {
        values.put(context, -1L, Bytes.utf8("rolled back"));
        switch (call.mode()) {
            case REVERT -> throw new ContractRevert(new Requested());
            case EXCEPTION -> throw new IllegalStateException("requested");
            case ERROR -> throw new AssertionError("requested");
        }
    }

    void escalate(Operation operation, SystemContext context) throws ContractRevert {
        AccountId sender = context.sender();
        switch (operation) {
            case CALL_ALL -> context.callAll(List.of(), new Decision(Hash.ZERO, context.timestamp(), List.of()));
            case APPROVE_RELEASES -> context.approveReleases(Hash.ZERO);
            case MOVE_TOKENS -> context.moveTokens(sender, sender, Amount.of(1));
            case STATE_OF -> context.stateOf(ID);
            case CALL_AS -> context.callAs(sender, ID, codec().encode(new Burn(1)));
            case IN_ORDER ->
                context.inOrder(
                        new ApprovalContext.ApprovedOrder(Hash.ZERO, Hash.ZERO, Hash.ZERO),
                        context.timestamp(),
                        step -> List.of());
            case SET_ACCOUNT ->
                context.setAccount(
                        sender,
                        new AccountRecord(
                                List.of(context.config().validators().get(0).key()), 1, List.of()));
        }
    }
}
