package org.tallystick.contract;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.List;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;

/**
 * The components of a Java record that are fields in a schema: all of them, except the powers of a {@link ValidatorSet}.
 * That record was released without them, and a released record never changes.
 */
final class ReleasedFields {
    private ReleasedFields() {}

    /** The components in order; the record has a constructor for exactly these. */
    static List<RecordComponent> of(Class<?> record) {
        List<RecordComponent> all = List.of(record.getRecordComponents());
        return record == ValidatorSet.class ? all.subList(0, 2) : all;
    }

    /** The method that takes a field from a record. */
    static Method accessor(Class<?> record, int field) throws NoSuchMethodException {
        return record == ValidatorSet.class && field == 1
                ? ReleasedFields.class.getDeclaredMethod("validatorsOf", ValidatorSet.class)
                : record.getRecordComponents()[field].getAccessor();
    }

    /** Throws rather than lose the powers: the set that is read back would have other quorums. */
    static List<Validator> validatorsOf(ValidatorSet set) {
        if (set.hasPowers()) {
            throw new IllegalArgumentException(
                    "a record holds a ValidatorSet without voting powers; keep the powers in a field of their own");
        }
        return set.validators();
    }
}
