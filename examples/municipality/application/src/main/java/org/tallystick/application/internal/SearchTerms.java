package org.tallystick.application.internal;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.tallystick.application.DossierContract.Shelf;
import org.tallystick.application.Dossiers.Index;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.application.internal.json.TypedJson;
import org.tallystick.model.Hash;

/**
 * Computes the blind index terms of an organisation's dossiers. Each term is a keyed hash, so the database contains no personal
 * data, and a copy reveals no terms without the service key.
 *
 * @param secret derives a hash from a text
 */
record SearchTerms(String organisation, Function<String, Hash> secret) {
    private static final int HEX_DIGITS = 32;

    String ofKind(Class<?> kind) {
        return term(kind, "all", "");
    }

    String ofDrafts(Class<?> kind) {
        return term(kind, "drafts", "");
    }

    /** Returns the term that marks versions that could not be read yet. */
    String ofGaps(Shelf shelf) {
        return term(Void.class, "gaps", shelf.name());
    }

    /** Returns the term that marks versions that did not match their kind. */
    String ofMalformed(Shelf shelf) {
        return term(Void.class, "unfit", shelf.name());
    }

    String ofWord(Class<?> kind, String word) {
        return term(kind, "word", word);
    }

    String ofPrefix(Class<?> kind, String prefix) {
        return term(kind, "prefix", prefix);
    }

    String ofValue(Index<?> index, Object value) {
        return term(index.type(), "index " + index.name(), TypedJson.write(value));
    }

    /** All terms of a value except {@link #ofDrafts}. */
    <T extends Record> Set<String> all(Kind<T> kind, T value) {
        Set<String> terms = new LinkedHashSet<>();
        terms.add(ofKind(kind.type()));
        kind.indexes().forEach(index -> index.values().apply(value).forEach(found -> terms.add(ofValue(index, found))));
        for (String word : SearchWords.of(kind.searchable().apply(value))) {
            terms.add(ofWord(kind.type(), word));
            SearchWords.prefixes(word).forEach(prefix -> terms.add(ofPrefix(kind.type(), prefix)));
        }
        return terms;
    }

    /** The terms of a value's unique indexes, each with the name of its index. */
    <T extends Record> Map<String, String> unique(Kind<T> kind, T value) {
        Map<String, String> terms = new LinkedHashMap<>();
        for (Index<T> index : kind.indexes()) {
            if (index.isUnique()) {
                index.values().apply(value).forEach(found -> terms.put(ofValue(index, found), index.name()));
            }
        }
        return terms;
    }

    /** Distinguishes this organisation's rows from others in the same table. */
    String scope() {
        return term(Void.class, "scope", "");
    }

    private String term(Class<?> kind, String use, String text) {
        String parts = TypedJson.write(List.of(organisation, kind.getSimpleName(), use, text));
        return secret.apply("kit term " + parts).toHex().substring(0, HEX_DIGITS);
    }
}
