package org.tallystick.contract.governance;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.contract.Call;
import org.tallystick.contract.EncodedCall;
import org.tallystick.contract.Published;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;

/**
 * A governance proposal: calls that execute atomically, with {@link GovernanceContract#ACCOUNT} as their sender.
 *
 * @param epoch the only epoch in which it is valid
 * @param atHeight the earliest block in which the calls may execute; 0 for any
 * @param validUntil the expiry, in block time
 * @param calls 1 to {@link #MAX_CALLS} calls {@linkplain ThresholdCalls#inExecutionOrder in order}, at most 32 KiB in total
 * @param reason a human-readable justification, at most {@link #MAX_REASON} bytes of UTF-8
 * @param evidence ids of supporting evidence, at most {@link #MAX_EVIDENCE}
 */
public record Proposal(
        long epoch,
        long atHeight,
        Instant validUntil,
        @MaxItems(32) List<EncodedCall> calls,
        @Published @MaxBytes(1024) String reason,
        @MaxItems(16) List<Hash> evidence) {
    /** Maximum number of calls. */
    public static final int MAX_CALLS = 32;

    /** Maximum size of the reason, in bytes. */
    public static final int MAX_REASON = 1024;

    /** Maximum number of evidence ids. */
    public static final int MAX_EVIDENCE = 16;

    private static final int MAX_CALL_BYTES = 32 * 1024;

    /** Checks the bounds and copies the lists. */
    public Proposal {
        calls = List.copyOf(calls);
        evidence = List.copyOf(evidence);
        if (epoch < 0 || atHeight < 0) {
            throw new IllegalArgumentException("the epoch and height of a proposal must not be negative");
        }
        if (calls.isEmpty() || calls.size() > MAX_CALLS || evidence.size() > MAX_EVIDENCE) {
            throw new IllegalArgumentException("a proposal has 1 to 32 calls and cites at most 16 proofs");
        }
        if (calls.stream().mapToInt(encoded -> encoded.call().size()).sum() > MAX_CALL_BYTES) {
            throw new IllegalArgumentException("the calls of a proposal have at most 32 KiB together");
        }
        if (Bytes.utf8(reason).size() > MAX_REASON) {
            throw new IllegalArgumentException("a reason has at most 1024 bytes");
        }
    }

    /** Creates a proposal that executes as soon as possible. */
    public static Proposal of(long epoch, Instant validUntil, List<EncodedCall> calls) {
        return new Proposal(epoch, 0, validUntil, calls, "", List.of());
    }

    /** Returns a copy that does not execute below the given height. */
    public Proposal from(long height) {
        return new Proposal(epoch, height, validUntil, calls, reason, evidence);
    }

    /** Returns a copy with a justification, which is permanently visible to all members. */
    public Proposal because(String text) {
        return new Proposal(epoch, atHeight, validUntil, calls, text, evidence);
    }

    /**
     * Returns whether the proposal belongs to the current epoch and has not expired.
     *
     * @param currentEpoch the current epoch
     * @param timestamp the current block's timestamp
     */
    public boolean isValidAt(long currentEpoch, Instant timestamp) {
        return epoch == currentEpoch && !timestamp.isAfter(validUntil);
    }

    /**
     * Returns the calls that change validators, parameters or governors.
     *
     * @throws IllegalArgumentException if a call to the governance contract is malformed or not allowed in a proposal
     */
    public List<Change> changes() {
        return changesIn(calls);
    }

    static List<Change> changesIn(List<EncodedCall> calls) {
        List<Change> changes = new ArrayList<>();
        for (EncodedCall encoded : calls) {
            if (encoded.contract().equals(GovernanceContract.ID.name())) {
                Call<?> call = GovernanceState.decode(encoded.call());
                if (call instanceof Change change) {
                    changes.add(change);
                } else {
                    throw new IllegalArgumentException("a proposal cannot propose, approve or execute another");
                }
            }
        }
        return changes;
    }
}
