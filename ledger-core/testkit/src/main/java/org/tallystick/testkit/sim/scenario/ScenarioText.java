package org.tallystick.testkit.sim.scenario;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.model.Bytes;
import org.tallystick.model.Parameters;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimCosts;
import org.tallystick.testkit.sim.SimFault;
import org.tallystick.testkit.sim.SimLatency;
import org.tallystick.testkit.sim.SimOutage;
import org.tallystick.testkit.sim.SimProfile;
import org.tallystick.testkit.sim.SimRegions;
import org.tallystick.testkit.sim.fault.FaultCatalogue;

/**
 * Formats a scenario as one line of space-separated {@code name=value} pairs, so that a run can be reproduced from its output.
 * A fault is {@code name[=number]@height+delay~duration:machine#seed}, in nanoseconds; faults are separated by semicolons.
 * Every name must appear exactly once, in any order; only {@code outage} and {@code costs} may be omitted, if there are none,
 * and {@code protocol}, if it is 1.
 */
public final class ScenarioText {
    private static final Pattern DELAY = Pattern.compile("([0-9]{1,18})([mun]?s|)");

    private final Map<String, String> fields = new LinkedHashMap<>();

    private ScenarioText(String text) {
        for (String word : text.trim().split("\\s+")) {
            int equals = word.indexOf('=');
            if (equals < 0 || fields.put(word.substring(0, equals), word.substring(equals + 1)) != null) {
                throw new IllegalArgumentException("\"" + word + "\" is not name=value, or its name is repeated");
            }
        }
    }

    /** Formats a scenario. */
    public static String of(Scenario scenario) {
        SimCluster.Shape shape = scenario.shape();
        StringJoiner faults = new StringJoiner(";");
        for (SimFault fault : scenario.faults()) {
            faults.add(FaultCatalogue.text(fault.fault()) + "@" + fault.atHeight() + "+" + fault.delay() + "~"
                    + fault.duration() + ":" + fault.machine() + "#" + fault.seed());
        }
        return "seed=" + scenario.seed() + " engine=" + shape.engine() + " validators=" + shape.validators()
                + " observers=" + shape.observers() + " twins=" + shape.twins() + " byzantine="
                + String.join(",", shape.byzantine()) + " view-timeout="
                + shape.parameters().viewTimeoutMs() + " max-view-timeout="
                + shape.parameters().maxViewTimeoutMs() + " block-transactions="
                + shape.parameters().maxBlockTransactions() + " settings="
                + HexFormat.of().formatHex(shape.parameters().engineSettings().toArray()) + " network="
                + scenario.network().text() + " accounts=" + scenario.accounts() + " lanes=" + scenario.lanes()
                + " pause=" + scenario.pause() + " malicious-client=" + scenario.maliciousClient() + " heights="
                + scenario.heights()
                + " min-duration=" + scenario.minDuration() + " faults=" + faults
                + (shape.parameters().protocol() == 1
                        ? ""
                        : " protocol=" + shape.parameters().protocol())
                + scenario.outage().map(outage -> " outage=" + outage.text()).orElse("")
                + (scenario.costs().equals(SimCosts.NONE)
                        ? ""
                        : " costs=" + scenario.costs().text());
    }

    /**
     * Parses the output of {@link #of}.
     *
     * @throws IllegalArgumentException if the text is malformed; the message describes the problem
     */
    public static Scenario parse(String text) {
        ScenarioText read = new ScenarioText(text);
        int validators = read.number("validators");
        Optional<SimOutage> outage =
                Optional.ofNullable(read.fields.remove("outage")).map(each -> SimOutage.parse(each, validators));
        Parameters usual = Scenario.parameters(
                        read.number("view-timeout"), read.number("max-view-timeout"), read.number("block-transactions"))
                .toBuilder()
                .protocol(read.fields.containsKey("protocol") ? read.number("protocol") : 1)
                .engineSettings(Bytes.wrap(HexFormat.of().parseHex(read.take("settings"))))
                .build();
        Parameters parameters = outage.isPresent() ? SimOutage.withLongLifetime(usual) : usual;
        long seed = read.longNumber("seed");
        SimCluster.Shape shape = new SimCluster.Shape(
                validators,
                read.number("observers"),
                read.number("twins"),
                list(read.take("byzantine"), ","),
                parameters,
                read.take("engine"));
        Scenario scenario = new Scenario(
                seed,
                shape,
                profile(read.take("network")),
                read.number("accounts"),
                read.number("lanes"),
                read.longNumber("pause"),
                read.takeBoolean("malicious-client"),
                read.longNumber("heights"),
                read.longNumber("min-duration"),
                faults(read.take("faults"), shape),
                outage,
                Optional.ofNullable(read.fields.remove("costs"))
                        .map(SimCosts::parse)
                        .orElse(SimCosts.NONE));
        if (!read.fields.isEmpty()) {
            throw new IllegalArgumentException("unknown scenario fields: " + read.fields.keySet());
        }
        return scenario;
    }

    /**
     * Returns the named network profile: {@code loopback}, {@code lan}, {@code wan}, or {@code uniform:least+extra}. Its delays
     * are whole numbers of {@code s}, {@code ms} or {@code us}, or of nanoseconds without a unit.
     * A suffix such as {@code @100} sets each machine's uplink, in Mbit/s.
     *
     * @throws IllegalArgumentException if the name is unknown
     */
    public static SimProfile profile(String name) {
        int at = name.indexOf('@');
        if (at >= 0) {
            return new BandwidthProfile(
                    profile(name.substring(0, at)), longNumber("bandwidth", name.substring(at + 1)));
        }
        if (name.startsWith("uniform:")) {
            String[] parts = name.substring("uniform:".length()).split("\\+");
            if (parts.length == 2) {
                return new SimLatency(delayNanos(parts[0]), delayNanos(parts[1]));
            }
        }
        return switch (name) {
            case "loopback" -> new SimLatency(20_000, 20_000);
            case "lan" -> SimLatency.LAN;
            case "wan" -> SimRegions.WAN;
            default ->
                throw new IllegalArgumentException("there is no network \"" + name
                        + "\"; known are loopback, lan, wan and uniform:MIN+EXTRA, such as uniform:50ms+10ms");
        };
    }

    private static long delayNanos(String text) {
        Matcher delay = DELAY.matcher(text);
        if (!delay.matches()) {
            throw new IllegalArgumentException("\"" + text + "\" is not a delay; write a whole number of s, ms or us,"
                    + " as in uniform:50ms+500us, or of nanoseconds without a unit");
        }
        TimeUnit unit = switch (delay.group(2)) {
            case "s" -> TimeUnit.SECONDS;
            case "ms" -> TimeUnit.MILLISECONDS;
            case "us" -> TimeUnit.MICROSECONDS;
            default -> TimeUnit.NANOSECONDS;
        };
        return unit.toNanos(Long.parseLong(delay.group(1)));
    }

    private static List<SimFault> faults(String text, SimCluster.Shape shape) {
        List<SimFault> faults = new ArrayList<>();
        for (String each : list(text, ";")) {
            String[] parts = each.split("[@+~:#]");
            if (parts.length != 6) {
                throw new IllegalArgumentException(
                        "\"" + each + "\" is not name[=number]@height+delay~duration:machine#seed");
            }
            int machine = (int) longNumber("machine", parts[4]);
            if (machine < 0 || machine >= shape.machines()) {
                throw new IllegalArgumentException("there is no machine " + machine + " for " + parts[0]);
            }
            faults.add(new SimFault(
                    FaultCatalogue.parse(parts[0]),
                    longNumber("height", parts[1]),
                    longNumber("delay", parts[2]),
                    longNumber("duration", parts[3]),
                    machine,
                    longNumber("seed", parts[5])));
        }
        return faults;
    }

    private static List<String> list(String text, String separator) {
        return text.isEmpty() ? List.of() : Arrays.asList(text.split(separator));
    }

    private String take(String name) {
        String value = fields.remove(name);
        if (value == null) {
            throw new IllegalArgumentException("missing scenario field: " + name);
        }
        return value;
    }

    private boolean takeBoolean(String name) {
        String value = take(name);
        if (!value.equals("true") && !value.equals("false")) {
            throw new IllegalArgumentException(name + " is true or false, not \"" + value + "\"");
        }
        return value.equals("true");
    }

    private int number(String name) {
        return Math.toIntExact(longNumber(name));
    }

    private long longNumber(String name) {
        return longNumber(name, take(name));
    }

    private static long longNumber(String name, String value) {
        try {
            return Long.parseLong(value);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(name + " is not a whole number: \"" + value + "\"", e);
        }
    }
}
