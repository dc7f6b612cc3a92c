package org.tallystick.application.internal;

import org.tallystick.api.RevertedException;
import org.tallystick.application.DossierContract.Overtaken;
import org.tallystick.gateway.WebApplication.OperationRejectedException;

/** Detects optimistic concurrency conflicts, whether the kit's own check rejected the filing or the contract reverted it. */
public final class VersionConflicts {

    private static final String REASON = Overtaken.class.getSimpleName();

    private VersionConflicts() {}

    /** Returns whether an exception means that the dossier got a new version after it was read. */
    public static boolean isConflict(RuntimeException failure) {
        return failure instanceof RevertedException reverted
                ? REASON.equals(reverted.code())
                : failure instanceof OperationRejectedException && REASON.equals(failure.getMessage());
    }
}
