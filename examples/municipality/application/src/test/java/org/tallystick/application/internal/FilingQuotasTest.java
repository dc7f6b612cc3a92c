package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.application.DossierContract.PrivateSheet;
import org.tallystick.application.internal.FilingQuotas.FiledSheet;
import org.tallystick.application.internal.FilingQuotas.FilingPayer;
import org.tallystick.application.internal.FilingQuotas.KnownPayer;
import org.tallystick.application.internal.FilingQuotas.StaffPayer;
import org.tallystick.application.internal.FilingQuotas.UnknownPayer;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Blob;
import org.tallystick.contract.Deposit;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.Deposit.DepositTerms;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class FilingQuotasTest {
    private boolean areDepositsKept = true;
    private Instant now = Instant.EPOCH;
    private final FilingQuotas shares = new FilingQuotas(commitment -> areDepositsKept, () -> now);

    private static AccountId key(int number) {
        return new AccountId(Hash.ofWords(number, 0, 0, 0));
    }

    private static FiledSheet version(long bytes) {
        return new FiledSheet(Attachment.of(new PrivateSheet("Slip", "{}", false, Blob.of(Bytes.EMPTY))), bytes);
    }

    private String file(int caller, long bytes) {
        return file(new KnownPayer(key(caller)), bytes);
    }

    private String file(FilingPayer payer, long bytes) {
        return shares.within(payer, List.of(version(bytes)), () -> "filed");
    }

    private void fail(int caller, long bytes, boolean afterDeposit) {
        assertThat(fail(new KnownPayer(key(caller)), bytes, afterDeposit)).isInstanceOf(IllegalStateException.class);
    }

    /** Returns the number of failed filings that the payer gets. */
    private int failWhileAllowed(FilingPayer payer, long bytes) {
        int count = 0;
        while (count < FilingQuotas.MAX_TOTAL
                && !(fail(payer, bytes, /* afterDeposit= */ true) instanceof LedgerBusyException)) {
            count++;
        }
        return count;
    }

    private Throwable fail(FilingPayer payer, long bytes, boolean afterDeposit) {
        FiledSheet filed = version(bytes);
        DepositTerms terms = new DepositTerms(
                "Slip", new DataClass("town", "private"), key(0), key(0), Optional.empty(), Instant.EPOCH);
        return catchThrowable(() -> shares.within(payer, List.of(filed), () -> {
            if (afterDeposit) {
                filed.sheet().deposited(new Deposit(terms, Hash.ZERO, List.of()));
            }
            throw new IllegalStateException("made for the test");
        }));
    }

    @Test
    void aFailedFileCountsForItsKeyForAnHour() {
        fail(1, FilingQuotas.MAX_BYTES_PER_KEY, /* afterDeposit= */ true);

        assertThatThrownBy(() -> file(1, 0)).isInstanceOf(LedgerBusyException.class);
        assertThat(file(2, 0)).isEqualTo("filed");
        areDepositsKept = false;
        assertThatThrownBy(() -> file(1, 0)).isInstanceOf(LedgerBusyException.class);
        now = now.plus(FilingQuotas.FAILURE_WINDOW);
        assertThat(file(1, 0)).isEqualTo("filed");
    }

    @Test
    void withdrawnDepositsCountOnlyForTheirOwnKeys() {
        areDepositsKept = false;
        List<String> origin = List.of("network", "address");

        for (int caller = 0; caller < 40; caller++) {
            assertThat(failWhileAllowed(new UnknownPayer(key(caller), origin), 0))
                    .isEqualTo(FilingQuotas.MAX_PER_KEY);
        }

        assertThat(file(new UnknownPayer(key(-1), origin), 1 << 20)).isEqualTo("filed");
    }

    @Test
    void manyKeysTogetherAreBoundedToo() {
        IntStream.range(0, FilingQuotas.MAX_NON_STAFF).forEach(caller -> fail(caller, 0, /* afterDeposit= */ true));

        assertThatThrownBy(() -> file(-1, 0)).isInstanceOf(LedgerBusyException.class);
    }

    @Test
    void twoDozenKeysLeaveCapacityForAnother() {
        for (int caller = 0; caller < 24; caller++) {
            failWhileAllowed(new KnownPayer(key(caller)), 3 << 20);
            failWhileAllowed(new KnownPayer(key(caller)), 0);
        }

        assertThat(file(-1, 1 << 20)).isEqualTo("filed");
    }

    @Test
    void newKeysOfOneAddressLeaveCapacityForOtherAddresses() {
        IntStream.range(0, 100)
                .forEach(caller -> failWhileAllowed(new UnknownPayer(key(caller), List.of("network", "a")), 0));

        assertThat(file(new UnknownPayer(key(-1), List.of("network", "b")), 0)).isEqualTo("filed");
    }

    @Test
    void unknownKeysFromEverywhereLeaveCapacityForKnownKeys() {
        IntStream.range(0, FilingQuotas.MAX_NON_STAFF)
                .forEach(caller -> failWhileAllowed(new UnknownPayer(key(caller), List.of("address " + caller)), 0));

        assertThat(file(-1, 0)).isEqualTo("filed");
    }

    @Test
    void oneOfficerLeavesMostCapacityToColleaguesAndOtherCallers() {
        assertThat(failWhileAllowed(new StaffPayer(Hash.ZERO), 0)).isBetween(100, FilingQuotas.MAX_TOTAL / 3 + 1);

        assertThat(file(new StaffPayer(key(1).hash()), 0)).isEqualTo("filed");
        assertThat(file(1, 0)).isEqualTo("filed");
    }

    @Test
    void anImportInFlightStopsNoOtherFilingOfItsOfficer() {
        StaffPayer officer = new StaffPayer(Hash.ZERO);
        List<FiledSheet> many = Collections.nCopies(2 * FilingQuotas.MAX_TOTAL, version(0));

        assertThat(shares.within(officer, many, () -> file(officer, 0))).isEqualTo("filed");
    }

    @Test
    void whatIsFiledOrWasNeverDepositedDoesNotCount() {
        file(1, FilingQuotas.MAX_NON_STAFF_BYTES);
        fail(1, FilingQuotas.MAX_NON_STAFF_BYTES, /* afterDeposit= */ false);

        assertThat(file(1, 0)).isEqualTo("filed");
    }

    @Test
    void aFilingInFlightCounts() {
        List<FiledSheet> large = List.of(version(FilingQuotas.MAX_BYTES_PER_KEY));

        assertThatThrownBy(() -> shares.within(new KnownPayer(key(1)), large, () -> file(1, 0)))
                .isInstanceOf(LedgerBusyException.class);
    }
}
