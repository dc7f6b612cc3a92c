package org.tallystick.bridge.relay;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofResult;
import org.tallystick.bridge.BridgeContract.BlockMark;
import org.tallystick.bridge.BridgeContract.Client;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.proof.Proof;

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

    Optional<Hash> blockHash(long height) {
        return await(ledger.chain().blockHash(height));
    }

    Optional<FinalBlock> block(long height) {
        return await(ledger.chain().block(height));
    }

    /** Builds a proof that starts in the given epoch. */
    ProofResult prove(ProofRequest request, long epoch) {
        return await(ledger.prove(request.since(epoch)));
    }

    /**
     * Builds a proof that the client accepts. Once the client knows its epoch's last block, only that block can attest earlier
     * ones.
     */
    ProofResult prove(ProofRequest request, Client client) {
        ProofResult result = prove(request, client.epoch());
        long end = client.latest()
                .filter(BlockMark::endsEpoch)
                .map(BlockMark::height)
                .orElse(0L);
        if (!(result instanceof ProofResult.Created made)
                || made.proof().attested().height() >= end) {
            return result;
        }
        BlockHeader subject = made.proof().subject();
        Proof last = prove(ProofRequest.block(end), client.epoch()).resultOrThrow();
        Optional<List<Hash>> path = await(ledger.chain().historyPath(subject.height(), end));
        if (path.isEmpty()) {
            return new ProofResult.Pruned("the history up to block " + subject.height() + " is not kept here");
        }
        return new ProofResult.Created(new Proof(
                List.of(),
                last.attested(),
                last.certificate(),
                Optional.of(new Proof.Ancestor(subject, path.get())),
                made.proof().claims()));
    }
}
