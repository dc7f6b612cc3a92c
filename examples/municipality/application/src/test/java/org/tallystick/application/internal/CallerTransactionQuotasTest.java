package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.application.internal.CallerTransactionQuotas.OperationUser;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

class CallerTransactionQuotasTest {
    private static final long SHARE = 1 << 20;
    private static final long QUOTA = CallerTransactionQuotas.KEY_DIVISOR * SHARE;
    private static final Instant NOW = Instant.EPOCH;
    private static final OperationUser SUPPLIER = new OperationUser(new AccountId(Hash.ZERO), List.of(), "Prepare");

    private long left = QUOTA;
    private int keys;
    private final CallerTransactionQuotas shares = new CallerTransactionQuotas(() -> left);

    private OperationUser newKey(String... origin) {
        return new OperationUser(new AccountId(Hash.ofWords(++keys, 0, 0, 0)), List.of(origin), "Prepare");
    }

    private void spendAll(OperationUser user) {
        while (left > 0 && shares.hasCapacity(user, NOW)) {
            shares.charge(user, CallerTransactionQuotas.MIN_BYTES);
            left -= CallerTransactionQuotas.MIN_BYTES;
        }
    }

    @Test
    void newKeysOfOneAddressLeaveQuotaForItsNetwork() {
        for (int key = 0; key < 1_000; key++) {
            spendAll(newKey("network", "hostile"));
        }

        assertThat(left).isGreaterThan(QUOTA * 9 / 10);
        assertThat(shares.hasCapacity(newKey("network", "honest"), NOW)).isTrue();
    }

    @Test
    void guestsFromEverywhereLeaveHalfOfTheQuota() {
        for (int address = 0; address < 2_000; address++) {
            spendAll(newKey("address " + address));
            if (address == 100) {
                assertThat(shares.hasCapacity(newKey("honest"), NOW)).isTrue();
            }
        }

        assertThat(left).isGreaterThanOrEqualTo(QUOTA / 2 - CallerTransactionQuotas.MIN_BYTES);
        assertThat(shares.hasCapacity(SUPPLIER, NOW)).isTrue();
    }

    private void spendAtTenOperations(OperationUser user) {
        for (int operation = 0; operation < 10; operation++) {
            spendAll(new OperationUser(user.key(), user.origin(), operation + user.operation()));
        }
    }

    @Test
    void aDozenKeysAtManyOperationsLeaveQuotaForABusyOne() {
        assertThat(shares.hasCapacity(SUPPLIER, NOW)).isTrue();
        shares.charge(SUPPLIER, 2 * CallerTransactionQuotas.MIN_BYTES);

        for (int key = 0; key < 12; key++) {
            spendAtTenOperations(newKey());
        }

        assertThat(shares.hasCapacity(SUPPLIER, NOW)).isTrue();
    }

    @Test
    void oneAddressAtManyOperationsLeavesQuotaForItsNetwork() {
        for (int key = 0; key < 20; key++) {
            spendAtTenOperations(newKey("network", "hostile"));
        }

        OperationUser neighbour = newKey("network", "honest");
        assertThat(shares.hasCapacity(new OperationUser(neighbour.key(), neighbour.origin(), "0Prepare"), NOW))
                .isTrue();
    }

    @Test
    void knownKeysLeaveAQuarterOfTheQuota() {
        for (int key = 0; key < 2_000; key++) {
            spendAll(newKey());
            if (key == 200) {
                assertThat(shares.hasCapacity(SUPPLIER, NOW)).isTrue();
            }
        }

        assertThat(left).isGreaterThanOrEqualTo(QUOTA / 4 - CallerTransactionQuotas.MIN_BYTES);
    }

    @Test
    void aKeyGetsItsPartOfWhatIsLeftAndTheNextDayAnother() {
        assertThat(shares.hasCapacity(SUPPLIER, NOW)).isTrue();
        shares.charge(SUPPLIER, SHARE - 1);
        assertThat(shares.hasCapacity(SUPPLIER, NOW)).isTrue();

        shares.charge(SUPPLIER, 1);

        assertThat(shares.hasCapacity(SUPPLIER, NOW.plus(Duration.ofHours(23)))).isFalse();
        assertThat(shares.hasCapacity(SUPPLIER, NOW.plus(Duration.ofDays(1)))).isTrue();
    }

    @Test
    void daysKeepStartingAfterTheClockIsSetBack() {
        assertThat(shares.hasCapacity(SUPPLIER, NOW.plus(Duration.ofDays(30)))).isTrue();
        assertThat(shares.hasCapacity(SUPPLIER, NOW)).isTrue();
        shares.charge(SUPPLIER, SHARE);

        assertThat(shares.hasCapacity(SUPPLIER, NOW)).isFalse();
        assertThat(shares.hasCapacity(SUPPLIER, NOW.plus(Duration.ofDays(1)))).isTrue();
    }
}
