package org.tallystick.examples.municipality.statements;

import org.tallystick.application.Operation;
import org.tallystick.gateway.WebApplication.OperationRejectedException;

/** Why a node does not relay a signature for a statement. */
public enum LineFault {
    /** The dossier was never filed for this node, or is erased. */
    MISSING,
    /** The dossier exists, but no custodian currently serves it. */
    UNREACHABLE,
    /** No lines in the dossier have the statement's commitment. */
    CHANGED,
    /** The lines are out of bounds, or name a rate that the terms lack. */
    MALFORMED,
    /** The statement's subject is not that of the worker in the lines. */
    OTHER_SUBJECT,
    /** The lines add up to other quantities than the statement has. */
    OTHER_SUMS,
    /** A day lies outside the period or the agreement, or had not come when the statement was prepared. */
    DAY_OUTSIDE,
    /** The worker has more hours than the day or the period. */
    IMPOSSIBLE_TIME,
    /** A case has more hours than its mother has signed, or than silence has accepted after a notice. */
    CARE_NOT_ACCEPTED,
    /** A case has more hours than its indication, or an indication that cannot be. */
    CARE_ABOVE_INDICATION,
    /** No midwife has signed the extra hours of a case. */
    CARE_WITHOUT_MIDWIFE,
    /** Hours of a birth have been billed before, by this or another organisation. */
    CARE_TWICE;

    /** Returns the exception that rejects an operation for this fault. */
    public OperationRejectedException rejection() {
        return switch (this) {
            case MISSING -> Operation.rejection("LinesMissing");
            case UNREACHABLE -> Operation.rejection("LinesUnreachable");
            default -> Operation.rejection("LinesDiffer", "fault", this);
        };
    }
}
