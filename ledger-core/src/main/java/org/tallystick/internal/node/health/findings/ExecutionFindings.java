package org.tallystick.internal.node.health.findings;

import java.util.Locale;
import org.tallystick.api.Health.Cause;
import org.tallystick.api.Health.Finding;
import org.tallystick.internal.execution.MissingVersion;
import org.tallystick.internal.execution.QuarantinedCall;

/** The findings for what a node cannot or will not execute. */
public final class ExecutionFindings {
    private ExecutionFindings() {}

    public static Finding of(MissingVersion missing) {
        String name = missing.name();
        int version = missing.version();
        String left = missing.timeLeft()
                .filter(time -> !time.isZero())
                .map(time -> ", in about " + time.toString().substring(2).toLowerCase(Locale.ROOT))
                .orElse("");
        String need = "Version " + version + " of " + name + " is needed "
                + (missing.height() == 0
                        ? "once the validators are ready or its grace period has ended"
                        : "from block " + missing.height() + left)
                + ". Without it this node stops executing blocks, and only serves reads.";
        if (missing.code().isEmpty()) {
            return Findings.of(Cause.OTHER_VERSION, need, "name", name, "version", version);
        }
        String hash = missing.code().get().toHex();
        String obstacle = missing.problem()
                .map(why -> " Its code " + hash + " cannot be loaded here: " + why + ".")
                .orElse(" Its operator has not consented to the code " + hash + ".");
        Cause cause = missing.awaitsConsent() ? Cause.AWAITING_CONSENT : Cause.OTHER_VERSION;
        return Findings.of(cause, need + obstacle, "name", name, "version", version, "code", hash);
    }

    public static Finding of(QuarantinedCall call) {
        String text = "Transaction " + call.transaction() + " of " + call.sender() + " is quarantined: " + call.reason()
                + ".";
        return Findings.of(Cause.QUARANTINED_CALL, text, "contracts", String.join(", ", call.names()));
    }
}
