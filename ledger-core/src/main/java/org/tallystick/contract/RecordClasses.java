package org.tallystick.contract;

import java.lang.annotation.Annotation;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.tallystick.internal.schema.Binding;
import org.tallystick.internal.schema.ValueCodec;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;
import org.tallystick.model.PublicKey;
import org.tallystick.model.TransactionSignature;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.FieldType.Basic;
import org.tallystick.schema.RecordType;

/** Reads the types of a contract from its Java records, and connects the two. For one thread until it is complete. */
final class RecordClasses implements Binding {
    private static final int MAX_DEPTH = 8;
    private static final Map<Class<?>, Basic> BASIC = Map.ofEntries(
            Map.entry(Void.class, Basic.NOTHING),
            Map.entry(long.class, Basic.LONG),
            Map.entry(Long.class, Basic.LONG),
            Map.entry(int.class, Basic.INT),
            Map.entry(Integer.class, Basic.INT),
            Map.entry(boolean.class, Basic.BOOLEAN),
            Map.entry(Boolean.class, Basic.BOOLEAN),
            Map.entry(Amount.class, Basic.AMOUNT),
            Map.entry(Instant.class, Basic.INSTANT),
            Map.entry(Hash.class, Basic.HASH),
            Map.entry(AccountId.class, Basic.ACCOUNT),
            Map.entry(PublicKey.class, Basic.KEY),
            Map.entry(TransactionSignature.class, Basic.SIGNATURE));

    /** By type and name in messages; those of a class without type parameters are the same in every contract. */
    private static final ClassValue<Map<List<?>, ValueCodec<Object>>> CODECS = new ClassValue<>() {
        @Override
        protected Map<List<?>, ValueCodec<Object>> computeValue(Class<?> type) {
            return new ConcurrentHashMap<>();
        }
    };

    private final Map<String, Class<?>> classes = new HashMap<>();
    private final Map<String, RecordType> records = new HashMap<>();
    private final Map<Class<?>, String> names = new HashMap<>();
    private final Map<String, Class<?>> attached = new HashMap<>(); // by the name of Attachment<…>
    private boolean besideLedger;
    private final SortedMap<String, SortedMap<String, String>> labels = new TreeMap<>();

    /** A type where it stands, with what the variables in it stand for. */
    private record Place(AnnotatedType type, Map<TypeVariable<?>, Place> variables) {}

    /** Where a type is used: the path for messages, whether it needs limits, and how deep it is nested. */
    private record Use(String path, boolean limited, int depth) {
        Use in(String field) {
            return new Use(path + "." + field, limited, depth + 1);
        }
    }

    /**
     * The type of a class.
     *
     * @param limited whether every text, data and list in it must state its limit
     * @throws IllegalArgumentException when contracts have no such type, with the field and what would be right
     */
    FieldType of(Class<?> type, boolean limited) {
        return of(type, Map.of(), new Use(type.getSimpleName(), limited, 0));
    }

    /** The type that a class gives to the one variable of an interface, such as {@code Long} for {@code Call<Long>}. */
    FieldType argument(Class<?> type, Class<?> of) {
        for (AnnotatedType parent : type.getAnnotatedInterfaces()) {
            if (parent instanceof AnnotatedParameterizedType generic
                    && ((ParameterizedType) generic.getType()).getRawType() == of) {
                AnnotatedType argument = generic.getAnnotatedActualTypeArguments()[0];
                return of(new Place(argument, Map.of()), new Use(type.getSimpleName() + "'s answer", false, 0));
            }
        }
        throw new IllegalArgumentException(type.getName() + " must itself implement " + of.getSimpleName() + "<…>");
    }

    private FieldType of(Place place, Use use) {
        Type type = place.type().getType();
        if (type instanceof TypeVariable<?> variable && place.variables().containsKey(variable)) {
            return of(place.variables().get(variable), use);
        } else if (type instanceof Class<?> plain) {
            if (plain == String.class) {
                return new FieldType.Text(limit(place, MaxBytes.class, use));
            } else if (plain == Bytes.class) {
                return new FieldType.Data(limit(place, MaxBytes.class, use));
            }
            return of(plain, Map.of(), use);
        } else if (type instanceof ParameterizedType generic && generic.getRawType() instanceof Class<?> raw) {
            AnnotatedType[] arguments = ((AnnotatedParameterizedType) place.type()).getAnnotatedActualTypeArguments();
            Place first = new Place(arguments[0], place.variables());
            if (raw == Attachment.class && first.type().getType() instanceof Class<?> personal) {
                return attachment(personal, use);
            } else if (raw == Optional.class) {
                return new FieldType.Maybe(of(first, use));
            } else if (raw == List.class) {
                return new FieldType.Sequence(of(first, use), limit(place, MaxItems.class, use));
            }
            Map<TypeVariable<?>, Place> variables = new HashMap<>();
            for (int i = 0; i < arguments.length; i++) {
                variables.put(raw.getTypeParameters()[i], new Place(arguments[i], place.variables()));
            }
            return of(raw, variables, use);
        }
        throw unknown(type, use);
    }

    private FieldType of(Class<?> type, Map<TypeVariable<?>, Place> variables, Use use) {
        if (use.depth() > MAX_DEPTH) {
            throw new IllegalArgumentException(
                    use.path() + " is nested in more than " + MAX_DEPTH + " records; a record cannot contain itself");
        }
        if ((type == String.class || type == Bytes.class) && !use.limited()) {
            return type == String.class
                    ? new FieldType.Text(FieldType.MAX_LENGTH)
                    : new FieldType.Data(FieldType.MAX_LENGTH);
        } else if (type == String.class || type == Bytes.class) {
            throw new IllegalArgumentException(
                    use.path() + " needs a limit: make it a record with a field that has @MaxBytes(…)");
        }
        if (BASIC.containsKey(type)) {
            return BASIC.get(type);
        } else if (type.isEnum()) {
            register(type.getSimpleName(), type);
            Object[] constants = type.getEnumConstants();
            for (Object constant : constants) {
                String name = ((Enum<?>) constant).name();
                label(type.getSimpleName() + "." + name, field(type, name));
            }
            return new FieldType.Choice(
                    type.getSimpleName(),
                    Arrays.stream(constants)
                            .map(constant -> ((Enum<?>) constant).name())
                            .toList());
        } else if (type.isSealed() && type.isInterface()) {
            List<RecordType> options = new ArrayList<>();
            for (Class<?> option : type.getPermittedSubclasses()) {
                options.add(record(option, Map.of(), use));
            }
            options.sort(Comparator.comparing(RecordType::name)); // theirs is unspecified
            return new FieldType.Variant(options);
        } else if (type.isRecord()) {
            RecordType record = record(type, variables, use);
            // its name is part of what was signed
            return Statement.class.isAssignableFrom(type) ? new FieldType.Variant(List.of(record)) : record;
        }
        throw unknown(type, use);
    }

    /** The type of a record class; that of a generic one has its arguments in its name. */
    RecordType record(Class<?> type, boolean limited) {
        return record(type, Map.of(), new Use(type.getSimpleName(), limited, 0));
    }

    private RecordType record(Class<?> type, Map<TypeVariable<?>, Place> variables, Use use) {
        if (!type.isRecord()) {
            throw unknown(type, use);
        } else if (type.isAnnotationPresent(Personal.class) && !besideLedger) {
            throw new IllegalArgumentException(
                    use.path() + " is @Personal and must not stand on the ledger; write Attachment<"
                            + type.getSimpleName() + "> in the call, and keep its commitment");
        }
        List<RecordType.Field> fields = new ArrayList<>();
        for (RecordComponent component : type.getRecordComponents()) {
            FieldType field = of(new Place(component.getAnnotatedType(), variables), use.in(component.getName()));
            Optional<String> unit =
                    Optional.ofNullable(component.getAnnotation(Unit.class)).map(Unit::value);
            fields.add(new RecordType.Field(
                    component.getName(), field, component.isAnnotationPresent(Published.class), unit));
            label(type.getSimpleName() + "." + component.getName(), component);
        }
        StringBuilder name = new StringBuilder(type.getSimpleName());
        for (TypeVariable<?> variable : type.getTypeParameters()) {
            String argument = name(of(variables.get(variable), use));
            name.append(variable == type.getTypeParameters()[0] ? '<' : ',').append(argument);
        }
        name.append(type.getTypeParameters().length > 0 ? ">" : "");
        String full = name.toString();
        register(full, type);
        label(type.getSimpleName(), type);
        RecordType made = new RecordType(full, fields);
        if (!made.equals(records.getOrDefault(full, made))) {
            throw new IllegalArgumentException(use.path() + " has a " + full + " with other fields than elsewhere;"
                    + " write a record for each, without type parameters");
        }
        records.put(full, made);
        return made;
    }

    private static String name(FieldType type) {
        if (type instanceof FieldType.Variant variant && variant.options().size() == 1) {
            return variant.options().get(0).name();
        }
        return type instanceof RecordType record
                ? record.name()
                : type.getClass().getSimpleName();
    }

    private void register(String name, Class<?> type) {
        Class<?> other = classes.putIfAbsent(name, type);
        if (other != null && other != type) {
            throw new IllegalArgumentException(
                    other.getName() + " and " + type.getName() + " have the same name; a contract needs two");
        }
        names.put(type, name);
    }

    private void label(String path, AnnotatedElement element) {
        for (Label label : element.getAnnotationsByType(Label.class)) {
            if (!label.in().matches("[a-z]{2}") || label.value().length() > 500) {
                throw new IllegalArgumentException(
                        "the label of " + path + " needs a language of two letters, and at most 500 characters");
            }
            labels.computeIfAbsent(label.in(), language -> new TreeMap<>()).put(path, label.value());
        }
    }

    private static AnnotatedElement field(Class<?> type, String name) {
        try {
            return type.getField(name);
        } catch (NoSuchFieldException e) {
            throw new AssertionError(e);
        }
    }

    private static int limit(Place place, Class<? extends Annotation> kind, Use use) {
        Annotation limit = place.type().getAnnotation(kind);
        if (limit instanceof MaxBytes bytes) {
            return bytes.value();
        } else if (limit instanceof MaxItems items) {
            return items.value();
        } else if (use.limited()) {
            throw new IllegalArgumentException(
                    use.path() + " needs a limit: write @" + kind.getSimpleName() + "(…) before its type");
        }
        return FieldType.MAX_LENGTH;
    }

    private static IllegalArgumentException unknown(Type type, Use use) {
        return new IllegalArgumentException(use.path() + " has the type " + type.getTypeName()
                + "; possible are long, int, boolean, String, Bytes, Amount, Instant, Hash, AccountId, PublicKey,"
                + " TransactionSignature, enums, records, sealed interfaces of records, Optional and List of these");
    }

    /** By language and path. */
    SortedMap<String, SortedMap<String, String>> labels() {
        return labels;
    }

    /** Whether a record or enum is used. */
    boolean has(Class<?> type) {
        return names.containsKey(type);
    }

    List<Class<?>> statements() {
        return names.keySet().stream().filter(Statement.class::isAssignableFrom).toList();
    }

    @Override
    public ValueCodec<Object> codec(RecordType type, String what, Supplier<ValueCodec<Object>> make) {
        Class<?> record = classes.get(type.name());
        if (record.getTypeParameters().length > 0) {
            return make.get();
        }
        Map<List<?>, ValueCodec<Object>> known = CODECS.get(record);
        List<?> key = List.of(type, what);
        ValueCodec<Object> codec = known.get(key);
        if (codec == null) { // not computeIfAbsent, as a record may have others of its class in it
            codec = make.get();
            known.put(key, codec);
        }
        return codec;
    }

    @Override
    public MethodHandle constructor(RecordType type) {
        Class<?> record = classes.get(type.name());
        Class<?>[] parameters = record == Attachment.class
                ? new Class<?>[] {Deposit.class}
                : Arrays.stream(record.getRecordComponents())
                        .map(RecordComponent::getType)
                        .toArray(Class<?>[]::new);
        try {
            var constructor = record.getDeclaredConstructor(parameters);
            constructor.setAccessible(true);
            return MethodHandles.lookup().unreflectConstructor(constructor);
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new IllegalArgumentException(record.getName() + " must be public, or its package open", e);
        }
    }

    @Override
    public MethodHandle accessor(RecordType type, int field) {
        Class<?> record = classes.get(type.name());
        try {
            var accessor = record == Attachment.class
                    ? record.getMethod("deposit")
                    : record.getRecordComponents()[field].getAccessor();
            accessor.setAccessible(true);
            return MethodHandles.lookup().unreflect(accessor);
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new IllegalArgumentException(record.getName() + " must be public, or its package open", e);
        }
    }

    @Override
    public List<?> constants(FieldType.Choice type) {
        return List.of(classes.get(type.name()).getEnumConstants());
    }

    @Override
    public String nameOf(Object value) {
        return names.getOrDefault(value.getClass(), value.getClass().getName());
    }

    private RecordType attachment(Class<?> personal, Use use) {
        PersonalCodec.of(personal);
        String name = "Attachment<" + personal.getSimpleName() + ">";
        register(personal.getSimpleName(), personal);
        register(name, Attachment.class);
        attached.put(name, personal);
        return new RecordType(
                name,
                List.of(new RecordType.Field(
                        "deposit", record(Deposit.class, Map.of(), use.in("deposit")), false, Optional.empty())));
    }

    /** The personal records, by the name of the type that holds each. */
    Map<String, Class<?>> attached() {
        return attached;
    }

    /** The type of a field of a personal record, in which others may be nested. */
    FieldType ofPersonal(RecordComponent component) {
        besideLedger = true;
        return of(new Place(component.getAnnotatedType(), Map.of()), new Use(component.getName(), false, 1));
    }
}
