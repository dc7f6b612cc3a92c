package org.tallystick.api;

import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.tallystick.model.SafeText;

/** The implementation of {@link Health.Finding}. It escapes all text, since parts may come from peers or contracts. */
record FindingValue(
        Health.Cause cause,
        Optional<String> peer,
        String text,
        String remedy,
        boolean needsAttention,
        Map<String, String> details)
        implements Health.Finding {
    FindingValue {
        Objects.requireNonNull(cause, "cause");
        peer = peer.map(SafeText::line);
        text = SafeText.line(text);
        remedy = SafeText.line(remedy);
        Map<String, String> escaped = new TreeMap<>(details);
        escaped.replaceAll((name, value) -> SafeText.line(value));
        details = Collections.unmodifiableMap(escaped);
    }

    @Override
    public String toString() {
        return (cause + peer.map(name -> " (" + name + ")").orElse("") + ": " + text + " " + remedy).strip();
    }
}
