package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.tallystick.internal.node.SharedLedger.ASSEN;
import static org.tallystick.internal.node.SharedLedger.id;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.accounts.AccountsContract;
import org.tallystick.contract.accounts.AccountsContract.Keys;
import org.tallystick.contract.accounts.AccountsContract.StopRecovery;
import org.tallystick.internal.node.mempool.MempoolLimits;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.testkit.MockSigner;

/** A call that the mempool counts as ready must be able to enter a block: else validators wait for it in vain. */
@Timeout(120)
class PendingObjectionTest {
    private final SharedLedger network = new SharedLedger(MempoolLimits.DEFAULT);

    @AfterEach
    void close() {
        network.close();
    }

    private SignedTransaction objectionWithoutResources(long sequence) {
        ContractCodec codec = network.ledger.state().codec(StopRecovery.class);
        Transaction body = Transaction.builder(network.ledger.chainId(), id(ASSEN))
                .laneAndSequence(0, sequence)
                .validUntil(Instant.now().plusSeconds(600))
                .resourceLimit(1)
                .call(codec.id(), codec.encode(new StopRecovery()))
                .build();
        return TransactionCodec.sign(body, List.of(MockSigner.numbered(ASSEN)));
    }

    @Test
    void aPendingCallThatARequestForRecoveryOvertakesIsOrderedAndCharged() {
        Keys keys = new Keys(List.of(MockSigner.numbered(ASSEN).publicKey()), 1, List.of(id(ASSEN)));
        network.submit(ASSEN, 0, 0, new AccountsContract.ChangeKeys(keys))
                .join()
                .receiptOrThrow();
        SignedTransaction objection = objectionWithoutResources(2);
        CompletableFuture<SubmitResult> result = network.ledger.submitForOutcome(objection);
        await().atMost(Duration.ofSeconds(60))
                .until(() -> network.ledger.operations().metrics().pending() == 1);

        network.submit(ASSEN, 0, 1, new AccountsContract.Recover(id(ASSEN), keys))
                .join()
                .receiptOrThrow();

        assertThat(result).succeedsWithin(Duration.ofSeconds(60)).isInstanceOf(SubmitResult.Final.class);
        assertThat(network.ledger.state().payerOf(objection.body()).isReserved())
                .isFalse();
    }
}
