package org.tallystick.internal.attachment;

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

/**
 * Attachments that wait for some work, in one queue for each organisation. Each queue has its own worker, so attachments that
 * do not exist, or holders that answer slowly, delay only the organisation that registered them. Thread-safe.
 */
final class PayerBacklog {
    private static final Logger LOG = LoggerFactory.getLogger(PayerBacklog.class);
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    /** Keeps a doubled pause within a long. */
    private static final int MAX_DOUBLINGS = 20;

    private static final Duration LATE = Duration.ofSeconds(5);

    /** An attachment in a queue; {@code dueAt} is in nanoseconds. */
    record Job(String payer, Hash commitment, long dueAt, int failures) {}

    /** The work for one attachment. */
    interface Attempt {
        /** Completes with whether the job is finished. Otherwise, also after a failure, it is tried again after a pause. */
        CompletableFuture<Boolean> run(Job job) throws IOException;
    }

    private static final class Lane {
        final NavigableSet<Job> jobs =
                new TreeSet<>(Comparator.comparingLong(Job::dueAt).thenComparing(Job::commitment));
        long failing;
        boolean hasWorker;
    }

    private final int capacity;
    private final Duration longestPause;
    private final LongSupplier nanoTime;
    private final Map<String, Lane> lanes = new HashMap<>();
    private final Map<Hash, Job> jobs = new HashMap<>();

    /**
     * Makes an empty backlog.
     *
     * @param capacity beyond this number of jobs, only a payer with less than an equal share of it can add one
     * @param longestPause pauses after failures double from one second to this
     */
    PayerBacklog(int capacity, Duration longestPause, LongSupplier nanoTime) {
        this.capacity = capacity;
        this.longestPause = longestPause;
        this.nanoTime = nanoTime;
    }

    /** Adds a job, unless the attachment has one or the payer has no room. */
    synchronized void add(String payer, Hash commitment, Duration delay) {
        Lane lane = lanes.computeIfAbsent(payer, unused -> new Lane());
        boolean hasRoom = jobs.size() < capacity || lane.jobs.size() < capacity / lanes.size();
        if (hasRoom && !jobs.containsKey(commitment)) {
            insert(new Job(payer, commitment, nanoTime.getAsLong() + delay.toNanos(), 0));
        }
    }

    private void insert(Job job) {
        Lane lane = lanes.get(job.payer());
        jobs.put(job.commitment(), job);
        lane.jobs.add(job);
        lane.failing += isFailing(job) ? 1 : 0;
    }

    /** One failure can be a transfer that was still under way. */
    private static boolean isFailing(Job job) {
        return job.failures() > 1;
    }

    /** Returns whether the attachment had a job. */
    synchronized boolean remove(Hash commitment) {
        Job job = jobs.remove(commitment);
        if (job != null) {
            Lane lane = lanes.get(job.payer());
            lane.jobs.remove(job);
            lane.failing -= isFailing(job) ? 1 : 0;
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
    synchronized SortedMap<String, Integer> troubled() {
        long lateBefore = nanoTime.getAsLong() - LATE.toNanos();
        SortedMap<String, Integer> sizes = new TreeMap<>();
        lanes.forEach((payer, lane) -> {
            if (lane.failing > 0 || (!lane.jobs.isEmpty() && lane.jobs.first().dueAt() <= lateBefore)) {
                sizes.put(payer, lane.jobs.size());
            }
        });
        return sizes;
    }

    /**
     * Starts a worker for each queue that has a job due and no worker.
     *
     * @param threads must run tasks side by side when they block
     * @param mayWork asked before each job; false ends the worker
     */
    void dispatch(Executor threads, BooleanSupplier mayWork, Attempt attempt) {
        for (Lane lane : claimDueLanes()) {
            threads.execute(() -> work(lane, threads, mayWork, attempt));
        }
    }

    private synchronized List<Lane> claimDueLanes() {
        List<Lane> claimed = lanes.values().stream()
                .filter(lane -> !lane.hasWorker && due(lane).isPresent())
                .toList();
        claimed.forEach(lane -> lane.hasWorker = true);
        return claimed;
    }

    private synchronized void release(Lane lane) {
        lane.hasWorker = false;
    }

    /** Does the next job of a queue, and then hands the one after it to a new task. */
    private void work(Lane lane, Executor threads, BooleanSupplier mayWork, Attempt attempt) {
        Steps.start(() -> doNextJob(lane, mayWork, attempt)).whenComplete((hasWorked, failure) -> {
            if (failure == null && hasWorked) {
                threads.execute(() -> work(lane, threads, mayWork, attempt));
            } else {
                release(lane);
            }
        });
    }

    /** Completes with false if there is nothing to do now. */
    private CompletableFuture<Boolean> doNextJob(Lane lane, BooleanSupplier mayWork, Attempt attempt) {
        Optional<Job> next = due(lane);
        if (next.isEmpty() || !mayWork.getAsBoolean()) {
            return completedFuture(false);
        }
        Job job = next.get();
        return Steps.start(() -> attempt.run(job)).handle((isFinished, failure) -> {
            if (failure != null) {
                LOG.debug(
                        "the work for the attachment {} failed, and is tried again",
                        job.commitment(),
                        SafeText.thrown(failure));
            }
            settle(job, failure == null && isFinished);
            return true;
        });
    }

    private synchronized Optional<Job> due(Lane lane) {
        return lane.jobs.isEmpty() || lane.jobs.first().dueAt() > nanoTime.getAsLong()
                ? Optional.empty()
                : Optional.of(lane.jobs.first());
    }

    private synchronized void settle(Job job, boolean finished) {
        if (remove(job.commitment()) && !finished) {
            long pause =
                    Math.min(FIRST_PAUSE.toNanos() << Math.min(job.failures(), MAX_DOUBLINGS), longestPause.toNanos());
            insert(new Job(job.payer(), job.commitment(), nanoTime.getAsLong() + pause, job.failures() + 1));
        }
    }
}
