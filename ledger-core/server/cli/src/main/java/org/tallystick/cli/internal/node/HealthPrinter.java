package org.tallystick.cli.internal.node;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.tallystick.api.Health.Finding;
import org.tallystick.api.Metrics;
import org.tallystick.api.Metrics.ValidatorStatus;
import org.tallystick.model.SafeText;

/** Formats the validators and the findings for {@code status}. */
record HealthPrinter(List<ValidatorStatus> validators, List<Finding> findings) {
    private static final String INDENT = " ".repeat(12);

    /** Returns a summary, one line for each validator, and up to three for each finding. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add(validators.stream()
                .map(validator -> validator.name() + " " + presenceOf(validator))
                .collect(Collectors.joining(", ", "Validators: ", "")));
        validators.forEach(validator -> lines.add(INDENT + describe(validator)));
        for (Finding finding : findings) {
            lines.add("Problem:    " + finding.cause()
                    + finding.peer().map(name -> " (" + name + ")").orElse(""));
            lines.add(INDENT + finding.text());
            if (!finding.remedy().isEmpty()) {
                lines.add("Remedy:     " + finding.remedy());
            }
        }
        return lines.stream().map(SafeText::line).toList();
    }

    private static String presenceOf(ValidatorStatus validator) {
        if (validator.online()) {
            return "online";
        }
        return validator.connection() == Metrics.Connection.NONE ? "offline" : "not voting";
    }

    private String describe(ValidatorStatus validator) {
        List<String> parts = new ArrayList<>();
        parts.add(
                switch (validator.connection()) {
                    case SELF -> "this node";
                    case INBOUND -> "connected inbound";
                    case OUTBOUND -> "connected outbound";
                    case NONE -> "not connected";
                });
        parts.add(validator.online() ? "votes" : "does not vote");
        if (validator.leads()) {
            parts.add("leads");
        }
        validator.height().ifPresent(height -> parts.add("block " + height));
        validator.lag().filter(lag -> lag > 0).ifPresent(lag -> parts.add(lag + " behind"));
        validator.connectedTo().ifPresent(names -> parts.add(describeLinks(validator, names)));
        return validator.name() + ": " + String.join(", ", parts);
    }

    /** Names the missing links, since there are usually few. */
    private String describeLinks(ValidatorStatus validator, List<String> connected) {
        List<String> missing = validators.stream()
                .map(ValidatorStatus::name)
                .filter(name -> !name.equals(validator.name()) && !connected.contains(name))
                .toList();
        return missing.isEmpty() ? "linked to all" : "no link to " + String.join(" or ", missing);
    }

    /** Returns the validators with the member names of {@code GET /v1/status}. */
    List<Map<String, Object>> validatorsAsJson() {
        return validators.stream().map(HealthPrinter::asJson).toList();
    }

    private static Map<String, Object> asJson(ValidatorStatus validator) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("name", validator.name());
        json.put("node", validator.node());
        json.put("connection", validator.connection().name());
        json.put("online", validator.online());
        json.put("leads", validator.leads());
        validator.height().ifPresent(height -> json.put("height", height.toString()));
        validator.lag().ifPresent(lag -> json.put("lag", lag.toString()));
        validator.connectedTo().ifPresent(names -> json.put("connectedTo", names));
        return json;
    }
}
