package org.tallystick.internal.common.schema;

import java.lang.invoke.MethodHandle;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;
import org.tallystick.schema.RecordValue;

/** Maps schema types to the Java classes that represent their values. */
public interface Binding {
    /** Represents records as {@link RecordValue} and enum constants as their names. */
    Binding GENERIC = new GenericBinding();

    /** Creates a record's method handles on demand, since that generates classes. Retains no classes but the record's own. */
    interface RecordAccess {
        /** Returns the class of a field's values. */
        Class<?> fieldClass(int field);

        /** Returns a handle that constructs the record, with one parameter per field. */
        MethodHandle constructor();

        /** Returns a handle that reads a field from the record. */
        MethodHandle accessor(int field);
    }

    /**
     * Checks that a record and its fields are accessible, and returns the means to access them.
     *
     * @throws IllegalArgumentException if they are not
     */
    RecordAccess access(RecordType type);

    /** The values of an enum, in order. */
    List<?> constants(FieldType.Choice type);

    /**
     * Returns the codec of a record's fields. It may be shared with another contract of the same class, since each codec takes
     * long-lived JVM memory.
     *
     * @param what names the record in messages
     * @param factory creates the codec on a cache miss
     */
    ValueCodec<Object> codec(RecordType type, String what, Supplier<ValueCodec<Object>> factory);

    /**
     * Returns a function that gives the type name of a record of one of these types. It references no other classes: a cached
     * codec for a library record must not retain the contract that first used it.
     */
    Function<Object, String> namesOf(List<RecordType> types);
}
