package org.tallystick.spring;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;

/** Puts the listeners that cannot go on into the node's own health. Safe for use by several threads. */
final class ListenerWarnings implements LedgerService {
    private final Map<String, String> problems = new ConcurrentHashMap<>();

    void report(String listener, String problem) {
        problems.put(listener, problem);
    }

    void clear(String listener) {
        problems.remove(listener);
    }

    /** The problems by the listener's name. */
    Map<String, String> byListener() {
        return new TreeMap<>(problems);
    }

    @Override
    public List<String> warnings() {
        return byListener().entrySet().stream()
                .map(problem -> "The listener " + problem.getKey() + " waits: " + problem.getValue() + ".")
                .toList();
    }

    @Override
    public void start(Ledger ledger) {}

    @Override
    public void close() {}
}
