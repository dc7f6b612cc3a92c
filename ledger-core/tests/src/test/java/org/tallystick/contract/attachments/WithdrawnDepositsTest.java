package org.tallystick.contract.attachments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.contract.attachments.AttachmentRecords.MAX_BATCH;
import static org.tallystick.contract.attachments.AttachmentsContract.DEPOSIT_TTL;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Deposit;
import org.tallystick.contract.Deposit.DepositTerms;
import org.tallystick.contract.attachments.AttachmentsContract.WithdrawDeposits;
import org.tallystick.contract.attachments.AttachmentsContract.Withdrawal;
import org.tallystick.contract.attachments.AttachmentsContract.WithdrawalsAfter;

class WithdrawnDepositsTest extends AttachmentRegisterFixture {
    private Deposit endingAt(Instant end) {
        return deposit(new DepositTerms(KIND, NOTES, parent, parent, Optional.empty(), end), "town", "neighbour");
    }

    private void withdraw(Deposit... deposits) throws ContractRevert {
        harness.call(parent, new WithdrawDeposits(List.of(deposits)));
    }

    /** Withdraws new deposits, ten in a call, that end a millisecond apart. */
    private void withdrawNew(int count) throws ContractRevert {
        Instant end = harness.now().plus(DEPOSIT_TTL);
        List<Deposit> deposits = new ArrayList<>();
        for (int made = 1; made <= count; made++) {
            deposits.add(endingAt(end.plusMillis(made)));
            if (made % 10 == 0 || made == count) {
                withdraw(deposits.toArray(Deposit[]::new));
                deposits.clear();
            }
        }
    }

    private List<Long> numbersAfter(long number) throws ContractRevert {
        return harness.query(new WithdrawalsAfter(number)).stream()
                .map(Withdrawal::number)
                .toList();
    }

    @Test
    void aCustodianReadsEachWithdrawalOnceInPages() throws ContractRevert {
        assertThat(numbersAfter(0)).isEmpty();

        withdrawNew(MAX_BATCH + 1);

        assertThat(numbersAfter(0)).hasSize(MAX_BATCH).isSorted().startsWith(1L).endsWith((long) MAX_BATCH);
        assertThat(numbersAfter(MAX_BATCH)).containsExactly(MAX_BATCH + 1L);
        assertThat(numbersAfter(MAX_BATCH + 1)).isEmpty();
        assertThat(numbersAfter(Long.MAX_VALUE)).isEmpty();
    }

    @Test
    void aRowStaysThroughTheLastMomentOfItsDeposit() throws ContractRevert {
        Instant now = harness.now().plus(DEPOSIT_TTL);
        withdraw(endingAt(now.minusMillis(1)), endingAt(now));

        harness.advanceTo(now);
        withdrawNew(1);

        assertThat(numbersAfter(0)).containsExactly(2L, 3L);
    }

    @Test
    void bothTablesShrinkAfterABurst() throws ContractRevert {
        withdrawNew(1);
        int rowsWithOne = harness.state(AttachmentsContract.ID).size();
        withdrawNew(3);

        harness.advance(DEPOSIT_TTL.multipliedBy(2));
        withdrawNew(1);
        assertThat(numbersAfter(0)).containsExactly(3L, 4L, 5L);
        withdrawNew(1);
        assertThat(numbersAfter(0)).containsExactly(5L, 6L);

        harness.advance(DEPOSIT_TTL.multipliedBy(2));
        withdrawNew(1);
        assertThat(numbersAfter(0)).containsExactly(7L);
        assertThat(harness.state(AttachmentsContract.ID)).hasSize(rowsWithOne);
    }

    @Test
    void aDepositWithAFarEndGetsNoRowThatWouldKeepLaterOnes() throws ContractRevert {
        Instant latest = harness.now().plus(DEPOSIT_TTL.multipliedBy(2));
        Deposit inTime = endingAt(latest);

        withdraw(endingAt(latest.plusMillis(1)), inTime);

        assertThat(harness.query(new WithdrawalsAfter(0)))
                .containsExactly(new Withdrawal(1, inTime.commitment(), latest));
    }
}
