package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.Rejection;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.accounts.AccountsContract;
import org.tallystick.contract.accounts.AccountsContract.ChangeKeys;
import org.tallystick.contract.accounts.AccountsContract.Keys;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.Amount;
import org.tallystick.model.Transaction;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.TokenCalls;
import org.tallystick.testkit.node.SoloLedger;

/** Keys that change while transactions wait. */
class AccountKeysTest {
    private static final MockSigner OLD = MockSigner.numbered(1);
    private static final MockSigner NEW = MockSigner.numbered(2);

    @Test
    void whatOldKeysSignedNeverBecomesFinal() throws Exception {
        try (Ledger ledger = new SoloLedger().contract(new AccountsContract()).open()) {
            AccountClient alice = ledger.account(OLD);
            Transaction waits = Transaction.builder(ledger.chainId(), alice.id())
                    .laneAndSequence(9, 1) // number 0 is missing
                    .validUntil(Instant.now().plus(Duration.ofMinutes(5)))
                    .call(TokenContract.ID, TokenCalls.issue("EUR", alice.id(), 1))
                    .build();
            CompletableFuture<SubmitResult> pending =
                    ledger.submitForOutcome(TransactionCodec.sign(waits, List.of(OLD)));

            alice.call(new ChangeKeys(new Keys(List.of(NEW.publicKey()), 1, List.of())))
                    .get(20, TimeUnit.SECONDS);
            assertThat(pending.get(20, TimeUnit.SECONDS))
                    .isEqualTo(new SubmitResult.Indeterminate(
                            TransactionCodec.id(waits),
                            "its account's keys have changed, or the account is no longer admitted"));

            var issue = new TokenContract.Issue("EUR", alice.id(), Amount.of(5));
            assertThat(alice.callForOutcome(issue).get(20, TimeUnit.SECONDS).submitted())
                    .isInstanceOfSatisfying(
                            SubmitResult.Rejected.class,
                            rejected -> assertThat(rejected.rejection().reason())
                                    .isEqualTo(Rejection.Reason.WRONG_SIGNERS));
            ledger.account(alice.id(), List.of(NEW)).call(issue).get(20, TimeUnit.SECONDS);

            Transaction missing = Transaction.builder(ledger.chainId(), alice.id())
                    .laneAndSequence(9, 0)
                    .validUntil(Instant.ofEpochMilli(waits.validUntil()))
                    .call(TokenContract.ID, waits.call())
                    .build();
            for (Transaction body : List.of(missing, waits)) {
                assertThat(ledger.submitForOutcome(TransactionCodec.sign(body, List.of(NEW)))
                                .get(20, TimeUnit.SECONDS))
                        .as("the same id can run with other signatures")
                        .isInstanceOf(SubmitResult.Final.class);
            }
        }
    }
}
