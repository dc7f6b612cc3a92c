package org.tallystick.internal.execution;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import org.tallystick.api.Health.Cause;
import org.tallystick.api.Health.Finding;
import org.tallystick.contract.registry.Release;
import org.tallystick.internal.health.Findings;
import org.tallystick.model.Hash;

/**
 * A released contract or protocol version that this node will not run.
 *
 * @param name the contract id, or {@link Release#PROTOCOL}
 * @param height the earliest block that needs it
 * @param timeLeft the estimated time until then, at the recent block rate; empty while no blocks are produced
 * @param code the code hash; empty for the protocol and built-in contracts
 * @param problem why the code cannot be loaded on this node; empty if loading was not attempted
 */
public record MissingVersion(
        String name,
        int version,
        long height,
        Optional<Duration> timeLeft,
        Optional<Hash> code,
        Optional<String> problem) {
    /** Whether only the operator's consent is missing. */
    public boolean awaitsConsent() {
        return code.isPresent() && problem.isEmpty();
    }

    public Finding finding() {
        String left = timeLeft.filter(time -> !time.isZero())
                .map(time -> ", in about " + time.toString().substring(2).toLowerCase(Locale.ROOT))
                .orElse("");
        String need = "Version " + version + " of " + name + " is needed "
                + (height == 0
                        ? "once the validators are ready or its grace period has ended"
                        : "from block " + height + left)
                + ". Without it this node stops executing blocks, and only serves reads.";
        if (code.isEmpty()) {
            return Findings.of(Cause.OTHER_VERSION, need, "name", name, "version", version);
        }
        String hash = code.get().toHex();
        String obstacle = problem.map(why -> " Its code " + hash + " cannot be loaded here: " + why + ".")
                .orElse(" Its operator has not consented to the code " + hash + ".");
        Cause cause = awaitsConsent() ? Cause.AWAITING_CONSENT : Cause.OTHER_VERSION;
        return Findings.of(cause, need + obstacle, "name", name, "version", version, "code", hash);
    }
}
