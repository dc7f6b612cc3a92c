package org.tallystick.internal.node.block;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.tallystick.internal.execution.ExecutionTrace;
import org.tallystick.internal.execution.ExecutionTrace.Fingerprint;
import org.tallystick.internal.node.block.DisputeMessage.ResultReport;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Hash;
import org.tallystick.model.ValidatorSet;

/** Compares this validator's execution of one block with the reports of the others. Not thread-safe. */
final class ResultComparison {
    final BlockHeader header;
    final Hash block;
    final ExecutionTrace trace;
    final ValidatorSet validators;
    final boolean isRejectedHere;
    final long executedAt;
    final RejectionTally rejections;

    private final BitSet reporters = new BitSet();
    private final BitSet suspects = new BitSet();
    private final Map<Integer, Long> dissent = new HashMap<>(); // voting power by transaction index
    private int compared;
    private ResultReport ownReport; // computed on demand

    ResultComparison(
            BlockHeader header,
            Hash block,
            ExecutionTrace trace,
            ValidatorSet validators,
            boolean isRejectedHere,
            long executedAt) {
        this.header = header;
        this.block = block;
        this.trace = trace;
        this.validators = validators;
        this.isRejectedHere = isRejectedHere;
        this.executedAt = executedAt;
        this.rejections = new RejectionTally(header, validators, isRejectedHere);
        this.compared = trace.size();
    }

    ResultReport ownReport() {
        if (ownReport == null) {
            ownReport = new ResultReport(block, isRejectedHere, trace.fingerprints(block));
        }
        return ownReport;
    }

    boolean hasReportOf(int validator) {
        return reporters.get(validator);
    }

    /**
     * Adds a validator's first report. Returns the indexes of the transactions that are nondeterministic if the report is true:
     * the first with a different output, and later ones that had the same input. The others may only have read their writes.
     */
    List<Integer> add(int validator, ResultReport report) {
        reporters.set(validator);
        // A proposer can always make its own block fail, so its report alone must not restrict the next block.
        boolean isProposer = isProposer(validator);
        int common = Math.min(trace.size(), report.fingerprints().size());
        compared = isProposer ? compared : Math.min(compared, common);
        List<Integer> accused = new ArrayList<>();
        for (int i = 0; i < common; i++) {
            Fingerprint own = ownReport().fingerprints().get(i);
            Fingerprint other = report.fingerprints().get(i);
            if (own.output() != other.output()) {
                if (!isProposer) {
                    suspects.set(i);
                    rejections.hasSuspects = true;
                }
                if (accused.isEmpty() || own.input() == other.input()) {
                    accused.add(i);
                    dissent.merge(i, validators.power(validator), Long::sum);
                }
            }
        }
        return accused;
    }

    boolean isProposer(int validator) {
        return validators.get(validator).key().equals(header.proposer());
    }

    /** Whether so many validators accuse a transaction that one of them is honest. */
    boolean isNondeterministic(int index) {
        return dissent.getOrDefault(index, 0L) > validators.maxFaulty();
    }

    /** The indexes of the transactions whose output differs in some report. */
    IntStream suspects() {
        return suspects.stream();
    }

    /** The indexes of the transactions whose output is the same in all reports. */
    IntStream agreed() {
        return IntStream.range(0, compared).filter(index -> !suspects.get(index));
    }
}
