package org.tallystick.examples.claims;

import org.tallystick.contract.Attachment;
import org.tallystick.contract.Blob;
import org.tallystick.contract.Call;
import org.tallystick.contract.Personal;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.Unit;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** Example contract: parents claim school costs with a bill. The amount is on-chain; the bill is stored off-chain. */
public final class SchoolCosts extends RecordContract {
    /** Kept under the retention class "benefits". */
    @Personal("benefits")
    public record Bill(String child, String iban, Blob scan) {}

    /** Submits a claim, and returns the bill's commitment. */
    public record Claim(
            Attachment<Bill> bill, @Unit("EUR/100") Amount amount) implements Call<Hash> {}

    private static final String ENGLISH = """
            Claim = Claim {amount} for a bill.
            iban = IBAN
            """;

    private static final String DUTCH = """
            Claim = Declareer {amount} voor een rekening.
            claim = declareren
            claims = declaraties
            bill = rekening
            amount = bedrag
            child = kind
            iban = IBAN
            scan = scan
            """;

    private final StateMap<Hash, Amount> claims = unorderedTable("claims", Hash.class, Amount.class);

    /** Has no settings. */
    public SchoolCosts() {
        super("school-costs", 1);
        labels("en", ENGLISH);
        labels("nl", DUTCH);
        call(Claim.class, (claim, context) -> {
            claims.put(context, claim.bill().commitment(), claim.amount());
            return claim.bill().commitment();
        });
    }
}
