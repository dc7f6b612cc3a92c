package org.tallystick.contract.governance;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.tallystick.model.Governance;
import org.tallystick.model.LedgerConfig;

/**
 * The result of {@link GovernanceContract.Status}.
 *
 * @param governance the governors and thresholds
 * @param before the configuration that precedes the latest scheduled change
 * @param scheduled the latest scheduled change, if any
 * @param open the open proposals, including expired ones
 */
public record GovernanceStatus(
        Governance governance, LedgerConfig before, Optional<ScheduledChange> scheduled, List<OpenProposal> open) {
    /** Copies the list. */
    public GovernanceStatus {
        Objects.requireNonNull(governance, "governance");
        Objects.requireNonNull(before, "before");
        Objects.requireNonNull(scheduled, "scheduled");
        open = List.copyOf(open);
    }

    /** Returns the configuration active at a height above the last change that took effect. */
    public LedgerConfig activeConfig(long height) {
        return scheduled
                .filter(change -> change.boundary() < height)
                .map(ScheduledChange::config)
                .orElse(before);
    }
}
