package org.tallystick.examples.municipality.payouts;

import java.util.List;
import org.tallystick.application.Clerk;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.contracts.entitlement.PayoutRecords.PayoutId;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.payouts.BankDossiers.NotReceived;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Payouts that payees have reported as not received. Reads only listed dossiers. Thread-safe; methods block. */
public record MissingTransfers(Town town) {
    /** The reports about a period. */
    public List<Version<NotReceived>> of(long period) {
        return BankDossiers.all(town, NotReceived.BY_PERIOD, period);
    }

    boolean isReported(PayoutId payout) {
        return town.dossiers().find(idOf(payout), NotReceived.class).isPresent();
    }

    void report(PayoutId payout, Clerk clerk) {
        if (!isReported(payout)) {
            clerk.file(Edit.create(idOf(payout), new NotReceived(payout)));
        }
    }

    private Hash idOf(PayoutId payout) {
        return Sha256.hash(Bytes.utf8("not received " + BankReferences.of(town).reference(payout)));
    }
}
