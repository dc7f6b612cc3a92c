package org.tallystick.contract;

import java.util.Optional;
import java.util.OptionalInt;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.SafeText;

/**
 * Thrown by a contract to revert a call; an outcome, not an error. The receipt has contract, code and values. The message is
 * for people and stays on the node where it was made.
 */
public final class ContractRevert extends Exception {
    private static final long serialVersionUID = 1L;

    private final String code;
    private final transient Reason reason;
    private final transient Bytes values;
    private final transient ContractId contract;
    private final transient OptionalInt call;

    private ContractRevert(
            String code, String message, Reason reason, Bytes values, ContractId contract, OptionalInt call) {
        super(SafeText.line(message), null, false, false);
        this.code = code;
        this.reason = reason;
        this.values = values;
        this.contract = contract;
        this.call = call;
    }

    /**
     * Reverts the call with a record of a {@link RecordContract}.
     *
     * @throws IllegalArgumentException when the reason is no record
     */
    public ContractRevert(Reason reason) {
        this(nameOf(reason), reason.toString(), reason, Bytes.EMPTY, null, OptionalInt.empty());
    }

    /**
     * Reverts the call.
     *
     * @param code stable and for programs, 1 to 64 printable characters of ASCII
     * @param message for people, on this node only
     */
    public ContractRevert(String code, String message) {
        this(code, message, null, Bytes.EMPTY, null, OptionalInt.empty());
    }

    private static String nameOf(Reason reason) {
        if (!reason.getClass().isRecord()) { // the name of a lambda's class differs between nodes
            throw new IllegalArgumentException("a reason must be a record");
        }
        return reason.getClass().getSimpleName();
    }

    /** The code for programs: the name of the reason's record. */
    public String code() {
        return code;
    }

    /**
     * The record that says why, if it was thrown here. That of another contract is there if the contract that asked names its
     * class, in the same form.
     */
    public Optional<Reason> reason() {
        return Optional.ofNullable(reason);
    }

    /** The encoded fields of the reason. */
    public Bytes values() {
        return values;
    }

    /** The contract that reverted, when it is another than the one that was called. */
    public Optional<ContractId> contract() {
        return Optional.ofNullable(contract);
    }

    /** The same, naming the contract that reverted unless it names one already. */
    public ContractRevert from(ContractId other) {
        return contract == null ? encoded(other, values) : this;
    }

    /** In a batch, the place of the call that reverted, from 0. */
    public OptionalInt call() {
        return call;
    }

    /** The same for the call at a place in a batch. Has no effect on a receipt when another contract throws it. */
    public ContractRevert inCall(int place) {
        return new ContractRevert(code, getMessage(), reason, values, contract, OptionalInt.of(place));
    }

    /** The same for a contract that has other classes than the one that reverted. */
    ContractRevert withReason(Optional<Reason> copy) {
        return new ContractRevert(code, getMessage(), copy.orElse(null), values, contract, call);
    }

    /** The same, as it leaves a contract. */
    ContractRevert encoded(ContractId from, Bytes encodedValues) {
        return new ContractRevert(code, getMessage(), reason, encodedValues, from, call);
    }
}
