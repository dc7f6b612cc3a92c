package org.tallystick.contract;

import java.util.Optional;
import java.util.OptionalInt;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.SafeText;

/**
 * Thrown by a contract to revert a call; a regular outcome, not an error. The receipt records the contract, code and values.
 * The human-readable message is local to the node.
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
     * Reverts the call with a reason declared by a {@link RecordContract}.
     *
     * @throws IllegalArgumentException if the reason is not a record
     */
    public ContractRevert(Reason reason) {
        this(nameOf(reason), reason.toString(), reason, Bytes.EMPTY, null, OptionalInt.empty());
    }

    /**
     * Reverts the call.
     *
     * @param code a stable, machine-readable code of 1 to 64 printable ASCII characters
     * @param message a human-readable message, local to this node
     */
    public ContractRevert(String code, String message) {
        this(code, message, null, Bytes.EMPTY, null, OptionalInt.empty());
    }

    private static String nameOf(Reason reason) {
        if (!reason.getClass().isRecord()) { // lambda class names differ between nodes
            throw new IllegalArgumentException("a reason must be a record");
        }
        return reason.getClass().getSimpleName();
    }

    /** Returns the machine-readable code: the name of the reason's record. */
    public String code() {
        return code;
    }

    /**
     * Returns the typed reason, if available. Another contract's reason is available if the querying contract references a
     * compatible copy of its class.
     */
    public Optional<Reason> reason() {
        return Optional.ofNullable(reason);
    }

    /** The encoded fields of the reason. */
    public Bytes values() {
        return values;
    }

    /** Returns the contract that reverted, if it differs from the called contract. */
    public Optional<ContractId> contract() {
        return Optional.ofNullable(contract);
    }

    /** Returns this revert attributed to a contract, unless it is already attributed. */
    public ContractRevert from(ContractId other) {
        return contract == null ? encoded(other, values) : this;
    }

    /** Returns the zero-based index of the reverted call in a batch. */
    public OptionalInt call() {
        return call;
    }

    /** Returns a copy with the index of the call in a batch. The index has no effect on the receipt if any other contract sets it. */
    public ContractRevert inCall(int index) {
        return new ContractRevert(code, getMessage(), reason, values, contract, OptionalInt.of(index));
    }

    /** Returns a copy with the reason converted to the calling contract's classes. */
    ContractRevert withReason(Optional<Reason> copy) {
        return new ContractRevert(code, getMessage(), copy.orElse(null), values, contract, call);
    }

    /** Returns a copy with the reason encoded, as it propagates out of a contract. */
    ContractRevert encoded(ContractId from, Bytes encodedValues) {
        return new ContractRevert(code, getMessage(), reason, encodedValues, from, call);
    }
}
