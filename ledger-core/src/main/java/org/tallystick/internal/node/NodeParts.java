package org.tallystick.internal.node;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.FinalBlock;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.block.BlockProcessor;
import org.tallystick.internal.block.GovernanceRecovery;
import org.tallystick.internal.chain.FinalChain;
import org.tallystick.internal.engine.EvidencePool;
import org.tallystick.internal.execution.CarriedContracts;
import org.tallystick.internal.lifecycle.LedgerClock;
import org.tallystick.internal.lifecycle.NodeLifecycle;
import org.tallystick.internal.mempool.Mempool;
import org.tallystick.internal.mempool.PendingSubmissions;
import org.tallystick.internal.mempool.TransactionAdmission;
import org.tallystick.internal.peers.NodePermissioning;
import org.tallystick.internal.peers.PeerNetwork;
import org.tallystick.internal.query.CallbackDispatcher;
import org.tallystick.internal.query.QueryService;
import org.tallystick.internal.repair.BackupService;
import org.tallystick.internal.repair.StoreRepairer;
import org.tallystick.model.Genesis;
import org.tallystick.model.NodeId;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.storage.LedgerStore;

/** The parts of a running node, with periodic tasks and an orderly close. */
record NodeParts(
        Genesis genesis,
        NodeId self,
        List<Signer> signers,
        NodeLifecycle lifecycle,
        NodeRuntime runtime,
        LedgerClock clock,
        LedgerStore store,
        FinalChain chain,
        Mempool mempool,
        PendingSubmissions submissions,
        TransactionAdmission admission,
        BlockProcessor worker,
        CarriedContracts contracts,
        QueryService queries,
        BackupService backups,
        HealthMonitor health,
        PeerNetwork peerNetwork,
        NodePermissioning permissioning,
        EvidencePool evidence,
        GovernanceRecovery recoverer,
        StoreRepairer repairer,
        CallbackDispatcher reads,
        CallbackDispatcher changes) {
    private static final Duration BETWEEN_CARE = Duration.ofMillis(500);

    /** The block at a height; one that is damaged is repaired first, if that can be. */
    CompletableFuture<Optional<FinalBlock>> block(long height) {
        return repairer.reading(height, () -> queries.read(() -> chain.reader().block(height)));
    }

    /** Runs the periodic tasks, as long as the node is alive. */
    void takeCare() {
        runtime.schedule(BETWEEN_CARE, this::careAndGoOn);
    }

    private void careAndGoOn() {
        if (!lifecycle.isAlive()) {
            peerNetwork.close(); // so that peers see that it is missing; the timer may wait, as nothing else is due
            return;
        }
        if (mempool.size() > 0 || !submissions.isEmpty() || health.isWaiting()) {
            runtime.markActive();
        }
        boolean isIdle = runtime.isIdle(); // once: the rounds pause only after peers have heard that they do
        careNow(isIdle);
        if (isIdle) {
            runtime.scheduleRoutine(BETWEEN_CARE, this::careAndGoOn);
        } else {
            takeCare();
        }
    }

    private void careNow(boolean isIdle) {
        long now = clock.now();
        if (!mempool.dropExpired(now).isEmpty()) {
            admission.tellWork();
        }
        if (!submissions.isEmpty()) {
            submissions.expire(now);
        }
        health.round(isIdle);
        ValidatorSet validators = chain.head().epochInfo().config().validators();
        if (mempool.size() == 0) {
            admission.remind(List.of()); // nearly always so, and then not worth a look at who validates
            return;
        }
        worker.tryWaiting(chain::head);
        if (validators.indexOf(self).isEmpty()) {
            admission.remind(
                    validators.validators().stream().map(Validator::node).toList());
        }
    }

    /** Closes all parts in the order of their dependencies, then open requests. Idempotent. */
    void close(RuntimeException reason) {
        try {
            if (lifecycle.close()) {
                release(reason);
            }
        } finally {
            reads.end(reason);
            changes.end(reason);
        }
    }

    private void release(RuntimeException reason) {
        try {
            peerNetwork.close();
        } finally {
            try {
                runtime.close();
            } finally {
                contracts.close();
                repairer.close(reason);
                store.close();
            }
        }
    }
}
