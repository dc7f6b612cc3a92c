package org.tallystick.contract.accounts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Reason;
import org.tallystick.contract.accounts.AccountsContract.ChangeKeys;
import org.tallystick.contract.accounts.AccountsContract.Complete;
import org.tallystick.contract.accounts.AccountsContract.EncryptionKeyOf;
import org.tallystick.contract.accounts.AccountsContract.ImpossibleKeys;
import org.tallystick.contract.accounts.AccountsContract.Keys;
import org.tallystick.contract.accounts.AccountsContract.KeysAt;
import org.tallystick.contract.accounts.AccountsContract.KeysOf;
import org.tallystick.contract.accounts.AccountsContract.NotADelegate;
import org.tallystick.contract.accounts.AccountsContract.NothingToComplete;
import org.tallystick.contract.accounts.AccountsContract.PublishEncryptionKey;
import org.tallystick.contract.accounts.AccountsContract.Recover;
import org.tallystick.contract.accounts.AccountsContract.RequestsFor;
import org.tallystick.contract.accounts.AccountsContract.StopRecovery;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.PublicKey;
import org.tallystick.testkit.ContractTestHarness;
import org.tallystick.testkit.MockSigner;

class AccountsContractTest {
    private final ContractTestHarness harness = new ContractTestHarness(new AccountsContract());
    private final AccountId owner = harness.account("owner");
    private final AccountId anyone = harness.account("anyone");
    private final List<AccountId> delegates =
            Stream.of("one", "two", "three").map(harness::account).sorted().toList();
    private final PublicKey ownKey = harness.signer(owner).publicKey();
    private final PublicKey newKey = MockSigner.numbered(50).publicKey();
    private final Keys lost = new Keys(List.of(ownKey), 1, delegates);
    private final Keys found = new Keys(List.of(newKey), 1, delegates);

    private static void assertReverts(Reason reason, ThrowingCallable call) {
        assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(call)
                .satisfies(revert -> assertThat(revert.reason()).contains(reason));
    }

    @Test
    void oldKeysAreKnownByHeight() throws Exception {
        long first = harness.nextHeight();
        harness.call(owner, new ChangeKeys(lost));
        harness.skip(10);
        long second = harness.nextHeight();
        harness.call(owner, new ChangeKeys(found));
        assertThat(harness.query(new KeysOf(owner))).isEqualTo(found);
        assertThat(harness.query(new KeysAt(owner, first))).isEqualTo(Keys.FIRST);
        assertThat(harness.query(new KeysAt(owner, first + 1))).isEqualTo(lost);
        assertThat(harness.query(new KeysAt(owner, second))).isEqualTo(lost);
        assertThat(harness.query(new KeysAt(owner, second + 1))).isEqualTo(found);
        assertThat(harness.query(new KeysAt(anyone, second))).isEqualTo(Keys.FIRST);
    }

    @Test
    void impossibleKeysAreRejected() {
        List<PublicKey> descending =
                Stream.of(ownKey, newKey).sorted((a, b) -> b.compareTo(a)).toList();
        for (Keys keys : List.of(
                new Keys(List.of(), 1, List.of()),
                new Keys(List.of(ownKey), 2, List.of()),
                new Keys(descending, 1, List.of()))) {
            assertReverts(new ImpossibleKeys(), () -> harness.call(owner, new ChangeKeys(keys)));
        }
    }

    @Test
    void moreThanHalfOfTheDelegatesSetNewKeysAfterTheDelay() throws Exception {
        harness.call(owner, new ChangeKeys(lost));
        assertReverts(new NotADelegate(owner), () -> harness.call(anyone, new Recover(owner, found)));
        harness.call(delegates.get(0), new Recover(owner, found));
        harness.advance(AccountsContract.RECOVERY_DELAY);
        harness.call(delegates.get(1), new Recover(owner, found));
        assertThat(harness.query(new RequestsFor(owner))).hasSize(2);
        assertReverts(new NothingToComplete(owner), () -> harness.call(anyone, new Complete(owner, found)));
        harness.advance(AccountsContract.RECOVERY_DELAY.minus(Duration.ofSeconds(1)));
        harness.call(delegates.get(2), new Recover(owner, lost)); // who wants something else stops nothing
        harness.call(anyone, new Complete(owner, found));
        assertThat(harness.query(new KeysOf(owner))).isEqualTo(found);
        assertThat(harness.query(new RequestsFor(owner))).isEmpty();
    }

    @Test
    void theOwnerStopsARecovery() throws Exception {
        harness.call(owner, new ChangeKeys(lost));
        for (AccountId delegate : delegates) {
            harness.call(delegate, new Recover(owner, found));
        }
        harness.call(owner, new StopRecovery());
        harness.advance(AccountsContract.RECOVERY_DELAY);
        assertReverts(new NothingToComplete(owner), () -> harness.call(anyone, new Complete(owner, found)));
        assertThat(harness.query(new KeysOf(owner))).isEqualTo(lost);
    }

    @Test
    void anEncryptionKeyIsPublished() throws Exception {
        harness.call(owner, new PublishEncryptionKey(Bytes.utf8("a key")));
        assertThat(harness.query(new EncryptionKeyOf(owner))).contains(Bytes.utf8("a key"));
        assertThat(harness.query(new EncryptionKeyOf(anyone))).isEmpty();
    }
}
