package org.tallystick.gateway.internal.openapi;

import java.util.LinkedHashMap;
import java.util.Map;

/** Builds a JSON object member by member, in the order given. */
final class JsonMembers {
    private final Map<String, Object> members = new LinkedHashMap<>();

    private JsonMembers() {}

    /** Starts an object with its first member. */
    static JsonMembers of(String name, Object value) {
        return new JsonMembers().and(name, value);
    }

    /** @param value a map, list, string, number or boolean */
    JsonMembers and(String name, Object value) {
        members.put(name, value);
        return this;
    }

    Map<String, Object> build() {
        return members;
    }
}
