package org.tallystick.examples.municipality.suppliers;

import java.util.Optional;
import org.tallystick.application.Operation;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.examples.municipality.HarnessOrganisation;
import org.tallystick.examples.municipality.HarnessRegion;
import org.tallystick.examples.municipality.demo.SupplierDesk;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.AdmitOutsider;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.MySupplier;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.RegisterSupplier;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.ShowSupplier;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.SupplierFile;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.SupplierView;
import org.tallystick.model.AccountId;

/** An outside supplier on a {@link HarnessRegion}. */
public record HarnessSupplier(HarnessOrganisation host, AccountId key, Party party) {
    /** Registers with the account of a name, and with particulars that follow from it. */
    public static HarnessSupplier registered(HarnessRegion region, HarnessOrganisation host, String name) {
        return registered(host, region.account(name), SupplierDesk.particulars(name));
    }

    static HarnessSupplier registered(HarnessOrganisation host, AccountId key, Particulars particulars) {
        return new HarnessSupplier(host, key, host.call(key, new RegisterSupplier(particulars)));
    }

    /** Two budget holders approve the pending registration or change. */
    public HarnessSupplier admitted() {
        host.carryOut(admission(Optional.empty()));
        return this;
    }

    /** An operation with its key. */
    public <R> R call(Operation<R> operation) {
        return host.call(key, operation);
    }

    AdmitOutsider admission(Optional<Party> replaces) {
        return new AdmitOutsider(
                party, file().supplier().awaited().orElseThrow().draft(), replaces);
    }

    SupplierFile file() {
        return host.call(host.teamLead(), new ShowSupplier(party));
    }

    SupplierView view() {
        return call(new MySupplier()).orElseThrow();
    }
}
