package org.tallystick.cli;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.api.AccountClient;
import org.tallystick.api.CallOutcome;
import org.tallystick.api.Preview;
import org.tallystick.cli.TallystickCli.Reply;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.OpenProposal;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.Outcome;

/**
 * One governor's vote for calls that every governor submits with the same command, in any order.
 *
 * <p>The governor proposes them unless an open proposal has exactly these calls, and then approves every such proposal. Concurrent
 * commands may create several, but each governor sees the earliest, which therefore gets all approvals.
 * {@link VoteCommand} likewise retracts or opposes all of them.
 */
record JointProposal(RunningNode node, AccountClient governor, Preview preview) {
    /** Blocks until the vote is final. */
    Reply vote() {
        List<OpenProposal> matching = node.openProposalsLike(preview.proposal());
        Map<Hash, CallOutcome<?>> results = new LinkedHashMap<>();
        if (matching.isEmpty()) {
            CallOutcome<Hash> proposed = governor.callForOutcome(new GovernanceContract.Propose(preview.proposal()))
                    .join();
            results.put(proposed.resultOrThrow(), proposed);
            matching = node.openProposalsLike(preview.proposal()).stream()
                    .filter(open -> !open.approvals().contains(governor.id()))
                    .toList();
        }
        for (OpenProposal open : matching) {
            results.put(
                    open.id(),
                    governor.callForOutcome(new GovernanceContract.Approve(open.proposer(), open.id()))
                            .join());
            if (isDecided()) { // by this vote, or by another one that made it revert
                return Reply.ok(preview + "\nIt has been executed.")
                        .with("id", open.id())
                        .with("executed", true)
                        .with("preview", preview);
            }
        }
        if (results.values().stream().anyMatch(result -> !hasReverted(result))) {
            // A copy was withdrawn meanwhile. An error would hide the approvals that count.
            results.values().removeIf(JointProposal::hasReverted);
        }
        return VoteCommand.replyAfterVotes(node, results, preview, List.of(governor.id()));
    }

    private static boolean hasReverted(CallOutcome<?> result) {
        return result.receiptOrThrow().outcome() instanceof Outcome.Reverted;
    }

    /** Whether a later epoch has the validators that the calls lead to. */
    private boolean isDecided() {
        LedgerConfig decided = node.governance().activeConfig(Long.MAX_VALUE);
        LedgerConfig wanted = preview.validators().orElseThrow().config();
        return decided.epoch() > preview.proposal().epoch()
                && decided.validators().validators().equals(wanted.validators().validators());
    }
}
