package org.tallystick.internal.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.tallystick.internal.execution.ChainRecorder.account;
import static org.tallystick.internal.execution.ChainScripts.CLERK;
import static org.tallystick.internal.execution.ChainScripts.GOVERNOR;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Call;
import org.tallystick.contract.batch.BatchContract.CloseKey;
import org.tallystick.contract.governance.Change.SetParameters;
import org.tallystick.contract.governance.MembershipPreview;
import org.tallystick.contract.members.MembersContract.AdmitAccount;
import org.tallystick.contract.members.QuotaRecords.Quota;
import org.tallystick.contract.members.QuotaRecords.QuotaOf;
import org.tallystick.contract.members.QuotaRecords.SetDefaultQuota;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.Release;
import org.tallystick.contract.store.Content;
import org.tallystick.contract.store.LogContract;
import org.tallystick.contract.store.LogContract.Append;
import org.tallystick.contract.store.LogContract.AppendAll;
import org.tallystick.contract.store.LogContract.NewEntry;
import org.tallystick.contract.store.StoreRecords;
import org.tallystick.model.Bytes;
import org.tallystick.model.Outcome;

/** From protocol 3, a used idempotency key stays used, and its record counts as the payer's state. */
class PermanentIdempotencyKeysTest {
    private static final Append ORDER = new Append("orders", "4711");
    private static final String ANY_OUTCOME = "receipt";

    private ChainRecorder chain;

    private void start(int protocol) {
        chain = new ChainRecorder(ChainScripts.genesis("keys")
                .protocol(protocol)
                .closedNetwork()
                .governance(ChainScripts.oneGovernor(Duration.ZERO))
                .contract(LogContract.ID, 1)
                .build());
        decide(new AdmitAccount("assen", account(CLERK)));
    }

    private void decide(Call<?> call) {
        chain.call(GOVERNOR, chain.proposal(call));
    }

    private Outcome send(String key, Call<?> call) {
        chain.send(chain.body(CLERK, call).idempotencyKey(key), ANY_OUTCOME, CLERK);
        return chain.head().receipts().get(0).outcome();
    }

    private void appendInBatch(String key) {
        NewEntry entry = new NewEntry(Content.of("4711"), Optional.empty(), Optional.of(key));
        Bytes nonce = Bytes.wrap(new byte[StoreRecords.NONCE_SIZE]);
        chain.call(CLERK, new AppendAll("orders", List.of(entry), nonce, Optional.empty()));
    }

    /** Includes a block with a transaction, which is when expired records are removed. */
    private void advance(Duration time) {
        chain.advance(time);
        chain.call(CLERK, new Append("other", "x"));
    }

    private long orders() {
        return chain.query(new LogContract.SizeOf("orders"));
    }

    private long stateUsed() {
        return chain.query(new QuotaOf(account(CLERK))).get(0).stateUsed();
    }

    @Test
    void theKeysOfTransactionsAndOfBatchedWritesAreRecognisedAfterYears() {
        start(3);
        send("order-4711", ORDER);
        appendInBatch("order-4712");

        for (Duration time : List.of(Duration.ofDays(6), Duration.ofDays(2), Duration.ofDays(4_000))) {
            advance(time);
            assertThat(send("order-4711", ORDER)).isInstanceOf(Outcome.Repeated.class);
            assertThat(send("order-4712", ORDER)).isInstanceOf(Outcome.Repeated.class);
            appendInBatch("order-4711");
            appendInBatch("order-4712");
            assertThat(orders()).isEqualTo(2);
        }
    }

    @Test
    void raisingTheProtocolKeepsTheKeysThatAreStillRemembered() {
        start(2);
        send("forgotten", ORDER);
        advance(Duration.ofDays(8));
        send("remembered", ORDER);
        advance(Duration.ofDays(6));

        Release protocol = Release.protocol(3, 0);
        decide(protocol);
        chain.block(() -> {
            for (int i = 0; i < chain.config().validators().size(); i++) {
                chain.call(ChainScripts.VOTING_KEY + i, new RegistryContract.Announce(protocol, true));
            }
        });
        chain.finishEpoch();
        advance(Duration.ofDays(400));

        assertThat(send("remembered", ORDER)).isInstanceOf(Outcome.Repeated.class);
        assertThat(send("forgotten", ORDER)).isInstanceOf(Outcome.Succeeded.class);
    }

    @Test
    void aKeyCountsAsStateOnceAndNeedsRoomInTheQuota() {
        start(3);
        send("first", new CloseKey()); // also opens the lane
        long before = stateUsed();

        send("second", new CloseKey());
        long record = stateUsed() - before;
        assertThat(record).isBetween(200L, 250L);
        send("second", new CloseKey());
        assertThat(stateUsed()).isEqualTo(before + record);

        decide(new SetDefaultQuota(new Quota(1 << 20, stateUsed() + record - 1)));
        assertThat(send("third", new CloseKey()))
                .isInstanceOfSatisfying(
                        Outcome.Reverted.class,
                        reverted -> assertThat(reverted.code()).isEqualTo("StateQuotaExceeded"));
        assertThat(send("second", new CloseKey())).isInstanceOf(Outcome.Repeated.class);
    }

    @Test
    void theLifetimeCanBeChangedOnlyWhereItHasAnEffect() {
        for (int protocol = 2; protocol <= 3; protocol++) {
            start(protocol);
            chain.call(
                    GOVERNOR,
                    chain.proposal(shorterLifetime()),
                    protocol == 2 ? ChainRecorder.SUCCEEDED : "ImpossibleChange");
        }
        assertThatIllegalArgumentException()
                .as("the preview, which the CLI shows")
                .isThrownBy(() -> MembershipPreview.of(chain.config(), List.of(shorterLifetime())))
                .withMessageContaining("idempotency keys are permanent");
    }

    private SetParameters shorterLifetime() {
        return new SetParameters(chain.config().parameters().toBuilder()
                .idempotencyKeyLifetime(Duration.ofDays(1))
                .build());
    }
}
