package org.tallystick.cli;

import java.util.List;
import org.tallystick.api.AccountClient;
import org.tallystick.api.CallResult;
import org.tallystick.api.Preview;
import org.tallystick.cli.TallystickCli.Reply;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.OpenProposal;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;

/**
 * One governor's vote for calls that every governor submits with the same command, in any order.
 *
 * <p>The governor proposes them unless an open proposal has exactly these calls, and then approves every such proposal. Concurrent
 * commands may create several, but each governor sees the earliest, which therefore gets all approvals.
 */
record JointProposal(RunningNode node, AccountClient governor, Preview preview) {
    /** Blocks until the vote is final. */
    Reply vote() {
        List<OpenProposal> matching = matching();
        Hash id = null; // of the latest vote; there is at least one
        CallResult<?> result = null;
        if (matching.isEmpty()) {
            CallResult<Hash> proposed = governor.call(new GovernanceContract.Propose(preview.proposal()))
                    .join();
            id = proposed.resultOrThrow();
            result = proposed;
            matching = matching().stream()
                    .filter(open -> !open.approvals().contains(governor.id()))
                    .toList();
        }
        for (OpenProposal open : matching) {
            id = open.id();
            result = governor.call(new GovernanceContract.Approve(open.proposer(), id))
                    .join();
            if (isDecided()) { // by this vote, or by another one that made it revert
                return Reply.ok(preview + "\nIt has been executed.")
                        .with("id", id)
                        .with("executed", true)
                        .with("preview", preview);
            }
        }
        return VoteCommand.replyAfterVote(node, id, preview, result, List.of(governor.id()));
    }

    /** Whether a later epoch has the validators that the calls lead to. */
    private boolean isDecided() {
        LedgerConfig decided = node.governance().activeConfig(Long.MAX_VALUE);
        LedgerConfig wanted = preview.validators().orElseThrow().config();
        return decided.epoch() > preview.proposal().epoch()
                && decided.validators().validators().equals(wanted.validators().validators());
    }

    private List<OpenProposal> matching() {
        return node.governance().open().stream()
                .filter(open -> node.isAlive(open)
                        && open.proposal().atHeight() == 0
                        && open.proposal().calls().equals(preview.proposal().calls()))
                .toList();
    }
}
