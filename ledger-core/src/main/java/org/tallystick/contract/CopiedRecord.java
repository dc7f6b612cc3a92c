package org.tallystick.contract;

import java.util.List;
import java.util.Optional;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.schema.ValueCodec;
import org.tallystick.model.Bytes;
import org.tallystick.schema.ContractSchema.Operation;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;

/**
 * A contract's own copy of a query, event or reason of another contract. Each has its classes in a loader of its own, so values
 * cross as bytes. The copy may be older or newer than the original; it is used only if both give all bytes the same meaning.
 * Safe for use by several threads.
 */
final class CopiedRecord {
    /** An entry refers to no classes but those of the copy's loader, and ends with that. */
    private static final ClassValue<CopiedRecord> ALL = new ClassValue<>() {
        @Override
        protected CopiedRecord computeValue(Class<?> type) {
            return new CopiedRecord(type);
        }
    };

    private final RecordType type;
    private final FieldType answerType;
    private final ValueCodec<Object> fields;
    private final ValueCodec<Object> withName;
    private final ValueCodec<Object> answers;
    private volatile Operation lastAgreed; // saves comparing at every query

    @SuppressWarnings("unchecked")
    private CopiedRecord(Class<?> copy) {
        RecordClasses classes = new RecordClasses();
        this.type = classes.record(copy, true);
        this.answerType =
                Query.class.isAssignableFrom(copy) ? classes.argument(copy, Query.class) : FieldType.Basic.NOTHING;
        this.fields = (ValueCodec<Object>) ValueCodec.of(type, classes, type.name());
        this.withName = (ValueCodec<Object>) ValueCodec.of(new FieldType.Variant(List.of(type)), classes, type.name());
        this.answers = (ValueCodec<Object>) ValueCodec.of(answerType, classes, type.name() + "'s answer");
    }

    /** The type of a record of any contract, also of one on another ledger. */
    static RecordType typeOf(Class<?> copy) {
        return ALL.get(copy).type;
    }

    /** The fields of such a record. */
    static Bytes encode(Object copy) {
        return ALL.get(copy.getClass()).fields.encode(copy);
    }

    /**
     * Asks a contract with a copy of one of its queries.
     *
     * @throws IllegalArgumentException when the copy has another form, or one side does not know a value of the other
     */
    @SuppressWarnings({"unchecked", "ReferenceEquality"})
    static <R> R ask(RecordContract callee, Query<R> query, StateReader state) throws ContractRevert {
        CopiedRecord copy = ALL.get(query.getClass());
        Operation original = original(callee, copy.type.name());
        if (original != copy.lastAgreed) {
            if (!agree(copy.type, original.type()) || !agree(copy.answerType, original.answer())) {
                throw new IllegalArgumentException(
                        "the query " + copy.type.name() + " or its answer has another form in" + " version "
                                + callee.version() + " of " + callee.id() + "; compile against that version");
            }
            copy.lastAgreed = original;
        }
        try {
            Query<?> own = callee.codec().query(copy.withName.encode(query));
            Bytes answer = callee.codec().encodeAnswer(own, callee.answer(own, state));
            return (R) copy.answers.decode(answer);
        } catch (MalformedException e) {
            throw new IllegalArgumentException(
                    "version " + callee.version() + " of " + callee.id()
                            + " and its caller do not know the same values: " + e.getMessage(),
                    e);
        } catch (ContractRevert revert) {
            throw revert.withReason(revert.reason().flatMap(reason -> copyOf(reason, revert.values(), query)));
        }
    }

    private static Operation original(RecordContract callee, String name) {
        for (Operation operation : callee.codec().schema().queries()) {
            if (operation.type().name().equals(name)) {
                return operation;
            }
        }
        throw new IllegalArgumentException("contract " + callee.id() + " has no query " + name);
    }

    /** The reason in the classes of the contract that asked; empty if that has no fitting copy, and so cannot look for it. */
    private static Optional<Reason> copyOf(Reason reason, Bytes values, Query<?> asked) {
        try {
            Class<?> copy = Class.forName(
                    reason.getClass().getName(), false, asked.getClass().getClassLoader());
            if (copy == reason.getClass()) {
                return Optional.of(reason);
            }
            boolean fits = copy.isRecord()
                    && Reason.class.isAssignableFrom(copy)
                    && agree(ALL.get(copy).type, ALL.get(reason.getClass()).type);
            return fits ? Optional.of((Reason) ALL.get(copy).fields.decode(values)) : Optional.empty();
        } catch (ClassNotFoundException | MalformedException e) {
            return Optional.empty();
        }
    }

    /** Whether what one type writes is read by the other with the same meaning, or refused. */
    private static boolean agree(FieldType first, FieldType second) {
        if (first instanceof RecordType record && second instanceof RecordType other) {
            return record.name().equals(other.name()) && fieldsAgree(record.fields(), other.fields());
        } else if (first instanceof FieldType.Maybe maybe && second instanceof FieldType.Maybe other) {
            return agree(maybe.of(), other.of());
        } else if (first instanceof FieldType.Sequence list && second instanceof FieldType.Sequence other) {
            return list.maxItems() == other.maxItems() && agree(list.of(), other.of());
        } else if (first instanceof FieldType.Choice choice && second instanceof FieldType.Choice other) {
            int common = Math.min(choice.values().size(), other.values().size());
            return choice.name().equals(other.name())
                    && choice.values().subList(0, common).equals(other.values().subList(0, common));
        } else if (first instanceof FieldType.Variant variant && second instanceof FieldType.Variant other) {
            return variant.options().stream()
                    .allMatch(option -> other.options().stream()
                            .filter(namesake -> namesake.name().equals(option.name()))
                            .allMatch(namesake -> agree(option, namesake)));
        }
        return first.equals(second);
    }

    private static boolean fieldsAgree(List<RecordType.Field> first, List<RecordType.Field> second) {
        if (first.size() != second.size()) {
            return false;
        }
        for (int i = 0; i < first.size(); i++) {
            RecordType.Field field = first.get(i);
            RecordType.Field other = second.get(i);
            if (!field.name().equals(other.name())
                    || !field.unit().equals(other.unit())
                    || !agree(field.type(), other.type())) {
                return false;
            }
        }
        return true;
    }
}
