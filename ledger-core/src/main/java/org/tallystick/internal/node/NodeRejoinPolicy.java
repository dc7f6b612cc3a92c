package org.tallystick.internal.node;

import java.time.Duration;
import java.util.Optional;
import org.tallystick.api.DivergenceEvidence;
import org.tallystick.internal.node.block.RejoinPolicy;
import org.tallystick.internal.node.chain.DivergenceStore;
import org.tallystick.model.ValidatorSet;

/** Lets a node that cannot reproduce a certified block skip it with a snapshot, if its settings and its engine allow that. */
record NodeRejoinPolicy(LedgerContext context, DivergenceStore divergences, ForwardReferences forward)
        implements RejoinPolicy {
    @Override
    public boolean allowsRejoin(ValidatorSet validators) {
        boolean isValidator = !context.config.validatorKeys().isEmpty()
                && validators.indexOf(context.self).isPresent();
        return context.config.syncLimits().allowsRejoin()
                && context.config.engine().certifiesHonestExecution()
                && (isValidator || forward.synchronizer().isJoining());
    }

    @Override
    public boolean isBelowCheckpoint() {
        return forward.synchronizer().isBelowCheckpoint();
    }

    @Override
    public void rejoin(DivergenceEvidence evidence, Optional<Duration> retryAfter) {
        divergences.record(evidence);
        forward.synchronizer()
                .skipBlock(evidence.height(), context.meters.rejoins.record(evidence.summary()), retryAfter);
    }

    @Override
    public void onReproduced(long height) {
        divergences.withdraw(height);
    }
}
