package org.tallystick.internal.schema;

import java.lang.invoke.MethodHandle;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;
import org.tallystick.schema.RecordValue;

/** Connects the types of a schema with the Java classes that hold their values. */
public interface Binding {
    /** Holds every record as a {@link RecordValue}, and a value of an enum as its name. */
    Binding GENERIC = new GenericBinding();

    /** Makes a record of the values of its fields, one parameter for each. */
    MethodHandle constructor(RecordType type);

    /** Takes the value of a field from a record. */
    MethodHandle accessor(RecordType type, int field);

    /** The values of an enum, in order. */
    List<?> constants(FieldType.Choice type);

    /**
     * The codec of a record's fields, which may have been made before for another contract of the same class: each costs
     * memory that the JVM keeps for long.
     *
     * @param what names the record in messages
     * @param make makes it
     */
    ValueCodec<Object> codec(RecordType type, String what, Supplier<ValueCodec<Object>> make);

    /**
     * Tells the name of a record's type, for one of some types. It refers to no other classes than theirs: a codec that is
     * kept for a record of the library must not keep the contract alive that used it first.
     */
    Function<Object, String> namesOf(List<RecordType> types);
}
