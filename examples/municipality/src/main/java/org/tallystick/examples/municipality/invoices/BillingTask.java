package org.tallystick.examples.municipality.invoices;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.tallystick.api.RevertedException;
import org.tallystick.application.Clerk;
import org.tallystick.contracts.agreement.InvoiceRecords.NothingToBill;
import org.tallystick.contracts.agreement.TermsRecords.SupplierSuspended;
import org.tallystick.contracts.agreement.WorkRecords.BeyondSilence;
import org.tallystick.contracts.agreement.WorkRecords.Errand;
import org.tallystick.contracts.agreement.WorkRecords.ErrandsOf;
import org.tallystick.contracts.agreement.WorkRecords.NotYetDue;
import org.tallystick.contracts.agreement.WorkRecords.TermsAmended;
import org.tallystick.contracts.agreement.WorkRecords.WrongWorkState;
import org.tallystick.examples.municipality.Organisation;

/**
 * The service's task that makes the calls which are due for the work of its organisation and its outside suppliers: notices of
 * silence, acceptance by silence, and invoices. It reads one query while nothing is due. For one thread.
 */
final class BillingTask {
    /** A call that reverts still takes room in a block, as each does while the contract is stopped. */
    static final Duration PAUSE_AFTER_REVERT = Duration.ofMinutes(1);

    private final Organisation organisation;
    private Instant pausedUntil = Instant.MIN;

    BillingTask(Organisation organisation) {
        this.organisation = organisation;
    }

    void run(Clerk clerk) {
        Instant now = organisation.kit().now();
        if (now.isBefore(pausedUntil)) {
            return;
        }
        List<Errand> errands = organisation.kit().query(new ErrandsOf(organisation.party(), now));
        if (errands.isEmpty()) {
            return;
        }
        try {
            // With these reasons a person or another node was first, or the node's clock is ahead of the block's.
            clerk.callEach(
                    errands,
                    NothingToBill.class,
                    WrongWorkState.class,
                    TermsAmended.class,
                    BeyondSilence.class,
                    SupplierSuspended.class,
                    NotYetDue.class);
        } catch (RevertedException e) {
            pausedUntil = now.plus(PAUSE_AFTER_REVERT);
            throw e;
        }
    }
}
