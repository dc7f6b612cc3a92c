package org.tallystick.examples.municipality.payouts;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.contracts.entitlement.PayoutRecords.PayoutId;
import org.tallystick.contracts.entitlement.PayoutRecords.Settlement;
import org.tallystick.contracts.entitlement.SchemeRecords.Payee;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.payouts.PayoutOperations.Creditor;
import org.tallystick.examples.municipality.payouts.PayoutOperations.Owed;
import org.tallystick.examples.municipality.payouts.PayoutOperations.OwnMoney;
import org.tallystick.examples.municipality.payouts.PayoutOperations.OwnPayout;
import org.tallystick.examples.municipality.payouts.PayoutOperations.PayoutRow;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

class MaskedAccountsTest {
    @Test
    void onlyTheEndOfTheNumberIsLeftInEveryPlace() {
        Creditor account = new Creditor(false, "Eva Smit", "NL91ABNA0417164300", "E. Smit and J. Nieuw");
        Payee payee = new Payee(new Scheme("Assen/school"), new AccountId(Hash.ZERO));
        Owed owed = new Owed(payee, "School", account, 100, 0, Optional.empty());
        PayoutRow row = new PayoutRow(
                new PayoutId(1, payee), "School", "1-A", account, 100, Settlement.DEBITED, Hash.ZERO, List.of());

        OwnMoney veiled = MaskedAccounts.in(new OwnMoney(
                account, Optional.empty(), List.of(owed), List.of(new OwnPayout(row, Instant.EPOCH, false))));

        assertThat(veiled.creditor().iban()).isEqualTo("••••••••••••••4300");
        assertThat(veiled.toString()).doesNotContain("ABNA", "Smit", "Nieuw");
    }
}
