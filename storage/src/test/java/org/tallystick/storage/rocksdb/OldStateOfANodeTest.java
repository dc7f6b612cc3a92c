package org.tallystick.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.AccountClient;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Ledger;
import org.tallystick.api.QueryResult;
import org.tallystick.api.Retention;
import org.tallystick.api.StateResult;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.StateKeys;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.TokenCalls;
import org.tallystick.testkit.node.SoloLedger;

/** Queries historical balances on a node backed by RocksDB. */
@Timeout(120)
@Tag("slow")
class OldStateOfANodeTest {
    private static final MockSigner ALICE = MockSigner.numbered(1);
    private static final AccountId ALICE_ID = AccountCodec.idOf(ALICE.publicKey());
    private static final AccountId BOB_ID =
            AccountCodec.idOf(MockSigner.numbered(2).publicKey());
    private static final Hash ASSET = TokenContract.assetId(ALICE_ID, "EUR");
    private static final ContractCodec TOKEN = new TokenContract().codec();
    private static final TokenContract.BalanceOf BALANCE = new TokenContract.BalanceOf(ASSET, BOB_ID);

    @TempDir
    private Path directory;

    private final List<BlockRef> heads = new ArrayList<>();

    private Ledger open(Retention retention) {
        return SoloLedger.open(
                new SoloLedger().storage(RocksDbStorage.at(directory)).config(), retention);
    }

    /** Issues, if nothing was issued yet, and gives Bob one a block until he has so many. */
    private void payUntil(Ledger ledger, int amount) throws Exception {
        AccountClient alice = ledger.account(ALICE);
        if (heads.isEmpty()) {
            heads.add(ledger.head());
            call(ledger, alice, TokenCalls.issue("EUR", ALICE_ID, 10_000));
        }
        while (heads.size() < amount + 2) {
            call(ledger, alice, TokenCalls.transfer(ASSET, BOB_ID, 1));
        }
    }

    private void call(Ledger ledger, AccountClient account, Bytes call) throws Exception {
        account.callForOutcome(TokenContract.ID, call).get(20, TimeUnit.SECONDS).resultOrThrow();
        heads.add(ledger.head());
    }

    private static QueryResult ask(Ledger ledger, long height) throws Exception {
        return ledger.state()
                .atHeight(height)
                .query(TokenContract.ID, TOKEN.encode(BALANCE))
                .get(20, TimeUnit.SECONDS);
    }

    private void assertBalance(Ledger ledger, int index) throws Exception {
        QueryResult.Answer answer =
                (QueryResult.Answer) ask(ledger, heads.get(index).height());
        assertThat(answer.at()).isEqualTo(heads.get(index));
        assertThat(TOKEN.decodeResult(BALANCE, answer.value())).isEqualTo(Amount.of(Math.max(0, index - 1)));
    }

    @Test
    void archiveServesAnyBlockEvenAfterARestart() throws Exception {
        try (Ledger ledger = open(Retention.ARCHIVE)) {
            payUntil(ledger, 20);
        }
        try (Ledger ledger = open(Retention.ARCHIVE)) {
            payUntil(ledger, 40);
            for (int i = 0; i < heads.size(); i++) {
                assertBalance(ledger, i);
            }
            assertThat(ask(ledger, ledger.head().height() + 1)).isInstanceOf(QueryResult.NotFinalYet.class);
            assertThatThrownBy(() -> ledger.state().atHeight(-1).query(TokenContract.ID, Bytes.EMPTY))
                    .isInstanceOf(IllegalArgumentException.class);
            assertThat(ledger.state()
                            .atHeight(5)
                            .query(TokenContract.ID, Bytes.EMPTY)
                            .get())
                    .isInstanceOfSatisfying(
                            QueryResult.Reverted.class,
                            declined -> assertThat(declined.code()).isEqualTo("malformed-query"));
        }
    }

    @Test
    void ledgerLevelKeysAreServedToo() throws Exception {
        try (Ledger ledger = open(Retention.ARCHIVE)) {
            payUntil(ledger, 5);
            Bytes lane = StateKeys.lane(ALICE_ID, 0);
            StateResult.Found before = (StateResult.Found)
                    ledger.state().value(StateKeys.LEDGER, lane, 0).get();
            assertThat(before.value()).isEmpty();
            BlockRef third = heads.get(3);
            StateResult.Found later = (StateResult.Found)
                    ledger.state().value(StateKeys.LEDGER, lane, third.height()).get();
            assertThat(later.value()).contains(Bytes.fromHex("0000000000000003"));
            assertThat(later.at()).isEqualTo(third);
            assertThat(ledger.state().value(StateKeys.LEDGER, lane, 1_000).get())
                    .isInstanceOf(StateResult.NotFinalYet.class);
        }
    }

    @Test
    void prunedNodeServesOnlyRetainedState() throws Exception {
        try (Ledger ledger = open(Retention.ofBlocks(Retention.MIN_BLOCKS))) {
            payUntil(ledger, 330);
            long head = ledger.head().height();
            long lowest = head - Retention.MIN_BLOCKS;
            assertThat(ask(ledger, lowest - 1)).isInstanceOfSatisfying(QueryResult.Pruned.class, rejected -> {
                assertThat(rejected.from()).isEqualTo(lowest);
                assertThat(rejected.message()).contains("block " + (lowest - 1)).contains("block " + lowest);
            });
            for (int i = 0; i < heads.size(); i++) {
                if (heads.get(i).height() >= lowest) {
                    assertBalance(ledger, i);
                }
            }
        }
    }

    @Test
    void nodeWithoutHistoricalStateServesOnlyItsHead() throws Exception {
        try (Ledger ledger = open(Retention.ALL_BLOCKS)) {
            payUntil(ledger, 5);
            long head = ledger.head().height();
            assertBalance(ledger, heads.size() - 1);
            assertThat(ask(ledger, head - 1))
                    .isInstanceOfSatisfying(
                            QueryResult.Pruned.class,
                            rejected -> assertThat(rejected.from()).isEqualTo(head));
        }
    }
}
