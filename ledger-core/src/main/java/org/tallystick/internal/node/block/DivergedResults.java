package org.tallystick.internal.node.block;

import java.util.Optional;
import org.tallystick.api.Health;
import org.tallystick.internal.node.health.findings.Findings;

/**
 * Another validator's differing result for a proposed block. It does not show which of the two nodes is wrong.
 *
 * @param what the value that differs, such as the state root
 * @param dispute a sentence that names the transaction and the contract, if they are known
 */
public record DivergedResults(long height, String validator, String what, Optional<String> dispute) {
    public Health.Finding finding() {
        String text = "Validators have diverged: for block " + height + " the " + what + " of " + validator
                + " differs from the one computed here."
                + dispute.map(sentence -> " " + sentence).orElse("");
        return Findings.ofPeer(validator, Health.Cause.DIVERGED, text);
    }
}
