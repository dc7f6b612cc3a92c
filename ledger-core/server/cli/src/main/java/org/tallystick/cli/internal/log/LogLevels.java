package org.tallystick.cli.internal.log;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.slf4j.event.Level;

/** The lowest level that is logged, for all loggers and for those below a name. Immutable. */
public final class LogLevels {
    private static final String ROOT = "";
    private static final int OFF = Integer.MAX_VALUE;

    private final Map<String, Integer> thresholds;

    private LogLevels(Map<String, Integer> thresholds) {
        this.thresholds = Map.copyOf(thresholds);
    }

    /**
     * Parses a list such as {@code warn,org.tallystick.p2p=debug}. Loggers that it does not cover have the level {@code info}.
     *
     * @throws IllegalArgumentException if a level is unknown
     */
    public static LogLevels parse(String text) {
        Map<String, Integer> thresholds = new HashMap<>(Map.of(ROOT, Level.INFO.toInt()));
        text.strip()
                .replaceAll("\\s*=\\s*", "=")
                .replaceAll("[,\\s]+", "\n")
                .lines()
                .forEach(item -> {
                    int separator = item.indexOf('=');
                    thresholds.put(
                            item.substring(0, Math.max(0, separator)), thresholdOf(item.substring(separator + 1)));
                });
        return new LogLevels(thresholds);
    }

    private static int thresholdOf(String level) {
        return switch (level.toLowerCase(Locale.ROOT)) {
            case "trace", "debug", "info", "warn", "error" ->
                Level.valueOf(level.toUpperCase(Locale.ROOT)).toInt();
            case "off" -> OFF;
            default ->
                throw new IllegalArgumentException("the level is trace, debug, info, warn, error or off, not '" + level
                        + "'; for one package add NAME=LEVEL, as in info,org.tallystick.p2p=debug");
        };
    }

    /** Returns the lowest {@link Level#toInt} that a logger writes. The longest configured prefix of its name decides. */
    int thresholdFor(String logger) {
        String name = logger;
        while (!thresholds.containsKey(name)) {
            name = name.substring(0, Math.max(0, name.lastIndexOf('.')));
        }
        return thresholds.get(name);
    }

    /** Returns the thresholds by logger name; the root's name is empty. */
    Map<String, Integer> thresholds() {
        return thresholds;
    }
}
