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
import org.tallystick.testkit.ContractBench;
import org.tallystick.testkit.MockSigner;

class AccountsContractTest {
    private final ContractBench bench = new ContractBench(new AccountsContract());
    private final AccountId owner = bench.account("owner");
    private final AccountId anyone = bench.account("anyone");
    private final List<AccountId> delegates =
            Stream.of("one", "two", "three").map(bench::account).sorted().toList();
    private final PublicKey ownKey = bench.signer(owner).publicKey();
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
        long first = bench.nextHeight();
        bench.call(owner, new ChangeKeys(lost));
        bench.skip(10);
        long second = bench.nextHeight();
        bench.call(owner, new ChangeKeys(found));
        assertThat(bench.query(new KeysOf(owner))).isEqualTo(found);
        assertThat(bench.query(new KeysAt(owner, first))).isEqualTo(Keys.FIRST);
        assertThat(bench.query(new KeysAt(owner, first + 1))).isEqualTo(lost);
        assertThat(bench.query(new KeysAt(owner, second))).isEqualTo(lost);
        assertThat(bench.query(new KeysAt(owner, second + 1))).isEqualTo(found);
        assertThat(bench.query(new KeysAt(anyone, second))).isEqualTo(Keys.FIRST);
    }

    @Test
    void impossibleKeysAreRefused() {
        List<PublicKey> descending =
                Stream.of(ownKey, newKey).sorted((a, b) -> b.compareTo(a)).toList();
        for (Keys keys : List.of(
                new Keys(List.of(), 1, List.of()),
                new Keys(List.of(ownKey), 2, List.of()),
                new Keys(descending, 1, List.of()))) {
            assertReverts(new ImpossibleKeys(), () -> bench.call(owner, new ChangeKeys(keys)));
        }
    }

    @Test
    void moreThanHalfOfTheDelegatesSetNewKeysAfterTheDelay() throws Exception {
        bench.call(owner, new ChangeKeys(lost));
        assertReverts(new NotADelegate(owner), () -> bench.call(anyone, new Recover(owner, found)));
        bench.call(delegates.get(0), new Recover(owner, found));
        bench.advance(AccountsContract.RECOVERY_DELAY);
        bench.call(delegates.get(1), new Recover(owner, found));
        assertThat(bench.query(new RequestsFor(owner))).hasSize(2);
        assertReverts(new NothingToComplete(owner), () -> bench.call(anyone, new Complete(owner, found)));
        bench.advance(AccountsContract.RECOVERY_DELAY.minus(Duration.ofSeconds(1)));
        bench.call(delegates.get(2), new Recover(owner, lost)); // who wants something else stops nothing
        bench.call(anyone, new Complete(owner, found));
        assertThat(bench.query(new KeysOf(owner))).isEqualTo(found);
        assertThat(bench.query(new RequestsFor(owner))).isEmpty();
    }

    @Test
    void theOwnerStopsARecovery() throws Exception {
        bench.call(owner, new ChangeKeys(lost));
        for (AccountId delegate : delegates) {
            bench.call(delegate, new Recover(owner, found));
        }
        bench.call(owner, new StopRecovery());
        bench.advance(AccountsContract.RECOVERY_DELAY);
        assertReverts(new NothingToComplete(owner), () -> bench.call(anyone, new Complete(owner, found)));
        assertThat(bench.query(new KeysOf(owner))).isEqualTo(lost);
    }

    @Test
    void anEncryptionKeyIsPublished() throws Exception {
        bench.call(owner, new PublishEncryptionKey(Bytes.utf8("a key")));
        assertThat(bench.query(new EncryptionKeyOf(owner))).contains(Bytes.utf8("a key"));
        assertThat(bench.query(new EncryptionKeyOf(anyone))).isEmpty();
    }
}
