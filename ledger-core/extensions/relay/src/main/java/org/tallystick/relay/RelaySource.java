package org.tallystick.relay;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofResult;
import org.tallystick.api.TransactionStatus;
import org.tallystick.bridge.BridgeContract.Client;
import org.tallystick.model.LedgerException;

/** The ledger that a relay reads from. Methods are blocking and may throw {@link LedgerException}. */
record RelaySource(Ledger ledger) {
    /** Twice a call's validity period, by which time its future has completed. */
    private static final long MAX_WAIT_SECONDS = 120;

    /** Waits for a response from either ledger. */
    static <T> T await(CompletableFuture<T> response) {
        try {
            return response.get(MAX_WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LedgerException("it is being closed", e);
        } catch (ExecutionException e) {
            throw new LedgerException(String.valueOf(e.getCause().getMessage()), e.getCause());
        } catch (TimeoutException e) {
            throw new LedgerException("a node has not responded for " + MAX_WAIT_SECONDS + " s", e);
        }
    }

    long height() {
        return ledger.head().height();
    }

    /** Whether this node has another block at the cursor's height. A missing block is inconclusive. */
    boolean hasDiverged(ChainCursor cursor) {
        return await(cursor.check(ledger)) == ChainCursor.Status.DIVERGED;
    }

    /** Returns the cursor that precedes a height, with the hash of this node's block if that is known. */
    ChainCursor cursorBefore(long height) {
        return await(ChainCursor.find(ledger, height - 1)).orElse(ChainCursor.startAt(height));
    }

    Optional<FinalBlock> block(long height) {
        return await(ledger.chain().block(height));
    }

    /** Lowers a height to the end of one epoch proof, so that a proof of it starts in the given epoch. */
    long withinReach(long height, long epoch) {
        return prove(ProofRequest.epochs(), epoch) instanceof ProofResult.Created made
                ? Math.min(height, made.proof().attested().height())
                : height;
    }

    /** Builds a proof that starts in the given epoch, and is attested as early as possible. */
    ProofResult prove(ProofRequest request, long epoch) {
        // Without a link, a node may attest a proof from the genesis with its latest block.
        boolean mayBeAttestedLater = epoch == 0 && request.links().isEmpty();
        ProofRequest pinned = mayBeAttestedLater ? linkingItsBlock(request) : request;
        return await(ledger.prove(pinned.since(epoch)));
    }

    private ProofRequest linkingItsBlock(ProofRequest request) {
        if (request.subject() instanceof ProofRequest.Subject.BlockAt block) {
            return request.linking(block.height());
        } else if (request.subject() instanceof ProofRequest.Subject.ReceiptOf receipt
                && await(ledger.status(receipt.id())) instanceof TransactionStatus.Final done) {
            return request.linking(done.receipt().height());
        }
        return request;
    }

    /** Builds a proof that continues the client's chain. */
    ProofResult prove(ProofRequest request, Client client) {
        return prove(client.known().isEmpty() ? request : request.linking(client.height()), client.epoch());
    }
}
