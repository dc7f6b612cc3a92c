package org.tallystick.benchmarks.cluster.counters;

import java.util.Locale;

/** A quantity that grows while a node runs. */
public enum Counter {
    /** Final blocks. */
    BLOCKS,
    /** Final transactions. */
    TRANSACTIONS,
    /** Durable appends to the vote journal. */
    JOURNAL_SYNCS,
    /** The payload of those appends. */
    JOURNAL_BYTES,
    /** Synced writes to the store or its commit log. */
    STORE_SYNCS,
    /** Write batches that reach RocksDB. */
    STORE_BATCHES,
    /** Puts and deletes in those batches. */
    STORE_ROWS,
    /** The keys and values of all commits, before they are coalesced or compacted. */
    STORE_BYTES,
    /** Point reads and scanned ranges that reach the store, except through snapshots. */
    STORE_READS,
    /** Transport frames to all peers. */
    MESSAGES_SENT,
    /** The size of those frames, without TLS and TCP overhead. */
    BYTES_SENT,
    /** Signatures with the validator key. */
    SIGNATURES_MADE,
    /** Verified signatures of transactions, votes and certificates. */
    SIGNATURES_VERIFIED,
    /** How often a thread blocked; Linux only. */
    VOLUNTARY_SWITCHES,
    /** How often a thread was preempted; Linux only. */
    INVOLUNTARY_SWITCHES,
    /** Allocation on the Java heap. */
    ALLOCATED_BYTES,
    /** CPU time; read in nanoseconds, and reported in milliseconds. */
    CPU_MS;

    /** The field name in a JSON result. */
    public String field() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Converts a value that was read to the unit of the report. */
    double inReportUnit(long value) {
        return this == CPU_MS ? value / 1e6 : (double) value;
    }
}
