package org.tallystick.application.internal;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.RevertedException;
import org.tallystick.api.SubmitException;
import org.tallystick.application.DossierContract;
import org.tallystick.application.Operation;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.internal.runtime.FaultLog;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;

/** Decides what callers and logs learn of a fault. The message of an unknown exception may quote personal data, so neither does. */
final class HandlerFaults {
    static final List<String> LANGUAGES = List.of("en", "nl");

    private static final int MAX_CAUSES = 8;

    /** Reverts that say the service's mandate is incomplete or withdrawn; the operator must hear of them. */
    private static final Set<String> OF_MANDATE = Set.of("MissingRole", "UnknownClass", "MayNotRead", "NoCustody");

    private final FaultLog log = FaultLog.of(HandlerFaults.class);

    /**
     * The exception for the gateway.
     *
     * @param isStaff only staff get the values of a revert, which may tell of other people
     */
    RuntimeException forCaller(String operation, RuntimeException fault, boolean isStaff) {
        if (fault instanceof CompletionException && fault.getCause() instanceof RuntimeException cause) {
            return forCaller(operation, cause, isStaff);
        } else if (fault instanceof OperationRejectedException || fault instanceof LedgerBusyException) {
            return fault;
        } else if (fault instanceof RevertedException reverted) {
            return ofRevert(operation, reverted, isStaff);
        } else if (fault instanceof Amount.OutOfRangeException) {
            return Operation.refusal("OutOfRange");
        } else if (fault instanceof LedgerException) {
            log.add("the ledger cannot serve " + operation + " now", withoutMessages(fault));
            return new LedgerBusyException("the ledger cannot serve this now");
        }
        return new IllegalStateException(operation + " has failed", withoutMessages(fault)); // the gateway logs it
    }

    private RuntimeException ofRevert(String operation, RevertedException reverted, boolean isStaff) {
        if (reverted.code().equals(DossierContract.IndexBehind.class.getSimpleName())) {
            return new LedgerBusyException("another server has filed meanwhile");
        }
        if (OF_MANDATE.contains(reverted.code())) {
            log.add(operation + " was refused with " + reverted.code(), reverted.getMessage());
        }
        Map<String, Object> values = new LinkedHashMap<>();
        if (isStaff) {
            if (TypedJson.plain(reverted.reason()) instanceof Map<?, ?> fields) {
                fields.forEach((name, value) -> values.put(name.toString(), value));
            }
            Map<String, String> text = new TreeMap<>();
            LANGUAGES.forEach(language -> text.put(language, reverted.text(Locale.forLanguageTag(language))));
            values.put("text", text);
        }
        return new OperationRejectedException(reverted.code(), values);
    }

    /** Logs a fault of an order's notes, which every reader of the order meets again. */
    void logOfNotes(Hash order, RuntimeException fault) {
        log.add("the notes of an order failed", new LedgerException("the order " + order, withoutMessages(fault)));
    }

    /** For an operator: the message if it has only what the ledger has, else the class. */
    static String describe(RuntimeException fault) {
        boolean isPublic = fault instanceof RevertedException
                || fault instanceof LedgerBusyException
                || fault instanceof SubmitException
                || fault instanceof OperationRejectedException;
        return isPublic ? fault.getMessage() : fault.getClass().getName();
    }

    /** A copy with the classes and stack traces of a fault and its causes. */
    static Throwable withoutMessages(Throwable fault) {
        return withoutMessages(fault, MAX_CAUSES);
    }

    private static Throwable withoutMessages(Throwable fault, int causes) {
        Throwable cause =
                fault.getCause() == null || causes == 0 ? null : withoutMessages(fault.getCause(), causes - 1);
        Throwable copy = new LedgerException(fault.getClass().getName(), cause);
        copy.setStackTrace(fault.getStackTrace());
        return copy;
    }
}
