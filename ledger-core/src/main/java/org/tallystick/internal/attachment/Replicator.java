package org.tallystick.internal.attachment;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.IntConsumer;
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

    /** What is kept for one organisation: its pace, and the holders that failed last, which are asked last. */
    private record Sources(IntConsumer pacer, Set<PublicKey> failed) {}

    final PayerBacklog missing;

    private final HolderState node;
    private final Executor threads;
    private final Map<String, Sources> sources = new ConcurrentHashMap<>();

    Replicator(HolderState node) {
        this.node = node;
        this.missing = new PayerBacklog(MAX_MISSING, LONGEST_PAUSE, node.runtime::nanoTime);
        this.threads = node.runtime.callbacks("copies");
    }

    void lacks(Registration entry) {
        missing.add(entry.terms().dataClass().organisation(), entry.commitment(), OFFER_TIME);
    }

    /** Starts the work that is due, and returns. */
    void dispatch() throws IOException {
        for (Hash commitment : node.files.damaged()) {
            node.duty(commitment).ifPresent(duty -> lacks(duty.entry()));
        }
        missing.dispatch(threads, node::mayWork, this::fetch);
    }

    private boolean fetch(PayerBacklog.Job job) throws IOException {
        if (node.files.hasSound(job.commitment()) || node.files.verify(job.commitment())) {
            return true;
        }
        Optional<HolderState.Duty> duty = node.duty(job.commitment());
        if (duty.isEmpty()) {
            return true;
        }
        Sources from = sources.computeIfAbsent(
                job.payer(), unused -> new Sources(node.pacer(), ConcurrentHashMap.newKeySet()));
        for (PublicKey holder : duty.get().rules().holders().stream()
                .filter(other -> !node.isSelf(other))
                .map(Custodian::node)
                .sorted(Comparator.<PublicKey, Boolean>comparing(from.failed()::contains)
                        .thenComparing(node.slowHolders.now()::contains))
                .toList()) {
            try {
                new AttachmentClient(node)
                        .copy(
                                holder,
                                job.commitment(),
                                job.payer(),
                                duty.get().entry().terms().validUntil(),
                                from.pacer());
                from.failed().remove(holder);
                return true;
            } catch (IOException e) {
                from.failed().add(holder);
            }
        }
        node.pause(10);
        return false;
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
