package org.tallystick.testkit.sim;

import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * The processor of a simulated machine, and the time that it needs for each kind of work. Other work takes no time. All times
 * are in nanoseconds of one core, from 0 to one second.
 *
 * @param cores the number of cores, 1 to 1024
 * @param sign one signature
 * @param verify a single signature, or the first of a batch
 * @param verifyInBatch each further signature of a batch
 * @param hashKibibyte hashing 1,024 bytes; a node hashes every payload that it receives once
 * @param execute executing one token transaction, including its share of the state root
 * @param message sending or receiving one message; gossip announcements are free, since the real transport batches them
 */
public record SimCosts(
        int cores, long sign, long verify, long verifyInBatch, long hashKibibyte, long execute, long message) {
    /** Two cores on which no work takes time; the default of a simulation. */
    public static final SimCosts NONE = new SimCosts(2, 0, 0, 0, 0, 0, 0);

    private static final int MAX_CORES = 1024;
    private static final long MAX_NANOS = 1_000_000_000;
    private static final int COMPONENTS = 7;

    /** Checks the bounds. */
    public SimCosts {
        if (cores < 1 || cores > MAX_CORES) {
            throw new IllegalArgumentException("cores must be from 1 to " + MAX_CORES + ", not " + cores);
        }
        for (long nanos : new long[] {sign, verify, verifyInBatch, hashKibibyte, execute, message}) {
            if (nanos < 0 || nanos > MAX_NANOS) {
                throw new IllegalArgumentException("a cost must be from 0 to " + MAX_NANOS + " ns, not " + nanos);
            }
        }
    }

    /**
     * Parses the output of {@link #text}.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static SimCosts parse(String text) {
        if (!text.matches("\\d{1,4}(,\\d{1,10}){" + (COMPONENTS - 1) + "}")) {
            throw new IllegalArgumentException(
                    "costs are CORES,SIGN,VERIFY,BATCH,HASH,EXECUTE,MESSAGE in nanoseconds, not \"" + text + "\"");
        }
        long[] values =
                Arrays.stream(text.split(",")).mapToLong(Long::parseLong).toArray();
        return new SimCosts((int) values[0], values[1], values[2], values[3], values[4], values[5], values[6]);
    }

    /** Returns the components in order, separated by commas. */
    public String text() {
        return LongStream.of(cores, sign, verify, verifyInBatch, hashKibibyte, execute, message)
                .mapToObj(Long::toString)
                .collect(Collectors.joining(","));
    }

    /** Returns whether no work takes time. */
    public boolean isFree() {
        return sign + verify + verifyInBatch + hashKibibyte + execute + message == 0;
    }

    long ofVerifying(int signatures) {
        return signatures == 0 ? 0 : verify + (signatures - 1) * verifyInBatch;
    }

    long ofReceiving(int bytes) {
        return message + hashKibibyte * bytes / 1024;
    }
}
