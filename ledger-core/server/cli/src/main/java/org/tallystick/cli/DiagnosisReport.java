package org.tallystick.cli;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.tallystick.api.Diagnosis;
import org.tallystick.api.Diagnosis.Finding;
import org.tallystick.api.Diagnosis.ValidatorState;
import org.tallystick.api.Health;
import org.tallystick.model.SafeText;

/** The diagnosis section of {@code status}. */
record DiagnosisReport(Diagnosis diagnosis) {
    private static final String INDENT = " ".repeat(12);

    /** Describes the health without the remedies that {@link #lines} prints. */
    String headline(Health health) {
        String text = health.describe();
        for (Finding finding : diagnosis.findings()) {
            text = text.replace(" " + SafeText.line(finding.suggestion()), "");
        }
        for (Finding finding : diagnosis.findings()) {
            text = text.replace(" " + finding.remedy(), "");
        }
        return text;
    }

    /** Returns a summary, one line for each validator, and three for each finding. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add(diagnosis.validators().stream()
                .map(validator -> validator.name() + " " + presenceOf(validator))
                .collect(Collectors.joining(", ", "Validators: ", "")));
        diagnosis.validators().forEach(validator -> lines.add(INDENT + describe(validator)));
        for (Finding finding : diagnosis.findings()) {
            lines.add("Problem:    " + finding.cause()
                    + finding.validator().map(name -> " (" + name + ")").orElse(""));
            lines.add(INDENT + finding.evidence());
            lines.add("Remedy:     " + finding.remedy());
        }
        return lines.stream().map(SafeText::line).toList();
    }

    private static String presenceOf(ValidatorState validator) {
        if (validator.voting()) {
            return "online";
        }
        return validator.connection() == Diagnosis.Connection.NONE ? "offline" : "not voting";
    }

    private String describe(ValidatorState validator) {
        List<String> parts = new ArrayList<>();
        parts.add(
                switch (validator.connection()) {
                    case SELF -> "this node";
                    case INBOUND -> "connected inbound";
                    case OUTBOUND -> "connected outbound";
                    case NONE -> "not connected";
                });
        parts.add(validator.voting() ? "votes" : "does not vote");
        if (diagnosis.leader().equals(Optional.of(validator.name()))) {
            parts.add("leads");
        }
        validator.height().ifPresent(height -> parts.add("block " + height));
        validator.lag().filter(lag -> lag > 0).ifPresent(lag -> parts.add(lag + " behind"));
        validator.connectedTo().ifPresent(names -> parts.add(describeLinks(validator, names)));
        return validator.name() + ": " + String.join(", ", parts);
    }

    /** Names the missing links, since there are usually few. */
    private String describeLinks(ValidatorState validator, List<String> connected) {
        List<String> missing = diagnosis.validators().stream()
                .map(ValidatorState::name)
                .filter(name -> !name.equals(validator.name()) && !connected.contains(name))
                .toList();
        return missing.isEmpty() ? "linked to all" : "no link to " + String.join(" or ", missing);
    }

    /** Returns the form of {@code GET /v1/diagnosis}. */
    Map<String, Object> asJson() {
        Map<String, Object> json = new LinkedHashMap<>();
        diagnosis.leader().ifPresent(leader -> json.put("leader", leader));
        json.put(
                "validators",
                diagnosis.validators().stream().map(DiagnosisReport::asJson).toList());
        json.put(
                "findings",
                diagnosis.findings().stream().map(DiagnosisReport::asJson).toList());
        return json;
    }

    private static Map<String, Object> asJson(ValidatorState validator) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("name", validator.name());
        json.put("node", validator.node());
        json.put("connection", validator.connection().name());
        json.put("voting", validator.voting());
        validator.height().ifPresent(height -> json.put("height", height.toString()));
        validator.lag().ifPresent(lag -> json.put("lag", lag.toString()));
        validator.connectedTo().ifPresent(names -> json.put("connectedTo", names));
        return json;
    }

    private static Map<String, Object> asJson(Finding finding) {
        Map<String, Object> json = new LinkedHashMap<>();
        finding.validator().ifPresent(name -> json.put("validator", name));
        json.put("cause", finding.cause().name());
        json.put("evidence", finding.evidence());
        json.put("remedy", finding.remedy());
        return json;
    }
}
