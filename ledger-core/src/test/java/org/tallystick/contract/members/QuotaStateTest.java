package org.tallystick.contract.members;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Payer;
import org.tallystick.contract.Payer.Purpose;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.members.QuotaRecords.Limits;
import org.tallystick.contract.members.QuotaRecords.Quota;
import org.tallystick.contract.members.QuotaRecords.QuotaUse;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class QuotaStateTest {
    private static final AccountId SENDER = new AccountId(Hash.ZERO);
    private static final Payer ASSEN = Payer.of("assen");
    private static final Quota SMALL = new Quota(1_000, 1_000, Optional.of(100L));

    private final MembersContract tables = new MembersContract();
    private final Map<Bytes, Bytes> rows = new TreeMap<>();
    private final StateReader state = key -> Optional.ofNullable(rows.get(key));

    private void limit(Payer payer, Limits limits) {
        rows.put(tables.quotas.stateKey(payer), tables.quotas.encode(limits));
    }

    private QuotaUse useOf(Payer payer) {
        return QuotaState.of(state, payer, SENDER).get(0);
    }

    private void charge(QuotaUse use, long bytes, long growth) {
        Map.Entry<Bytes, Bytes> row = QuotaState.charge(use, bytes, growth);
        rows.put(row.getKey(), row.getValue());
    }

    @Test
    void aChargeIsAddedToWhatTheRefillHasLeft() {
        limit(ASSEN, Limits.NONE.withQuota(Optional.of(SMALL)));
        Instant later = Instant.ofEpochSecond(30);

        charge(useOf(ASSEN), 300, 20);
        charge(useOf(ASSEN).refilledAt(later), 7, -5);

        assertThat(useOf(ASSEN)).isEqualTo(new QuotaUse(ASSEN, SMALL, 307, 15, 257, later));
    }

    @Test
    void removingTheStateOfOthersEarnsNoCredit() {
        charge(useOf(ASSEN), 0, -500);
        charge(useOf(ASSEN), 0, 20);

        assertThat(useOf(ASSEN).stateUsed()).isEqualTo(20);
    }

    @Test
    void aNewLimitOfAMinuteDoesNotCountEarlierCharges() {
        charge(useOf(ASSEN), 300, 0);

        limit(ASSEN, Limits.NONE.withQuota(Optional.of(SMALL)));

        assertThat(useOf(ASSEN).minuteBytesUsed()).isZero();
        assertThat(useOf(ASSEN).bytesUsed()).isEqualTo(300);
    }

    @Test
    void eachAllowanceIsCountedSeparatelyAndLimitsDoNotAffectReservedCapacity() {
        limit(ASSEN, new Limits(Optional.of(SMALL), Optional.of(SMALL)));
        QuotaState.of(state, ASSEN, SENDER).forEach(use -> charge(use, 1_000, 1_000));
        Quota reserved = new Quota(QuotaRecords.RESERVED_BYTES_PER_DAY, Quota.MAX);

        for (Purpose purpose : List.of(Purpose.STOP, Purpose.ERASURE, Purpose.GATEKEEPING, Purpose.NODES)) {
            Payer allowance = new Payer(purpose, "assen", Optional.empty());
            assertThat(QuotaState.of(state, allowance, SENDER))
                    .containsExactly(new QuotaUse(allowance, reserved, 0, 0, 0, Instant.EPOCH));
            charge(useOf(allowance), 1, 1);
        }
    }

    @Test
    void onlyTheRowsOfUseCountAsUsage() {
        assertThat(QuotaState.isUsage(QuotaState.charge(useOf(ASSEN), 1, 1).getKey()))
                .isTrue();
        assertThat(List.of(
                        tables.quotas.stateKey(ASSEN),
                        tables.defaultQuota.stateKey(),
                        tables.directory.stateKey(),
                        tables.accounts.stateKey(SENDER)))
                .noneMatch(QuotaState::isUsage);
    }
}
