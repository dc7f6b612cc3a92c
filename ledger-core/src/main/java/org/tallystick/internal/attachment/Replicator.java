package org.tallystick.internal.attachment;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.tallystick.contract.attachments.AttachmentRecords.ClassRules;
import org.tallystick.contract.attachments.AttachmentRecords.Custodian;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.model.SafeText;

/** Fetches from other holders the attachments that this node should hold and lacks. Thread-safe. */
final class Replicator {

    private static final int MAX_MISSING = 1_000_000;
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

    /** The offer of a new attachment may still be under way. */
    private static final Duration OFFER_TIME = Duration.ofSeconds(1);

    /** Bounds the rate of requests for attachments that no holder has. */
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMillis(10);

    /** What is kept for one organisation: its pace, and the holders that failed last, which are asked last. */
    private record Sources(TransferLimiter.Pace pace, Set<PublicKey> failed) {}

    private final HolderParts parts;
    private final AttachmentCopier copier;
    private final PayerBacklog missing;
    private final Executor threads;
    private final Map<String, Sources> sourcesByPayer = new ConcurrentHashMap<>();

    Replicator(HolderParts parts, AttachmentCopier copier) {
        this.parts = parts;
        this.copier = copier;
        this.missing = new PayerBacklog(MAX_MISSING, LONGEST_PAUSE, parts.runtime()::nanoTime);
        this.threads = parts.runtime().newPool("copies");
    }

    void lacks(Registration entry) {
        missing.add(entry.terms().dataClass().organisation(), entry.commitment(), OFFER_TIME);
    }

    void forget(Hash commitment) {
        missing.remove(commitment);
    }

    void forgetAll() {
        missing.clear();
    }

    /** The number of attachments that wait to be fetched. */
    int missing() {
        return missing.size();
    }

    /** Starts the work that is due, and returns. */
    void dispatch() {
        for (Hash commitment : parts.files().damaged()) {
            parts.register().duty(commitment).ifPresent(duty -> lacks(duty.entry()));
        }
        missing.dispatch(threads, parts.lease()::isCurrent, this::fetch);
    }

    private CompletableFuture<Boolean> fetch(PayerBacklog.Job job) {
        if (parts.files().hasSound(job.commitment()) || parts.files().verify(job.commitment())) {
            return completedFuture(true);
        }
        Optional<RegisterClient.Duty> duty = parts.register().duty(job.commitment());
        if (duty.isEmpty()) {
            return completedFuture(true);
        }
        Sources sources = sourcesByPayer.computeIfAbsent(
                job.payer(), unused -> new Sources(parts.limiter().newPace(), ConcurrentHashMap.newKeySet()));
        AttachmentCopier.Wanted wanted = new AttachmentCopier.Wanted(
                job.commitment(), job.payer(), duty.get().entry().terms().validUntil());
        return copyFromAny(bestFirst(duty.get().rules(), sources.failed()).iterator(), wanted, sources);
    }

    /** All other holders, also former ones. */
    private List<PublicKey> bestFirst(ClassRules rules, Set<PublicKey> failed) {
        Set<PublicKey> slow = parts.peers().slowHolders();
        return rules.holders().stream()
                .filter(holder -> !parts.register().isSelf(holder))
                .map(Custodian::node)
                .sorted(Comparator.<PublicKey, Boolean>comparing(failed::contains)
                        .thenComparing(slow::contains))
                .toList();
    }

    private CompletableFuture<Boolean> copyFromAny(
            Iterator<PublicKey> holders, AttachmentCopier.Wanted wanted, Sources sources) {
        if (!holders.hasNext()) {
            return parts.runtime().delay(PAUSE_AFTER_FAILURE).thenApply(paused -> false);
        }
        PublicKey holder = holders.next();
        return copier.copy(holder, wanted, sources.pace())
                .thenApply(copied -> {
                    sources.failed().remove(holder);
                    return true;
                })
                .exceptionallyCompose(Steps.catching(IOException.class, failure -> {
                    sources.failed().add(holder);
                    return copyFromAny(holders, wanted, sources);
                }));
    }

    List<String> warnings() {
        return missing.troubled().entrySet().stream()
                .map(queue -> "This node lacks " + queue.getValue() + " of the attachments that it holds for "
                        + SafeText.line(queue.getKey())
                        + ", and asks the other holders for them. If that lasts, check this"
                        + " disk and their nodes.")
                .toList();
    }
}
