package org.tallystick.internal.node.health.findings;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.api.DivergenceEvidence;
import org.tallystick.api.Health.Cause;
import org.tallystick.api.Health.Finding;
import org.tallystick.api.Projection;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;

/** Creates findings, each with the {@linkplain Remedies remedy} of its cause. */
public final class Findings {
    /** The detail that holds an error's message. */
    public static final String ERROR = "error";

    private Findings() {}

    /**
     * Returns a finding about this node, or the whole ledger.
     *
     * @param details the name and the value of each detail, alternately
     */
    public static Finding of(Cause cause, String text, Object... details) {
        Map<String, String> byName = new HashMap<>();
        for (int i = 0; i < details.length; i += 2) {
            byName.put(details[i].toString(), String.valueOf(details[i + 1]));
        }
        return Finding.of(cause, Optional.empty(), text, Remedies.of(cause, byName), true, byName);
    }

    public static Finding ofPeer(String peer, Cause cause, String text) {
        return Finding.of(cause, Optional.of(peer), text, Remedies.of(cause, Map.of("peer", peer)), true, Map.of());
    }

    /** Returns a copy that needs no attention. */
    public static Finding informational(Finding finding) {
        return Finding.of(finding.cause(), finding.peer(), finding.text(), finding.remedy(), false, finding.details());
    }

    /** A sentence that offers to declare a loss starts the notice's remedy, so that a service can reword it. */
    public static Finding notice(String text) {
        Finding whole = of(Cause.NOTICE, text);
        int end = text.lastIndexOf(". ", text.indexOf("declare-loss="));
        return end < 0
                ? whole
                : Finding.of(
                        Cause.NOTICE,
                        whole.peer(),
                        text.substring(0, end + 1),
                        text.substring(end + 2),
                        whole.needsAttention(),
                        whole.details());
    }

    public static List<Finding> notices(List<String> texts) {
        return texts.stream().map(Findings::notice).toList();
    }

    public static Finding notAdmitted(String text, boolean hasMembers) {
        return Finding.of(Cause.NOT_ADMITTED, Optional.empty(), text, Remedies.admission(hasMembers), true, Map.of());
    }

    /** @param steps what the operator must do; empty if the validator only has to wait, which needs no attention */
    public static Finding suspended(String reason, Optional<String> steps, Optional<String> lossCode) {
        return Finding.of(
                Cause.SUSPENDED,
                Optional.empty(),
                "This validator does not vote: " + reason + ".",
                steps.orElseGet(() -> Remedies.of(Cause.SUSPENDED, Map.of())),
                steps.isPresent(),
                lossCode.map(code -> Map.of("lossCode", code)).orElse(Map.of()));
    }

    public static Finding clockSkew(Duration ahead, String reference) {
        String text = "This host's clock is " + describeSkew(ahead) + " " + reference + ".";
        return of(Cause.CLOCK_SKEW, text, "secondsAhead", ahead.toSeconds());
    }

    /** The last block is dated ahead of this host's clock. One of the two is wrong. */
    public static Finding ledgerTimeAhead(Duration lead) {
        Duration rounded = lead.plusHours(12);
        String amount = rounded.toDays() >= 2 ? rounded.toDays() + " days" : lead.toSeconds() + " s";
        String text = "Ledger time is " + amount + " ahead: this host's clock is " + describeSkew(lead.negated())
                + " the ledger's time.";
        return of(Cause.CLOCK_SKEW, text, "secondsAhead", -lead.toSeconds());
    }

    /** Returns a phrase such as "600 s ahead of". */
    public static String describeSkew(Duration ahead) {
        return ahead.abs().toSeconds() + " s " + (ahead.isNegative() ? "behind" : "ahead of");
    }

    /** @param height the height of the conflicting blocks; the branches may have separated below it */
    public static Finding forked(long epoch, long height) {
        String text = "The ledger has forked: two different blocks are final at height " + height + ", in epoch "
                + epoch + ".";
        return of(Cause.FORKED, text, "epoch", epoch, "height", height);
    }

    /** Returns a divergence that no transaction explains. */
    public static Finding diverged(long height, String what, Hash certified, Hash computed) {
        return diverged(height, what, certified, computed, Optional.empty());
    }

    /**
     * @param what the value that differs, such as the state root
     * @param suspects names the transactions and contracts that may be the cause
     */
    public static Finding diverged(long height, String what, Hash certified, Hash computed, Optional<String> suspects) {
        String text = "This node has diverged: its " + what + " at block " + height
                + " is not the one that the ledger agreed on."
                + suspects.map(named -> " Suspected: " + named + ".").orElse("");
        return of(Cause.DIVERGED, text, "certified", certified, "computed", computed);
    }

    public static Finding unreproduced(DivergenceEvidence.Summary block) {
        String text = "This validator could not reproduce block " + block.height() + " (" + block.difference()
                + "), and relies on the state that a quorum certified. Suspected: " + block.suspects() + ".";
        return of(Cause.UNREPRODUCED_BLOCK, text, "height", block.height());
    }

    public static Finding consumerGap(String consumer, long blocks) {
        String text = "The consumer " + consumer + " waits for, or has missed, the events of up to " + blocks
                + " blocks, which this node lacks.";
        return of(Cause.CONSUMER_GAP, text, "consumer", consumer, "blocks", blocks);
    }

    public static Finding projectionLag(Projection.Lag lag) {
        long seconds = lag.time().toSeconds();
        if (lag.problem().isPresent()) { // the database may even be ahead, and its speed is not the cause
            String text = "The database has been out of date for " + seconds + " s, with " + lag.blocks()
                    + " blocks to check or write. Last error: " + lag.problem().get() + ".";
            return of(Cause.PROJECTION_LAG, text, ERROR, lag.problem().get());
        }
        return of(Cause.PROJECTION_LAG, "The database is " + lag.blocks() + " blocks and " + seconds + " s behind.");
    }

    public static Finding diskFull(String error) {
        return of(Cause.DISK_FULL, "The disk cannot be written: " + error + ".", ERROR, error);
    }

    public static Finding storeCorrupt(String error) {
        return of(Cause.STORE_CORRUPT, "The store is corrupt: " + error + ".", ERROR, error);
    }

    public static Finding keyUnavailable(PublicKey key, String error) {
        return of(Cause.KEY_UNAVAILABLE, "This validator cannot vote: " + error + ".", "key", key, ERROR, error);
    }

    public static Finding contractError(String error) {
        return of(Cause.CONTRACT_ERROR, "A contract failed: " + error + ".", ERROR, error);
    }

    public static Finding outOfMemory(String error) {
        return of(Cause.OUT_OF_MEMORY, "The node ran out of memory: " + error + ".", ERROR, error);
    }

    public static Finding internalError(String error) {
        return of(Cause.INTERNAL_ERROR, "The node encountered an internal error: " + error + ".", ERROR, error);
    }
}
