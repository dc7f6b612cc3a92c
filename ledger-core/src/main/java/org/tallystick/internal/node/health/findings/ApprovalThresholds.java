package org.tallystick.internal.node.health.findings;

import java.util.Optional;
import org.tallystick.api.Health.Cause;
import org.tallystick.api.Health.Finding;
import org.tallystick.model.Governance;

/** Describes the governors' approval threshold, and reports one that is not a majority. */
public final class ApprovalThresholds {
    private ApprovalThresholds() {}

    /** Returns a phrase such as "2 of 3", or "1 of 3 (not a majority)". */
    public static String describe(Governance governance) {
        return governance.threshold() + " of " + governance.governors().size()
                + (governance.threshold() < majority(governance) ? " (not a majority)" : "");
    }

    /** Returns the finding if half of the governors, or fewer, can decide. */
    public static Optional<Finding> finding(Governance governance) {
        if (governance.threshold() >= majority(governance)) {
            return Optional.empty();
        }
        return Optional.of(Findings.of(
                Cause.MINORITY_THRESHOLD,
                "Any " + governance.threshold() + " of the "
                        + governance.governors().size() + " governors can change the ledger, and remove the others.",
                "majority",
                majority(governance),
                "recoveryThreshold",
                governance.recoveryThreshold()));
    }

    private static int majority(Governance governance) {
        return governance.governors().size() / 2 + 1;
    }
}
