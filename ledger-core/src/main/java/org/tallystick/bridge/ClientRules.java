package org.tallystick.bridge;

import static org.tallystick.bridge.ProofChecks.require;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.bridge.BridgeContract.BlockMark;
import org.tallystick.bridge.BridgeContract.Client;
import org.tallystick.bridge.BridgeContract.Epoch;
import org.tallystick.bridge.BridgeContract.EpochEnd;
import org.tallystick.bridge.BridgeContract.EpochKey;
import org.tallystick.bridge.BridgeContract.Fault;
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
        if (client.latest()
                .filter(latest -> latest.height() >= attested.height())
                .isPresent()) {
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
                renewed.isAfter(client.trustedUntil()) ? renewed : client.trustedUntil(),
                false);
        tables.put(context, ledger, moved);
        return moved;
    }

    private static void requireContinuation(Client client, Proof proof) throws ContractRevert {
        List<BlockMark> blocks = ProofChecks.blocksOf(proof);
        BlockMark first = blocks.get(0);
        client.latest().ifPresent(blocks::add);
        require(!ProofChecks.isFork(blocks), Fault.CONFLICT);
        // Validators whose last block is known have retired, even if their successors are not known yet. They vouch for
        // that block and its history, and for nothing else.
        require(client.latest().filter(BlockMark::endsEpoch).orElse(first).equals(first), Fault.OTHER_EPOCH);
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
        while (first - client.firstEpoch() < max && !isAccountable(context, client, stored(context, ledger, first))) {
            tables.epochs().remove(context, new EpochKey(ledger, first++));
        }
        return first;
    }

    /** Evidence is valid for one trusting period after an epoch. Otherwise old stolen keys could freeze a client at will. */
    private static boolean isAccountable(CallContext context, Client client, Epoch epoch) {
        return epoch.end()
                .map(end -> context.timestamp().isBefore(end.leftAt().plus(client.trustingPeriod())))
                .orElse(true);
    }

    /** Evidence may start in an earlier epoch, since a fork can advance the client to the attacker's validators. */
    void reportFork(ReportFork call, CallContext context) throws ContractRevert {
        Client client = tables.active(context, call.ledger());
        Epoch epoch = tables.findEpoch(context, call.ledger(), call.epoch())
                .filter(found -> isAccountable(context, client, found))
                .orElseThrow(() -> new ContractRevert(new ProofRejected(Fault.OTHER_EPOCH)));
        // No trusted block is set, because the proof is expected to contradict it.
        Checkpoint validators = new Checkpoint(
                client.chainId(),
                0,
                Hash.ZERO,
                ProofChecks.checkpoint(epoch.file()).config());
        List<BlockMark> blocks = new ArrayList<>();
        client.latest().ifPresent(blocks::add);
        epoch.end().ifPresent(end -> blocks.add(end.last()));
        for (Bytes file : call.proofs()) {
            blocks.addAll(ProofChecks.blocksOf(
                    checks.verify(context, validators, ProofChecks.read(file)).proof()));
        }
        require(ProofChecks.isFork(blocks), new NoFork());
        tables.freeze(context, call.ledger(), client, true);
    }

    private Epoch stored(CallContext context, String ledger, long epoch) {
        return tables.epochs().get(context, new EpochKey(ledger, epoch)).orElseThrow();
    }
}
