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

    /** The first character of a supplier's printed code. Its key has no purpose. */
    public static final char CODE_KIND = 'V';

    private SupplierOperations() {}

    /** The status of a supplier. */
    public enum SupplierStanding {
        /** It has registered. */
        WAITING,
        /** Its registration has ended without an admission. */
        TURNED_DOWN,
        /** It can sign. */
        ADMITTED,
        /** It can only read. */
        SUSPENDED,
        /** The caller's key has been replaced. */
        REPLACED
    }

    /**
     * Particulars that wait for a decision.
     *
     * @param draft the number of that version of the dossier
     * @param hasOtherKey whether they come with another key than the supplier has
     */
    public record AwaitedDetails(int draft, Particulars particulars, boolean hasOtherKey) {}

    /**
     * A supplier.
     *
     * @param particulars those that count, or else those of its registration; for a replaced key, those that it had
     * @param since when they were filed
     */
    public record SupplierView(
            Party party,
            SupplierStanding standing,
            Particulars particulars,
            Instant since,
            Optional<AwaitedDetails> awaited) {}

    /**
     * A supplier for the staff.
     *
     * @param warnings about the particulars that wait
     * @param sameNumber admitted suppliers with the number of a registration, one of which may have lost its code
     */
    public record SupplierFile(SupplierView supplier, List<Note> warnings, List<SupplierView> sameNumber) {}

    /** The supplier or registration of the caller's key. For any key. */
    public record MySupplier() implements Read<Optional<SupplierView>> {}

    /** Registers the caller's key. For any key that is not of the staff. */
    public record RegisterSupplier(Particulars particulars) implements Write<Party> {}

    /** An admitted supplier asks for other particulars. */
    public record ChangeSupplier(Particulars particulars) implements Write<Void> {}

    /** A supplier suspends itself, since another person may have its code. */
    public record StopMyCode() implements Write<Void> {}

    /** The registrations that wait, and all admitted suppliers. For the staff. */
    public record ListSuppliers() implements Read<List<SupplierView>> {}

    /** One of them. For the staff. */
    public record ShowSupplier(Party party) implements Read<SupplierFile> {}

    /**
     * A budget holder prepares the order that admits a registration or a change.
     *
     * @param draft the one that the budget holder has seen
     * @param replaces the supplier that has lost its code, and gets the key and the particulars of this registration
     */
    public record AdmitOutsider(Party party, int draft, Optional<Party> replaces) implements Write<Draft> {}

    /** A budget holder ends the registrations or changes that wait for some parties. */
    public record TurnDownSuppliers(
            @MaxItems(2 * MAX_WAITING) List<Party> parties) implements Write<Void> {}

    /** Immediately suspends a supplier. For a budget holder or manager. */
    public record SuspendOutsider(Party party) implements Write<Void> {}

    /** A budget holder prepares the order that ends a suspension. */
    public record ReinstateOutsider(Party party) implements Write<Draft> {}
}
