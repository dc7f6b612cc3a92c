package org.tallystick.examples.municipality.lines;

import org.tallystick.application.Operation;
import org.tallystick.gateway.WebApplication.OperationRejectedException;

/** The reasons why a node refuses to relay a signature on a work statement. */
public enum LineFault {
    /** The dossier was never filed for this node, or is erased. */
    MISSING,
    /** The dossier exists, but no custodian currently serves it. */
    UNREACHABLE,
    /** No lines in the dossier match the work statement's commitment. */
    CHANGED,
    /** The lines are out of bounds, or use a rate that is not in the terms. */
    MALFORMED,
    /** The work statement's subject does not match the worker in the lines. */
    OTHER_SUBJECT,
    /** The line totals do not match the work statement's quantities. */
    OTHER_SUMS,
    /** A date is outside the period or the agreement, or was in the future when the work statement was prepared. */
    DAY_OUTSIDE,
    /** The worker's hours exceed the length of the day or period. */
    IMPOSSIBLE_TIME,
    /** A case has more hours than the mother signed for, or than were tacitly accepted after a notice. */
    CARE_NOT_ACCEPTED,
    /** A case has more hours than its care assessment (indication) allows, or the assessment is invalid. */
    CARE_ABOVE_INDICATION,
    /** A case's extra hours lack a midwife's signature. */
    CARE_WITHOUT_MIDWIFE,
    /** Hours for a birth have already been billed, by this or another organisation. */
    CARE_TWICE,
    /** The phone that signed a case did not get its code by post. */
    CARE_WITHOUT_POSTED_LETTER,
    /** The insurer does not know a case's policy, or one of its used letters went to an address that the policy does not have. */
    CARE_OTHER_ADDRESS,
    /** The mother has reported a phone of a case as not hers. */
    CARE_CONTESTED;

    /** Returns the exception that rejects an operation for this fault. */
    public OperationRejectedException rejection() {
        return switch (this) {
            case MISSING -> Operation.rejection("LinesMissing");
            case UNREACHABLE -> Operation.rejection("LinesUnreachable");
            default -> Operation.rejection("LinesDiffer", "fault", this);
        };
    }
}
