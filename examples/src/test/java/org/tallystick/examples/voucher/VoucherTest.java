package org.tallystick.examples.voucher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.time.Duration;
import java.time.Instant;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.AmountBelowZero;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Reason;
import org.tallystick.contract.Signed;
import org.tallystick.contract.StatementRejected;
import org.tallystick.contract.StatementRejected.Cause;
import org.tallystick.examples.voucher.Voucher.Admit;
import org.tallystick.examples.voucher.Voucher.BudgetOf;
import org.tallystick.examples.voucher.Voucher.Collect;
import org.tallystick.examples.voucher.Voucher.Consent;
import org.tallystick.examples.voucher.Voucher.EarnedBy;
import org.tallystick.examples.voucher.Voucher.Ended;
import org.tallystick.examples.voucher.Voucher.Issue;
import org.tallystick.examples.voucher.Voucher.Open;
import org.tallystick.examples.voucher.Voucher.Paid;
import org.tallystick.examples.voucher.Voucher.Pay;
import org.tallystick.examples.voucher.Voucher.Payment;
import org.tallystick.examples.voucher.Voucher.ShopNotAdmitted;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.testkit.ContractTestHarness;

@Tag("slow")
class VoucherTest {
    private static final Amount TEN_EURO = Amount.of(1_000);

    private final ContractTestHarness harness = new ContractTestHarness(new Voucher());
    private final AccountId town = harness.account("town");
    private final AccountId family = harness.account("family");
    private final AccountId pool = harness.account("swimming pool");
    private final Payment tenEuro = new Payment(town, pool, TEN_EURO);
    private final Instant end = harness.now().plus(Duration.ofDays(300));

    @BeforeEach
    void begin() throws Exception {
        harness.call(town, new Open(end));
        harness.call(town, new Admit(pool));
        harness.call(town, new Issue(family, Amount.of(2_500)));
    }

    private static void assertReverts(Reason reason, ThrowingCallable call) {
        assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(call)
                .satisfies(revert -> assertThat(revert.reason()).contains(reason));
    }

    @Test
    void aBeneficiaryPaysUntilTheBudgetIsSpent() throws Exception {
        assertThat(harness.call(family, new Pay(tenEuro))).isEqualTo(Amount.of(1_500));
        assertThat(harness.events()).containsExactly(new Paid(family, tenEuro));
        harness.call(family, new Pay(tenEuro));
        assertReverts(new AmountBelowZero(Amount.of(500), TEN_EURO), () -> harness.call(family, new Pay(tenEuro)));
        assertThat(harness.query(new BudgetOf(town, family))).isEqualTo(Amount.of(500));
        assertThat(harness.query(new EarnedBy(town, pool))).isEqualTo(Amount.of(2_000));
    }

    @Test
    void aConsentThatWasSignedWithoutConnectionIsPaidOnce() throws Exception {
        Instant tomorrow = harness.now().plus(Duration.ofDays(1));
        Signed<Consent> consent = harness.sign(family, new Consent(tenEuro, 1, tomorrow));
        assertReverts(new StatementRejected(Cause.OTHER_SUBMITTER), () -> harness.call(town, new Collect(consent)));
        assertThat(harness.call(pool, new Collect(consent))).isEqualTo(Amount.of(1_500));
        assertReverts(new StatementRejected(Cause.ALREADY_USED), () -> harness.call(pool, new Collect(consent)));
        Signed<Consent> late = harness.sign(family, new Consent(tenEuro, 2, tomorrow));
        harness.advance(Duration.ofDays(2));
        assertReverts(new StatementRejected(Cause.EXPIRED), () -> harness.call(pool, new Collect(late)));
    }

    @Test
    void nothingIsPaidElsewhereFromAnothersSchemeOrAfterTheEnd() throws Exception {
        assertReverts(
                new ShopNotAdmitted(family), () -> harness.call(family, new Pay(new Payment(town, family, TEN_EURO))));
        harness.call(pool, new Open(end));
        harness.call(pool, new Admit(pool));
        assertReverts(
                new AmountBelowZero(Amount.ZERO, TEN_EURO),
                () -> harness.call(family, new Pay(new Payment(pool, pool, TEN_EURO))));
        harness.advance(Duration.ofDays(301));
        assertReverts(new Ended(end), () -> harness.call(family, new Pay(tenEuro)));
    }
}
