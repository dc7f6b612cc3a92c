package org.tallystick.internal.node;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofRequest.Subject;
import org.tallystick.api.ProofResult;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Validator;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.VerificationResult;
import org.tallystick.proof.VerificationResult.Verified;

/** A node's proofs, and the verifier that trusts the node's own chain. Thread-safe. */
final class NodeProofs {
    private final LedgerNode ledger;
    private final LedgerContext context;
    private final NodeSupervisor supervisor;
    private final NodeRequests requests;

    NodeProofs(LedgerNode ledger, LedgerParts parts) {
        this.ledger = ledger;
        this.context = parts.context;
        this.supervisor = parts.supervisor;
        this.requests = parts.requests;
    }

    /** A node with a gap in its history may lack the default links, and still has the proof that was requested. */
    CompletableFuture<ProofResult> prove(ProofRequest request) {
        return requests.readLatest(parts -> {
            ProofRequest linked = withLinks(request, parts.chain().head());
            return parts.queries()
                    .prove(linked)
                    .thenCompose(result -> result instanceof ProofResult.Pruned && !linked.equals(request)
                            ? parts.queries().prove(request)
                            : CompletableFuture.completedFuture(result));
        });
    }

    /** Adds the links without which the holder of a trust file would reject the proof, unless the request has its own. */
    private ProofRequest withLinks(ProofRequest request, BlockState head) {
        Subject subject = request.subject();
        if (!request.links().isEmpty()) {
            return request;
        } else if (subject instanceof Subject.HistoryOf history && history.height() > 0) {
            return request.linking(history.height() - 1, history.height());
        }
        boolean isOfPastBlock = subject instanceof Subject.BlockAt
                || subject instanceof Subject.TransactionWith
                || subject instanceof Subject.ReceiptOf;
        return isOfPastBlock && request.sinceEpoch() == 0 && hasOutgrownFounder(head)
                ? request.linking(head.height())
                : request;
    }

    private boolean hasOutgrownFounder(BlockState head) {
        List<Validator> first = ledger.genesis().validators().validators();
        return first.size() == 1
                && !first.equals(head.epochInfo().config().validators().validators());
    }

    CompletableFuture<Verified> proveAndVerify(ProofRequest request) {
        // The node's own checkpoint needs no epoch transitions, but it can attest nothing until its epoch has a block.
        LightClient client = lightClient();
        LedgerConfig own = client.trusted().config();
        Hash attesting = supervisor.node().chain().head().header().configHash();
        long epoch = attesting.equals(ConfigCodec.hash(own)) ? own.epoch() : 0;
        return prove(request.since(epoch).linking()).thenApply(result -> {
            VerificationResult verdict = client.verify(result.resultOrThrow());
            if (verdict instanceof VerificationResult.Rejected rejected) {
                throw new LedgerException("the proof is invalid, " + rejected.reason() + ": " + rejected.message());
            }
            return (Verified) verdict;
        });
    }

    /** A node that is below its operator's checkpoint trusts that, since its own validators may have been replaced. */
    LightClient lightClient() {
        Checkpoint own = ledger.governance().checkpoint();
        Optional<Checkpoint> ahead =
                context.config.syncLimits().checkpoint().filter(given -> given.height() > own.height());
        LightClient client = LightClient.of(
                        ledger.genesis(), ahead.orElse(own), context.config.engine()::finalityVerifier)
                .with(ledger::now);
        return ahead.isPresent() ? client : client.knowing(this::finalBlockAt);
    }

    /** A verifier outlives its node, and then relies on its checkpoint alone. */
    private Optional<Hash> finalBlockAt(long height) {
        try {
            FinalChain chain = supervisor.node().chain();
            return height > chain.head().height()
                    ? Optional.empty()
                    : chain.reader().hash(height);
        } catch (LedgerException closedOrUnreadable) {
            return Optional.empty();
        }
    }
}
