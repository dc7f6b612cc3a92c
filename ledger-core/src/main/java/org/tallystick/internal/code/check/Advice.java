package org.tallystick.internal.code.check;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Suggested replacements for types and members that are not on the allow list, from {@code advice.txt}. */
final class Advice {
    static final String GENERAL =
            "use what docs/reference/contract-code.md lists, or write it in the contract's own classes";
    static final String STATE = "keep what changes in a table or a value of the contract";
    static final String CONSTANTS = "use List.of, Set.of, Map.of or their copyOf for constants, and " + STATE;

    private static final Map<String, String> BY_NAME = read();

    private Advice() {}

    /** Returns the advice for a type (internal name) or member ({@code type/name}), falling back to that for its package. */
    static String insteadOf(String name) {
        for (int end = name.length(); end > 0; end = name.lastIndexOf('/', end - 1)) {
            String advice = BY_NAME.get(name.substring(0, end));
            if (advice != null) {
                return advice;
            }
        }
        return GENERAL;
    }

    /** Returns the advice for exactly this name, with no fallback. */
    static Optional<String> exactly(String name) {
        return Optional.ofNullable(BY_NAME.get(name));
    }

    private static Map<String, String> read() {
        Map<String, String> byName = new HashMap<>();
        String advice = GENERAL;
        for (String line : AllowList.lines("advice")) {
            if (!line.startsWith(" ")) {
                advice = line;
                continue;
            }
            List<String> words = AllowList.words(line);
            for (String name : words.subList(1, words.size())) {
                byName.put(words.get(0) + "/" + name, advice);
            }
        }
        return Map.copyOf(byName);
    }
}
