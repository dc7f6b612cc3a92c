package org.tallystick.examples.municipality.suppliers;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Operation.Read;
import org.tallystick.application.Operation.Write;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.model.MaxItems;

/** Operations on outside suppliers, and their responses. Terms, work statements and invoices have their own packages. */
public final class SupplierOperations {
    /** Maximum number of pending registrations. */
    public static final int MAX_WAITING = 50;

    /** The first character of a supplier's printed code. Its key is derived without a purpose label. */
    public static final char CODE_KIND = 'V';

    private SupplierOperations() {}

    /** The status of a supplier. */
    public enum SupplierStanding {
        /** It has registered. */
        WAITING,
        /** The registration was closed without admission. */
        TURNED_DOWN,
        /** It can sign. */
        ADMITTED,
        /** The supplier has read-only access. */
        SUSPENDED,
        /** The caller's key has been replaced. */
        REPLACED
    }

    /**
     * Supplier details awaiting a decision.
     *
     * @param draft the dossier version number
     * @param hasOtherKey whether they come with a key that differs from the supplier's current one
     */
    public record AwaitedDetails(int draft, Particulars particulars, boolean hasOtherKey) {}

    /**
     * A supplier.
     *
     * @param particulars the details in effect, or else those from the registration; for a replaced key, its former details
     * @param since when they were filed
     */
    public record SupplierView(
            Party party,
            SupplierStanding standing,
            Particulars particulars,
            Instant since,
            Optional<AwaitedDetails> awaited) {}

    /**
     * The staff's view of a supplier.
     *
     * @param warnings warnings about the pending details
     * @param sameNumber admitted suppliers with the same number as the registration, one of which may have lost its code
     */
    public record SupplierFile(SupplierView supplier, List<Note> warnings, List<SupplierView> sameNumber) {}

    /** Returns the supplier or registration for the caller's key. Available to any key. */
    public record MySupplier() implements Read<Optional<SupplierView>> {}

    /** Registers the caller's key. Available to any non-staff key. */
    public record RegisterSupplier(Particulars particulars) implements Write<Party> {}

    /** An admitted supplier requests a change to its details. */
    public record ChangeSupplier(Particulars particulars) implements Write<Void> {}

    /** A supplier suspends itself because its code may be compromised. */
    public record StopMyCode() implements Write<Void> {}

    /** Lists pending registrations and all admitted suppliers. Staff only. */
    public record ListSuppliers() implements Read<List<SupplierView>> {}

    /** Returns one supplier or registration. Staff only. */
    public record ShowSupplier(Party party) implements Read<SupplierFile> {}

    /**
     * A budget holder prepares the order that accepts a registration or a change.
     *
     * @param draft the draft version that the budget holder reviewed
     * @param replaces the supplier that lost its code, and that takes over this registration's key and details
     */
    public record AdmitOutsider(Party party, int draft, Optional<Party> replaces) implements Write<Draft> {}

    /** A budget holder rejects the pending registrations or changes of the given parties. */
    public record TurnDownSuppliers(
            @MaxItems(2 * MAX_WAITING) List<Party> parties) implements Write<Void> {}

    /** Immediately suspends a supplier. For a budget holder or manager. */
    public record SuspendOutsider(Party party) implements Write<Void> {}

    /** A budget holder prepares the order that lifts a suspension. */
    public record ReinstateOutsider(Party party) implements Write<Draft> {}
}
