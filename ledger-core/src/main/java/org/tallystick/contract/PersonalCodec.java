package org.tallystick.contract;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.codec.JsonText;
import org.tallystick.internal.schema.Binding;
import org.tallystick.internal.schema.JsonValueReader;
import org.tallystick.internal.schema.ValueCodec;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerException;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.ValueJson;

/** Turns a {@link Personal} record into its fields and back. Those that are no {@link Blob} are JSON, so any reader can show them. */
public final class PersonalCodec {
    /** The most bytes of a field that is no blob. */
    public static final int MAX_JSON = 64 << 10;

    private static final ClassValue<PersonalCodec> ALL = new ClassValue<>() {
        @Override
        protected PersonalCodec computeValue(Class<?> type) {
            return new PersonalCodec(type);
        }
    };

    private final Class<?> type;
    private final List<RecordComponent> components;
    private final Map<String, JsonField> values = new HashMap<>();

    /** A field of an attachment. */
    public record Part(String name, boolean isBlob, Blob content) {
        /** All its bytes. */
        public byte[] bytes() {
            try (InputStream in = content.open()) {
                return in.readAllBytes();
            } catch (IOException e) {
                throw new LedgerException("the field " + name + " cannot be read: " + e.getMessage(), e);
            }
        }
    }

    private record JsonField(FieldType type, ValueCodec<Object> typed, ValueCodec<Object> generic) {}

    @SuppressWarnings("unchecked")
    private PersonalCodec(Class<?> type) {
        if (!type.isRecord() || !type.isAnnotationPresent(Personal.class)) {
            throw new IllegalArgumentException(type.getName() + " must be a record with @Personal to be an attachment");
        }
        this.type = type;
        this.components = List.of(type.getRecordComponents());
        RecordClasses classes = new RecordClasses();
        for (RecordComponent component : components) {
            if (component.getType() != Blob.class) {
                FieldType field = classes.ofPersonal(component);
                values.put(
                        component.getName(),
                        new JsonField(
                                field,
                                (ValueCodec<Object>) ValueCodec.of(field, classes, component.getName()),
                                (ValueCodec<Object>) ValueCodec.of(field, Binding.GENERIC, component.getName())));
            }
        }
    }

    /** The codec of a record; throws {@link IllegalArgumentException} when it cannot be an attachment. */
    public static PersonalCodec of(Class<?> type) {
        return ALL.get(type);
    }

    /** The fields of a value, in order. */
    public List<Part> parts(Record value) throws MalformedException {
        List<Part> parts = new ArrayList<>();
        for (RecordComponent component : components) {
            JsonField field = values.get(component.getName());
            Object given = Objects.requireNonNull(get(component, value), component.getName());
            parts.add(new Part(
                    component.getName(),
                    field == null,
                    field == null
                            ? (Blob) given
                            : Blob.of(Bytes.utf8(JsonText.compact(ValueJson.write(
                                    field.type(),
                                    field.generic().decode(field.typed().encode(given))))))));
        }
        return parts;
    }

    /** The value with these fields. Its blobs are not read yet. */
    public Object value(List<Part> parts) {
        try {
            Object[] arguments = new Object[components.size()];
            for (int i = 0; i < arguments.length; i++) {
                String name = components.get(i).getName();
                JsonField field = values.get(name);
                Part part = parts.stream()
                        .filter(candidate -> candidate.name().equals(name) && candidate.isBlob() == (field == null))
                        .findFirst()
                        .orElseThrow(() -> new MalformedException(name));
                arguments[i] = field == null
                        ? part.content()
                        : field.typed()
                                .decode(field.generic()
                                        .encode(JsonValueReader.read(field.type(), JsonText.parse(part.bytes()))));
            }
            Constructor<?> make = type.getDeclaredConstructor(
                    components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new));
            make.setAccessible(true);
            return make.newInstance(arguments);
        } catch (MalformedException
                | ReflectiveOperationException
                | IllegalArgumentException e) { // its message could quote the data
            throw new LedgerException("the attachment does not fit the record " + type.getSimpleName());
        }
    }

    static Object get(RecordComponent component, Object of) {
        try {
            component.getAccessor().setAccessible(true);
            return component.getAccessor().invoke(of);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(component + " cannot be read", e);
        }
    }
}
