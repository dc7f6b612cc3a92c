package org.tallystick.examples.municipality.payouts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.contracts.entitlement.PayoutRecords.Settlement;
import org.tallystick.model.Hash;
import org.tallystick.officefiles.bank.Reconciliation.Booking;
import org.tallystick.officefiles.bank.Reconciliation.Conclusion;

class BankTaskTest {
    private static BankTask task(String matter, String code) {
        return new BankTask(
                matter, Hash.ZERO, "", Optional.empty(), Optional.empty(), new Booking("", ""), "", code, true);
    }

    @Test
    void theRejectionOfASecondCopyAsksForNoBooking() {
        assertThat(task(BankTask.FILE_REJECTED, "AM04").requestedSettlement()).contains(Settlement.REJECTED);
        assertThat(task(BankTask.FILE_REJECTED, "DU01").requestedSettlement()).isEmpty();
        assertThat(task(BankTask.REJECTED, "AM05").requestedSettlement()).isEmpty();
        assertThat(task(BankTask.REJECTED, "RF01").requestedSettlement()).isEmpty();
        assertThat(task("RETURNED", "AC04").requestedSettlement()).contains(Settlement.RETURNED);
        assertThat(task("RETURNED_TWICE", "AC04").requestedSettlement()).isEmpty();
    }

    @Test
    void oneOfficerClosesOnlyWhatConcernsNoMoney() {
        assertThat(Stream.of(Conclusion.values())
                        .filter(matter -> !task(matter.name(), "").needsFourEyes()))
                .containsExactly(Conclusion.OTHER_ACCOUNT, Conclusion.PAGES_MISSING);
    }
}
