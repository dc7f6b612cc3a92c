package org.tallystick.contract;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.List;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;

/**
 * Selects the record components that appear as schema fields: all except the voting powers of a {@link ValidatorSet}. That
 * record was released without them, and released records must never change.
 */
final class ReleasedFields {
    private ReleasedFields() {}

    /** Returns the components in order; the record has a matching constructor. */
    static List<RecordComponent> of(Class<?> record) {
        List<RecordComponent> all = List.of(record.getRecordComponents());
        return record == ValidatorSet.class ? all.subList(0, 2) : all;
    }

    /** Returns the accessor method for a component. */
    static Method accessor(RecordComponent component) throws NoSuchMethodException {
        return component.getDeclaringRecord() == ValidatorSet.class
                        && component.getName().equals("validators")
                ? ReleasedFields.class.getDeclaredMethod("validatorsOf", ValidatorSet.class)
                : component.getAccessor();
    }

    /** Throws instead of dropping voting powers, since the decoded set would have different quorums. */
    static List<Validator> validatorsOf(ValidatorSet set) {
        if (set.hasPowers()) {
            throw new IllegalArgumentException(
                    "a record holds a ValidatorSet without voting powers; keep the powers in a field of their own");
        }
        return set.validators();
    }
}
