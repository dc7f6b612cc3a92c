package org.tallystick.internal.attachment;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.tallystick.contract.attachments.AttachmentRecords.ClassRules;
import org.tallystick.contract.attachments.AttachmentRecords.Custodian;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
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

    /** Bounds the rate of requests to holders that lack their copies. */
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMillis(10);

    /** Six pauses take about a minute. A holder that is slow for longer fails, or slowness would evade the audit. */
    private static final int MAX_POSTPONEMENTS = 6;

    private enum Verdict {
        SHOWN,
        NOT_SHOWN,
        POSTPONED
    }

    /** The chunk that the other holders must show. */
    private record Sample(Hash commitment, int index, Bytes bytes) {}

    private final HolderParts parts;
    private final Duration interval;
    private final PayerBacklog unaudited;
    private final AuditFindings findings = new AuditFindings();
    private final Executor threads;
    private final Map<String, TransferLimiter.Pace> paceByPayer = new ConcurrentHashMap<>();
    private long nextAudit; // in nanoseconds; guarded by this

    CustodyAuditor(HolderParts parts, Duration interval) {
        this.parts = parts;
        this.interval = interval;
        this.unaudited = new PayerBacklog(SealedFiles.MAX_FILES, LONGEST_PAUSE, parts.runtime()::nanoTime);
        this.threads = parts.runtime().newPool("audits");
        this.nextAudit = parts.runtime().nanoTime() + Math.min(interval.toNanos(), FIRST_AUDIT.toNanos());
    }

    /** True once in each interval; the caller then passes every entry that this node holds to {@link #include}. */
    synchronized boolean beginsAudit() {
        long now = parts.runtime().nanoTime();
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
        findings.forget(commitment);
    }

    void forgetAll() {
        unaudited.clear();
        findings.clear();
    }

    AuditFindings findings() {
        return findings;
    }

    /** Starts the work that is due, and returns. */
    void dispatch() {
        unaudited.dispatch(threads, parts.lease()::isCurrent, this::audit);
        findings.lastCopyOfEachClass().forEach(this::reviewClassOf);
    }

    /** Ends the report of a class as soon as it has a second holder again. */
    private void reviewClassOf(Hash lastCopy) {
        Optional<Registration> entry =
                parts.register().entry(lastCopy).filter(found -> found.erasure().isEmpty());
        if (entry.isEmpty()) {
            findings.forget(lastCopy);
        } else if (!isLastHolder(parts.register().rules(entry.get()))) {
            findings.forgetLastCopies(entry.get().terms().dataClass());
        }
    }

    /** A holder that withdraws its consent or is removed is not asked any more. A ledger with one validator needs only one. */
    private boolean isLastHolder(ClassRules rules) {
        boolean isAlone =
                rules.present().size() == 1 && rules.isHeldBy(parts.register().self());
        return isAlone
                && rules.holders().size() > 1
                && parts.link().validators().size() > 1;
    }

    /** Only the first attempt reads the own copy in full. */
    private CompletableFuture<Boolean> audit(PayerBacklog.Job job) throws IOException {
        Hash commitment = job.commitment();
        Optional<RegisterClient.Duty> duty = parts.register().duty(commitment);
        boolean isFirstAttempt = job.failures() == 0;
        if (duty.isEmpty()
                || !(isFirstAttempt
                        ? parts.files().verify(commitment)
                        : parts.files().hasSound(commitment))) {
            return conclude(job, Map.of());
        }
        if (isLastHolder(duty.get().rules())) {
            findings.addLastCopy(duty.get().entry().terms().dataClass(), commitment);
        }
        ChunkSource own = parts.files().source(commitment);
        int chunks = Chunk.countFor(own.read(0).total());
        int index = parts.runtime().random().nextInt(chunks);
        Sample sample = new Sample(commitment, index, Bytes.wrap(own.read(index).bytes()));
        TransferLimiter.Pace pace = paceByPayer.computeIfAbsent(
                job.payer(), unused -> parts.limiter().newPace());
        return pace.chunks(isFirstAttempt ? chunks : 0)
                .thenCompose(paced -> askOthers(duty.get().rules().present(), sample))
                .thenCompose(verdicts -> conclude(job, verdicts));
    }

    private CompletableFuture<Map<Custodian, Verdict>> askOthers(List<Custodian> holders, Sample sample) {
        List<Custodian> others = holders.stream()
                .filter(holder -> !parts.register().isSelf(holder))
                .toList();
        Map<Custodian, Verdict> verdicts = new LinkedHashMap<>();
        return Steps.inSequence(
                        others, holder -> ask(holder, sample).thenAccept(verdict -> verdicts.put(holder, verdict)))
                .thenApply(askedAll -> verdicts);
    }

    private CompletableFuture<Verdict> ask(Custodian holder, Sample sample) {
        return RemoteChunks.forCopy(parts, holder.node(), sample.commitment(), HolderClient.Patience.SKIP_SLOW)
                .fetch(sample.index())
                .thenApply(
                        chunk -> Bytes.wrap(chunk.bytes()).equals(sample.bytes()) ? Verdict.SHOWN : Verdict.NOT_SHOWN)
                .exceptionallyCompose(Steps.catching(
                        IOException.class,
                        failure -> completedFuture(
                                failure instanceof HolderClient.TooSlow ? Verdict.POSTPONED : Verdict.NOT_SHOWN)));
    }

    /** Notes the findings, and completes with whether every holder has passed. */
    private CompletableFuture<Boolean> conclude(PayerBacklog.Job job, Map<Custodian, Verdict> verdicts) {
        List<String> lacking = verdicts.keySet().stream()
                .filter(holder -> hasFailed(job, holder, verdicts.get(holder)))
                .map(Custodian::organisation)
                .toList();
        // A holder may have seen an erasure order before this node has.
        boolean isConfirmed = !lacking.isEmpty()
                && job.failures() > 0
                && parts.register().duty(job.commitment()).isPresent();
        findings.put(job.commitment(), isConfirmed ? lacking : List.of());
        boolean allPassed = verdicts.values().stream().allMatch(Verdict.SHOWN::equals);
        return parts.runtime()
                .delay(lacking.isEmpty() ? Duration.ZERO : PAUSE_AFTER_FAILURE)
                .thenApply(paused -> allPassed);
    }

    private boolean hasFailed(PayerBacklog.Job job, Custodian holder, Verdict verdict) {
        return switch (verdict) {
            case SHOWN -> false;
            case NOT_SHOWN -> true;
            case POSTPONED ->
                job.failures() >= MAX_POSTPONEMENTS || findings.has(job.commitment(), holder.organisation());
        };
    }
}
