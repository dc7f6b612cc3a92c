package org.tallystick.relay;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.LedgerState;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofResult;
import org.tallystick.api.RevertedException;
import org.tallystick.bridge.BridgeContract;
import org.tallystick.bridge.BridgeContract.BlockMark;
import org.tallystick.bridge.BridgeContract.Client;
import org.tallystick.bridge.BridgeContract.Epoch;
import org.tallystick.bridge.BridgeContract.EpochEnd;
import org.tallystick.bridge.BridgeContract.KnownBlock;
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
    /** An upper estimate of a link's size, for a chain of up to 2^32 blocks. */
    private static final int LINK_BYTES = 1_100;

    /** The number of times in a row that another account may advance the client first. */
    private static final int MAX_LOST_RACES = 8;

    /** Reports a fork, if any. Advances the client after a validator set change, or when a third of its trusting period has elapsed. */
    Client update(RelaySource source) {
        Client client = target.client();
        reportEvidenceOfNode(source, client);
        if (client.latest()
                .filter(latest -> latest.height() > source.height() || contradicts(source, client.epoch(), latest))
                .isPresent()) {
            reportAnyFork(source, client);
        }
        compareKnownBlock(source, client);
        Instant due = client.trustedUntil()
                .minus(client.trustingPeriod().multipliedBy(2).dividedBy(3));
        boolean isWanted = source.ledger().config().epoch() > client.epoch()
                || target.ledger().now().isAfter(due);
        return isWanted ? advance(source, source.height()) : client;
    }

    /** Advances the client to at least a height of the source, in as many calls as its epochs need. */
    Client advance(RelaySource source, long height) {
        Client client = target.client();
        int lostRaces = 0;
        while (client.height() < height) {
            Optional<Bytes> proof = nextUpdate(source, client, height, lostRaces > 0);
            if (proof.isEmpty()) {
                break;
            }
            try {
                target.call(new BridgeContract.Update(target.sourceName(), proof.get()));
                lostRaces = 0;
            } catch (RevertedException e) {
                lostRaces++;
                if (target.client().height() == client.height() || lostRaces > MAX_LOST_RACES) {
                    throw e;
                }
            }
            client = target.client();
        }
        return client;
    }

    /**
     * Returns the proof that takes the client furthest in one call; empty if the validators have not attested a block yet.
     *
     * @param isContended whether to link the next heights too, so that a competing update of a few blocks does not invalidate it
     */
    private Optional<Bytes> nextUpdate(RelaySource source, Client client, long height, boolean isContended) {
        ProofResult whole =
                source.prove(ProofRequest.block(source.withinReach(height, client.epoch())), client.epoch());
        if (whole instanceof ProofResult.NotFinalYet) {
            return Optional.empty();
        }
        int links = isContended ? ProofRequest.MAX_LINKS : 1;
        long stop = furthestStop(whole.resultOrThrow(), target.maxProofBytes() - links * LINK_BYTES);
        long[] heights = LongStream.range(client.height(), stop)
                .limit(links)
                .filter(link -> link > 0)
                .toArray();
        return Optional.of(source.prove(ProofRequest.block(stop).linking(heights), client.epoch())
                .resultOrThrow()
                .toBytes());
    }

    /** Returns the height of the last epoch boundary, or the attested block, up to which a proof fits a size. */
    static long furthestStop(Proof whole, int maxBytes) {
        int steps = Math.min(1, whole.steps().size());
        while (steps < whole.steps().size()
                && prefix(whole, steps + 1).toBytes().size() <= maxBytes) {
            steps++;
        }
        Proof prefix = prefix(whole, steps);
        if (prefix.toBytes().size() > maxBytes) {
            throw new LedgerException("that ledger has too many validators: the proof of one change takes "
                    + prefix.toBytes().size() + " bytes, and a call here can have " + maxBytes);
        }
        return prefix.attested().height();
    }

    private static Proof prefix(Proof whole, int steps) {
        if (steps == whole.steps().size()) {
            return new Proof(whole.steps(), whole.attested(), whole.certificate(), Optional.empty(), List.of());
        }
        EpochTransition next = whole.steps().get(steps);
        return new Proof(whole.steps().subList(0, steps), next.last(), next.certificate(), Optional.empty(), List.of());
    }

    /** Submits the fork that the source node has detected, even if the client is on that node's branch. */
    private void reportEvidenceOfNode(RelaySource source, Client client) {
        source.ledger()
                .operations()
                .forkEvidence()
                .filter(fork -> fork.proofs().stream()
                        .allMatch(proof -> proof.steps().isEmpty() && client.admitsAsEvidence(proof)))
                .filter(fork -> target.runQuery(new BridgeContract.EpochOf(target.sourceName(), fork.epoch()))
                        .filter(epoch -> epoch.isAccountable(target.ledger().now(), client))
                        .isPresent())
                .ifPresent(fork -> report(client, fork.epoch(), fork.height(), fork.proofs()));
    }

    /** Compares the client's highest block that the source has reached. If that one matches, so do all below it. */
    private void compareKnownBlock(RelaySource source, Client client) {
        long head = source.height();
        Optional<KnownBlock> conflicting = client.known().stream()
                .filter(known -> known.height() <= head)
                .reduce((lower, higher) -> higher)
                .filter(known -> source.hasDiverged(ChainCursor.after(known.height(), known.block())));
        if (conflicting.isPresent()) {
            long height = conflicting.get().height();
            long epoch = Math.min(client.epoch(), source.ledger().config().epoch());
            report(
                    client,
                    epoch,
                    height,
                    List.of(source.prove(ProofRequest.block(head).linking(height), epoch)
                            .resultOrThrow()));
        }
    }

    /** Freezes the client, and ends the round. */
    private void report(Client client, long epoch, long height, List<Proof> proofs) {
        if (!proofs.stream().allMatch(client::admitsAsEvidence)) {
            throw new LedgerException("this node's block " + height + " of that ledger is not on the branch that the"
                    + " governors have registered; restart the node with an empty store");
        }
        target.call(new BridgeContract.ReportFork(
                target.sourceName(), epoch, proofs.stream().map(Proof::toBytes).toList()));
        throw new LedgerException("that ledger has forked at or below block " + height);
    }

    /** Whether a block conflicts with the source chain. A block above the head is checked against its epoch and the head. */
    private static boolean contradicts(RelaySource source, long epoch, BlockMark trusted) {
        boolean hasEpochEnded =
                source.ledger().config().epoch() > epoch; // read first, so its end is not above the head
        long head = source.height();
        if (trusted.height() <= head) {
            return source.hasDiverged(ChainCursor.after(trusted.height(), trusted.block()));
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
                ProofRequest own =
                        ProofRequest.block(source.withinReach(Math.min(trusted.height(), source.height()), epoch));
                Proof evidence = evidenceIn(source.prove(own, epoch).resultOrThrow());
                if (client.admitsAsEvidence(evidence)) {
                    report(client, epoch, trusted.height(), List.of(evidence));
                }
            }
        }
    }

    /** If the real epoch ended below the forged block, its last block is the evidence. Later steps might not fit in a call. */
    private static Proof evidenceIn(Proof own) {
        if (own.steps().isEmpty()) {
            return own;
        } else if (RecoveryCertificate.isRecoveryBlock(own.steps().get(0).last())) {
            throw new LedgerException("the light client follows validators that a recovery has replaced; the governors"
                    + " must register a checkpoint from after it with bridge Register");
        }
        return prefix(own, 0);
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
        for (Versions.ActiveVersion version : RelaySource.await(source.versions(emitter))) {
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
