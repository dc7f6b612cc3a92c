package org.tallystick.examples.municipality.invoices;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.tallystick.api.RevertedException;
import org.tallystick.application.Clerk;
import org.tallystick.contracts.agreement.InvoiceRecords.NothingToBill;
import org.tallystick.contracts.agreement.TermsRecords.SupplierSuspended;
import org.tallystick.contracts.agreement.WorkRecords.BeyondSilence;
import org.tallystick.contracts.agreement.WorkRecords.ErrandsOf;
import org.tallystick.contracts.agreement.WorkRecords.NotYetDue;
import org.tallystick.contracts.agreement.WorkRecords.ScheduledWorkCall;
import org.tallystick.contracts.agreement.WorkRecords.TermsAmended;
import org.tallystick.contracts.agreement.WorkRecords.WrongWorkState;
import org.tallystick.examples.municipality.HostDelays;
import org.tallystick.examples.municipality.Organisation;

/**
 * Background task that submits the calls due for the work of this organisation and its outside suppliers: notices, acceptance
 * by silence, and invoices. Costs one query when nothing is due. Not thread-safe.
 */
final class BillingTask {
    /** A reverted call still takes block space, and every call reverts while the contract is paused. */
    static final Duration REVERT_BACKOFF = Duration.ofMinutes(1);

    private final Organisation organisation;
    private Instant revertedAt = Instant.EPOCH;

    BillingTask(Organisation organisation) {
        this.organisation = organisation;
    }

    void run(Clerk clerk) {
        if (!HostDelays.hasElapsed(
                revertedAt, REVERT_BACKOFF, organisation.kit().hostTime())) {
            return;
        }
        Instant now = organisation.kit().now();
        List<ScheduledWorkCall> dueCalls = organisation.kit().query(new ErrandsOf(organisation.party(), now));
        if (dueCalls.isEmpty()) {
            return;
        }
        try {
            // These reasons mean that a user or another node got there first, or that this node's clock is ahead of
            // block time.
            clerk.callEach(
                    dueCalls,
                    NothingToBill.class,
                    WrongWorkState.class,
                    TermsAmended.class,
                    BeyondSilence.class,
                    SupplierSuspended.class,
                    NotYetDue.class);
        } catch (RevertedException e) {
            revertedAt = organisation.kit().hostTime();
            throw e;
        }
    }
}
