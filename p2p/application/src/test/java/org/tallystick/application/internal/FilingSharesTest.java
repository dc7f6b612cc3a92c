package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.application.DossierContract.PrivateSheet;
import org.tallystick.application.internal.FilingShares.FiledSheet;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Blob;
import org.tallystick.contract.Deposit;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.Deposit.DepositTerms;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class FilingSharesTest {
    private boolean areDepositsKept = true;
    private final FilingShares shares = new FilingShares(commitment -> areDepositsKept);

    private static AccountId key(int number) {
        return new AccountId(Hash.ofWords(number, 0, 0, 0));
    }

    private static FiledSheet version(long bytes) {
        return new FiledSheet(Attachment.of(new PrivateSheet("Slip", "{}", false, Blob.of(Bytes.EMPTY))), bytes);
    }

    private String file(int caller, long bytes) {
        return shares.within(key(caller), List.of(version(bytes)), () -> "filed");
    }

    private void fail(int caller, long bytes, boolean afterDeposit) {
        FiledSheet filed = version(bytes);
        DepositTerms terms = new DepositTerms(
                "Slip", new DataClass("town", "private"), key(caller), key(0), Optional.empty(), Instant.EPOCH);
        assertThatThrownBy(() -> shares.within(key(caller), List.of(filed), () -> {
                    if (afterDeposit) {
                        filed.sheet().deposited(new Deposit(terms, Hash.ZERO, List.of()));
                    }
                    throw new IllegalStateException("made for the test");
                }))
                .isInstanceOf(IllegalStateException.class);
    }

    @Test
    void aFailedFileCountsForItsKeyUntilItsDepositIsRemoved() {
        fail(1, FilingShares.MAX_BYTES_OF_A_KEY, /* afterDeposit= */ true);

        assertThatThrownBy(() -> file(1, 0)).isInstanceOf(LedgerBusyException.class);
        assertThat(file(2, 0)).isEqualTo("filed");
        areDepositsKept = false;
        assertThat(file(1, 0)).isEqualTo("filed");
    }

    @Test
    void manyKeysTogetherAreBoundedToo() {
        IntStream.range(0, FilingShares.MAX_OF_ALL).forEach(caller -> fail(caller, 0, /* afterDeposit= */ true));

        assertThatThrownBy(() -> file(-1, 0)).isInstanceOf(LedgerBusyException.class);
    }

    @Test
    void whatIsFiledOrWasNeverDepositedDoesNotCount() {
        file(1, FilingShares.MAX_BYTES_OF_ALL);
        fail(1, FilingShares.MAX_BYTES_OF_ALL, /* afterDeposit= */ false);

        assertThat(file(1, 0)).isEqualTo("filed");
    }

    @Test
    void aFilingUnderWayCounts() {
        List<FiledSheet> large = List.of(version(FilingShares.MAX_BYTES_OF_A_KEY));

        assertThatThrownBy(() -> shares.within(key(1), large, () -> file(1, 0)))
                .isInstanceOf(LedgerBusyException.class);
    }
}
