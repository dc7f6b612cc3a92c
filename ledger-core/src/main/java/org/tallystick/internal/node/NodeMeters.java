package org.tallystick.internal.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerAttachments;
import org.tallystick.api.Metrics;
import org.tallystick.api.Projection;
import org.tallystick.contract.members.QuotaRecords.QuotaUse;
import org.tallystick.crypto.SignatureCheck;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.node.block.BlockCommitter;
import org.tallystick.internal.node.health.Diagnostician;
import org.tallystick.internal.node.lifecycle.DurationMeter;
import org.tallystick.internal.node.mempool.RejectionMeter;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.PublicKey;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StorageException;

/** The meters behind a node's {@link Metrics}. They survive a reopening of the store. Thread-safe. */
final class NodeMeters {
    final DurationMeter execution;
    final DurationMeter sync;
    final DurationMeter finality;
    final RejectionMeter rejections;
    final RejoinTracker rejoins;
    final SignatureMeter signatures = new SignatureMeter();
    private final DurationMeter verification;
    final AtomicLong transactions = new AtomicLong();
    final AtomicLong quarantined = new AtomicLong();
    private final Map<PublicKey, Long> proposed = new ConcurrentHashMap<>();
    private final Map<PublicKey, Long> signed = new ConcurrentHashMap<>();

    NodeMeters(LongSupplier nanoTime) {
        execution = new DurationMeter(nanoTime);
        sync = new DurationMeter(nanoTime);
        finality = new DurationMeter(nanoTime);
        rejections = new RejectionMeter(nanoTime);
        rejoins = new RejoinTracker(nanoTime);
        verification = new DurationMeter(nanoTime);
    }

    /**
     * Estimates the fixed cost of a block from recent ones. Execution counts for no more than the commit, since batching saves
     * nothing of what expensive calls take.
     */
    int blockCostMillis() {
        long commit = sync.recentNanos();
        return (int) Math.min(Integer.MAX_VALUE, (commit + Math.min(commit, execution.recentNanos())) / 1_000_000);
    }

    SignatureVerifier timed(SignatureVerifier verifier) {
        return new SignatureVerifier() {
            @Override
            public boolean verify(PublicKey key, byte[] message, Bytes signature) {
                return verifier.verify(key, message, signature);
            }

            @Override
            public boolean[] verifyAll(List<SignatureCheck> checks) {
                return checks.isEmpty() ? new boolean[0] : verification.time(() -> verifier.verifyAll(checks));
            }
        };
    }

    void count(BlockCommitter.Step step, ConsensusEngine engine) {
        LedgerConfig config = step.last().epochInfo().config();
        ValidatorSet validators = config.validators();
        for (BlockState block : step.blocks()) {
            transactions.addAndGet(block.header().transactionCount());
            if (validators.indexOf(block.header().proposer()).isPresent()) { // under proof of work any key can propose
                proposed.merge(block.header().proposer(), 1L, Long::sum);
            }
        }
        engine.finalityVerifier(config.parameters())
                .signers(step.last().header().chainId(), validators, step.certificate())
                .forEach(index -> signed.merge(validators.get(index).key(), 1L, Long::sum));
    }

    Metrics read(
            NodeParts node,
            Ledger ledger,
            ConsensusEngine engine,
            Diagnostician diagnostician,
            Health health,
            List<Metrics.Series> services) {
        BlockState head = node.chain().head();
        ValidatorSet validators = head.epochInfo().config().validators();
        List<QuotaUse> quotas = quotas(node, head);
        return new NodeMetrics(
                health,
                head.ref(),
                validators.epoch(),
                node.driver().status().view(),
                transactions.get(),
                signatures.made(),
                signatures.verified(),
                node.mempool().size(),
                node.peerNetwork().peers().size(),
                engine.requiredOnline(validators),
                diagnostician.validators(proposed, signed),
                verification.read(),
                execution.read(),
                sync.read(),
                finality.read(),
                size(node.store()),
                quotas,
                rejections.counts(),
                withPendingActions(withExecutionFaults(services), head, ledger),
                ledger.service(Projection.class).map(Projection::peekLag),
                ledger.service(LedgerAttachments.class).map(LedgerAttachments::usage));
    }

    private List<Metrics.Series> withExecutionFaults(List<Metrics.Series> services) {
        Metrics.Series counter = Metrics.Series.of(
                "tallystick_quarantined_transactions_total",
                "Transactions quarantined as nondeterministic, too slow or failing with an Error",
                quarantined.get());
        return Stream.concat(services.stream(), Stream.of(counter)).toList();
    }

    private static List<Metrics.Series> withPendingActions(
            List<Metrics.Series> services, BlockState head, Ledger ledger) {
        List<Metrics.Series> all = new ArrayList<>(services);
        try {
            all.addAll(PendingActionMetrics.decisions(head));
            if (ledger.service(LedgerAttachments.class).isPresent()) {
                all.addAll(PendingActionMetrics.erasures(head));
            }
        } catch (StorageException e) {
            return services; // the health check reports the cause
        }
        return List.copyOf(all);
    }

    /** Returns the quotas refilled to the last block's timestamp, so that all nodes report the same values. */
    private static List<QuotaUse> quotas(NodeParts node, BlockState head) {
        try {
            return node.quotas().ofOrganisations(head);
        } catch (StorageException e) {
            return List.of(); // the health check reports the cause
        }
    }

    private static long size(LedgerStore store) {
        try {
            return store.sizeInBytes();
        } catch (StorageException e) {
            return 0; // the health check reports the cause
        }
    }
}
