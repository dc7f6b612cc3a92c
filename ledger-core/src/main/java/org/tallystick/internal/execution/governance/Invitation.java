package org.tallystick.internal.execution.governance;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.EncodedCall;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.governance.ConfigChanges;
import org.tallystick.contract.governance.GovernanceState;
import org.tallystick.contract.governance.OpenProposal;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.model.NodeId;
import org.tallystick.model.Validator;

/**
 * The node of a validator that an approved proposal adds. The proposal executes only after that node has caught up and reported
 * so, and therefore the node needs access before the proposal executes.
 *
 * @param includesAdmission whether the proposal also has an {@code AdmitNode} call for it
 * @param atHeight the earliest block in which the proposal may execute
 * @param from the end of the timelock, in milliseconds since 1970-01-01T00:00Z
 * @param until the expiry of the proposal, likewise
 */
public record Invitation(NodeId node, boolean includesAdmission, long atHeight, long from, long until) {
    private static final ContractCodec MEMBERS = new MembersContract().codec();

    /** Returns the invitations of an epoch, given the state of the governance contract. Includes expired ones. */
    public static List<Invitation> allIn(StateReader governance, long epoch) {
        List<Invitation> invitations = new ArrayList<>();
        for (OpenProposal open : GovernanceState.proposals(governance)) {
            Proposal proposal = open.proposal();
            if (proposal.epoch() != epoch || open.runsFrom().isEmpty()) {
                continue;
            }
            for (Validator validator : ConfigChanges.incomingValidators(proposal.changes())) {
                invitations.add(new Invitation(
                        validator.node(),
                        proposal.calls().stream().anyMatch(call -> admits(call, validator.node())),
                        proposal.atHeight(),
                        open.runsFrom().get().toEpochMilli(),
                        proposal.validUntil().toEpochMilli()));
            }
        }
        return invitations;
    }

    private static boolean admits(EncodedCall call, NodeId node) {
        try {
            return call.contract().equals(MembersContract.ID.name())
                    && MEMBERS.call(call.call()) instanceof MembersContract.AdmitNode admission
                    && admission.node().equals(node);
        } catch (MalformedException e) {
            return false; // the call will revert when executed
        }
    }

    /** Whether the timelock has elapsed and the proposal has not expired. */
    public boolean isValidAt(long time) {
        return from <= time && time <= until;
    }
}
