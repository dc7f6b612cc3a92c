package org.tallystick.attachments.internal;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.model.Hash;
import org.tallystick.model.SafeText;
import org.tallystick.support.Backoff;

/**
 * Retry queue for attachment jobs, partitioned by organisation. Each partition has its own worker, so nonexistent attachments
 * and slow custodians delay only the organisation that registered them. Thread-safe.
 */
final class PayerBacklog {
    private static final Logger LOG = LoggerFactory.getLogger(PayerBacklog.class);
    private static final Duration INITIAL_BACKOFF = Duration.ofSeconds(1);
    /** Prevents overflow of the exponential backoff. */
    private static final Duration OVERDUE_THRESHOLD = Duration.ofSeconds(5);

    /** A queued attachment; {@code dueAt} is in nanoseconds. */
    record Job(String payer, Hash commitment, long dueAt, int failures) {}

    /** Processes one attachment. */
    interface Attempt {
        /** Completes with whether the job is finished. Unfinished and failed jobs are retried with backoff. */
        CompletableFuture<Boolean> run(Job job) throws IOException;
    }

    private static final class Partition {
        final NavigableSet<Job> jobs =
                new TreeSet<>(Comparator.comparingLong(Job::dueAt).thenComparing(Job::commitment));
        long failing;
        boolean hasWorker;
    }

    private final int capacity;
    private final Backoff backoff;
    private final LongSupplier nanoTime;
    private final Map<String, Partition> partitions = new HashMap<>();
    private final Map<Hash, Job> jobs = new HashMap<>();

    /**
     * Creates an empty backlog.
     *
     * @param capacity above this number of jobs, only payers below their fair share can add one
     * @param maxBackoff the cap of the exponential backoff, which starts at one second
     */
    PayerBacklog(int capacity, Duration maxBackoff, LongSupplier nanoTime) {
        this.capacity = capacity;
        this.backoff = new Backoff(INITIAL_BACKOFF, maxBackoff);
        this.nanoTime = nanoTime;
    }

    /** Adds a job, unless the attachment already has one or the payer has no capacity. */
    synchronized void add(String payer, Hash commitment, Duration delay) {
        Partition partition = partitions.computeIfAbsent(payer, unused -> new Partition());
        boolean hasCapacity = jobs.size() < capacity || partition.jobs.size() < capacity / partitions.size();
        if (hasCapacity && !jobs.containsKey(commitment)) {
            insert(new Job(payer, commitment, nanoTime.getAsLong() + delay.toNanos(), 0));
        }
    }

    private void insert(Job job) {
        Partition partition = partitions.get(job.payer());
        jobs.put(job.commitment(), job);
        partition.jobs.add(job);
        partition.failing += isFailing(job) ? 1 : 0;
    }

    /** A single failure may only mean that a transfer was still in flight. */
    private static boolean isFailing(Job job) {
        return job.failures() > 1;
    }

    /** Returns whether the attachment had a job. */
    synchronized boolean remove(Hash commitment) {
        Job job = jobs.remove(commitment);
        if (job != null) {
            Partition partition = partitions.get(job.payer());
            partition.jobs.remove(job);
            partition.failing -= isFailing(job) ? 1 : 0;
        }
        return job != null;
    }

    synchronized void clear() {
        List.copyOf(jobs.keySet()).forEach(this::remove);
    }

    synchronized int size() {
        return jobs.size();
    }

    /** The sizes of the queues in which a job keeps failing, or has been due for five seconds. */
    synchronized SortedMap<String, Integer> stalledQueues() {
        long lateBefore = nanoTime.getAsLong() - OVERDUE_THRESHOLD.toNanos();
        SortedMap<String, Integer> sizes = new TreeMap<>();
        partitions.forEach((payer, partition) -> {
            if (partition.failing > 0
                    || (!partition.jobs.isEmpty() && partition.jobs.first().dueAt() <= lateBefore)) {
                sizes.put(payer, partition.jobs.size());
            }
        });
        return sizes;
    }

    /**
     * Starts a worker for each queue that has a due job and no worker.
     *
     * @param threads must run blocking tasks concurrently
     * @param mayWork checked before each job; false stops the worker
     */
    void dispatch(Executor threads, BooleanSupplier mayWork, Attempt attempt) {
        for (Partition partition : claimDuePartitions()) {
            threads.execute(() -> work(partition, threads, mayWork, attempt));
        }
    }

    private synchronized List<Partition> claimDuePartitions() {
        List<Partition> claimed = partitions.values().stream()
                .filter(partition -> !partition.hasWorker && due(partition).isPresent())
                .toList();
        claimed.forEach(partition -> partition.hasWorker = true);
        return claimed;
    }

    private synchronized void release(Partition partition) {
        partition.hasWorker = false;
    }

    /** Runs a queue's next job, then submits a new task for the following one. */
    private void work(Partition partition, Executor threads, BooleanSupplier mayWork, Attempt attempt) {
        IoFutures.start(() -> doNextJob(partition, mayWork, attempt)).whenComplete((hasWorked, failure) -> {
            if (failure == null && hasWorked) {
                threads.execute(() -> work(partition, threads, mayWork, attempt));
            } else {
                release(partition);
            }
        });
    }

    /** Completes with false if there is nothing to do now. */
    private CompletableFuture<Boolean> doNextJob(Partition partition, BooleanSupplier mayWork, Attempt attempt) {
        Optional<Job> next = due(partition);
        if (next.isEmpty() || !mayWork.getAsBoolean()) {
            return completedFuture(false);
        }
        Job job = next.get();
        return IoFutures.start(() -> attempt.run(job)).handle((isFinished, failure) -> {
            if (failure != null) {
                LOG.debug("the task for attachment {} failed; retrying", job.commitment(), SafeText.thrown(failure));
            }
            settle(job, failure == null && isFinished);
            return true;
        });
    }

    private synchronized Optional<Job> due(Partition partition) {
        return partition.jobs.isEmpty() || partition.jobs.first().dueAt() > nanoTime.getAsLong()
                ? Optional.empty()
                : Optional.of(partition.jobs.first());
    }

    private synchronized void settle(Job job, boolean finished) {
        if (remove(job.commitment()) && !finished) {
            long pause = backoff.delay(job.failures() + 1).toNanos();
            insert(new Job(job.payer(), job.commitment(), nanoTime.getAsLong() + pause, job.failures() + 1));
        }
    }
}
