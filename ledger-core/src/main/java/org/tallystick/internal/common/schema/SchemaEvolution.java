package org.tallystick.internal.common.schema;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.text.TextBounds;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.SafeText;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.ContractSchema.Operation;
import org.tallystick.schema.ContractSchema.PersonalRecord;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;

/**
 * The schema compatibility rule: a name never changes its meaning in the contract's whole history.
 *
 * <ul>
 *   <li>A record keeps its fields with their order, types, limits and units. It may gain added fields at its end, and may
 *       go out of use and come back.
 *   <li>An enum may get values at its end, and a sealed interface more records, wherever they are used.
 *   <li>Calls and queries stay, with their result types. Tables stay, with their numbers; so do their indexes.
 *   <li>A personal record keeps its blobs and its retention class.
 * </ul>
 *
 * <p>The registry runs this on schemas that anyone may have written. The result depends on the arguments alone, the work
 * is in proportion to their size, and no schema makes it throw.
 */
public final class SchemaEvolution {
    /** The maximum number of reported problems. */
    public static final int MAX_PROBLEMS = 20;

    private static final int MAX_QUOTED = 400;
    private static final int MAX_ADVISED_FIELDS = 4;

    private final ContractSchema next;
    private final Map<String, FieldType> types;

    /** Keyed by subject, so that each problem is reported once, against the latest version that differs. */
    private final Map<String, String> problems = new LinkedHashMap<>();

    private SchemaEvolution(ContractSchema next) {
        this.next = next;
        this.types = new NamedTypes(next).byName();
    }

    /**
     * Like {@link #problems(List, ContractSchema)}, but for schemas as stored on the ledger: JSON, or empty for a contract
     * without records. Also checks that the schema parses and matches the given contract and version.
     */
    public static List<String> problems(List<Bytes> earlierSchemas, ContractId contract, int version, Bytes next) {
        boolean isRaw = next.size() == 0;
        if (earlierSchemas.stream().anyMatch(earlier -> (earlier.size() == 0) != isRaw)) {
            return List.of(contract + " cannot change between records and raw bytes; release it under another name");
        } else if (isRaw) {
            return List.of();
        }
        try {
            ContractSchema schema = parse(next);
            if (!schema.contract().equals(contract) || schema.version() != version) {
                return List.of("the schema is that of " + schema.contract() + " version " + schema.version()
                        + ", not of " + contract + " version " + version);
            }
            List<ContractSchema> earlier = new ArrayList<>();
            for (Bytes json : earlierSchemas) {
                earlier.add(parse(json));
            }
            return problems(earlier, schema);
        } catch (MalformedException e) {
            return List.of("the schema cannot be read: " + TextBounds.quoted(e.getMessage(), MAX_QUOTED));
        }
    }

    private static ContractSchema parse(Bytes json) throws MalformedException {
        String text = new String(json.toArray(), StandardCharsets.UTF_8);
        if (!Bytes.utf8(text).equals(json)) {
            throw new MalformedException("it is not UTF-8");
        }
        return ContractSchema.parse(text);
    }

    /**
     * Returns the incompatibilities of a schema with all previously active ones, one line each with a remedy.
     *
     * @param earlierSchemas all earlier schemas of the contract, oldest first; empty for its first version
     * @return at most {@link #MAX_PROBLEMS}; empty if the schema may be released
     */
    public static List<String> problems(List<ContractSchema> earlierSchemas, ContractSchema next) {
        List<String> problems = SchemaValidator.problems(next);
        if (problems.isEmpty()) {
            SchemaEvolution evolution = new SchemaEvolution(next);
            for (int i = earlierSchemas.size() - 1; i >= 0; i--) {
                evolution.compareWith(earlierSchemas.get(i));
            }
            problems = List.copyOf(evolution.problems.values());
        }
        if (problems.isEmpty()) {
            problems = SchemaValidator.problemsOfSize(earlierSchemas, next);
        }
        return problems.stream().limit(MAX_PROBLEMS).toList();
    }

    /** Throws {@link IllegalArgumentException} with all {@link #problems(List, ContractSchema)}, if there are any. */
    public static void requireReadable(List<ContractSchema> earlierSchemas, ContractSchema next) {
        List<String> problems = problems(earlierSchemas, next);
        if (!problems.isEmpty()) {
            throw new IllegalArgumentException("version " + next.version() + " of " + next.contract()
                    + " cannot be released:\n- " + String.join("\n- ", problems));
        }
    }

    /**
     * Returns the conflicts between a client's records and the ledger's. The client may have an earlier or a later version, so
     * either side may lack a name, trailing enum values, or added fields.
     */
    public static List<String> conflicts(ContractSchema ledger, ContractSchema client) {
        List<String> conflicts = new ArrayList<>();
        Map<String, FieldType> known = new NamedTypes(ledger).byName();
        new NamedTypes(client).byName().forEach((name, own) -> {
            FieldType theirs = known.getOrDefault(name, own);
            if (!isSameOrGrown(theirs, own) && !isSameOrGrown(own, theirs)) {
                conflicts.add(definition(own) + " is " + definition(theirs) + " on the ledger");
            }
        });
        conflicts.addAll(conflictingResultTypes(ledger.calls(), client.calls()));
        conflicts.addAll(conflictingResultTypes(ledger.queries(), client.queries()));
        return conflicts.stream().limit(MAX_PROBLEMS).toList();
    }

    /** Like {@link #conflicts(ContractSchema, ContractSchema)}, for a client that also decodes the entries of a table. */
    public static List<String> conflicts(ContractSchema ledger, ContractSchema client, String table) {
        List<String> conflicts = new ArrayList<>(conflicts(ledger, client));
        for (ContractSchema.Table theirs : ledger.tables()) {
            for (ContractSchema.Table own : client.tables()) {
                boolean isRead = own.name().equals(table) && theirs.name().equals(table);
                if (isRead && !(areVersions(theirs.key(), own.key()) && areVersions(theirs.value(), own.value()))) {
                    conflicts.add("table " + table + " maps " + notation(theirs.key()) + " to "
                            + notation(theirs.value()) + " on the ledger");
                }
            }
        }
        return conflicts;
    }

    private static boolean areVersions(FieldType type, FieldType other) {
        return reads(type, other) || reads(other, type);
    }

    private static List<String> conflictingResultTypes(List<Operation> ledger, List<Operation> client) {
        List<String> conflicts = new ArrayList<>();
        Map<String, FieldType> known = resultTypes(ledger);
        for (Operation own : client) {
            FieldType theirs = known.getOrDefault(own.type().name(), own.answer());
            if (!reads(theirs, own.answer()) && !reads(own.answer(), theirs)) {
                conflicts.add(own.type().name() + " answers " + notation(theirs) + " on the ledger, not "
                        + notation(own.answer()));
            }
        }
        return conflicts;
    }

    private static Map<String, FieldType> resultTypes(List<Operation> operations) {
        Map<String, FieldType> answers = new HashMap<>();
        operations.forEach(operation -> answers.put(operation.type().name(), operation.answer()));
        return answers;
    }

    private void compareWith(ContractSchema before) {
        String when = " in version " + before.version();
        Map<String, FieldType> oldTypes = new NamedTypes(before).byName();
        oldTypes.forEach((name, old) -> compareType(name, old, when));
        compareOperations("call", before.calls(), next.calls(), when, "some may be pending");
        compareOperations("query", before.queries(), next.queries(), when, "other contracts and clients may ask it");
        for (int i = 0; i < before.tables().size(); i++) {
            compareTable(i, before.tables().get(i), when);
        }
        Map<String, PersonalRecord> personal = new HashMap<>();
        next.personal().forEach(record -> personal.put(record.type().name(), record));
        for (PersonalRecord old : before.personal()) {
            comparePersonal(old, Optional.ofNullable(personal.get(old.type().name())), when);
        }
    }

    private void compareType(String name, FieldType old, String when) {
        FieldType present = types.get(name);
        if (present == null || isSameOrGrown(old, present)) {
            return;
        }
        report(
                "type " + name,
                name + " was " + definition(old) + when + " and is now " + definition(present) + "; "
                        + advice(old, present));
    }

    private static String advice(FieldType before, FieldType now) {
        if (before instanceof FieldType.Choice) {
            return "an enum keeps its values in their order, and gets new ones at its end";
        } else if (before instanceof RecordType old && now instanceof RecordType grown && startsWith(grown, old)) {
            return newFields(old, grown).stream()
                    .filter(field -> !field.added())
                    .map(field -> field.type() instanceof FieldType.Maybe
                            ? "write @Added before the type of " + field.name()
                            : "declare " + field.name() + " as @Added Optional<…>")
                    .limit(MAX_ADVISED_FIELDS)
                    .collect(Collectors.joining(", and ", "", ", so that old values read as empty there"));
        }
        return "a record can only gain @Added Optional fields at its end; for any other change, leave it as it was and"
                + " give the new one another name";
    }

    private static String definition(FieldType type) {
        return SafeText.line(TypeNotation.definition(type), MAX_QUOTED);
    }

    private static String notation(FieldType type) {
        return SafeText.line(TypeNotation.of(type), MAX_QUOTED);
    }

    private void compareOperations(String kind, List<Operation> before, List<Operation> now, String when, String why) {
        Map<String, FieldType> answers = resultTypes(now);
        for (Operation old : before) {
            String what = "the " + kind + " " + old.type().name();
            FieldType answer = answers.get(old.type().name());
            if (answer == null) {
                report(what, what + " existed" + when + " and must stay, as " + why + "; its rule may revert");
            } else if (!reads(answer, old.answer())) {
                report(
                        what,
                        what + " answered " + notation(old.answer()) + when + " and now answers " + notation(answer)
                                + "; an answer keeps its type, so add a " + kind + " with another name");
            }
        }
    }

    private void compareTable(int index, ContractSchema.Table old, String when) {
        if (index < next.tables().size()) {
            ContractSchema.Table now = next.tables().get(index);
            if (now.name().equals(old.name())
                    && now.listed() == old.listed()
                    && reads(now.key(), old.key())
                    && reads(now.value(), old.value())) {
                compareIndexes(old, now, when);
                return;
            }
        }
        report(
                "table " + old.name(),
                "table " + old.name() + " must stay number " + (index + 1) + ", with the same key and value as" + when
                        + " (" + notation(old.key()) + " to " + notation(old.value()) + "), and "
                        + (old.listed() ? "listed" : "not listed") + "; make new tables after all others");
    }

    /** Indexes are stored by number, so only the original declaration keeps the stored entries consistent. */
    private void compareIndexes(ContractSchema.Table old, ContractSchema.Table now, String when) {
        int kept = Math.min(old.indexes().size(), now.indexes().size());
        if (!now.indexes().subList(0, kept).equals(old.indexes())) {
            report(
                    "indexes of " + old.name(),
                    "table " + old.name() + " had the indexes "
                            + SafeText.line(old.indexes().toString(), MAX_QUOTED) + when
                            + " and must keep them in this order; make new indexes after them");
        }
    }

    private void comparePersonal(PersonalRecord old, Optional<PersonalRecord> now, String when) {
        String name = old.type().name();
        boolean isSame = now.filter(record -> record.retentionClass().equals(old.retentionClass())
                        && record.blobs().equals(old.blobs()))
                .isPresent();
        if (types.containsKey(name) && !isSame) {
            report(
                    "type " + name,
                    name + " was a personal record of the class " + SafeText.quote(old.retentionClass()) + when
                            + " and must stay one, with the same class and blobs; give the new one another name");
        }
    }

    private void report(String subject, String problem) {
        if (problems.size() < MAX_PROBLEMS) {
            problems.putIfAbsent(subject, problem);
        }
    }

    /** Compares two definitions of one name. The records and enums in their fields are compared under their own names. */
    static boolean isSameOrGrown(FieldType before, FieldType now) {
        if (before instanceof FieldType.Choice old && now instanceof FieldType.Choice grown) {
            int kept = Math.min(old.values().size(), grown.values().size());
            return grown.values().subList(0, kept).equals(old.values());
        }
        return before instanceof RecordType old
                && now instanceof RecordType present
                && startsWith(present, old)
                && newFields(old, present).stream().allMatch(RecordType.Field::added);
    }

    private static List<RecordType.Field> newFields(RecordType old, RecordType grown) {
        return grown.fields().subList(old.fields().size(), grown.fields().size());
    }

    private static boolean startsWith(RecordType present, RecordType old) {
        if (present.fields().size() < old.fields().size()) {
            return false;
        }
        for (int i = 0; i < old.fields().size(); i++) {
            RecordType.Field was = old.fields().get(i);
            RecordType.Field is = present.fields().get(i);
            if (!is.name().equals(was.name())
                    || is.published() != was.published()
                    || is.added() != was.added()
                    || !is.unit().equals(was.unit())
                    || !reads(is.type(), was.type())) {
                return false;
            }
        }
        return true;
    }

    /** Whether a type can read all values of an earlier type, assuming that the referenced records and enums can. */
    private static boolean reads(FieldType now, FieldType before) {
        if (before instanceof FieldType.Maybe old && now instanceof FieldType.Maybe maybe) {
            return reads(maybe.of(), old.of());
        } else if (before instanceof FieldType.Sequence old && now instanceof FieldType.Sequence list) {
            return list.maxItems() == old.maxItems() && reads(list.of(), old.of());
        } else if (before instanceof FieldType.SetOf old && now instanceof FieldType.SetOf set) {
            return set.maxItems() == old.maxItems() && reads(set.of(), old.of());
        } else if (before instanceof FieldType.MapOf old && now instanceof FieldType.MapOf map) {
            return map.maxItems() == old.maxItems() && reads(map.key(), old.key()) && reads(map.value(), old.value());
        } else if (before instanceof FieldType.Variant old && now instanceof FieldType.Variant variant) {
            return Set.copyOf(NamedTypes.names(variant.options())).containsAll(NamedTypes.names(old.options()));
        } else if (before instanceof FieldType.Choice old && now instanceof FieldType.Choice choice) {
            return choice.name().equals(old.name());
        } else if (before instanceof RecordType old && now instanceof RecordType record) {
            return record.name().equals(old.name());
        }
        return before.equals(now);
    }
}
