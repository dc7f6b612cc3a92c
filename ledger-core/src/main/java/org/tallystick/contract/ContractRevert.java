package org.tallystick.contract;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import org.tallystick.internal.common.text.CallLimit;
import org.tallystick.internal.common.text.RevertText;
import org.tallystick.internal.common.text.RevertTracer;
import org.tallystick.internal.common.text.TextBounds;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Outcome;
import org.tallystick.model.SafeText;
import org.tallystick.support.Experimental;

/**
 * Thrown by a contract to revert a call or reject a query; a regular outcome, not an error. The receipt records the contract,
 * the code, and either the reason's values or the message.
 *
 * <p>Retry: no.
 *
 * <p>Remedy: Let it propagate from a handler. Callers get a {@code RevertedException}.
 */
public final class ContractRevert extends Exception {
    private static final long serialVersionUID = 1L;
    private static final String DEFAULT_CODE = "REVERTED";

    private final String code;
    private final transient Reason reason;
    private final transient Bytes values;
    private final transient ContractId contract;
    private final transient OptionalInt call;
    private final transient List<ContractId> path;

    private ContractRevert(String code, String message, Reason reason, Bytes values) {
        this(code, message, reason, values, null, OptionalInt.empty(), List.of());
    }

    private ContractRevert(
            String code,
            String message,
            Reason reason,
            Bytes values,
            ContractId contract,
            OptionalInt call,
            List<ContractId> path) {
        super(message, null, false, true);
        this.code = code;
        this.reason = reason;
        this.values = values;
        this.contract = contract;
        this.call = call;
        this.path = path;
    }

    /**
     * Reverts the call with a reason declared by a {@link RecordContract}.
     *
     * @throws IllegalArgumentException if the reason is not a record
     */
    public ContractRevert(Reason reason) {
        this(nameOf(reason), reason.toString(), reason, Bytes.EMPTY);
    }

    /** Reverts the call with a message and the code {@code REVERTED}; see {@link #ContractRevert(String, String)}. */
    public ContractRevert(String message) {
        this(DEFAULT_CODE, RevertText.encode(String.valueOf(message)));
    }

    /**
     * Reverts the call with a code and a message, which every client receives. The message is part of the receipt, and so is
     * permanent and visible to all members. For values that programs read or for translations, use a {@link Reason}.
     *
     * @param code a stable, machine-readable code of 1 to 64 printable ASCII characters. The call fails if one of the
     *     contract's reason records has this name
     * @param message cut to 500 bytes of UTF-8. Clients see it as one line, escaped by {@link SafeText#line(String)}
     * @throws IllegalArgumentException if the code is invalid
     */
    public ContractRevert(String code, String message) {
        this(checked(code), RevertText.encode(String.valueOf(message)));
    }

    private ContractRevert(String code, byte[] message) {
        this(
                code,
                new String(message, 1, message.length - 1, StandardCharsets.UTF_8), // after the marker
                null,
                Bytes.wrap(message));
    }

    /**
     * Creates a revert whose receipt has only the code. It is for the library's own messages, which may differ between the
     * versions that nodes run, and is not available to contract code.
     */
    @Experimental
    public static ContractRevert withLocalMessage(String code, String message) {
        return new ContractRevert(code, message, null, Bytes.EMPTY);
    }

    private static String checked(String code) {
        TextBounds.requireAscii(
                Objects.requireNonNull(code, "code"),
                Outcome.MAX_CODE,
                "a revert's code",
                CallLimit.INVALID_REVERT_CODE);
        return code;
    }

    private static String nameOf(Reason reason) {
        if (!reason.getClass().isRecord()) { // lambda class names differ between nodes
            throw new IllegalArgumentException("a reason must be a record");
        }
        return reason.getClass().getSimpleName();
    }

    /** Returns the machine-readable code; for a reason, the name of its record. */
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

    /** The encoded fields of the reason, or the encoded message. */
    public Bytes values() {
        return values;
    }

    /** Returns the contract that reverted; empty until the revert has left it. */
    public Optional<ContractId> contract() {
        return Optional.ofNullable(contract);
    }

    /** Returns this revert attributed to a contract, unless it is already attributed. Only for the library's own use. */
    @Experimental
    public ContractRevert from(ContractId other) {
        return contract == null ? encoded(other, values) : this;
    }

    /** Returns the zero-based index of the reverted call in a batch. */
    public OptionalInt call() {
        return call;
    }

    /** Returns a copy with the index of the call in a batch. Only for the library's own use. */
    @Experimental
    public ContractRevert inCall(int index) {
        return RevertTracer.replacing(
                this,
                new ContractRevert(code, super.getMessage(), reason, values, contract, OptionalInt.of(index), path));
    }

    /** Returns the contracts whose calls were in progress, outermost first; see {@link Outcome.Reverted#path}. */
    public List<ContractId> path() {
        return path;
    }

    /** Returns this revert with a path, unless it already has one. Only for the library's own use. */
    @Experimental
    public ContractRevert through(List<ContractId> contracts) {
        return path.isEmpty()
                ? RevertTracer.replacing(
                        this,
                        new ContractRevert(
                                code, super.getMessage(), reason, values, contract, call, List.copyOf(contracts)))
                : this;
    }

    /** Returns a copy with the reason converted to the calling contract's classes. */
    ContractRevert withReason(Optional<Reason> copy) {
        return RevertTracer.replacing(
                this, new ContractRevert(code, super.getMessage(), copy.orElse(null), values, contract, call, path));
    }

    /** Returns a copy with the reason encoded, as it propagates out of a contract. */
    ContractRevert encoded(ContractId from, Bytes encodedValues) {
        return RevertTracer.replacing(
                this, new ContractRevert(code, super.getMessage(), reason, encodedValues, from, call, path));
    }

    /** Records the stack trace only in the test harness and in development mode. */
    @Override
    @SuppressWarnings("UnsynchronizedOverridesSynchronized") // the overridden method synchronises
    public Throwable fillInStackTrace() {
        return RevertTracer.isActive() ? super.fillInStackTrace() : this;
    }

    /** Includes the path, if a contract was calling another. */
    @Override
    @SuppressWarnings("OverrideThrowableToString") // the message is exactly that of the contract
    public String toString() {
        return path.isEmpty() ? super.toString() : super.toString() + " " + path;
    }

    /** Returns the message as one line that is safe to print. */
    @Override
    public String getMessage() {
        return SafeText.line(super.getMessage()); // only here, since a contract does not pay for the escaping
    }
}
