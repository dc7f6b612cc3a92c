package org.tallystick.contract.token;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.CallBatch;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Reason;
import org.tallystick.contract.approvals.ApprovalsContract.Office;
import org.tallystick.contract.approvals.ApprovalsContract.Run;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.token.TokenContract.Allowance;
import org.tallystick.contract.token.TokenContract.AllowanceChanged;
import org.tallystick.contract.token.TokenContract.AllowanceOf;
import org.tallystick.contract.token.TokenContract.Approve;
import org.tallystick.contract.token.TokenContract.ExpectedAllowanceMissing;
import org.tallystick.contract.token.TokenContract.Issue;
import org.tallystick.contract.token.TokenContract.RevokeAllowances;
import org.tallystick.contract.token.TokenContract.TransferFrom;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.testkit.ContractTestHarness;

/** From protocol 3, a spender cannot take both an allowance and its replacement unless the owner knows. */
class ExpectedAllowanceTest {
    private final ContractTestHarness harness = new ContractTestHarness(new TokenContract());
    private final AccountId alice = harness.account("alice");
    private final AccountId shop = harness.account("shop");
    private final Hash euro = TokenContract.assetId(alice, "EUR");
    private final Instant tomorrow = harness.now().plus(Duration.ofDays(1));

    @BeforeEach
    void allow100() throws ContractRevert {
        harness.call(alice, new Issue("EUR", alice, Amount.of(1000)));
        harness.call(alice, approve(100));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 30, 100})
    void aReplacementNeedsWhatIsLeft(long taken) throws ContractRevert {
        if (taken > 0) {
            take(alice, taken);
        }
        long left = 100 - taken;

        assertNeedsExpected(left, () -> harness.call(alice, approve(50)));
        assertReverts(new AllowanceChanged(euro, Amount.of(left)), () -> harness.call(alice, replace(left + 1, 50)));
        harness.call(alice, replace(left, 50));

        assertThat(allowance()).contains(Amount.of(50));
    }

    @Test
    void aRevocationNeedsNoExpectationButChecksOneThatIsGiven() throws ContractRevert {
        take(alice, 30);

        assertReverts(
                new AllowanceChanged(euro, Amount.of(70)),
                () -> harness.call(alice, CallBatch.of(replace(100, 0), replace(0, 50))));
        harness.call(alice, approve(0));

        assertThat(allowance()).isEmpty();
        assertNeedsExpected(0, () -> harness.call(alice, approve(50)));
    }

    @ParameterizedTest
    @ValueSource(longs = {99, 100})
    void aRevocationDoesNotHideAUse(long taken) throws ContractRevert {
        take(alice, taken);

        for (Call<Void> revocation : List.of(approve(0), new RevokeAllowances())) {
            assertNeedsExpected(0, () -> harness.call(alice, CallBatch.of(revocation, approve(50))));
            harness.call(alice, revocation);
            assertNeedsExpected(0, () -> harness.call(alice, approve(50)));
        }
        harness.call(alice, replace(0, 50));

        assertThat(allowance()).contains(Amount.of(50));
    }

    @Test
    void aGrantIsSimpleAfterAnUnusedAllowanceHasEnded() throws ContractRevert {
        harness.call(alice, CallBatch.of(approve(0), approve(50)));
        harness.call(alice, CallBatch.of(new RevokeAllowances(), approve(40)));
        harness.advanceTo(tomorrow);
        harness.call(alice, new Approve(euro, shop, Amount.of(30), tomorrow.plusSeconds(60)));

        assertThat(allowance()).contains(Amount.of(30));
    }

    @Test
    void anExpiryDoesNotHideAUse() throws ContractRevert {
        take(alice, 99);
        harness.advanceTo(tomorrow);

        assertNeedsExpected(
                1, () -> harness.call(alice, new Approve(euro, shop, Amount.of(50), tomorrow.plusSeconds(60))));
    }

    @Test
    void aRevocationThatStatesWhatIsLeftLeavesNoState() throws ContractRevert {
        take(alice, 30);
        int rows = harness.state(TokenContract.ID).size();
        harness.call(alice, replace(70, 0));
        assertThat(harness.state(TokenContract.ID)).hasSizeLessThan(rows - 1);

        harness.call(alice, approve(50));

        assertThat(allowance()).contains(Amount.of(50));
    }

    @Test
    void aBatchThatGrantsAndSpendsCanBeRepeated() throws ContractRevert {
        var purchase = CallBatch.of(
                new Approve(euro, alice, Amount.of(10), tomorrow),
                new TransferFrom(euro, alice, shop, Amount.of(4)),
                new TransferFrom(euro, alice, shop, Amount.of(6)));

        harness.call(alice, purchase);
        harness.call(alice, purchase);

        assertThat(harness.query(new TokenContract.BalanceOf(euro, shop))).isEqualTo(Amount.of(20));
    }

    @Test
    void aProposalNeedsItToo() throws ContractRevert {
        harness.call(alice, new Issue("EUR", GovernanceContract.ACCOUNT, Amount.of(1000)));
        harness.decide(approve(100));
        take(GovernanceContract.ACCOUNT, 100);

        assertNeedsExpected(0, () -> harness.decide(approve(50)));
        harness.decide(replace(0, 50));
    }

    @Test
    void anOrderFailsIfTheAllowanceIsUsedWhileItWaits() throws ContractRevert {
        Office office = new Office("treasurer", "");
        harness.call(alice, new Issue("EUR", office.account(), Amount.of(1000)));
        harness.order(office, approve(100));
        Run lower = harness.approve(office, approve(50));
        take(office.account(), 100);

        assertThat(harness.call(shop, lower).failure().orElseThrow().code()).isEqualTo("ExpectedAllowanceMissing");
    }

    private Approve approve(long amount) {
        return new Approve(euro, shop, Amount.of(amount), tomorrow);
    }

    private Approve replace(long expected, long amount) {
        return new Approve(euro, shop, Amount.of(amount), tomorrow, Optional.of(Amount.of(expected)));
    }

    private void take(AccountId owner, long amount) throws ContractRevert {
        harness.call(shop, new TransferFrom(euro, owner, shop, Amount.of(amount)));
    }

    private Optional<Amount> allowance() throws ContractRevert {
        return harness.query(new AllowanceOf(euro, alice, shop)).map(Allowance::amount);
    }

    private void assertNeedsExpected(long left, ThrowingCallable call) {
        assertReverts(new ExpectedAllowanceMissing(euro, shop, Amount.of(left)), call);
    }

    private static void assertReverts(Reason reason, ThrowingCallable call) {
        assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(call)
                .returns(Optional.of(reason), ContractRevert::reason);
    }
}
