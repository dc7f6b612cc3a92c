package org.tallystick.examples.municipality.suppliers;

import org.tallystick.application.Access;
import org.tallystick.application.Definition;
import org.tallystick.application.Operation;
import org.tallystick.application.WriteRequest;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.PartyRow;
import org.tallystick.contracts.agreement.TermsRecords.SuspendSupplier;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.parties.PartyDirectory;
import org.tallystick.examples.municipality.parties.SupplierDossier;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.AdmitOutsider;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.ChangeSupplier;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.ListSuppliers;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.MySupplier;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.RegisterSupplier;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.ReinstateOutsider;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.ShowSupplier;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.StopMyCode;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.SuspendOutsider;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.TurnDownSuppliers;

/**
 * External suppliers, which do not run a node. One person can suspend or reject a supplier; everything else requires an order.
 * The other packages treat an admitted supplier as {@link Organisation#partyOf the caller's party}.
 */
public final class SuppliersPart {
    /** No global rate limit, because one unauthenticated client could exhaust it. The handlers are cheap for an unknown key. */
    private static final Access EVERY_KEY = Access.of(caller -> true);

    private static final int MAX_WRITES_PER_MINUTE = 10;

    private SuppliersPart() {}

    /** Registers the dossiers, orders and operations of this package. */
    public static void install(Organisation organisation, Definition application) {
        OutsideSuppliers suppliers = new OutsideSuppliers(organisation);
        SupplierIntake intake = new SupplierIntake(organisation);
        SupplierOrders orders = new SupplierOrders(organisation);
        SupplierNotes notes = new SupplierNotes(suppliers, new PartyDirectory(organisation));
        Access admitted = organisation.suppliers().rateLimitPerKey(MAX_WRITES_PER_MINUTE);
        application.keep(SupplierDossier.KIND);
        orders.kinds().forEach(application::order);

        application.read(MySupplier.class, EVERY_KEY, (query, request) -> suppliers.viewOf(request.caller()));
        application.write(RegisterSupplier.class, EVERY_KEY.rateLimitPerKey(MAX_WRITES_PER_MINUTE), intake::register);
        application.voidWrite(ChangeSupplier.class, admitted, intake::change);
        application.voidWrite(
                StopMyCode.class,
                admitted,
                (wish, request) -> suspend(suppliers, organisation.partyOf(request), request));

        application.read(ListSuppliers.class, Organisation.STAFF, (query, request) -> suppliers.list());
        application.read(ShowSupplier.class, Organisation.STAFF, (query, request) -> notes.file(query.party()));
        application.voidWrite(
                SuspendOutsider.class,
                Organisation.APPROVERS,
                (wish, request) -> suspend(suppliers, wish.party(), request));
        application.voidWrite(TurnDownSuppliers.class, Organisation.BUDGET_HOLDERS, intake::turnDown);
        application.write(AdmitOutsider.class, Organisation.BUDGET_HOLDERS, orders::admit);
        application.write(ReinstateOutsider.class, Organisation.BUDGET_HOLDERS, orders::reinstate);
    }

    /** Rejects a repeated suspension, which would cost the service a transaction. */
    private static void suspend(OutsideSuppliers suppliers, Party party, WriteRequest request) {
        Operation.require(suppliers.row(party).flatMap(PartyRow::suspended).isEmpty(), "NothingToDo");
        request.call(new SuspendSupplier(party));
    }
}
