package org.tallystick.examples.municipality.audit;

import java.util.function.Function;
import org.tallystick.application.Application;
import org.tallystick.application.Operation;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.audit.AuditOperations.DivideTotal;
import org.tallystick.examples.municipality.audit.AuditOperations.ListAccountChanges;
import org.tallystick.examples.municipality.audit.AuditOperations.ListAuditedPayouts;
import org.tallystick.examples.municipality.audit.AuditOperations.ListFindings;
import org.tallystick.examples.municipality.audit.AuditOperations.ListLines;
import org.tallystick.examples.municipality.audit.AuditOperations.ListPeriodTotals;
import org.tallystick.examples.municipality.audit.AuditOperations.ShowBooks;
import org.tallystick.examples.municipality.audit.AuditOperations.WhoErased;

/** The auditor's operations. Only the auditor's own node has them, and it asks nothing of the town's service. */
public final class AuditPart {
    private AuditPart() {}

    /** Registers the operations and their indexes, unless the node is the town's. */
    public static void install(Town town, Application.Definition application) {
        if (town.isOperator()) {
            return;
        }
        addIndexes(application);
        SchemeLines lines = new SchemeLines(town);
        PayoutTrails payouts = new PayoutTrails(town);
        Reads reads = new Reads(town, application);
        reads.add(ListFindings.class, asked -> new FindingList(town).page(asked));
        reads.add(ShowBooks.class, asked -> lines.books(asked.scheme()));
        reads.add(DivideTotal.class, lines::divide);
        reads.add(ListLines.class, lines::list);
        reads.add(ListPeriodTotals.class, asked -> payouts.periods(asked.before()));
        reads.add(ListAuditedPayouts.class, payouts::list);
        reads.add(ListAccountChanges.class, asked -> new AccountChanges(town).list(asked));
        reads.add(WhoErased.class, asked -> new FamilyTrails(town).whoErased(asked.numbers()));
    }

    /** Registers operations that answer only from whole logs: a missing event would look like nothing to find. */
    private record Reads(Town town, Application.Definition application) {
        <R, O extends Operation.Read<R>> void add(Class<O> type, Function<O, R> answer) {
            application.read(type, Town.AUDITORS, (asked, request) -> {
                town.requireAllEvents();
                return answer.apply(asked);
            });
        }
    }

    /** An event belongs to an order if its transaction has a step of that, which is why queries join on transactions. */
    private static void addIndexes(Application.Definition application) {
        application.index("ledger_approvals_step_done_events", "transaction_id");
        application.index("ledger_approvals_orders", "progress_at");
        application.index("ledger_dossiers_draft_adopted_events", "version_dossier_id");
        application.index("ledger_entitlement_granted_events", "transaction_id");
        application.index("ledger_entitlement_letter_issued_events", "transaction_id");
        application.index("ledger_entitlement_paid_out_events", "id_period");
        application.index("ledger_entitlement_rights", "scheme_name");
        application.index("ledger_entitlement_payments", "source", "number");
        application.index("ledger_entitlement_booked_events", "payment_source", "payment_number");
    }
}
