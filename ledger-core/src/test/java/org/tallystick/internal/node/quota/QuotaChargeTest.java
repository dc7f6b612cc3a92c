package org.tallystick.internal.node.quota;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.StateKeys;
import org.tallystick.contract.Payer;
import org.tallystick.contract.members.QuotaRecords.Quota;
import org.tallystick.contract.members.QuotaRecords.QuotaUse;
import org.tallystick.contract.members.QuotaRecords.StateQuotaExceeded;
import org.tallystick.internal.execution.AccountValidator;
import org.tallystick.internal.execution.BuiltInContracts;
import org.tallystick.internal.execution.StateOverlay;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.Outcome;
import org.tallystick.model.Parameters;
import org.tallystick.model.Transaction;

class QuotaChargeTest {
    private static final int SIZE = 200;
    private static final long LIMIT = 10_000;
    private static final Quota QUOTA = new Quota(LIMIT, LIMIT, Optional.of(LIMIT));
    private static final AccountId SENDER = new AccountId(Hash.ZERO);
    private static final Payer ASSEN = Payer.of("assen");
    private static final Payer OWN = new Payer(Payer.Purpose.CALLS, "assen", Optional.of(SENDER));
    private static final Transaction FIRST_OF_LANE = call(0);
    private static final Transaction LATER = call(1);

    private static Transaction call(long sequence) {
        return Transaction.builder(Hash.ZERO, SENDER)
                .laneAndSequence(0, sequence)
                .validUntil(Instant.EPOCH)
                .call(new ContractId("any"), Bytes.EMPTY)
                .build();
    }

    private static QuotaUse left(Payer payer, long bytes, long state, long ofMinute) {
        return new QuotaUse(payer, QUOTA, LIMIT - bytes, LIMIT - state, LIMIT - ofMinute, Instant.EPOCH);
    }

    private static QuotaCharge withStateLeft(long ofOrganisation, long ofAccount) {
        return new QuotaCharge(
                ASSEN, List.of(left(ASSEN, LIMIT, ofOrganisation, LIMIT), left(OWN, LIMIT, ofAccount, LIMIT)));
    }

    private static Outcome exceeded(Payer payer, long needed, long left) {
        return BuiltInContracts.members().codec().reverted(new StateQuotaExceeded(payer, needed, left));
    }

    @Test
    void theLastByteOfADayCanBeUsedAfterWhatIsPending() {
        QuotaUse use = left(ASSEN, SIZE + QuotaCharge.OVERHEAD + 50, LIMIT, LIMIT);

        assertThat(QuotaCharge.shortfall(use, LATER, SIZE, 50)).isEmpty();
        assertThat(QuotaCharge.shortfall(use, LATER, SIZE, 51).orElseThrow()).contains("has 327 left", "at least 328");
        assertThat(QuotaCharge.shortfall(use, LATER, SIZE, LIMIT).orElseThrow()).contains("has 0 left");
    }

    @Test
    void onlyADebtOfTheMinuteHoldsATransactionBack() {
        assertThat(QuotaCharge.shortfall(left(ASSEN, LIMIT, LIMIT, 0), LATER, 9_000, 0))
                .isEmpty();
        assertThat(QuotaCharge.shortfall(left(ASSEN, LIMIT, LIMIT, 0), LATER, SIZE, 1))
                .isPresent();
        assertThat(QuotaCharge.shortfall(left(ASSEN, LIMIT, LIMIT, -1), LATER, SIZE, 0))
                .isPresent();
    }

    @Test
    void aLaneIsChargedWhatItAddsToTheState() {
        StateOverlay block = new StateOverlay(key -> null);
        block.put(HashedKey.of(StateKey.lane(SENDER, 0)), AccountValidator.encodeSequence(1));

        assertThat(block.growth(Parameters.DEFAULT)).isEqualTo(QuotaCharge.laneGrowth(FIRST_OF_LANE));
        assertThat(QuotaCharge.laneGrowth(LATER)).isZero();
    }

    @Test
    void aNewLaneMustFitEachStateQuotaAndTheFirstExceededIsReported() {
        int lane = QuotaCharge.LANE_BYTES;

        assertThat(withStateLeft(lane, lane).shortfall(FIRST_OF_LANE, SIZE)).isEmpty();
        assertThat(withStateLeft(lane, lane - 1).shortfall(FIRST_OF_LANE, SIZE).orElseThrow())
                .startsWith("account")
                .endsWith("ask a gatekeeper for more");
        assertThat(withStateLeft(0, 0).shortfall(FIRST_OF_LANE, SIZE).orElseThrow())
                .startsWith("organisation")
                .endsWith("ask the governors for more");
        assertThat(withStateLeft(-1, -1).shortfall(LATER, SIZE)).isEmpty();
    }

    @Test
    void aCallAndItsLaneMayFillTheStateToTheLastByte() {
        long capacity = QuotaCharge.LANE_BYTES + 10;
        QuotaCharge bill = withStateLeft(LIMIT, capacity);

        assertThat(bill.stateExceeded(FIRST_OF_LANE, 10)).isEmpty();
        assertThat(bill.stateExceeded(FIRST_OF_LANE, 11)).contains(exceeded(OWN, capacity + 1, capacity));
        assertThat(bill.stateExceeded(LATER, capacity)).isEmpty();
    }

    @Test
    void belowALoweredQuotaOnlyGrowthReverts() {
        QuotaCharge bill = withStateLeft(-500, LIMIT);

        assertThat(bill.stateExceeded(LATER, -1)).isEmpty();
        assertThat(bill.stateExceeded(LATER, 0)).isEmpty();
        assertThat(bill.stateExceeded(LATER, 1)).contains(exceeded(ASSEN, 1, 0));
    }

    @Test
    void eachQuotaIsChargedInARowOfItsOwn() {
        StateOverlay block = new StateOverlay(key -> null);

        withStateLeft(LIMIT, LIMIT).charge(block, new StateKeys.Hasher(), 1, 1);

        assertThat(block.changes()).hasSize(2);
    }
}
