package org.tallystick.gateway.internal;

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

/** Writes Java records as JSON objects. Values are written as those of contracts, and an empty optional is left out. */
final class RecordJson {
    private static final Set<Class<?>> TEXTS =
            Set.of(AccountId.class, ContractId.class, NodeId.class, PublicKey.class, TransactionSignature.class);
    private static final ClassValue<List<RecordComponent>> COMPONENTS = new ClassValue<>() {
        @Override
        protected List<RecordComponent> computeValue(Class<?> type) {
            return List.of(type.getRecordComponents());
        }
    };

    private RecordJson() {}

    static Bytes bytes(Object document) {
        return Bytes.utf8(text(document));
    }

    static String text(Object document) {
        return JsonText.compact(plain(document));
    }

    static boolean isObject(Class<?> type) {
        return Record.class.isAssignableFrom(type) && !TEXTS.contains(type);
    }

    private static Object plain(Object value) {
        if (value instanceof Optional<?> maybe) {
            return plain(maybe.orElse(null));
        } else if (value instanceof List<?> items) {
            return items.stream().map(RecordJson::plain).toList();
        } else if (value == null || value instanceof Map) {
            return value;
        } else if (!isObject(value.getClass())) {
            return ValueJson.scalar(value);
        }
        Map<String, Object> members = new LinkedHashMap<>();
        for (RecordComponent component : COMPONENTS.get(value.getClass())) {
            try {
                Object member = plain(component.getAccessor().invoke(value));
                if (member != null) {
                    members.put(component.getName(), member);
                }
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }
        return members;
    }
}
