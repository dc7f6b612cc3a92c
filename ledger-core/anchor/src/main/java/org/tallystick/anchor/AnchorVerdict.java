package org.tallystick.anchor;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.anchor.WitnessTrust.Confirmed;
import org.tallystick.anchor.WitnessTrust.Finding;
import org.tallystick.anchor.WitnessTrust.Refuted;
import org.tallystick.model.SafeText;

/** The result of {@link AnchorVerifier#verify}. Only {@link Witnessed} shows anything. */
public sealed interface AnchorVerdict {
    /** The verdict in English, and then a line for each receipt. Texts from the file cannot begin a line of their own. */
    List<String> lines();

    /**
     * The block existed at a time, whatever the members of the ledger do or say.
     *
     * @param earliest the confirmed receipt with the earliest time
     * @param findings one for each receipt, in their order; the end of a confirmed one is that of its last renewal
     */
    record Witnessed(HistoryHead history, Confirmed earliest, List<Finding> findings) implements AnchorVerdict {
        /** Copies the list. */
        public Witnessed {
            findings = List.copyOf(findings);
        }

        /** The block existed no later than this. */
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
     * The anchor fits the block, but no trusted witness stands for it now.
     *
     * @param findings one for each receipt; a stamp whose certificates have ended without a renewal is unchecked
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

    /** The anchor is damaged, of another block, or has a false receipt and no confirmed one. */
    record Rejected(String message) implements AnchorVerdict {
        /** Makes the message one line that is safe to print. */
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
