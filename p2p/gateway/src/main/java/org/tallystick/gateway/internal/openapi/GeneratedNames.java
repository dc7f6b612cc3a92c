package org.tallystick.gateway.internal.openapi;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The names in one scope of a generated client. Generators drop punctuation, change case and derive further names, and some file
 * systems ignore case. So two names clash when they, or names derived from them, have the same letters and digits.
 */
final class GeneratedNames {
    /** Methods that a field's setter can clash with, the package that a field would hide, and the stand-in for {@code class}. */
    private static final List<String> USED_BY_CLASSES =
            List.of("equals", "toIndentedString", "toUrlQueryString", "java", "propertyClass");

    /** What every object has in JavaScript, as far as Java allows it as the name of a field of a record. */
    static final Set<String> INHERITED = Set.of(
            "constructor", "hasOwnProperty", "isPrototypeOf", "propertyIsEnumerable", "toLocaleString", "valueOf");

    private final List<String> derivations;
    private final Set<String> taken = new HashSet<>();

    /** Each derivation is a name in which a star stands for the given one. */
    private GeneratedNames(String... derivations) {
        this.derivations = List.of(derivations);
    }

    static GeneratedNames ofTypes() {
        return new GeneratedNames("*");
    }

    /** Generators make several methods for each operation. */
    static GeneratedNames ofOperations() {
        return new GeneratedNames(
                "*",
                "*Raw",
                "*RequestOpts",
                "*WithHttpInfo",
                "*RequestBuilder",
                "*Call",
                "*Async",
                "*ValidateBeforeCall");
    }

    /** Whether the members of a JSON object can all be fields of one generated class. */
    static boolean canBeFields(List<String> members) {
        GeneratedNames fields = new GeneratedNames("*", "set*", "add*Item");
        USED_BY_CLASSES.forEach(fields::tryToTake);
        return members.stream().allMatch(fields::tryToTake);
    }

    /** The words of a name joined with capitals: {@code CarPark} for {@code car-park}. */
    static String joined(String name) {
        return Stream.of(name.split("[^A-Za-z0-9]+"))
                .filter(word -> !word.isEmpty())
                .map(word -> Character.toUpperCase(word.charAt(0)) + word.substring(1))
                .collect(Collectors.joining());
    }

    /** Takes a name made of a stem and a suffix. After a clash it has a number between them, from 2. */
    String take(String stem, String suffix) {
        String name = stem + suffix;
        for (int number = 2; !tryToTake(name); number++) {
            name = stem + number + suffix;
        }
        return name;
    }

    /** Takes a name unless it clashes. */
    boolean tryToTake(String name) {
        List<String> derived = derivations.stream()
                .map(derivation -> joined(derivation.replace("*", name)).toLowerCase(Locale.ROOT))
                .toList();
        if (derived.stream().anyMatch(taken::contains)) {
            return false;
        }
        taken.addAll(derived);
        return true;
    }
}
