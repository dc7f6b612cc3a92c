package org.tallystick.examples.municipality.overview;

import org.tallystick.application.Definition;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.agreements.Agreements;
import org.tallystick.examples.municipality.overview.OverviewOperations.ShowOverview;

/** Installs the overview of agreement status and pending tasks. */
public final class OverviewPart {
    private OverviewPart() {}

    /** Registers the operation of this package. */
    public static void install(Organisation organisation, Definition application) {
        Overviews overviews = new Overviews(organisation, new Agreements(organisation));
        application.index("ledger_approvals_orders", "state", "office_scope");
        application.pendingTasks(Organisation.APPROVERS, overviews::pendingTasks);
        application.read(
                ShowOverview.class,
                organisation.staffOrSuppliers(),
                (show, request) -> overviews.of(request, show.year()));
    }
}
