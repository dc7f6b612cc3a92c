package org.tallystick.node.cluster;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.tallystick.api.AccountClient;
import org.tallystick.api.CallResult;
import org.tallystick.api.Ledger;
import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.Hash;

/**
 * Takes decisions in the name of a cluster's governors.
 *
 * @param governors the keys of their accounts; the first proposes, and the others approve in this order
 * @param timeout for each of their calls
 */
record Decisions(List<PrivateKey> governors, Duration timeout) {
    /** Collects as many approvals as the threshold in force asks for. */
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

    /** The deciding vote succeeds even if the decided calls revert; only an event tells. */
    private <R> R vote(AccountClient governor, Call<R> vote) {
        CallResult<R> result = governor.call(vote)
                .orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS)
                .join();
        R answer = result.resultOrThrow();
        for (Event event : result.events()) {
            if (event instanceof GovernanceContract.Postponed) {
                throw new IllegalStateException("a call of the decision has reverted: " + event);
            }
        }
        return answer;
    }
}
