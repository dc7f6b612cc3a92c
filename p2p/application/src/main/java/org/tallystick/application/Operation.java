package org.tallystick.application;

import java.util.LinkedHashMap;
import java.util.Map;
import org.tallystick.application.internal.TypedJson;
import org.tallystick.contract.Blob;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.internal.codec.JsonText;

/**
 * What a page or a program asks of an application: a record, sent as JSON to {@code POST /app/NAME}. NAME is its simple name.
 *
 * <p>Fields and answers have the types of contracts, or are a {@code Map} with text keys, or a {@link Blob} for a file. Only an
 * {@code Optional} may be missing. {@code @MaxBytes} and {@code @MaxItems} on a field are checked before the handler runs.
 *
 * @param <R> the answer; {@link Void} for none
 */
public sealed interface Operation<R> {
    /** Changes nothing. A reader's token authorises it. */
    non-sealed interface Read<R> extends Operation<R> {}

    /** May change something. The caller's key signs each one, and it takes effect at most once. */
    non-sealed interface Write<R> extends Operation<R> {}

    /**
     * Refuses the operation unless a condition holds.
     *
     * @param reason a constant such as {@code WrongPin}, for which the pages have words
     * @param namesAndValues in turn; the caller gets them, and no log does
     * @throws OperationRejectedException if the condition does not hold
     */
    static void require(boolean holds, String reason, Object... namesAndValues) {
        if (!holds) {
            throw refusal(reason, namesAndValues);
        }
    }

    /** Makes, and does not throw, the exception of {@link #require}. */
    static OperationRejectedException refusal(String reason, Object... namesAndValues) {
        Map<String, Object> values = new LinkedHashMap<>();
        JsonText.object(namesAndValues).forEach((name, value) -> values.put(name, TypedJson.plain(value)));
        return new OperationRejectedException(reason, values);
    }
}
