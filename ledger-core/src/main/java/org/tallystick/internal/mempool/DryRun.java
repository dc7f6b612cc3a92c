package org.tallystick.internal.mempool;

import java.util.List;
import java.util.Optional;
import org.tallystick.api.Rejection;
import org.tallystick.api.Rejection.Reason;
import org.tallystick.contract.members.Payer;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.lifecycle.NodeLifecycle;
import org.tallystick.model.SignedTransaction;

/** Runs the admission checks on a transaction without adding it to the mempool. Thread-safe. */
public record DryRun(NodeLifecycle lifecycle, TransactionAdmission admission, RejectionMeter rejections) {
    /** A permanent rejection is counted here, since no submission follows it. */
    public Optional<Rejection> check(SignedTransaction signed) {
        if (!(lifecycle.phase() instanceof NodeLifecycle.Phase.Running)) {
            return Optional.of(new Rejection(Reason.NOT_RUNNING, "the node is not running: " + lifecycle.phase()));
        }
        EncodedTransaction transaction = EncodedTransaction.of(signed);
        Optional<Rejection> rejection = admission
                .validator()
                .checkStructure(transaction)
                .or(() -> checkSignatures(transaction)) // before state checks, which must not leak to a forger
                .or(() -> admission.precheck(transaction));
        if (rejection.isPresent() && !rejection.get().isTransient()) {
            rejections.count(rejection.get().reason());
            Payer payer = admission.payerOf(signed.body());
            if (admission.isOwn(payer)) {
                rejections.warn(rejection.get().reason(), payer);
            }
        }
        return rejection;
    }

    private Optional<Rejection> checkSignatures(EncodedTransaction transaction) {
        return admission.validator().allSignaturesValid(List.of(transaction))
                ? Optional.empty()
                : Optional.of(new Rejection(Reason.BAD_SIGNATURE, "a signature does not verify"));
    }
}
