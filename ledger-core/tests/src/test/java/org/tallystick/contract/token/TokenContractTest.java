package org.tallystick.contract.token;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Reason;
import org.tallystick.contract.token.TokenContract.Asset;
import org.tallystick.contract.token.TokenContract.AssetCreated;
import org.tallystick.contract.token.TokenContract.AssetExists;
import org.tallystick.contract.token.TokenContract.AssetOf;
import org.tallystick.contract.token.TokenContract.BalanceOf;
import org.tallystick.contract.token.TokenContract.Burn;
import org.tallystick.contract.token.TokenContract.Burned;
import org.tallystick.contract.token.TokenContract.CapExceeded;
import org.tallystick.contract.token.TokenContract.CreateAsset;
import org.tallystick.contract.token.TokenContract.InsufficientBalance;
import org.tallystick.contract.token.TokenContract.Issue;
import org.tallystick.contract.token.TokenContract.Issued;
import org.tallystick.contract.token.TokenContract.Transfer;
import org.tallystick.contract.token.TokenContract.Transferred;
import org.tallystick.contract.token.TokenContract.UnknownAsset;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.testkit.ContractTestHarness;
import org.tallystick.testkit.Generators;
import org.tallystick.testkit.TokenCalls;

class TokenContractTest {
    private final Generators make = new Generators(11);
    private final ContractTestHarness harness = new ContractTestHarness(new TokenContract());
    private final AccountId issuer = harness.account("issuer");
    private final AccountId alice = harness.account("alice");
    private final AccountId bob = harness.account("bob");
    private final Hash euro = TokenContract.assetId(issuer, "EUR");

    @Test
    void issueCreatesAnAmountAndAnnouncesIt() throws Exception {
        assertThat(issue(alice, 100)).isEqualTo(euro);
        assertThat(harness.events()).containsExactly(new Issued(euro, alice, Amount.of(100), Amount.of(100)));
        issue(bob, 20);
        assertThat(harness.events()).containsExactly(new Issued(euro, bob, Amount.of(20), Amount.of(120)));
        assertThat(balance(alice)).isEqualTo(100);
        assertThat(balance(bob)).isEqualTo(20);
        assertThat(harness.query(new AssetOf(euro))).contains(new Asset(issuer, "EUR", Amount.of(120)));
    }

    @Test
    void transferMovesAnAmountAndAnnouncesIt() throws Exception {
        issue(alice, 100);
        harness.call(alice, new Transfer(euro, bob, Amount.of(30), Bytes.utf8("rent")));
        assertThat(harness.events()).containsExactly(new Transferred(euro, alice, bob, Amount.of(30)));
        assertThat(balance(alice)).isEqualTo(70);
        assertThat(balance(bob)).isEqualTo(30);
        assertThat(supply(euro)).isEqualTo(100);
    }

    @Test
    void sameSymbolOfAnotherIssuerIsAnotherAsset() throws Exception {
        issue(alice, 100);
        Hash theirs = harness.call(bob, new Issue("EUR", alice, Amount.of(7)));
        assertThat(theirs).isNotEqualTo(euro).isEqualTo(TokenContract.assetId(bob, "EUR"));
        assertThat(supply(euro)).isEqualTo(100);
        assertThat(supply(theirs)).isEqualTo(7);
    }

    @Test
    void noAccountGivesMoreThanItHas() throws Exception {
        issue(alice, 100);
        var before = harness.state();
        Amount most = Amount.of(100);
        Amount more = Amount.of(101);
        assertReverts(new InsufficientBalance(euro, alice, most, more), () -> transfer(alice, bob, 101));
        assertReverts(new InsufficientBalance(euro, alice, most, more), () -> transfer(alice, alice, 101));
        assertReverts(new InsufficientBalance(euro, bob, Amount.ZERO, Amount.of(1)), () -> transfer(bob, alice, 1));
        Hash unknown = make.hash();
        assertReverts(new UnknownAsset(unknown), () -> harness.call(alice, new Transfer(unknown, alice, Amount.of(1))));
        assertThat(harness.state()).isEqualTo(before);
    }

    @Test
    void supplyStopsAtTheLargestNumber() throws Exception {
        issue(alice, Long.MAX_VALUE - 1);
        assertReverts(new CapExceeded(euro, Amount.of(1)), () -> issue(bob, 2));
        issue(bob, 1);
        transfer(bob, alice, 1);
        assertThat(balance(alice)).isEqualTo(Long.MAX_VALUE).isEqualTo(supply(euro));
        assertReverts(new CapExceeded(euro, Amount.ZERO), () -> issue(alice, 1));
    }

    @Test
    void decimalsAndCapNeverChange() throws Exception {
        Optional<Amount> cap = Optional.of(Amount.of(100));
        assertThat(harness.call(issuer, new CreateAsset("EUR", 2, cap))).isEqualTo(euro);
        assertThat(harness.events()).containsExactly(new AssetCreated(euro, issuer, "EUR", 2, cap));
        issue(alice, 60);
        assertReverts(new AssetExists(euro), () -> harness.call(issuer, new CreateAsset("EUR", 3, Optional.empty())));
        assertThat(harness.query(new AssetOf(euro)))
                .contains(new Asset(issuer, "EUR", 2, cap, Amount.of(60), Amount.ZERO));
        Hash implicit = harness.call(issuer, new Issue("HOURS", alice, Amount.of(1)));
        assertReverts(new AssetExists(implicit), () -> harness.call(issuer, new CreateAsset("HOURS", 2, cap)));
        for (int decimals : new int[] {-1, 10}) {
            assertThatIllegalArgumentException().isThrownBy(() -> new CreateAsset("EUR", decimals, cap));
        }
    }

    @Test
    void burningLowersTheSupplyButFreesNothingOfTheCap() throws Exception {
        harness.call(issuer, new CreateAsset("EUR", 2, Optional.of(Amount.of(100))));
        issue(alice, 90);
        harness.call(alice, new Burn(euro, Amount.of(40)));
        assertThat(harness.events()).containsExactly(new Burned(euro, alice, Amount.of(40), Amount.of(50)));
        assertThat(balance(alice)).isEqualTo(50).isEqualTo(supply(euro));
        assertReverts(new CapExceeded(euro, Amount.of(10)), () -> issue(bob, 11));
        assertReverts(
                new InsufficientBalance(euro, issuer, Amount.ZERO, Amount.of(1)),
                () -> harness.call(issuer, new Burn(euro, Amount.of(1))));
        issue(bob, 10);
    }

    @Test
    void anAssetParsesAndFormatsWholeTokensAndNeverRounds() {
        Asset asset = new Asset(issuer, "EUR", 2, Optional.empty(), Amount.ZERO, Amount.ZERO);
        assertThat(List.of("12.50", "12.5", "12.50 EUR"))
                .allMatch(text -> asset.parse(text).units() == 1250);
        assertThat(asset.parse("12")).isEqualTo(Amount.of(1200));
        assertThat(asset.format(Amount.of(5))).isEqualTo("0.05 EUR");
        assertThat(asset.parse(asset.format(Amount.UNLIMITED))).isEqualTo(Amount.UNLIMITED);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> asset.parse("12.505"))
                .withMessage("EUR has 2 decimals; this has more: 12.505");
        for (String text : List.of("", "1.000", "1,50", "-1", "1e2", ".5", "12.50 USD", "92233720368547758.08")) {
            assertThatIllegalArgumentException().as(text).isThrownBy(() -> asset.parse(text));
        }
    }

    @Test
    void transferToOneselfChangesNothing() throws Exception {
        issue(alice, 100);
        var before = harness.state();
        transfer(alice, alice, 40);
        transfer(alice, alice, 100);
        assertThat(harness.state()).isEqualTo(before);
    }

    @Test
    void balanceOfZeroLeavesNoTrace() throws Exception {
        issue(alice, 100);
        transfer(alice, bob, 100);
        assertThat(balance(alice)).isZero();
        assertThat(harness.state()).hasSize(2);
    }

    @Test
    void callsOutsideTheBoundsCannotBeMade() {
        assertThatIllegalArgumentException().isThrownBy(() -> TokenCalls.transfer(euro, bob, 0));
        assertThatIllegalArgumentException().isThrownBy(() -> TokenCalls.transfer(euro, bob, -1));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TokenCalls.transfer(euro, bob, 1, Bytes.wrap(new byte[1025])))
                .withMessage("Transfer.memo has 1025 bytes, at most 1024");
        for (String symbol : List.of("", "eur", "1UP", "E U", "A".repeat(33), "EÜR")) {
            assertThatIllegalArgumentException().isThrownBy(() -> TokenCalls.issue(symbol, bob, 1));
            assertThatIllegalArgumentException().isThrownBy(() -> TokenContract.assetId(issuer, symbol));
        }
    }

    @Test
    void malformedCallsAreRejected() {
        String name = Bytes.utf8("Transfer").toHex() + "00";
        String zeroAmount = name + euro + bob + "0000000000000000" + "0000";
        String negativeAmount = name + euro + bob + "8000000000000000" + "0000";
        String longMemo = name + euro + bob + "0000000000000001" + "0401" + "00".repeat(1025);
        for (String hex : List.of("", "00", "03", zeroAmount, negativeAmount, longMemo)) {
            assertThatExceptionOfType(ContractRevert.class)
                    .isThrownBy(() -> harness.call(alice, Bytes.fromHex(hex)))
                    .returns("malformed-call", ContractRevert::code);
        }
    }

    @Test
    void longestMemoFits() throws Exception {
        issue(alice, 1);
        harness.call(alice, new Transfer(euro, bob, Amount.of(1), Bytes.wrap(new byte[1024])));
        assertThat(balance(bob)).isEqualTo(1);
    }

    @Test
    void stateThatItDidNotWriteAbortsTheCall() throws Exception {
        issue(alice, 1);
        var spoilt = new TreeMap<>(harness.state());
        spoilt.replaceAll((key, value) -> Bytes.fromHex("80"));
        harness.replaceState(spoilt);
        assertThatIllegalStateException().isThrownBy(() -> transfer(alice, bob, 1));
        assertThatIllegalStateException().isThrownBy(() -> issue(bob, 1));
    }

    private Hash issue(AccountId to, long amount) throws ContractRevert {
        return harness.call(issuer, new Issue("EUR", to, Amount.of(amount)));
    }

    private void transfer(AccountId from, AccountId to, long amount) throws ContractRevert {
        harness.call(from, new Transfer(euro, to, Amount.of(amount)));
    }

    private long balance(AccountId account) throws ContractRevert {
        return harness.query(new BalanceOf(euro, account)).units();
    }

    private long supply(Hash asset) throws ContractRevert {
        return harness.query(new AssetOf(asset)).orElseThrow().supply().units();
    }

    private static void assertReverts(Reason reason, ThrowingCallable call) {
        assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(call)
                .satisfies(revert -> assertThat(revert.reason()).contains(reason));
    }
}
