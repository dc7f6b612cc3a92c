package org.tallystick.internal.attachment;

import static org.tallystick.internal.attachment.Steps.step;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.contract.attachments.AttachmentRecords.AnchorLog;
import org.tallystick.contract.attachments.AttachmentRecords.Expire;
import org.tallystick.model.SafeText;

/** Does what time asks for: orders the erasures that are due, anchors the logs of past days, and removes old logs. One round at a time. */
final class RetentionEnforcer {

    /** An organisation's own nodes put its orders into force without a limit; other holders only stand in for them. */
    private static final int FOREIGN_EXPIRIES_AT_ONCE = 20;

    private static final Duration FOREIGN_EXPIRY_INTERVAL = Duration.ofMinutes(30);

    private final AttachmentLink link;
    private final HolderRuntime runtime;
    private final RegisterClient register;
    private final HolderLease lease;
    private final ReadingLog log;
    private final Map<String, CallAllowance> foreignExpiries = new HashMap<>(); // by organisation
    private final Reprieve reprieve;
    private volatile List<String> reprieved =
            List.of(); // the organisations whose erasures the last round has held back
    private ChainAnchor history;
    private long anchoredDay; // the last day whose root that history has

    RetentionEnforcer(HolderParts parts) {
        this.link = parts.link();
        this.runtime = parts.runtime();
        this.register = parts.register();
        this.lease = parts.lease();
        this.log = parts.store().log();
        this.history = new ChainAnchor(link);
        this.reprieve = new Reprieve(runtime::nanoTime);
    }

    /** Puts no erasure into force for an hour: lost blocks may have had its call-off, a legal hold or a longer term. For any thread. */
    void reprieve() {
        reprieve.grant();
    }

    /** For any thread. */
    List<String> warnings() {
        return reprieved.stream()
                .map(organisation -> "The ledger may have been set back, so this node holds back the erasures of "
                        + SafeText.line(organisation) + " that are due, for up to an hour or until the next start."
                        + " If lost blocks had called one off or extended a term, use SetHold now, or stop the node"
                        + " and restore a later backup.")
                .toList();
    }

    CompletableFuture<Void> round() {
        if (!lease.isCurrent()) {
            return Steps.done();
        }
        if (!history.holds()) {
            history = new ChainAnchor(link);
            anchoredDay = 0;
            reprieve();
        }
        List<String> due = register.dueOrganisations();
        boolean isReprieved = reprieve.lasts();
        reprieved = isReprieved ? due : List.of();
        return Steps.inSequence(isReprieved ? List.<String>of() : due, this::expire)
                .thenCompose(step(expired -> anchorPastDays()))
                .thenCompose(step(anchored -> {
                    log.removeOld(link.head().timestamp());
                    return Steps.done();
                }));
    }

    private CompletableFuture<Void> expire(String organisation) {
        boolean isOwn = register.ownOrganisation().equals(Optional.of(organisation));
        return isOwn || allowanceFor(organisation).tryTake() ? register.call(new Expire(organisation)) : Steps.done();
    }

    private CallAllowance allowanceFor(String organisation) {
        return foreignExpiries.computeIfAbsent(
                organisation,
                unused -> new CallAllowance(FOREIGN_EXPIRIES_AT_ONCE, FOREIGN_EXPIRY_INTERVAL, runtime::nanoTime));
    }

    private CompletableFuture<Void> anchorPastDays() throws IOException {
        for (Optional<Long> next = log.pastDayAfter(anchoredDay);
                next.isPresent();
                next = log.pastDayAfter(anchoredDay)) {
            long day = next.get();
            if (!register.hasLogRoot(day)) {
                return register.call(new AnchorLog(day, log.root(day))).thenCompose(step(anchored -> {
                    anchoredDay = day;
                    return anchorPastDays();
                }));
            }
            anchoredDay = day;
        }
        return Steps.done();
    }
}
