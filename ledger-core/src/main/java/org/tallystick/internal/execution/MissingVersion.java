package org.tallystick.internal.execution;

import java.time.Duration;
import java.util.Optional;
import org.tallystick.contract.registry.Release;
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
}
