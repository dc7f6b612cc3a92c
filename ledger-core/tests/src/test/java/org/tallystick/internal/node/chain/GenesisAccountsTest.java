package org.tallystick.internal.node.chain;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.staking.StakingContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Genesis.GenesisAccount;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.node.SoloLedger;

/** The author of a genesis gives its own key to accounts of others. */
class GenesisAccountsTest {
    private static final PublicKey AUTHOR = MockSigner.numbered(66).publicKey();

    private static void assertNoNodeStarts(AccountId account, AccountRecord keys, String reason) {
        SoloLedger ledger = new SoloLedger().account(new GenesisAccount(account, keys));
        assertThatThrownBy(() -> ledger.open().close()).hasMessageContainingAll(account.toString(), reason);
    }

    @Test
    void anAccountWithoutAFirstKeyGetsNoKeys() {
        AccountRecord keys = new AccountRecord(List.of(AUTHOR), 1, List.of());
        Stream.of(GovernanceContract.ACCOUNT, StakingContract.ACCOUNT, AttachmentsContract.addressee("town"))
                .forEach(account -> assertNoNodeStarts(account, keys, "is not derived from any of its keys"));
    }

    @Test
    void theAccountOfANodeKeyOrVotingKeyGetsNoOtherKeyAndNoDelegate() {
        Validator validator = new SoloLedger().genesis().validators().get(0);
        for (PublicKey key : List.of(validator.key(), validator.node().key())) {
            AccountId account = AccountCodec.idOf(key);
            List<PublicKey> both = Stream.of(key, AUTHOR).sorted().toList();
            List<AccountId> delegates = List.of(AccountCodec.idOf(AUTHOR));

            assertNoNodeStarts(account, new AccountRecord(both, 1, List.of()), "a node signs");
            assertNoNodeStarts(account, new AccountRecord(List.of(key), 1, delegates), "a node signs");
        }
    }
}
