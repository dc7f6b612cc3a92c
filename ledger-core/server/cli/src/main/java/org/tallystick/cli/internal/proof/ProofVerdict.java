package org.tallystick.cli.internal.proof;

import java.util.HashSet;
import java.util.Set;
import org.tallystick.cli.internal.ledger.TransactionReport;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.model.Hash;
import org.tallystick.proof.Claim;
import org.tallystick.proof.ErasureReceipts;
import org.tallystick.proof.VerificationResult;

/**
 * The final output line and exit code for a valid proof. A valid proof can show a failure or omit the outcome. Text from the
 * ledger never appears in or after the verdict.
 */
enum ProofVerdict {
    PROVEN(0, "the facts above are proven."),
    SUCCEEDED(0, "the call SUCCEEDED."),
    ERASED(0, "the erasure is COMPLETE."),
    EXISTED(0, "each file that you named EXISTED when the notary recorded it, and is unchanged."),
    WITNESSED(0, "each file that you named EXISTED by the time of the witness, which confirms no earlier time."),
    FILE_DIFFERS(1, "a file that you named is NOT PROVEN."),
    NOT_COMPARED(4, "the proof is valid, but NO FILE WAS COMPARED; name them with --files."),
    NO_EFFECT(4, "a call in this file did NOT succeed, and had no effect."),
    NO_OUTCOME(4, "this file does NOT show whether its call succeeded."),
    NO_RECEIPT(4, "this file names an erasure order, but is NOT the whole receipt of one."),
    NOT_ERASED(4, "the erasure is NOT complete."),
    NOT_WITNESSED(5, "the proof is valid, but NO witness that you trust confirms when it existed."),
    NOT_EXTENDED(6, "the proof is valid, but does NOT show that the ledger extends the older anchor.");

    final int exitCode;
    final String line;

    ProofVerdict(int exitCode, String sentence) {
        this.exitCode = exitCode;
        this.line = "Verdict: " + sentence;
    }

    /** The file's author chooses the claims, so the worst claim determines the verdict. */
    static ProofVerdict of(VerificationResult.Verified verified) {
        Set<Hash> calls = new HashSet<>();
        Set<Hash> succeeded = new HashSet<>();
        for (Claim claim : verified.proof().claims()) {
            if (claim instanceof Claim.Included included) {
                calls.add(TransactionCodec.id(included.transaction().body()));
            } else if (claim instanceof Claim.Ended ended) {
                if (!ended.receipt().succeeded() || TransactionReport.hasFailedStep(ended.receipt())) {
                    return NO_EFFECT;
                }
                succeeded.add(ended.receipt().transactionId());
            }
        }
        if (!succeeded.containsAll(calls)) {
            return NO_OUTCOME;
        }
        if (ErasureReceipts.ordersIn(verified).isEmpty()) {
            return calls.isEmpty() ? PROVEN : SUCCEEDED;
        }
        return ErasureReceipts.in(verified)
                .map(receipt -> receipt.isComplete() ? ERASED : NOT_ERASED)
                .orElse(NO_RECEIPT);
    }

    /** Returns this verdict if it is already a failure or the condition holds; otherwise the given one. */
    ProofVerdict provided(boolean condition, ProofVerdict otherwise) {
        return exitCode != 0 || condition ? this : otherwise;
    }
}
