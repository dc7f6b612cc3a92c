package org.tallystick.anchor;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.anchor.witness.WitnessTrust.Confirmed;
import org.tallystick.anchor.witness.WitnessTrust.Finding;
import org.tallystick.anchor.witness.WitnessTrust.Refuted;
import org.tallystick.model.SafeText;

/** The result of {@link AnchorVerifier#verify}. Only {@link Witnessed} proves anything. */
public sealed interface AnchorVerdict {
    /** Returns the verdict in English, followed by one line per receipt. Text from the file cannot inject lines. */
    List<String> lines();

    /**
     * The block existed by a given time, independently of the ledger's members.
     *
     * @param earliest the confirmed receipt with the earliest time
     * @param findings one per receipt, in order; a confirmed receipt has the expiry of its last renewal
     */
    record Witnessed(HistoryHead history, Confirmed earliest, List<Finding> findings) implements AnchorVerdict {
        /** Copies the list. */
        public Witnessed {
            findings = List.copyOf(findings);
        }

        /** Returns the time by which the block is proven to have existed. */
        public Instant existedBy() {
            return earliest.time();
        }

        @Override
        public List<String> lines() {
            return withFindings(
                    List.of(
                            "This " + earliest.describe() + ".",
                            "Any earlier time in the proof is only the word of the ledger."),
                    history,
                    findings);
        }
    }

    /**
     * The anchor matches the block, but no trusted witness currently confirms it.
     *
     * @param findings one per receipt; a time stamp that expired without renewal is unchecked
     */
    record Unconfirmed(HistoryHead history, List<Finding> findings) implements AnchorVerdict {
        /** Copies the list. */
        public Unconfirmed {
            findings = List.copyOf(findings);
        }

        @Override
        public List<String> lines() {
            return withFindings(List.of("No trusted witness confirms when this existed."), history, findings);
        }
    }

    /** The anchor is corrupt, belongs to another block, or has an invalid receipt and no confirmed one. */
    record Rejected(String message) implements AnchorVerdict {
        /** Sanitises the message to a single printable line. */
        public Rejected {
            message = SafeText.line(message);
        }

        @Override
        public List<String> lines() {
            return List.of("The anchor is false: " + message + ".");
        }
    }

    private static List<String> withFindings(List<String> verdict, HistoryHead history, List<Finding> findings) {
        List<String> lines = new ArrayList<>(verdict);
        lines.add("The anchor covers the first " + history.size() + " blocks, with the root " + history.root() + ".");
        findings.forEach(finding -> lines.add(lineOf(finding)));
        return lines.stream().map(SafeText::line).toList();
    }

    private static String lineOf(Finding finding) {
        if (finding instanceof Confirmed confirmed) {
            String end = confirmed
                    .validUntil()
                    .map(time -> "; fetch its renewal by " + time)
                    .orElse("");
            return "Confirmed: a receipt of " + confirmed.witness() + " at " + confirmed.time() + end + ".";
        }
        return (finding instanceof Refuted ? "FALSE receipt: " : "NOT checked: ") + finding.describe() + ".";
    }
}
