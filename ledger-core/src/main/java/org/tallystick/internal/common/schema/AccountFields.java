package org.tallystick.internal.common.schema;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.tallystick.model.AccountId;
import org.tallystick.schema.RecordType;
import org.tallystick.schema.RecordValue;

/** Finds the accounts in a value that was decoded with a schema. */
public final class AccountFields {
    private AccountFields() {}

    /** Returns the accounts at any depth, including those in collections and in the keys of maps. */
    public static Stream<AccountId> in(Object value) {
        return in(value, record -> true);
    }

    /** Like {@link #in(Object)}, but looks only into the records that a filter accepts. */
    public static Stream<AccountId> in(Object value, Predicate<RecordType> filter) {
        return value instanceof AccountId account
                ? Stream.of(account)
                : partsOf(value, filter).flatMap(part -> in(part, filter));
    }

    private static Stream<?> partsOf(Object value, Predicate<RecordType> filter) {
        if (value instanceof RecordValue record) {
            return filter.test(record.type()) ? record.values().stream() : Stream.empty();
        } else if (value instanceof Collection<?> items) {
            return items.stream();
        } else if (value instanceof Map<?, ?> map) {
            return Stream.of(map.keySet(), map.values());
        }
        return value instanceof Optional<?> optional ? optional.stream() : Stream.empty();
    }
}
