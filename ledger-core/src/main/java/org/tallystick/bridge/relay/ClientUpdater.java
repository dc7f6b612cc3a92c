package org.tallystick.bridge.relay;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.api.LedgerState;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofResult;
import org.tallystick.bridge.BridgeContract;
import org.tallystick.bridge.BridgeContract.BlockMark;
import org.tallystick.bridge.BridgeContract.Client;
import org.tallystick.bridge.BridgeContract.Epoch;
import org.tallystick.bridge.BridgeContract.EpochEnd;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.StateKeys;
import org.tallystick.contract.registry.Versions;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.LedgerException;
import org.tallystick.proof.EpochTransition;
import org.tallystick.proof.Proof;

/** Keeps the target's light client for the source ledger up to date and monitors it for forks. Methods are blocking. */
record ClientUpdater(RelayTarget target) {
    /** Advances the client after a validator set change, or when a third of its trusting period has elapsed. */
    Client update(RelaySource source) {
        Client client = target.client();
        long head = source.height();
        if (client.latest()
                .filter(latest -> latest.height() > head || contradicts(source, client.epoch(), latest))
                .isPresent()) {
            reportAnyFork(source, client);
        }
        Instant due = client.trustedUntil()
                .minus(client.trustingPeriod().multipliedBy(2).dividedBy(3));
        boolean isWanted = source.ledger().config().epoch() > client.epoch()
                || target.ledger().now().isAfter(due);
        if (!isWanted || head <= client.latest().map(BlockMark::height).orElse(0L)) {
            return client;
        }
        ProofResult fullProof = source.prove(ProofRequest.block(head), client.epoch());
        if (fullProof instanceof ProofResult.NotFinalYet) {
            return client; // the registered epoch has no block yet
        }
        for (Bytes piece : splitProof(fullProof.resultOrThrow(), target.maxProofBytes())) {
            target.call(new BridgeContract.Update(target.sourceName(), piece));
        }
        return target.client();
    }

    /** Splits a proof at epoch boundaries. Each file ends with the block that starts the next. */
    static List<Bytes> splitProof(Proof fullProof, int maxBytes) {
        List<Bytes> pieces = new ArrayList<>();
        int steps = fullProof.steps().size();
        int from = 0;
        do {
            int to = Math.min(from + 1, steps);
            while (to < steps && piece(fullProof, from, to + 1).size() <= maxBytes) {
                to++;
            }
            Bytes piece = piece(fullProof, from, to);
            if (piece.size() > maxBytes) {
                throw new LedgerException("that ledger has too many validators: the proof of one change takes "
                        + piece.size() + " bytes, and a call here can have " + maxBytes);
            }
            pieces.add(piece);
            from = to;
        } while (from < steps);
        return pieces;
    }

    private static Bytes piece(Proof fullProof, int from, int to) {
        List<EpochTransition> steps = fullProof.steps().subList(from, to);
        if (to == fullProof.steps().size()) {
            return new Proof(steps, fullProof.attested(), fullProof.certificate(), Optional.empty(), List.of())
                    .toBytes();
        }
        EpochTransition next = fullProof.steps().get(to);
        return new Proof(steps, next.last(), next.certificate(), Optional.empty(), List.of()).toBytes();
    }

    /** Whether a block conflicts with the source chain. A block above the head is checked against its epoch and the head. */
    private static boolean contradicts(RelaySource source, long epoch, BlockMark trusted) {
        boolean hasEpochEnded =
                source.ledger().config().epoch() > epoch; // read first, so its end is not above the head
        long head = source.height();
        if (trusted.height() <= head) {
            return source.blockHash(trusted.height())
                    .filter(hash -> !hash.equals(trusted.block()))
                    .isPresent();
        }
        return hasEpochEnded
                || source.block(head)
                        .filter(block -> BlockMark.of(block.block().header()).conflictsWith(trusted))
                        .isPresent();
    }

    /**
     * The evidence starts in the first epoch in which the client has a forged block, as its validators are still the genuine
     * ones.
     */
    private void reportAnyFork(RelaySource source, Client client) {
        for (long epoch = client.firstEpoch(); epoch <= client.epoch(); epoch++) {
            BlockMark trusted = target.runQuery(new BridgeContract.EpochOf(target.sourceName(), epoch))
                    .flatMap(Epoch::end)
                    .map(EpochEnd::last)
                    .or(client::latest)
                    .orElseThrow();
            if (contradicts(source, epoch, trusted)) {
                ProofRequest own = ProofRequest.block(Math.min(trusted.height(), source.height()));
                Bytes evidence = evidenceIn(source.prove(own, epoch).resultOrThrow());
                target.call(new BridgeContract.ReportFork(target.sourceName(), epoch, List.of(evidence)));
                throw new LedgerException("that ledger has forked at or below block " + trusted.height());
            }
        }
    }

    /** If the real epoch ended below the forged block, its last block is the evidence. Later steps might not fit in a call. */
    private static Bytes evidenceIn(Proof own) {
        if (own.steps().isEmpty()) {
            return own.toBytes();
        } else if (RecoveryCertificate.isRecoveryBlock(own.steps().get(0).last())) {
            throw new LedgerException("the light client follows validators that a recovery has replaced; the governors"
                    + " must register a checkpoint from after it with bridge Register");
        }
        return piece(own, 0, 0);
    }

    /** Proves the schema of the source version that has a route's event in the target's format, unless already proven. */
    void proveForm(RelaySource source, RelayRoute route) {
        ContractId emitter = route.names().emitter();
        if (target.runQuery(new BridgeContract.HasForm(target.sourceName(), emitter.name(), route.formHash()))) {
            return;
        }
        int version = versionWithForm(source.ledger().state(), route);
        ProofRequest schema = ProofRequest.ledgerValue(StateKeys.schema(emitter, version));
        Bytes proof = source.prove(schema, target.client()).resultOrThrow().toBytes();
        target.call(BridgeContract.ProveSchema.of(target.sourceName(), emitter, version, proof));
    }

    private static int versionWithForm(LedgerState source, RelayRoute route) {
        ContractId emitter = route.names().emitter();
        for (Versions.InForce version : RelaySource.await(source.versions(emitter))) {
            boolean hasForm = RelaySource.await(source.schema(emitter, version.version())).stream()
                    .flatMap(schema -> schema.events().stream())
                    .anyMatch(event -> BridgeContract.formOf(event).equals(route.formHash()));
            if (hasForm) {
                return version.version();
            }
        }
        throw new LedgerException("no version of its contract " + emitter + " has the event "
                + route.form().name() + " in the form that " + route.names().acceptor()
                + " expects here; compile that against the same record");
    }
}
