package org.tallystick.benchmarks.soak.clients.checker;

import tools.jackson.databind.JsonNode;

/**
 * One JSON object of a history. Reading a field that it lacks throws.
 *
 * @param number the line number, which is also the checker's clock
 */
record HistoryLine(int number, JsonNode fields) {
    String type() {
        return text("type");
    }

    boolean has(String field) {
        return fields.has(field);
    }

    String text(String field) {
        return fields.required(field).asString();
    }

    long integer(String field) {
        return fields.required(field).asLong();
    }

    @Override
    public String toString() {
        return "line " + number + " " + fields;
    }
}
