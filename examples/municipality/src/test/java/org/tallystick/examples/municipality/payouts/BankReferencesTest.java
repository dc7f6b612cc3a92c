package org.tallystick.examples.municipality.payouts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.tallystick.contracts.entitlement.PayoutRecords.PayoutId;
import org.tallystick.contracts.entitlement.PayoutRecords.Settlement;
import org.tallystick.contracts.entitlement.SchemeRecords.Payee;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

class BankReferencesTest {
    private final BankReferences references = new BankReferences(Hash.ZERO, "town");
    private final Payee payee = new Payee(new Scheme("town/sport"), new AccountId(Hash.ZERO));

    @Test
    void idsNameTheirPeriodInAnyCaseAndText() {
        String reference = references.reference(new PayoutId(12, payee));
        String text = "/EREF/" + reference.toLowerCase(Locale.ROOT) + " batch " + references.fileId(7) + " 2026-12-28";
        assertThat(BankReferences.periodsIn(text)).containsExactly(12L, 7L);
        assertThat(reference).hasSizeLessThanOrEqualTo(35);
    }

    @Test
    void idsDifferBetweenLedgersPeriodsAndSettlements() {
        PayoutId payout = new PayoutId(1, payee);
        assertThat(new BankReferences(Hash.ofWords(1, 0, 0, 0), "town").fileId(1))
                .isNotEqualTo(references.fileId(1));
        assertThat(references.reference(payout)).isNotEqualTo(references.reference(new PayoutId(2, payee)));
        assertThat(references.mark(payout, Settlement.DEBITED))
                .isNotEqualTo(references.mark(payout, Settlement.RETURNED));
    }
}
