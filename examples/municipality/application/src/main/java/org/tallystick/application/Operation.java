package org.tallystick.application;

import java.util.LinkedHashMap;
import java.util.Map;
import org.tallystick.application.internal.json.TypedJson;
import org.tallystick.codec.JsonText;
import org.tallystick.contract.Blob;
import org.tallystick.gateway.WebApplication.OperationRejectedException;

/**
 * A request to an application: a record, sent as JSON to {@code POST /app/NAME}, where NAME is its simple name.
 *
 * <p>Fields and responses use the contract types, a {@code Map} with string keys, or a {@link Blob} for a file. Only an
 * {@code Optional} may be missing. {@code @MaxBytes} and {@code @MaxItems} on a field are validated before the handler runs.
 *
 * @param <R> the response type; {@link Void} for none
 */
public sealed interface Operation<R> {
    /** A read-only operation, authorised by an access token. */
    non-sealed interface Read<R> extends Operation<R> {}

    /** A state-changing operation. The caller's key signs each request, which takes effect at most once. */
    non-sealed interface Write<R> extends Operation<R> {}

    /**
     * Rejects the operation unless a condition holds.
     *
     * @param reason a constant such as {@code WrongPin}, which the web UI translates
     * @param namesAndValues alternating names and values; returned to the caller and never logged
     * @throws OperationRejectedException if the condition does not hold
     */
    static void require(boolean condition, String reason, Object... namesAndValues) {
        if (!condition) {
            throw rejection(reason, namesAndValues);
        }
    }

    /** Creates the exception of {@link #require} without throwing it. */
    static OperationRejectedException rejection(String reason, Object... namesAndValues) {
        Map<String, Object> values = new LinkedHashMap<>();
        JsonText.object(namesAndValues).forEach((name, value) -> values.put(name, TypedJson.plain(value)));
        return new OperationRejectedException(reason, values);
    }
}
