package org.tallystick.cli.internal.governance;

import java.util.List;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.contract.governance.Proposal;

/** Splits a mandate that exceeds one proposal into parts, which the governors approve in sequence. */
final class MandateParts {
    private MandateParts() {}

    /** Returns the calls if they fit in one proposal. */
    static <T> List<T> requireSinglePart(List<T> calls) {
        if (countOf(calls) > 1) {
            throw Exit.USAGE.because("this mandate needs " + countOf(calls)
                    + " proposals: propose mandate 1, and each further part once the previous one is approved");
        }
        return calls;
    }

    /** Returns the calls in the given part (1-based). */
    static <T> List<T> part(List<T> calls, int number) {
        if (number < 1 || number > countOf(calls)) {
            throw Exit.USAGE.because("this mandate has the parts 1 to " + countOf(calls));
        }
        return calls.subList((number - 1) * Proposal.MAX_CALLS, Math.min(calls.size(), number * Proposal.MAX_CALLS));
    }

    private static int countOf(List<?> calls) {
        return (calls.size() + Proposal.MAX_CALLS - 1) / Proposal.MAX_CALLS;
    }
}
