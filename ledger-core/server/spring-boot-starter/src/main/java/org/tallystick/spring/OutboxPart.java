package org.tallystick.spring;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One row of a call that is too large for Modulith's column, which has 4,000 characters on most databases. The database holds it
 * as JSON under this class's name, so neither may change.
 *
 * @param group shared by the parts of one call
 * @param slice the entry, with a part of its encoded call
 */
record OutboxPart(String group, int index, int count, OutboxEntry slice) {
    /** The characters of an encoded call in one row. The other fields take fewer than 1,000. */
    static final int MAX_CHARACTERS = 3_000;

    static List<OutboxPart> split(OutboxEntry entry, String group) {
        String call = entry.call();
        int count = (call.length() + MAX_CHARACTERS - 1) / MAX_CHARACTERS;
        return IntStream.range(0, count)
                .mapToObj(index -> {
                    int start = index * MAX_CHARACTERS;
                    String slice = call.substring(start, Math.min(start + MAX_CHARACTERS, call.length()));
                    return new OutboxPart(group, index, count, entry.withCall(slice));
                })
                .toList();
    }

    /** Joins the parts of one group, given in any order; empty if one is missing. */
    static Optional<OutboxEntry> join(List<OutboxPart> parts) {
        if (parts.size() != parts.get(0).count()) {
            return Optional.empty();
        }
        String call = parts.stream()
                .sorted(Comparator.comparingInt(OutboxPart::index))
                .map(part -> part.slice().call())
                .collect(Collectors.joining());
        return Optional.of(parts.get(0).slice().withCall(call));
    }
}
