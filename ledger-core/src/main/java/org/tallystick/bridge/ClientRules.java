package org.tallystick.bridge;

import static org.tallystick.bridge.ProofChecks.require;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.tallystick.bridge.BridgeContract.BlockMark;
import org.tallystick.bridge.BridgeContract.Client;
import org.tallystick.bridge.BridgeContract.Epoch;
import org.tallystick.bridge.BridgeContract.EpochEnd;
import org.tallystick.bridge.BridgeContract.EpochKey;
import org.tallystick.bridge.BridgeContract.Fault;
import org.tallystick.bridge.BridgeContract.KnownBlock;
import org.tallystick.bridge.BridgeContract.NoFork;
import org.tallystick.bridge.BridgeContract.ProofRejected;
import org.tallystick.bridge.BridgeContract.ReportFork;
import org.tallystick.bridge.BridgeContract.Update;
import org.tallystick.bridge.BridgeContract.Updated;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.EpochTransition;
import org.tallystick.proof.Proof;
import org.tallystick.proof.VerificationResult.Verified;

/** Rules for light client updates, and for freezing a client on evidence of a fork. */
record ClientRules(ClientTables tables, ProofChecks checks) {
    void update(Update call, CallContext context) throws ContractRevert {
        Client client = tables.active(context, call.ledger());
        Client moved = follow(context, call.ledger(), client, ProofChecks.read(call.proof()));
        context.emit(new Updated(call.ledger(), moved.epoch()));
    }

    /**
     * Verifies a proof from an active client's epoch, and advances the client if the attested block is the newest. Writes
     * nothing on revert.
     */
    Client follow(CallContext context, String ledger, Client client, Proof unverified) throws ContractRevert {
        Epoch trusted = stored(context, ledger, client.epoch());
        Duration period = client.trustingPeriod();
        Checkpoint checkpoint = ProofChecks.checkpoint(trusted.file())
                .trustedFor(client.trustedUntil().minus(period), period);
        Verified verified = checks.verify(context, checkpoint, unverified);
        Proof proof = verified.proof();
        BlockMark attested = BlockMark.of(proof.attested());
        requireContinuation(client, proof);
        if (attested.height() <= client.height()) {
            return client;
        }
        recordEpochs(context, ledger, client, trusted, proof.steps());
        Instant renewed = verified.checkpoint().expiry().orElseThrow();
        Client moved = new Client(
                client.chainId(),
                client.registration(),
                period,
                pruneOldEpochs(context, ledger, client, 2 * proof.steps().size()),
                client.epoch() + proof.steps().size(),
                Optional.of(attested),
                knownAfter(client, proof),
                client.unfrozenAt(),
                renewed.isAfter(client.trustedUntil()) ? renewed : client.trustedUntil(),
                false);
        tables.put(context, ledger, moved);
        return moved;
    }

    /** The attested block must be one that the client knows, or a proven descendant of its highest. */
    private static void requireContinuation(Client client, Proof proof) throws ContractRevert {
        require(!showsFork(client, List.of(), List.of(proof)), Fault.CONFLICT);
        boolean isKnown = client.known().stream()
                .anyMatch(block -> block.height() == proof.attested().height());
        require(
                isKnown
                        || client.known().isEmpty()
                        || proof.blockAt(client.height()).isPresent(),
                Fault.NOT_LINKED);
        // Only the validators that the client's latest block names may continue it.
        BlockMark first = ProofChecks.blocksOf(proof).get(0);
        require(
                isKnown
                        || client.latest()
                                .filter(BlockMark::endsEpoch)
                                .orElse(first)
                                .equals(first),
                Fault.OTHER_EPOCH);
    }

    /** Whether verified proofs conflict with one another, with the client's blocks, or with further recorded ones. */
    private static boolean showsFork(Client client, List<BlockMark> recorded, List<Proof> proofs) {
        List<BlockMark> marks = new ArrayList<>(recorded);
        client.latest().ifPresent(marks::add);
        List<KnownBlock> blocks = new ArrayList<>(client.known());
        for (Proof proof : proofs) {
            marks.addAll(ProofChecks.blocksOf(proof));
            blocks.addAll(ProofChecks.chainOf(proof));
        }
        marks.forEach(mark -> blocks.add(new KnownBlock(mark.height(), mark.block())));
        return ProofChecks.isFork(marks) || ProofChecks.differAtOneHeight(blocks);
    }

    private static List<KnownBlock> knownAfter(Client client, Proof proof) {
        Map<Long, KnownBlock> byHeight = new TreeMap<>();
        client.known().forEach(block -> byHeight.put(block.height(), block));
        ProofChecks.chainOf(proof).forEach(block -> byHeight.put(block.height(), block));
        return byHeight.values().stream()
                .skip(Math.max(0, byHeight.size() - BridgeContract.MAX_KNOWN_BLOCKS))
                .toList();
    }

    private void recordEpochs(
            CallContext context, String ledger, Client client, Epoch first, List<EpochTransition> steps) {
        Bytes file = first.file();
        for (EpochTransition step : steps) {
            BlockMark last = BlockMark.of(step.last());
            long next = step.next().epoch();
            Epoch ended = new Epoch(file, Optional.of(new EpochEnd(last, context.timestamp())));
            tables.epochs().put(context, new EpochKey(ledger, next - 1), ended);
            file = new Checkpoint(client.chainId(), last.height(), last.block(), step.next()).toBytes();
        }
        if (!steps.isEmpty()) {
            EpochKey present = new EpochKey(ledger, client.epoch() + steps.size());
            tables.epochs().put(context, present, new Epoch(file, Optional.empty()));
        }
    }

    /** Removes up to {@code max} epochs whose evidence has expired, and returns the first retained epoch. */
    private long pruneOldEpochs(CallContext context, String ledger, Client client, int max) {
        long first = client.firstEpoch();
        while (first - client.firstEpoch() < max
                && !stored(context, ledger, first).isAccountable(context.timestamp(), client)) {
            tables.epochs().remove(context, new EpochKey(ledger, first++));
        }
        return first;
    }

    /** Evidence may start in an earlier epoch, since a fork can advance the client to the attacker's validators. */
    void reportFork(ReportFork call, CallContext context) throws ContractRevert {
        Client client = tables.active(context, call.ledger());
        Epoch epoch = tables.findEpoch(context, call.ledger(), call.epoch())
                .filter(found -> found.isAccountable(context.timestamp(), client))
                .orElseThrow(() -> new ContractRevert(new ProofRejected(Fault.OTHER_EPOCH)));
        // No trusted block is set, because the proof is expected to contradict it.
        Checkpoint validators = new Checkpoint(
                client.chainId(),
                0,
                Hash.ZERO,
                ProofChecks.checkpoint(epoch.file()).config());
        List<Proof> proofs = new ArrayList<>();
        for (Bytes file : call.proofs()) {
            proofs.add(
                    checks.verify(context, validators, ProofChecks.read(file)).proof());
        }
        List<BlockMark> end = epoch.end().map(EpochEnd::last).stream().toList();
        require(proofs.stream().allMatch(client::admitsAsEvidence) && showsFork(client, end, proofs), new NoFork());
        tables.freeze(context, call.ledger(), client, true);
    }

    private Epoch stored(CallContext context, String ledger, long epoch) {
        return tables.epochs().get(context, new EpochKey(ledger, epoch)).orElseThrow();
    }
}
