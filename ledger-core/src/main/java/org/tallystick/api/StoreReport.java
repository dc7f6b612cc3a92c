package org.tallystick.api;

import java.util.List;
import org.tallystick.model.Hash;

/**
 * The result of checking a store.
 *
 * @param height of the last final block; -1 when it cannot be read
 * @param blocks how many blocks were read and checked
 * @param keys how many state keys were read and checked
 * @param findings what is wrong, at most {@link #MAX_FINDINGS}
 * @param more the number of further findings that are not listed
 */
public record StoreReport(long height, long blocks, long keys, List<Finding> findings, long more) {
    /** Maximum number of listed findings. */
    public static final int MAX_FINDINGS = 1_000;

    /** Copies the list. */
    public StoreReport {
        findings = List.copyOf(findings);
    }

    /** Returns whether there are no findings. */
    public boolean clean() {
        return findings.isEmpty() && more == 0;
    }

    /** An integrity violation. */
    public sealed interface Finding {
        /** Describes the actual and the expected data. */
        String what();
    }

    /** Corruption in the chain head record, which is required to open the store. */
    public record BadHead(String what) implements Finding {}

    /** Corruption in a log of the storage: it has lost durable commits, or the vote journal is unreadable. */
    public record BadLog(String what) implements Finding {}

    /** Corruption in a block, its receipts or its index entries. */
    public record BadBlock(long height, String what) implements Finding {}

    /** Corruption in the historical state or in the history of keys. Peers cannot supply either. */
    public record BadOldState(String what) implements Finding {}

    /** Corruption in a range of the state, starting at a hashed key. */
    public record BadState(Hash from, String what) implements Finding {}
}
