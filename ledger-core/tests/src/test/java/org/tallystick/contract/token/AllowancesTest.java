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
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Reason;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.token.TokenContract.Allowance;
import org.tallystick.contract.token.TokenContract.AllowanceChanged;
import org.tallystick.contract.token.TokenContract.AllowanceExpired;
import org.tallystick.contract.token.TokenContract.AllowanceOf;
import org.tallystick.contract.token.TokenContract.AllowancesOf;
import org.tallystick.contract.token.TokenContract.Approve;
import org.tallystick.contract.token.TokenContract.Approved;
import org.tallystick.contract.token.TokenContract.BalanceOf;
import org.tallystick.contract.token.TokenContract.Burn;
import org.tallystick.contract.token.TokenContract.InsufficientAllowance;
import org.tallystick.contract.token.TokenContract.InsufficientBalance;
import org.tallystick.contract.token.TokenContract.Issue;
import org.tallystick.contract.token.TokenContract.RevokeAllowances;
import org.tallystick.contract.token.TokenContract.TransferFrom;
import org.tallystick.contract.token.TokenContract.Transferred;
import org.tallystick.contract.token.TokenContract.UnknownAsset;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.testkit.ContractTestHarness;

class AllowancesTest {
    private final ContractTestHarness harness = new ContractTestHarness(new TokenContract());
    private final AccountId alice = harness.account("alice");
    private final AccountId shop = harness.account("shop");
    private final AccountId bob = harness.account("bob");
    private final Hash euro = TokenContract.assetId(alice, "EUR");
    private final Instant tomorrow = harness.now().plus(Duration.ofDays(1));

    @BeforeEach
    void issue() throws ContractRevert {
        harness.call(alice, new Issue("EUR", alice, Amount.of(100)));
    }

    @Test
    void anOrderCannotUndoALaterRevocationOrReduction() throws Exception {
        ApprovalsContract.Office office = new ApprovalsContract.Office("treasurer", "");
        Approve grant = new Approve(euro, shop, Amount.of(100), tomorrow);
        for (Call<?> later : List.of(
                new Approve(euro, shop, Amount.ZERO, tomorrow),
                new TokenContract.RevokeAllowances(),
                replace(100, 99, tomorrow),
                replace(100, 100, tomorrow.minusSeconds(1)))) {
            ApprovalsContract.Run concurrent = harness.approve(office, replace(100, 100, tomorrow));
            long left = harness.query(new AllowanceOf(euro, office.account(), shop))
                    .map(allowance -> allowance.amount().units())
                    .orElse(0L);
            harness.order(office, replace(left, 100, tomorrow));
            assertThat(harness.call(shop, concurrent).failure()).isEmpty();

            ApprovalsContract.Run stale = harness.approve(office, grant);
            harness.order(office, later);
            assertThat(harness.call(shop, stale).failure().orElseThrow().code()).isEqualTo("overtaken");
        }
    }

    @Test
    void aSpenderTakesNoMoreThanItsAllowanceInTotal() throws Exception {
        var before = harness.state().keySet();
        approve(50);
        assertThat(harness.events()).containsExactly(new Approved(euro, alice, shop, Amount.of(50), tomorrow));
        take(30);
        assertThat(harness.events()).containsExactly(new Transferred(euro, alice, bob, Amount.of(30)));
        assertThat(allowance()).contains(new Allowance(euro, shop, Amount.of(20), tomorrow));
        assertAllowanceIs(20);
        take(20);
        assertAllowanceIs(0);
        assertThat(allowance()).isEmpty();
        assertThat(harness.query(new BalanceOf(euro, alice))).isEqualTo(Amount.of(50));
        assertThat(harness.query(new BalanceOf(euro, bob))).isEqualTo(Amount.of(50));
        assertThat(harness.state()).hasSize(before.size() + 2); // Bob's balance, and the record of the use
    }

    @Test
    void anAllowanceIsForOneSpenderAndOneAsset() throws Exception {
        Hash hours = harness.call(alice, new Issue("HOURS", alice, Amount.of(100)));
        Amount one = Amount.of(1);
        approve(50);
        for (AccountId other : List.of(alice, bob)) {
            assertReverts(
                    new InsufficientAllowance(euro, alice, other, Amount.ZERO, one),
                    () -> harness.call(other, new TransferFrom(euro, alice, bob, one)));
        }
        assertReverts(
                new InsufficientAllowance(hours, alice, shop, Amount.ZERO, one),
                () -> harness.call(shop, new TransferFrom(hours, alice, bob, one)));
        assertReverts(
                new UnknownAsset(Hash.ZERO), () -> harness.call(alice, new Approve(Hash.ZERO, shop, one, tomorrow)));
    }

    @Test
    void anAllowanceDoesNotRaiseTheBalance() throws Exception {
        approve(500);
        assertReverts(new InsufficientBalance(euro, alice, Amount.of(100), Amount.of(101)), () -> take(101));
        assertAllowanceIs(500);
    }

    @Test
    void anAllowanceEndsAtItsExpiry() throws Exception {
        approve(50);
        harness.advanceTo(tomorrow);
        assertReverts(new AllowanceExpired(tomorrow), () -> take(1));
        assertReverts(new AllowanceExpired(tomorrow), () -> approve(1));
        approve(0);
        assertThat(allowance()).isEmpty();
    }

    @Test
    void aSpenderCannotTakeBothTheOldAndTheNewAllowance() throws Exception {
        approve(50);
        Approve lower = new Approve(euro, shop, Amount.of(20), tomorrow, Optional.of(Amount.of(50)));
        take(50);
        assertReverts(new AllowanceChanged(euro, Amount.ZERO), () -> harness.call(alice, lower));
        harness.call(alice, replace(0, 50, tomorrow));
        harness.call(alice, lower);
        assertAllowanceIs(20);
    }

    @Test
    void anOwnerListsItsAllowancesAndRevokesAllWithOneCall() throws Exception {
        approve(50);
        for (int i = 0; i < TokenContract.PAGE_SIZE; i++) {
            harness.call(alice, new Approve(euro, harness.account("thief" + i), Amount.of(1), tomorrow));
        }
        harness.call(bob, new Approve(euro, shop, Amount.of(7), tomorrow));
        List<Allowance> page = harness.query(new AllowancesOf(alice));
        assertThat(page).hasSize(TokenContract.PAGE_SIZE);
        assertThat(harness.query(new AllowancesOf(alice, Optional.of(page.get(page.size() - 1)))))
                .hasSize(1)
                .doesNotContainAnyElementsOf(page);

        harness.call(alice, new RevokeAllowances());

        assertAllowanceIs(0);
        assertThat(harness.query(new AllowancesOf(alice))).isEmpty();
        assertThat(harness.query(new AllowancesOf(bob))).hasSize(1);
        approve(5);
        take(5);
    }

    @Test
    void anAllowanceEndsForGoodWhenEitherPartyIsRemoved() throws Exception {
        harness.admit(alice, "delft");
        harness.admit(shop, "gouda");
        approve(50);
        harness.decide(new MembersContract.RemoveAccount("delft", alice));
        assertAllowanceIs(0);
        harness.admit(alice, "delft");
        assertAllowanceIs(0);
        approve(50);
        take(1);
        harness.decide(new MembersContract.RemoveOrganisation("gouda"));
        harness.admit(shop, "delft");
        assertAllowanceIs(0);
    }

    @Test
    void aGatekeeperCannotEndTheAllowanceOfAnAccountThatWasNotAdmitted() throws Exception {
        harness.admit(alice, "delft");
        approve(50);
        harness.admit(shop, "delft");
        harness.decide(new MembersContract.RemoveAccount("delft", shop));
        assertThat(allowance().map(Allowance::amount)).contains(Amount.of(50));
    }

    @Test
    void aPauseOfTransferKeepsEveryBalance() throws Exception {
        approve(50);
        pause("Transfer");
        assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(() -> take(1))
                .returns("Stopped", ContractRevert::code);
        assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(() -> harness.call(alice, new Burn(euro, Amount.of(1))))
                .returns("Stopped", ContractRevert::code);
    }

    @Test
    void anOwnerRevokesWhileTheTokenIsPaused() throws Exception {
        approve(50);
        pause("");
        harness.call(alice, new RevokeAllowances());
        assertThat(allowance()).isEmpty();
    }

    private void pause(String call) throws ContractRevert {
        harness.decide(new AccessContract.Stop(
                new AccessContract.Veto("token", ""), new AccessContract.Halt(call, "theft", tomorrow)));
    }

    private void approve(long amount) throws ContractRevert {
        harness.call(alice, new Approve(euro, shop, Amount.of(amount), tomorrow));
    }

    private Approve replace(long expected, long amount, Instant expiresAt) {
        return new Approve(euro, shop, Amount.of(amount), expiresAt, Optional.of(Amount.of(expected)));
    }

    private void take(long amount) throws ContractRevert {
        harness.call(shop, new TransferFrom(euro, alice, bob, Amount.of(amount)));
    }

    private Optional<Allowance> allowance() throws ContractRevert {
        return harness.query(new AllowanceOf(euro, alice, shop));
    }

    private void assertAllowanceIs(long left) {
        assertReverts(
                new InsufficientAllowance(euro, alice, shop, Amount.of(left), Amount.of(left + 1)),
                () -> take(left + 1));
    }

    private static void assertReverts(Reason reason, ThrowingCallable call) {
        assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(call)
                .satisfies(revert -> assertThat(revert.reason()).contains(reason));
    }
}
