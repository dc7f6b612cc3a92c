package org.tallystick.internal.execution;

import java.util.Optional;
import org.tallystick.contract.Payer;
import org.tallystick.contract.Payer.Purpose;
import org.tallystick.contract.attachments.AttachmentRecords;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.attachments.PartyRecords;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.schema.ProtocolRule;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Transaction;

/** Nodes, controllers and legal holds have reserved capacity for {@code attachments}. An admitted node needs no other admission. */
final class AttachmentCallRules implements SystemCallRules {
    /** Calls that a node sends automatically. A batch rejects these. */
    private static final CallNames NODE_CALLS = CallNames.of(
            AttachmentRecords.CheckIn.class,
            AttachmentRecords.Confirm.class,
            AttachmentRecords.AnchorLog.class,
            AttachmentRecords.Expire.class,
            PartyRecords.InviteParties.class);

    /** Calls that a gatekeeper may send for its party's private data. */
    private static final CallNames ERASURE_CALLS =
            CallNames.of(AttachmentRecords.Erase.class, AttachmentRecords.CancelErasure.class);

    /**
     * A keyless account that gives legal holds separate capacity. Otherwise a controller could exhaust it to force its erasure
     * order through.
     */
    private static final Optional<AccountId> LEGAL_HOLDS =
            Optional.of(new AccountId(Sha256.hash(Bytes.utf8("tallystick/legal-hold"))));

    @Override
    public Optional<Payer> reservedPayer(Transaction body, StateReads state, long time, PayerResolver payers) {
        return payingOrganisation(body, state, payers)
                .map(name -> new Payer(Purpose.NODES, name, Optional.empty()))
                .or(() -> payers.byRole(Purpose.ERASURE, AttachmentsContract.CONTROLLER, body, state, time))
                .or(() -> payers.byRole(Purpose.ERASURE, AttachmentsContract.LEGAL_HOLD, body, state, time)
                        .map(keeper -> new Payer(Purpose.ERASURE, keeper.organisation(), LEGAL_HOLDS)))
                .or(() -> ERASURE_CALLS.contains(body) && payers.applies(ProtocolRule.GATEKEEPERS_ERASE)
                        ? payers.byRole(Purpose.GATEKEEPING, MembersContract.GATEKEEPER, body, state, time)
                        : Optional.empty());
    }

    /**
     * Returns the organisation whose node sends a transaction in its role as a node. A gatekeeper can admit any key, as a node
     * or as an account, so the kind of call decides which admission applies. Otherwise an organisation could become another's
     * payer and starve it.
     */
    @Override
    public Optional<String> payingOrganisation(Transaction body, StateReads state, PayerResolver payers) {
        boolean isFromNode = NODE_CALLS.contains(body) || !WritePermissions.isAdmitted(body.sender(), state);
        return isFromNode ? Optional.ofNullable(payers.roster(state).nodes().get(body.sender())) : Optional.empty();
    }

    @Override
    public Optional<String> denial(Transaction body, StateReads state, PrivilegedSenders privileged) {
        boolean isPermitted = WritePermissions.isAdmitted(body.sender(), state)
                || (body.attachments().isEmpty()
                        && privileged.roster(state).nodes().containsKey(body.sender()));
        return isPermitted ? Optional.empty() : WritePermissions.notAdmitted(body);
    }

    @Override
    public boolean hasUnreservedExemptions() {
        return true;
    }
}
