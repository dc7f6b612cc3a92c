package org.tallystick.gateway.internal.response;

import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.tallystick.internal.codec.JsonText;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.TransactionSignature;
import org.tallystick.schema.ValueJson;

/** Serializes Java records as JSON objects. Values use the same format as contract values, and empty optionals are omitted. */
public final class ResponseJson {
    /** Records that are written as a string, not as an object. */
    private static final Set<Class<?>> WRITTEN_AS_TEXT =
            Set.of(AccountId.class, ContractId.class, NodeId.class, PublicKey.class, TransactionSignature.class);

    /** A cache, since reflection copies the components on each call. */
    private static final ClassValue<List<RecordComponent>> COMPONENTS = new ClassValue<>() {
        @Override
        protected List<RecordComponent> computeValue(Class<?> type) {
            return List.of(type.getRecordComponents());
        }
    };

    private ResponseJson() {}

    /** The document as JSON in UTF-8. */
    static Bytes bytes(Object document) {
        return Bytes.utf8(text(document));
    }

    /** The document as JSON on one line. */
    public static String text(Object document) {
        return JsonText.compact(toPlain(document));
    }

    /** Whether values of a type are written as JSON objects. */
    public static boolean isObject(Class<?> type) {
        return Record.class.isAssignableFrom(type) && !WRITTEN_AS_TEXT.contains(type);
    }

    /** Converts a value to the maps, lists and scalars that {@link JsonText} takes; null for an absent value. */
    private static Object toPlain(Object value) {
        if (value instanceof Optional<?> optional) {
            return toPlain(optional.orElse(null));
        } else if (value instanceof List<?> items) {
            return items.stream().map(ResponseJson::toPlain).toList();
        } else if (value == null || value instanceof Map) { // a map is plain already
            return value;
        }
        return isObject(value.getClass()) ? membersOf(value) : ValueJson.scalar(value);
    }

    private static Map<String, Object> membersOf(Object record) {
        Map<String, Object> members = new LinkedHashMap<>();
        for (RecordComponent component : COMPONENTS.get(record.getClass())) {
            Object member = toPlain(read(record, component));
            if (member != null) {
                members.put(component.getName(), member);
            }
        }
        return members;
    }

    private static Object read(Object record, RecordComponent component) {
        try {
            return component.getAccessor().invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + component + " of " + record.getClass(), e);
        }
    }
}
