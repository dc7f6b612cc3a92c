package org.tallystick.internal.attachment;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.IntConsumer;
import org.tallystick.contract.attachments.AttachmentRecords.Custodian;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.internal.attachment.AttachmentContent.ChunkSource;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * Audits custody on a schedule: reads this node's own copy of each attachment in full, and compares a random chunk with each other
 * holder's. A damaged copy here goes to the {@link Replicator}; a holder that fails twice is reported until it passes. A slow
 * holder is asked later, so that it cannot hold up the audit of the other copies. Thread-safe.
 */
final class CustodyAuditor {
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(10);

    /** A node that restarts more often than its interval must still audit. */
    private static final Duration FIRST_AUDIT = Duration.ofMinutes(10);

    /** Six pauses take about a minute. A holder that is slow for longer fails, or slowness would evade the audit. */
    private static final int MAX_POSTPONEMENTS = 6;

    final PayerBacklog unaudited;
    final AuditFindings findings = new AuditFindings();

    private final HolderState node;
    private final Duration interval;
    private final Executor threads;
    private final Map<String, IntConsumer> pacers = new ConcurrentHashMap<>();
    private long nextAudit; // in nanoseconds; guarded by this

    CustodyAuditor(HolderState node, Duration interval) {
        this.node = node;
        this.interval = interval;
        this.unaudited = new PayerBacklog(SealedFiles.MAX_FILES, LONGEST_PAUSE, node.runtime::nanoTime);
        this.threads = node.runtime.callbacks("audits");
        this.nextAudit = node.runtime.nanoTime() + Math.min(interval.toNanos(), FIRST_AUDIT.toNanos());
    }

    /** True once in each interval; the caller then passes every entry that this node holds to {@link #include}. */
    synchronized boolean beginsAudit() {
        long now = node.runtime.nanoTime();
        if (now - nextAudit < 0) {
            return false;
        }
        nextAudit = now + interval.toNanos();
        return true;
    }

    void include(Registration entry) {
        unaudited.add(entry.terms().dataClass().organisation(), entry.commitment(), Duration.ZERO);
    }

    void forget(Hash commitment) {
        unaudited.remove(commitment);
        findings.put(commitment, List.of());
    }

    /** Starts the work that is due, and returns. */
    void dispatch() {
        unaudited.dispatch(threads, node::mayWork, this::audit);
    }

    private boolean audit(PayerBacklog.Job job) throws IOException {
        Hash commitment = job.commitment();
        IntConsumer pacer = pacers.computeIfAbsent(job.payer(), unused -> node.pacer());
        Optional<HolderState.Duty> duty = node.duty(commitment);
        List<String> lacking = new ArrayList<>();
        boolean askedAll = true;
        if (duty.isPresent()
                && (job.failures() == 0 ? node.files.verify(commitment, pacer) : node.files.hasSound(commitment))) {
            ChunkSource own = node.files.source(commitment);
            int chunks = Math.floorDiv(own.read(0).total() - 1, AttachmentContent.CHUNK) + 1;
            int index = node.runtime.random().nextInt(chunks);
            byte[] expected = own.read(index).bytes();
            for (Custodian holder : duty.get().rules().present()) {
                try {
                    if (!node.isSelf(holder) && !shows(holder, commitment, index, expected)) {
                        lacking.add(holder.organisation());
                    }
                } catch (AttachmentClient.TooSlow e) {
                    askedAll = false;
                    if (job.failures() >= MAX_POSTPONEMENTS || findings.has(commitment, holder.organisation())) {
                        lacking.add(holder.organisation());
                    }
                }
            }
        }
        boolean isConfirmed = !lacking.isEmpty()
                && job.failures() > 0
                && node.duty(commitment).isPresent();
        findings.put(commitment, isConfirmed ? lacking : List.of());
        if (!lacking.isEmpty()) {
            node.pause(10);
        }
        return askedAll && lacking.isEmpty();
    }

    private boolean shows(Custodian holder, Hash commitment, int index, byte[] expected)
            throws AttachmentClient.TooSlow {
        try {
            ChunkSource theirs = new AttachmentClient(node, false)
                    .source(holder.node(), AttachmentClient.COPY, commitment, Bytes.EMPTY);
            return Arrays.equals(theirs.read(index).bytes(), expected);
        } catch (AttachmentClient.TooSlow e) {
            throw e;
        } catch (IOException e) {
            return false;
        }
    }
}
