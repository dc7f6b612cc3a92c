package org.tallystick.cli.internal.devnet;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.tallystick.cli.internal.command.DevnetLocator;

/**
 * Whether the running nodes of a devnet can finalise transactions, and whether waiting helps.
 *
 * @param statuses the JSON result of {@code status} for each running node, by name; at least one
 */
record DevnetReadiness(Map<String, Map<?, ?>> statuses) {
    static boolean isRunning(Map<?, ?> status) {
        return "RUNNING".equals(status.get("state"));
    }

    /** Returns a sentence with the remedy if too few validators run. */
    Optional<String> missingQuorum() {
        Map<?, ?> latest = statuses.values().stream()
                .max(Comparator.comparingLong(status -> numberOf(status, "height")))
                .orElseThrow();
        List<String> stopped = validatorsOf(latest).keySet().stream()
                .map(Object::toString)
                .filter(name -> !statuses.containsKey(name))
                .sorted()
                .toList();
        return validatorsOf(latest).size() - stopped.size() >= numberOf(latest, "quorum")
                ? Optional.empty()
                : Optional.of(
                        "Too few validators run for a quorum, so no transaction becomes final. To start the others: "
                                + DevnetLocator.command("start", stopped));
    }

    /** Returns a sentence about the first node that cannot finalise, or sees no votes of a running validator. */
    Optional<String> pendingNode() {
        return statuses.keySet().stream()
                .filter(node -> !isReady(statuses.get(node)))
                .findFirst()
                .map(node -> node + " is not ready yet. " + statuses.get(node).get("detail"));
    }

    private boolean isReady(Map<?, ?> status) {
        return isRunning(status)
                && statuses.keySet().stream()
                        .map(validatorsOf(status)::get)
                        .filter(Objects::nonNull)
                        .allMatch("online"::equals);
    }

    private static Map<?, ?> validatorsOf(Map<?, ?> status) {
        return (Map<?, ?>) status.get("validators");
    }

    private static long numberOf(Map<?, ?> status, String member) {
        return Long.parseLong(status.get(member).toString());
    }
}
