package org.tallystick.model;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import org.tallystick.internal.common.text.CallLimit;
import org.tallystick.internal.common.text.RevertText;
import org.tallystick.internal.common.text.TextBounds;

/** The outcome of an executed transaction. The sequence number is consumed regardless of the outcome. */
public sealed interface Outcome {
    /**
     * The call succeeded; its changes are in the state.
     *
     * @param result the contract's return value, at most {@link #MAX_RESULT} bytes
     */
    record Succeeded(Bytes result) implements Outcome {
        public Succeeded {
            if (result.size() > MAX_RESULT) {
                throw CallLimit.RESULT_TOO_LARGE.exceeded("a result has at most 4096 bytes, not " + result.size());
            }
        }
    }

    /**
     * An earlier transaction of the sender has succeeded with the same call and idempotency key. This one has not run the call,
     * so it is no evidence of a second effect.
     *
     * @param result what the earlier call returned, at most {@link #MAX_RESULT} bytes
     * @param firstTransactionId the earlier transaction, whose receipt has the events
     */
    record Repeated(Bytes result, Hash firstTransactionId) implements Outcome {
        /** Checks the size of the result. */
        public Repeated {
            Objects.requireNonNull(firstTransactionId, "firstTransactionId");
            if (result.size() > MAX_RESULT) {
                throw CallLimit.RESULT_TOO_LARGE.exceeded("a result has at most 4096 bytes, not " + result.size());
            }
        }
    }

    /**
     * A contract reverted the call with a reason; the state is unchanged.
     *
     * @param contract the one that reverted: the one that was called, or one that it called or queried
     * @param code stable and machine-readable, 1 to {@link #MAX_CODE} printable characters of ASCII
     * @param values encoded as the contract's schema says for the reason with this code, or else a {@link #message}; at most
     *     {@link #MAX_VALUES} bytes
     * @param call in a batch, the index of the call that reverted, from 0 to 255; else empty
     * @param path if a contract was calling another, the contracts whose calls were in progress, outermost first: 2 to
     *     {@link #MAX_PATH}; else empty. The last is {@code contract}, unless that one was queried, as {@code access} is for a pause
     */
    record Reverted(ContractId contract, String code, Bytes values, OptionalInt call, List<ContractId> path)
            implements Outcome {
        /** Creates a revert for a transaction that is not a batch, and in which no contract was calling another. */
        public Reverted(ContractId contract, String code, Bytes values) {
            this(contract, code, values, OptionalInt.empty(), List.of());
        }

        public Reverted {
            path = List.copyOf(path);
            if (path.size() == 1 || path.size() > MAX_PATH) {
                throw new IllegalArgumentException(
                        "a revert's path is empty, or has 2 to " + MAX_PATH + " contracts, not " + path.size());
            }
            if (call.orElse(0) < 0 || call.orElse(0) > 255) {
                throw new IllegalArgumentException("the call index must be from 0 to 255, not " + call.getAsInt());
            }
            Objects.requireNonNull(contract, "contract");
            TextBounds.requireAscii(code, MAX_CODE, "a revert's code");
            if (values.size() > MAX_VALUES) {
                throw new IllegalArgumentException("a revert has at most 512 bytes of values, not " + values.size());
            }
        }

        /**
         * Returns the message of a revert with a code instead of a reason record, as one line that is safe to print. Ask the
         * contract's schema first: if it declares a reason with this code, the values are that record.
         */
        public Optional<String> message() {
            return RevertText.decode(code, values.toArray());
        }

        /** Returns the prefix for a message, such as {@code "call 2: shop > token: "}; empty without a batch or a path. */
        public String location() {
            return (call.isPresent() ? "call " + (call.getAsInt() + 1) + ": " : "")
                    + (path.isEmpty()
                            ? ""
                            : path.stream().map(ContractId::name).collect(Collectors.joining(" > ", "", ": ")));
        }
    }

    /**
     * Execution failed; the state is unchanged.
     *
     * @param cause the cause of the failure
     */
    record Failed(Cause cause) implements Outcome {
        /** Rejects null. */
        public Failed {
            Objects.requireNonNull(cause, "cause");
        }
    }

    /** Why an execution failed. */
    enum Cause {
        /**
         * The contract, or one that it called, threw an exception. The message is only logged locally, as it may differ
         * between nodes.
         *
         * <p>Remedy: Fix the contract. A node in development mode logs the exception with its line. On other nodes, set the
         * logger {@code org.tallystick.internal.execution} to the level {@code debug}.
         */
        EXCEPTION,
        /**
         * The transaction exhausted its resource limit.
         *
         * <p>Remedy: Look for an endless loop, or do less work per call.
         */
        OUT_OF_RESOURCES,
        /**
         * The contract does not exist on this ledger.
         *
         * <p>Remedy: Check the name, and that its release is active.
         */
        UNKNOWN_CONTRACT
    }

    /** Returns the contract's encoded return value if the call has succeeded, in this transaction or in the one that it repeats. */
    default Optional<Bytes> returnValue() {
        if (this instanceof Succeeded succeeded) {
            return Optional.of(succeeded.result());
        }
        return this instanceof Repeated repeated ? Optional.of(repeated.result()) : Optional.empty();
    }

    /** The code with which a call reverts if another call of its sender has used its idempotency key. */
    String IDEMPOTENCY_KEY_REUSED = "idempotency-key-reused";

    /** The maximum size of a result, in bytes. */
    int MAX_RESULT = 4096;

    /** The maximum length of a revert code, in characters. */
    int MAX_CODE = 64;

    /** The maximum size of a revert's values, in bytes. */
    int MAX_VALUES = 512;

    /** The maximum length of a revert's path: the longest chain of calls, and the call that would exceed it. */
    int MAX_PATH = 9;
}
