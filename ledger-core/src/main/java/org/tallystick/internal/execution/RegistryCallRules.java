package org.tallystick.internal.execution;

import java.time.Instant;
import java.util.Optional;
import org.tallystick.contract.Payer;
import org.tallystick.contract.Payer.Purpose;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.RegistryState;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.model.Bytes;
import org.tallystick.model.Transaction;

/**
 * Governors upload code to {@code registry}, and validators announce versions, both with reserved capacity. On a ledger with
 * members it accepts no other calls, and an announcement is single-use.
 */
final class RegistryCallRules implements SystemCallRules {
    private static final CallNames UPLOADS =
            CallNames.of(RegistryContract.UploadPart.class, RegistryContract.RemoveUpload.class);

    private static final String NO_ANNOUNCEMENT =
            "the registry accepts only a validator's announcement that changes its status for a pending"
                    + " version; submit a release as a governance proposal";

    @Override
    public Optional<Payer> reservedPayer(Transaction body, StateReads state, long time, PayerResolver payers) {
        if (UPLOADS.contains(body)) {
            return payers.isGovernor(body.sender(), state)
                    ? PayerResolver.perAccount(Purpose.CODE, body)
                    : Optional.empty();
        }
        return payers.privileged().isValidator(body.sender(), state)
                ? PayerResolver.perAccount(Purpose.NODES, body)
                : Optional.empty();
    }

    @Override
    public Optional<String> denial(Transaction body, StateReads state, PrivilegedSenders privileged) {
        if (UPLOADS.contains(body)) {
            boolean isPermitted = privileged.isGovernor(body.sender(), state)
                    && body.attachments().isEmpty();
            return isPermitted ? Optional.empty() : Optional.of("only governors upload code, without attachments");
        }
        return isNewAnnouncement(body, state, privileged)
                ? WritePermissions.checkSingleUse(body)
                : Optional.of(NO_ANNOUNCEMENT);
    }

    /** Returns whether a call is a validator's announcement that changes the progress of a pending version. */
    private static boolean isNewAnnouncement(Transaction body, StateReads state, PrivilegedSenders privileged) {
        return privileged
                .votingKey(body.sender(), state)
                .filter(key -> RegistryState.changesProgress(privileged.pendingReleases(state), key, body.call()))
                .isPresent();
    }

    @Override
    public Optional<String> prematurity(Transaction body, StateReads state, long time, PrivilegedSenders privileged) {
        boolean isPremature = !UPLOADS.contains(body)
                && RegistryState.isPremature(
                        privileged.pendingReleases(state), body.call(), Instant.ofEpochMilli(time));
        return isPremature ? Optional.of("the grace period of the release has not elapsed yet") : Optional.empty();
    }

    @Override
    public boolean isSingleUse(Transaction body, StateReads state) {
        return !UPLOADS.contains(body);
    }

    @Override
    public boolean hasUnreservedExemptions() {
        return true;
    }

    @Override
    public boolean affectsExemptions(Bytes key) {
        return true;
    }
}
