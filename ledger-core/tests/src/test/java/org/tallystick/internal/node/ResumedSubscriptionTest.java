package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.api.AccountClient;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.HistoryMismatchException;
import org.tallystick.api.Ledger;
import org.tallystick.api.Subscription;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.TokenCalls;
import org.tallystick.testkit.node.SoloLedger;
import org.tallystick.testkit.store.InMemoryStorage;

/** A subscriber's height counts only together with its hash. */
@Timeout(120)
class ResumedSubscriptionTest {
    private static final Hash LOST = Sha256.hash(Bytes.utf8("a block of a lost history"));

    private final Ledger ledger =
            new SoloLedger().storage(new InMemoryStorage()).openWithAutoRecovery();
    private final List<Long> heard = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        ledger.close();
    }

    private void growTo(long height) {
        AccountClient account = ledger.account(MockSigner.numbered(1));
        while (ledger.head().height() < height) {
            String symbol = "T" + ledger.head().height();
            account.callForOutcome(TokenContract.ID, TokenCalls.issue(symbol, account.id(), 1))
                    .join();
        }
    }

    private Subscription resume(ChainCursor from) {
        return ledger.chain().subscribe(from, block -> heard.add(block.height()));
    }

    @Test
    void resumesAfterABlockOfThisChain() {
        growTo(3);

        resume(ChainCursor.after(1, ledger.chain().blockHash(1).join().orElseThrow()));

        await().untilAsserted(() -> assertThat(heard).startsWith(2L, 3L));
        assertThat(ledger.chain().blockHash(1_000).join()).isEmpty();
    }

    @Test
    void deliversNothingAfterOrInsideALostBlock() {
        growTo(3);
        long head = ledger.head().height();

        for (ChainCursor lost : List.of(
                ChainCursor.after(1, LOST), ChainCursor.after(head, LOST), new ChainCursor(2, 1, Optional.of(LOST)))) {
            try (Subscription subscription = resume(lost)) {
                assertThatThrownBy(subscription.ended()::join).hasCauseInstanceOf(HistoryMismatchException.class);
                await().until(() ->
                        ledger.health().describe().contains("terminated because this node's block " + lost.height()));
            }
        }

        assertThat(heard).isEmpty();
        assertThat(ledger.health().describe()).doesNotContain("terminated because this node's block");
    }

    @Test
    void aSubscriberAheadOfTheNodeIsNamedAndCheckedWhenTheNodeArrives() {
        growTo(1);

        Subscription subscription = resume(ChainCursor.after(4, LOST));

        await().until(() -> ledger.health().describe().contains("has seen block 4"));
        growTo(5);
        assertThatThrownBy(subscription.ended()::join).hasCauseInstanceOf(HistoryMismatchException.class);
        assertThat(heard).isEmpty();
    }

    @Test
    void aPositionInsideABlockNeedsItsHash() {
        assertThatThrownBy(() -> new ChainCursor(3, 1, Optional.empty())).hasMessageContaining("hash");
    }

    @Test
    void aSubscriptionWhoseListenerThrowsIsANoticeUntilItIsClosed() {
        growTo(1);

        try (Subscription subscription = ledger.chain().subscribe(1, block -> {
            throw new StackOverflowError("a secret");
        })) {
            assertThatThrownBy(subscription.ended()::join).hasCauseInstanceOf(StackOverflowError.class);
            await().untilAsserted(() -> assertThat(ledger.health().describe())
                    .contains("terminated at block 1", "StackOverflowError")
                    .doesNotContain("secret"));
        }

        assertThat(ledger.health().describe()).doesNotContain("StackOverflowError");
    }
}
