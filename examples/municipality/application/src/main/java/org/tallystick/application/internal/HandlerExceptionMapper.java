package org.tallystick.application.internal;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import org.tallystick.api.LedgerAttachments;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.RevertedException;
import org.tallystick.api.SubmitException;
import org.tallystick.application.DossierContract;
import org.tallystick.application.Operation;
import org.tallystick.application.internal.json.TypedJson;
import org.tallystick.application.internal.system.SystemAdapter;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.SafeText;
import org.tallystick.support.ThrottledLogger;

/**
 * Maps handler exceptions to responses and log entries. Messages of unknown exceptions may contain personal data, so both omit
 * them.
 */
final class HandlerExceptionMapper {
    static final List<String> LANGUAGES = List.of("en", "nl");

    /** Revert codes that indicate an incomplete or revoked mandate; these are logged for the operator. */
    private static final Set<String> MANDATE_REVERTS = Set.of("MissingRole", "UnknownClass", "MayNotRead", "NoCustody");

    private final ThrottledLogger log = SystemAdapter.newLogger(HandlerExceptionMapper.class);

    /**
     * Returns the exception to pass to the gateway.
     *
     * @param isStaff only staff receive a revert's values, which may disclose data about other people
     */
    RuntimeException forCaller(String operation, RuntimeException failure, boolean isStaff) {
        if (failure instanceof CompletionException && failure.getCause() instanceof RuntimeException cause) {
            return forCaller(operation, cause, isStaff);
        } else if (failure.getCause() instanceof LedgerAttachments.AttachmentLostException lost) {
            return forCaller(operation, lost, isStaff);
        } else if (failure instanceof OperationRejectedException || failure instanceof LedgerBusyException) {
            return failure;
        } else if (failure instanceof RevertedException reverted) {
            return ofRevert(operation, reverted, isStaff);
        } else if (failure instanceof Amount.OutOfRangeException) {
            return Operation.rejection("OutOfRange");
        } else if (needsOperator(failure)) {
            log.about(operation).warn("{} has failed: {}", operation, failure.getMessage());
            return failure;
        } else if (failure instanceof LedgerException) {
            log.about(operation)
                    .warn("the ledger cannot serve {} now", operation, ThrottledLogger.withoutMessages(failure));
            return new LedgerBusyException("the ledger is temporarily unavailable");
        }
        return new IllegalStateException(
                operation + " has failed", ThrottledLogger.withoutMessages(failure)); // the gateway logs it
    }

    /** A retry does not help, and the message has the remedy and only on-chain data. */
    private static boolean needsOperator(Throwable failure) {
        return failure instanceof LedgerAttachments.NoMirrorException
                || failure instanceof LedgerAttachments.AttachmentLostException;
    }

    private RuntimeException ofRevert(String operation, RevertedException reverted, boolean isStaff) {
        if (reverted.code().equals(DossierContract.IndexBehind.class.getSimpleName())) {
            return new LedgerBusyException("another server has filed a dossier concurrently");
        }
        if (MANDATE_REVERTS.contains(reverted.code())) {
            log.about(operation + reverted.code())
                    .warn(
                            "{} was rejected with {}: {}",
                            operation,
                            reverted.code(),
                            SafeText.line(reverted.getMessage()));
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

    /** Logs a failure of an order's notes, which recurs each time the order is viewed. */
    void logNotesFailure(Hash order, RuntimeException failure) {
        log.warn(
                "the notes of an order failed",
                new LedgerException("the order " + order, ThrottledLogger.withoutMessages(failure)));
    }

    /** Describes an exception for operators: the message if it contains only on-chain data, otherwise the class. */
    static String describe(Throwable failure) {
        boolean isPublic = failure instanceof RevertedException
                || failure instanceof LedgerBusyException
                || needsOperator(failure)
                || failure instanceof SubmitException
                || failure instanceof OperationRejectedException;
        return isPublic ? failure.getMessage() : failure.getClass().getName();
    }
}
