package org.tallystick.internal.common.schema;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.tallystick.model.SafeText;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.ContractSchema.Operation;
import org.tallystick.schema.ContractSchema.PersonalRecord;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;

/**
 * Describes for voters how a release changes a contract's schema. Nothing is omitted or truncated, so a change cannot hide
 * among many others. Labels are included, because people read them before signing.
 */
public final class SchemaDifference {
    private final ContractSchema before;
    private final ContractSchema next;
    private final String language;
    private final List<String> sentences = new ArrayList<>();

    /** New records whose fields have already been described. */
    private final Set<String> introduced = new HashSet<>();

    private SchemaDifference(ContractSchema before, ContractSchema next, String language) {
        this.before = before;
        this.next = next;
        this.language = language;
    }

    /**
     * Describes the difference in one or more sentences, each a single line that is safe to print. {@link SchemaEvolution}
     * decides whether the change is allowed.
     *
     * @param language {@code nl} for Dutch; anything else for English
     */
    public static List<String> inWords(ContractSchema before, ContractSchema next, String language) {
        List<String> sentences = new SchemaDifference(before, next, language).describe();
        return sentences.isEmpty() ? List.of(DifferencePhrase.NOTHING.in(language)) : sentences;
    }

    /** Describes the complete first version of a contract. */
    public static List<String> inWords(ContractSchema first, String language) {
        ContractSchema none = new ContractSchema(
                first.contract(), 0, List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), new TreeMap<>());
        SchemaDifference difference = new SchemaDifference(none, first, language);
        difference.addSentence(DifferencePhrase.NEW_CONTRACT, first.contract());
        return difference.describe();
    }

    private List<String> describe() {
        operations(ContractSchema::calls, DifferencePhrase.NEW_CALL, DifferencePhrase.DROPPED_CALL);
        operations(ContractSchema::queries, DifferencePhrase.NEW_QUERY, DifferencePhrase.DROPPED_QUERY);
        records(ContractSchema::events, DifferencePhrase.NEW_EVENT, DifferencePhrase.DROPPED_EVENT);
        records(ContractSchema::reasons, DifferencePhrase.NEW_REASON, DifferencePhrase.DROPPED_REASON);
        tables();
        personal();
        types();
        labels();
        return List.copyOf(sentences);
    }

    private void operations(
            Function<ContractSchema, List<Operation>> part, DifferencePhrase added, DifferencePhrase dropped) {
        Map<String, Operation> old =
                byName(part.apply(before), entry -> entry.type().name());
        for (Operation operation : part.apply(next)) {
            Operation was = old.remove(operation.type().name());
            String answer = TypeNotation.of(operation.answer());
            if (was == null) {
                String request = introduce(operation.type());
                boolean answers = operation.answer() != FieldType.Basic.NOTHING;
                addSentence(added, answers ? DifferencePhrase.WITH_ANSWER.in(language, request, answer) : request);
            } else if (!TypeNotation.of(was.answer()).equals(answer)) {
                addSentence(DifferencePhrase.CHANGED_ANSWER, was.type().name(), TypeNotation.of(was.answer()), answer);
            }
        }
        old.keySet().forEach(name -> addSentence(dropped, name));
    }

    private void records(
            Function<ContractSchema, List<RecordType>> part, DifferencePhrase added, DifferencePhrase dropped) {
        Map<String, RecordType> old = byName(part.apply(before), RecordType::name);
        for (RecordType record : part.apply(next)) {
            if (old.remove(record.name()) == null) {
                addSentence(added, introduce(record));
            }
        }
        old.keySet().forEach(name -> addSentence(dropped, name));
    }

    private String introduce(RecordType record) {
        introduced.add(record.name());
        return TypeNotation.definition(record);
    }

    private void tables() {
        Map<String, ContractSchema.Table> old = byName(before.tables(), ContractSchema.Table::name);
        for (ContractSchema.Table table : next.tables()) {
            ContractSchema.Table was = old.remove(table.name());
            if (was == null) {
                addSentence(DifferencePhrase.NEW_TABLE, inWords(table));
            } else {
                changedTable(was, table);
            }
        }
        old.keySet().forEach(name -> addSentence(DifferencePhrase.DROPPED_TABLE, name));
    }

    private void changedTable(ContractSchema.Table was, ContractSchema.Table table) {
        int kept = Math.min(was.indexes().size(), table.indexes().size());
        boolean keepsItsKeys = was.listed() == table.listed()
                && TypeNotation.of(was.key()).equals(TypeNotation.of(table.key()))
                && table.indexes().subList(0, kept).equals(was.indexes());
        if (!keepsItsKeys) {
            addSentence(DifferencePhrase.CHANGED_TABLE, inWords(was), inWords(table));
            return;
        }
        String oldValue = TypeNotation.of(was.value());
        String value = TypeNotation.of(table.value());
        if (!value.equals(oldValue)) {
            addSentence(DifferencePhrase.CHANGED_VALUES, table.name(), oldValue, value);
        }
        for (List<String> fields : table.indexes().subList(kept, table.indexes().size())) {
            addSentence(DifferencePhrase.NEW_INDEX, table.name(), String.join(", ", fields));
        }
    }

    private String inWords(ContractSchema.Table table) {
        String value = TypeNotation.of(table.value());
        if (table.key() == FieldType.Basic.NOTHING) {
            return table.name() + " (" + value + ")";
        }
        String words = DifferencePhrase.KEY_TO_VALUE.in(language, table.name(), TypeNotation.of(table.key()), value);
        for (List<String> fields : table.indexes()) {
            words = DifferencePhrase.INDEXED.in(language, words, String.join(", ", fields));
        }
        return table.listed() ? words : DifferencePhrase.UNLISTED.in(language, words);
    }

    private void personal() {
        Map<String, PersonalRecord> old =
                byName(before.personal(), entry -> entry.type().name());
        for (PersonalRecord record : next.personal()) {
            PersonalRecord was = old.remove(record.type().name());
            if (was == null) {
                introduced.add(record.type().name());
                addSentence(DifferencePhrase.NEW_PERSONAL, inWords(record));
            } else if (!inWords(was).equals(inWords(record))) {
                addSentence(DifferencePhrase.CHANGED_PERSONAL, inWords(was), inWords(record));
            }
        }
        old.keySet().forEach(name -> addSentence(DifferencePhrase.DROPPED_PERSONAL, name));
    }

    private String inWords(PersonalRecord record) {
        return DifferencePhrase.IN_CLASS.in(
                language, TypeNotation.definition(record), SafeText.quote(record.retentionClass()));
    }

    private void types() {
        Map<String, FieldType> old = new NamedTypes(before).byName();
        new NamedTypes(next).byName().forEach((name, type) -> {
            FieldType was = old.get(name);
            if (was != null) {
                changedType(was, type);
            } else if (!introduced.contains(name)) {
                boolean isEnum = type instanceof FieldType.Choice;
                addSentence(
                        isEnum ? DifferencePhrase.NEW_ENUM : DifferencePhrase.NEW_RECORD,
                        TypeNotation.definition(type));
            }
        });
    }

    private void changedType(FieldType was, FieldType type) {
        if (TypeNotation.definition(was).equals(TypeNotation.definition(type))) {
            return;
        }
        if (was instanceof FieldType.Choice old
                && type instanceof FieldType.Choice grown
                && SchemaEvolution.isSameOrGrown(old, grown)) {
            List<String> added =
                    grown.values().subList(old.values().size(), grown.values().size());
            addSentence(DifferencePhrase.GROWN_ENUM, grown.name(), String.join(", ", added));
        } else if (was instanceof RecordType old
                && type instanceof RecordType grown
                && hasOnlyGainedFields(old, grown)) {
            List<String> fields = notations(grown);
            addSentence(
                    DifferencePhrase.GROWN_RECORD,
                    grown.name(),
                    String.join(", ", fields.subList(old.fields().size(), fields.size())));
        } else {
            addSentence(DifferencePhrase.CHANGED_TYPE, TypeNotation.definition(was), TypeNotation.definition(type));
        }
    }

    /** False if an old field has also changed, as one does whose sealed interface has more records. */
    private static boolean hasOnlyGainedFields(RecordType old, RecordType grown) {
        return SchemaEvolution.isSameOrGrown(old, grown)
                && notations(grown).subList(0, old.fields().size()).equals(notations(old));
    }

    private static List<String> notations(RecordType record) {
        return record.fields().stream().map(TypeNotation::field).toList();
    }

    /** Compares labels in all languages, because signers may use a different language from the reader. */
    private void labels() {
        Set<String> present = new NamedTypes(next).byName().keySet();
        Set<String> languages = new TreeSet<>(before.labels().keySet());
        languages.addAll(next.labels().keySet());
        for (String of : languages) {
            SortedMap<String, String> old = new TreeMap<>(before.labels().getOrDefault(of, new TreeMap<>()));
            next.labels().getOrDefault(of, new TreeMap<>()).forEach((path, text) -> {
                String was = old.remove(path);
                if (was == null) {
                    addSentence(DifferencePhrase.NEW_LABEL, shown(path), SafeText.quote(text), shown(of));
                } else if (!was.equals(text)) {
                    addSentence(
                            DifferencePhrase.CHANGED_LABEL,
                            shown(path),
                            SafeText.quote(was),
                            SafeText.quote(text),
                            shown(of));
                }
            });
            old.forEach((path, text) -> {
                int dot = path.indexOf('.');
                if (present.contains(dot < 0 ? path : path.substring(0, dot))) {
                    addSentence(DifferencePhrase.DROPPED_LABEL, shown(path), SafeText.quote(text), shown(of));
                }
            });
        }
    }

    /** A hand-written schema can use arbitrary text as a label's path or language. */
    private static String shown(String name) {
        return name.matches("[A-Za-z0-9_.-]+") ? name : SafeText.quote(name);
    }

    private static <T> Map<String, T> byName(List<T> entries, Function<T, String> name) {
        Map<String, T> byName = new LinkedHashMap<>();
        entries.forEach(entry -> byName.put(name.apply(entry), entry));
        return byName;
    }

    private void addSentence(DifferencePhrase phrase, Object... parts) {
        sentences.add(SafeText.line(phrase.in(language, parts)));
    }
}
