package org.tallystick.application.internal.json;

import java.lang.reflect.Type;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.RecordBinder;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.Amount;

/**
 * The kit's {@link RecordBinder}, for operations and dossiers. A {@code long} or {@link Amount} is written as a number if
 * JavaScript can represent it, and is read from a number or string. A record's constructor may reject the operation.
 */
public final class TypedJson {
    private static final long MAX_EXACT = (1L << 53) - 1;

    private static final RecordBinder BINDER = new RecordBinder(member -> member.setAccessible(true))
            .writing(Long.class, TypedJson::numberIfExact)
            .writing(Amount.class, amount -> numberIfExact(amount.units()))
            .rethrowing(OperationRejectedException.class);

    private TypedJson() {}

    private static Object numberIfExact(Long number) {
        return number >= -MAX_EXACT && number <= MAX_EXACT ? number : number.toString();
    }

    /** Serializes a value to JSON. */
    public static String write(Object value) {
        return BINDER.write(value);
    }

    /** Parses a request; unknown JSON members are an error. */
    public static Object read(Type type, String json) throws MalformedException {
        return BINDER.readStrict(type, json);
    }

    /** Reads JSON written by an earlier or later version of the record, ignoring unknown members. */
    public static <T> T readStored(Class<T> type, String json) throws MalformedException {
        return type.cast(BINDER.readLenient(type, json));
    }

    /** Converts a value to maps, lists, strings, numbers, booleans and null. */
    public static Object plain(Object value) {
        return BINDER.toPlain(value);
    }

    /** Reads an operation's response, like {@link #readStored}. */
    public static Object readResponse(Type type, String json) throws MalformedException {
        return BINDER.readLenient(type, json);
    }
}
