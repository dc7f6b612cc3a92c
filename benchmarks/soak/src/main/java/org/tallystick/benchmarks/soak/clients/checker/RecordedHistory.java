package org.tallystick.benchmarks.soak.clients.checker;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/** A parsed history. An invocation is recorded before it starts and a completion after it ends, so lines are in real-time order. */
final class RecordedHistory {
    private final List<HistoryLine> lines = new ArrayList<>();
    private final Map<String, RecordedOperation> operations = new LinkedHashMap<>();

    /** Skips lines that a kill has cut short. Their operations had not started, or count as unfinished. */
    RecordedHistory(List<String> text) {
        JsonMapper mapper = new JsonMapper();
        for (int i = 0; i < text.size(); i++) {
            if (text.get(i).endsWith("}")) {
                add(new HistoryLine(i + 1, mapper.readTree(text.get(i))));
            }
        }
    }

    private void add(HistoryLine line) {
        lines.add(line);
        switch (line.type()) {
            case "invoke" -> {
                if (operations.put(line.text("id"), new RecordedOperation(line, Optional.empty())) != null) {
                    throw new IllegalArgumentException("the id is not unique: " + line);
                }
            }
            case "ok", "fail", "info" -> {
                RecordedOperation started = operation(line.text("id"));
                if (started.completion().isPresent()) {
                    throw new IllegalArgumentException("the operation has completed before: " + line);
                }
                operations.put(started.id(), new RecordedOperation(started.invocation(), Optional.of(line)));
            }
            case "event", "ended", "change", "final", "error" -> {}
            default -> throw new IllegalArgumentException("unknown type: " + line);
        }
    }

    List<HistoryLine> lines() {
        return lines;
    }

    List<HistoryLine> lines(String type) {
        return lines.stream().filter(line -> line.type().equals(type)).toList();
    }

    /** Returns the operations in the order of their invocations. */
    List<RecordedOperation> operations() {
        return List.copyOf(operations.values());
    }

    RecordedOperation operation(String id) {
        RecordedOperation operation = operations.get(id);
        if (operation == null) {
            throw new IllegalArgumentException("the operation " + id + " was not invoked");
        }
        return operation;
    }
}
