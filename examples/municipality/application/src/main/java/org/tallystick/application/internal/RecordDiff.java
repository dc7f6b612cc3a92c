package org.tallystick.application.internal;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.tallystick.application.KitOperations.FieldChange;
import org.tallystick.application.internal.json.TypedJson;

/** Computes a field-by-field diff of two records of any type. */
final class RecordDiff {
    private static final Pattern LIST_INDEX = Pattern.compile("\\[[0-9]+]");

    private RecordDiff() {}

    /** Returns the changed fields. Items in both lists count as unchanged, regardless of position. */
    static List<FieldChange> between(Optional<? extends Record> before, Record after) {
        List<FieldChange> changes = new ArrayList<>();
        compare("", TypedJson.plain(before), TypedJson.plain(after), changes);
        return changes;
    }

    /** Returns the path without list indexes. */
    static String fieldOf(FieldChange change) {
        return LIST_INDEX.matcher(change.path()).replaceAll("[]");
    }

    /** Either value is null if it is absent. */
    private static void compare(String path, Object before, Object after, List<FieldChange> changes) {
        if (Objects.equals(before, after)) {
            return;
        }
        if (before instanceof Map || after instanceof Map) {
            Map<?, ?> old = before instanceof Map<?, ?> members ? members : Map.of();
            Map<?, ?> next = after instanceof Map<?, ?> members ? members : Map.of();
            Set<Object> names = new LinkedHashSet<>(next.keySet());
            names.addAll(old.keySet());
            for (Object name : names) {
                compare(path.isEmpty() ? name.toString() : path + "." + name, old.get(name), next.get(name), changes);
            }
        } else if (before instanceof List || after instanceof List) {
            compareItems(path, itemsOf(before), itemsOf(after), changes);
        } else {
            changes.add(new FieldChange(path, Optional.ofNullable(before), Optional.ofNullable(after)));
        }
    }

    private static List<?> itemsOf(Object value) {
        return value instanceof List<?> items ? items : List.of();
    }

    /** Lists that differ only in order are compared by position, so that a change is never hidden. */
    private static void compareItems(String path, List<?> before, List<?> after, List<FieldChange> changes) {
        List<Integer> gone = indexesMissingIn(after, before);
        List<Integer> come = indexesMissingIn(before, after);
        if (gone.isEmpty() && come.isEmpty()) {
            gone = IntStream.range(0, before.size()).boxed().toList();
            come = gone;
        }
        for (int i = 0; i < Math.max(gone.size(), come.size()); i++) {
            Object old = i < gone.size() ? before.get(gone.get(i)) : null;
            Object next = i < come.size() ? after.get(come.get(i)) : null;
            compare(path + "[" + (i < come.size() ? come.get(i) : gone.get(i)) + "]", old, next, changes);
        }
    }

    private static List<Integer> indexesMissingIn(List<?> other, List<?> items) {
        List<?> unmatched = new ArrayList<>(other);
        List<Integer> indexes = new ArrayList<>();
        for (int place = 0; place < items.size(); place++) {
            if (!unmatched.remove(items.get(place))) {
                indexes.add(place);
            }
        }
        return indexes;
    }
}
