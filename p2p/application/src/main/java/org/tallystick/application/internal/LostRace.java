package org.tallystick.application.internal;

import org.tallystick.api.RevertedException;
import org.tallystick.application.DossierContract.Overtaken;
import org.tallystick.gateway.WebApplication.OperationRejectedException;

/** Recognises a filing that came second. The kit's own check refuses it, or else the contract reverts it. */
public final class LostRace {

    private static final String REASON = Overtaken.class.getSimpleName();

    private LostRace() {}

    /** Whether a fault says that the dossier has got another version since it was read. */
    public static boolean explains(RuntimeException fault) {
        return fault instanceof RevertedException reverted
                ? REASON.equals(reverted.code())
                : fault instanceof OperationRejectedException && REASON.equals(fault.getMessage());
    }
}
