package org.tallystick.api;

import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Reason;
import org.tallystick.model.ContractId;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Outcome;
import org.tallystick.model.SafeText;

/** A contract reverted or failed; the call had no effect. */
public final class RevertedException extends LedgerException {
    private static final long serialVersionUID = 1L;

    private final String code;
    private final transient Reason reason;
    private final transient UnaryOperator<String> text; // by language
    private final transient OptionalInt call;

    /** With the contract's code and a message. */
    public RevertedException(String code, String message) {
        this(code, null, language -> "the contract reverted with " + code + ": " + message, OptionalInt.empty());
    }

    private RevertedException(String code, Reason reason, UnaryOperator<String> text, OptionalInt call) {
        super((call.isPresent() ? "call " + (call.getAsInt() + 1) + ": " : "") + text.apply("en"));
        this.call = call;
        this.code = code;
        this.reason = reason;
        this.text = text;
    }

    /** Of a contract with records. */
    static RevertedException of(
            Outcome.Reverted reverted, ContractCodec own, Function<ContractId, Optional<ContractCodec>> others) {
        return read(reverted, own, others).inCall(reverted.call());
    }

    RevertedException inCall(OptionalInt place) {
        return new RevertedException(code, reason, text, place);
    }

    private static RevertedException read(
            Outcome.Reverted reverted, ContractCodec own, Function<ContractId, Optional<ContractCodec>> others) {
        ContractCodec called = CallResult.knowing(reverted.contract(), reverted.code(), own, others)
                .orElse(null);
        if (called == null) {
            return new RevertedException(reverted.code(), "contract " + reverted.contract() + ", which was asked");
        }
        try {
            return new RevertedException(
                    reverted.code(),
                    called.reason(reverted),
                    language -> {
                        try {
                            return called.schema().describe(reverted, language);
                        } catch (MalformedException e) {
                            return reverted.code();
                        }
                    },
                    OptionalInt.empty());
        } catch (MalformedException e) {
            return new RevertedException(
                    reverted.code(), "values " + reverted.values().toHex());
        }
    }

    /** The contract's own code, or the name of an {@link org.tallystick.model.Outcome.Cause}. */
    public String code() {
        return code;
    }

    /** For several calls in one transaction, the place of the one that reverted, from 0. The message counts from 1. */
    public OptionalInt call() {
        return call == null ? OptionalInt.empty() : call;
    }

    /** The record with which the contract reverted, if it is one that this application has. */
    public Optional<Reason> reason() {
        return Optional.ofNullable(reason);
    }

    /** What people read in their language, or in English where the contract has no label in it. */
    public String text(Locale reader) {
        return text == null ? getMessage() : SafeText.line(text.apply(reader.getLanguage()));
    }
}
