package org.tallystick.examples.municipality.demo;

import java.util.Optional;
import org.tallystick.application.ApplicationClient;
import org.tallystick.contracts.agreement.TermsRecords.NumberKind;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.crypto.Sha256;
import org.tallystick.crypto.Signer;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.AdmitOutsider;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.MySupplier;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.RegisterSupplier;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.ShowSupplier;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.SupplierView;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** HTTP client that simulates the outside supplier screens and creates synthetic suppliers. Stateless. */
public final class SupplierDesk {
    private static final int CHAMBER_NUMBERS = 90_000_000;

    private SupplierDesk() {}

    /**
     * An admitted supplier.
     *
     * @param client signs with its key at its host's gateway
     */
    public record HostedSupplier(Party party, ApplicationClient client) {}

    /** Derives details from a name, so differently named suppliers have no numbers in common. */
    public static Particulars particulars(String name) {
        Hash seed = Sha256.hash(Bytes.utf8(name));
        String number = Long.toString(10_000_000 + Math.floorMod(seed.word(0), CHAMBER_NUMBERS));
        return new Particulars(
                name,
                "Ambachtsweg 12",
                "9999 AW",
                "Kerfstede",
                NumberKind.KVK,
                number,
                "NL0" + number + "B01",
                Shopkeepers.iban("66" + number));
    }

    /** Has two budget holders approve a party's pending registration or change. */
    public static void admit(DemoOrganisation host, Party party) {
        host.budgetHolder(0)
                .call(new ShowSupplier(party))
                .supplier()
                .awaited()
                .ifPresent(awaited -> host.carryOut(new AdmitOutsider(party, awaited.draft(), Optional.empty())));
    }

    /** Registers a supplier with a key, and has two budget holders admit it. Idempotent. */
    public static HostedSupplier admitted(DemoOrganisation host, Signer key, Particulars particulars) {
        ApplicationClient client = host.client(key);
        Party party = client.call(new MySupplier())
                .map(SupplierView::party)
                .orElseGet(() -> client.call(new RegisterSupplier(particulars)));
        admit(host, party);
        return new HostedSupplier(party, client);
    }
}
