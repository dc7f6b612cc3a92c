package org.tallystick.examples.municipality;

import java.util.List;
import java.util.stream.Stream;
import org.tallystick.node.NodeApplication.Option;

/**
 * A demo organisation that the web UI links to.
 *
 * @param gateway its address, without a path
 */
public record TrialPlace(String name, String gateway) {
    public static final Option OPTION = new Option(
            "trial-region", "", "With demo staff: the organisations that the web UI links to, as NAME=URL; NAME=URL");

    public static List<TrialPlace> parse(String setting) {
        return setting.isEmpty()
                ? List.of()
                : Stream.of(setting.split(";")).map(TrialPlace::parseOne).toList();
    }

    private static TrialPlace parseOne(String text) {
        String[] parts = text.strip().split("=", 2);
        if (parts.length < 2 || !parts[1].matches("https?://\\S+")) {
            throw new IllegalArgumentException("expected NAME=URL; NAME=URL, not \"" + text.strip() + "\"");
        }
        return new TrialPlace(parts[0], parts[1].replaceFirst("/+$", ""));
    }
}
