package org.tallystick.node.cluster;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.AccountClient;
import org.tallystick.api.CallOutcome;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.api.Subscription;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.contract.Event;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.Release;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.internal.common.runtime.ServiceFutures;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Hash;

/**
 * Submits and approves governance proposals on behalf of a cluster's governors.
 *
 * @param governors the keys of their accounts; the first proposes, and the others approve in this order
 * @param timeout for each of their calls
 */
record ClusterGovernance(List<PrivateKey> governors, Duration timeout) {
    /** Collects as many approvals as the current threshold requires. */
    void decide(Ledger node, Call<?>... calls) {
        int threshold = node.config()
                .governance()
                .orElseThrow(() -> new IllegalStateException("this ledger has no governors"))
                .threshold();
        AccountClient proposer = node.account(governors.get(0));
        Hash proposal =
                vote(proposer, new GovernanceContract.Propose(node.governance().proposal(calls)));
        for (PrivateKey governor : governors.subList(1, threshold)) {
            vote(node.account(governor), new GovernanceContract.Approve(proposer.id(), proposal));
        }
    }

    /** Uploads and releases a version, without a grace period since a test may have stopped nodes, and waits until it is active. */
    ContractCode release(Ledger node, Contract<?> contract) {
        ContractCode code = LedgerGovernance.codeOf(contract);
        Release release = awaitWithTimeout(node.governance().upload(node.account(governors.get(0)), code));
        CompletableFuture<Void> activated = new CompletableFuture<>();
        try (Subscription blocks = node.chain().subscribe(node.head().height() + 1, block -> {
            if (node.query(new RegistryContract.AllVersions()).join().versionOf(release.name()) >= release.version()) {
                activated.complete(null);
            }
        })) {
            blocks.ended()
                    .whenComplete((ended, fault) -> activated.completeExceptionally(new IllegalStateException(
                            "the node has stopped before " + code + " became active", fault)));
            decide(node, release.withGracePeriod(Duration.ZERO));
            awaitWithTimeout(activated);
        }
        return code;
    }

    private <T> T awaitWithTimeout(CompletableFuture<T> future) {
        return ServiceFutures.join(future, timeout);
    }

    /** The final vote succeeds even if the approved calls revert; only an event reports that. */
    private <R> R vote(AccountClient governor, Call<R> vote) {
        CallOutcome<R> result = awaitWithTimeout(governor.callForOutcome(vote));
        R future = result.resultOrThrow();
        for (Event event : result.events()) {
            if (event instanceof GovernanceContract.Postponed) {
                throw new IllegalStateException("a call in the proposal has reverted: " + event);
            }
        }
        return future;
    }
}
