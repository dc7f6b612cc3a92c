package org.tallystick.contract;

import java.util.List;
import java.util.Optional;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.schema.ValueCodec;
import org.tallystick.model.Bytes;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.ContractSchema.Operation;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;

/**
 * Adapter for a contract's copy of another contract's call, query, event or reason class. Each contract has its own class loader, so
 * values are exchanged as bytes. The copy may be older or newer than the original, and is used only if their encodings are
 * compatible. Thread-safe.
 */
final class CopiedRecord {
    /** Entries reference only classes of the copy's loader, and are collected with it. */
    private static final ClassValue<CopiedRecord> CACHE = new ClassValue<>() {
        @Override
        protected CopiedRecord computeValue(Class<?> type) {
            return new CopiedRecord(type);
        }
    };

    private final RecordType type;
    private final FieldType resultType;
    private final ValueCodec<Object> fields;
    private final ValueCodec<Object> withName;
    private final ValueCodec<Object> resultCodec;
    private volatile Operation lastCompatible; // caches the compatibility check

    @SuppressWarnings("unchecked")
    private CopiedRecord(Class<?> copy) {
        RecordClasses classes = new RecordClasses();
        this.type = classes.record(copy);
        Class<?> kind = Query.class.isAssignableFrom(copy) ? Query.class : Call.class;
        this.resultType = kind.isAssignableFrom(copy) ? classes.argument(copy, kind) : FieldType.Basic.NOTHING;
        this.fields = (ValueCodec<Object>) ValueCodec.of(type, classes, type.name());
        this.withName = (ValueCodec<Object>) ValueCodec.of(new FieldType.Variant(List.of(type)), classes, type.name());
        this.resultCodec = (ValueCodec<Object>) ValueCodec.of(resultType, classes, type.name() + "'s result");
    }

    /** Returns the type of a record from any contract, including one on another ledger. */
    static RecordType typeOf(Class<?> copy) {
        return CACHE.get(copy).type;
    }

    /** Encodes the fields of a copied record. */
    static Bytes encode(Object copy) {
        return CACHE.get(copy.getClass()).fields.encode(copy);
    }

    /**
     * Queries a contract with a copy of one of its query classes.
     *
     * @throws IllegalArgumentException if the copy is incompatible, or a value is unknown to one side
     */
    @SuppressWarnings("unchecked")
    static <R> R runQuery(RecordContract callee, Query<R> query, StateReader state) throws ContractRevert {
        ContractSchema schema = callee.codec().schema();
        return (R) run(schema, schema.queries(), "query", query, encoded -> {
            Query<?> own = callee.codec().query(encoded);
            return callee.codec().encodeResult(own, callee.answer(own, state));
        });
    }

    /** Calls a contract with one of its call classes, or a copy; throws like {@link #runQuery}. */
    @SuppressWarnings("unchecked")
    static <R> R runCall(ContractSchema callee, Call<R> call, ContractCodec.CallExecutor executor)
            throws ContractRevert {
        String name = typeOf(call.getClass()).name();
        return (R) run(callee, callee.calls(), "call", call, encoded -> executor.execute(name, encoded));
    }

    private interface Exchange {
        Bytes respondTo(Bytes request) throws ContractRevert, MalformedException;
    }

    @SuppressWarnings("ReferenceEquality")
    private static Object run(
            ContractSchema callee, List<Operation> operations, String kind, Object request, Exchange exchange)
            throws ContractRevert {
        CopiedRecord copy = CACHE.get(request.getClass());
        Operation original = operations.stream()
                .filter(operation -> operation.type().name().equals(copy.type.name()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "contract " + callee.contract() + " has no " + kind + " " + copy.type.name()));
        if (original != copy.lastCompatible) {
            if (!areCompatible(copy.type, original.type()) || !areCompatible(copy.resultType, original.answer())) {
                throw new IllegalArgumentException(
                        "the " + kind + " " + copy.type.name() + " or its result has a different type in version "
                                + callee.version() + " of " + callee.contract() + "; compile against that version");
            }
            copy.lastCompatible = original;
        }
        try {
            return copy.resultCodec.decode(exchange.respondTo(copy.withName.encode(request)));
        } catch (MalformedException e) {
            throw new IllegalArgumentException(
                    "version " + callee.version() + " of " + callee.contract()
                            + " and its caller have incompatible values: " + e.getMessage(),
                    e);
        } catch (ContractRevert revert) {
            throw revert.withReason(revert.reason().flatMap(reason -> copyOf(reason, revert.values(), request)));
        }
    }

    /** Converts a reason to the calling contract's classes; empty if that contract has no compatible copy. */
    private static Optional<Reason> copyOf(Reason reason, Bytes values, Object request) {
        try {
            Class<?> copy = Class.forName(
                    reason.getClass().getName(), false, request.getClass().getClassLoader());
            if (copy == reason.getClass()) {
                return Optional.of(reason);
            }
            boolean fits = copy.isRecord()
                    && Reason.class.isAssignableFrom(copy)
                    && areCompatible(CACHE.get(copy).type, CACHE.get(reason.getClass()).type);
            return fits ? Optional.of((Reason) CACHE.get(copy).fields.decode(values)) : Optional.empty();
        } catch (ClassNotFoundException | MalformedException e) {
            return Optional.empty();
        }
    }

    /** Returns whether each type either decodes the other's output with the same meaning, or rejects it. */
    private static boolean areCompatible(FieldType first, FieldType second) {
        if (first instanceof RecordType record && second instanceof RecordType other) {
            return record.name().equals(other.name()) && areFieldsCompatible(record.fields(), other.fields());
        } else if (first instanceof FieldType.Maybe maybe && second instanceof FieldType.Maybe other) {
            return areCompatible(maybe.of(), other.of());
        } else if (first instanceof FieldType.Sequence list && second instanceof FieldType.Sequence other) {
            return list.maxItems() == other.maxItems() && areCompatible(list.of(), other.of());
        } else if (first instanceof FieldType.SetOf set && second instanceof FieldType.SetOf other) {
            return set.maxItems() == other.maxItems() && areCompatible(set.of(), other.of());
        } else if (first instanceof FieldType.MapOf map && second instanceof FieldType.MapOf other) {
            return map.maxItems() == other.maxItems()
                    && areCompatible(map.key(), other.key())
                    && areCompatible(map.value(), other.value());
        } else if (first instanceof FieldType.Choice choice && second instanceof FieldType.Choice other) {
            int common = Math.min(choice.values().size(), other.values().size());
            return choice.name().equals(other.name())
                    && choice.values().subList(0, common).equals(other.values().subList(0, common));
        } else if (first instanceof FieldType.Variant variant && second instanceof FieldType.Variant other) {
            return variant.options().stream()
                    .allMatch(option -> other.options().stream()
                            .filter(namesake -> namesake.name().equals(option.name()))
                            .allMatch(namesake -> areCompatible(option, namesake)));
        }
        return first.equals(second);
    }

    private static boolean areFieldsCompatible(List<RecordType.Field> first, List<RecordType.Field> second) {
        int common = Math.min(first.size(), second.size());
        List<RecordType.Field> longer = first.size() > common ? first : second;
        if (longer.size() > common && !longer.get(common).added()) { // only added fields can follow an added one
            return false;
        }
        for (int i = 0; i < common; i++) {
            RecordType.Field field = first.get(i);
            RecordType.Field other = second.get(i);
            if (!field.name().equals(other.name())
                    || field.added() != other.added()
                    || !field.unit().equals(other.unit())
                    || !areCompatible(field.type(), other.type())) {
                return false;
            }
        }
        return true;
    }
}
