package org.tallystick.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Ledger;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.state.Notes;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.testkit.node.SoloLedger;

/** The test harness and a real single-validator node produce the same receipts and states, and reject the same transactions. */
@Tag("slow")
class HarnessParityTest {
    private static final int CALLS = 400;

    private final Notes notes = new Notes();
    private final SoloLedger solo = new SoloLedger().contract(notes);
    private final ContractTestHarness harness = NativeHarness.of(solo.genesis(), new TokenContract(), notes);
    private final Random random = new Random(16);
    private final long[] sequences = new long[3];
    private Hash chainId;

    @Test
    void anyCallsEndAlike() throws Exception {
        try (Ledger ledger = solo.open()) {
            chainId = ledger.chainId();
            harness.advance(Duration.between(harness.now(), Instant.now()));
            int rejected = 0;
            for (int i = 0; i < CALLS; i++) {
                int account = random.nextInt(sequences.length);
                SignedTransaction transaction = transaction(account);
                SubmitResult result = ledger.submitForOutcome(transaction).get(20, TimeUnit.SECONDS);
                if (result instanceof SubmitResult.Final ended) {
                    assertThat(harness.executeForOutcome(transaction)).isEqualTo(ended.receipt());
                    assertThat(harness.stateRoot()).isEqualTo(ledger.head().stateRoot());
                    sequences[account]++;
                } else {
                    assertThatIllegalStateException()
                            .as("%s", result)
                            .isThrownBy(() -> harness.executeForOutcome(transaction));
                    rejected++;
                }
            }
            assertThat(rejected).isBetween(CALLS / 50, CALLS / 4);
        }
    }

    private static AccountId id(int account) {
        return AccountCodec.idOf(MockSigner.numbered(account).publicKey());
    }

    private SignedTransaction transaction(int account) {
        boolean token = random.nextBoolean();
        int fault = random.nextInt(40);
        Transaction body = Transaction.builder(fault == 0 ? Hash.ZERO : chainId, id(account))
                .laneAndSequence(0, fault == 1 ? 0 : sequences[account])
                .validUntil(Instant.now().plus(fault == 2 ? Duration.ofDays(30) : Duration.ofMinutes(30)))
                .call(
                        fault == 3 ? new ContractId("none") : token ? TokenContract.ID : notes.id(),
                        fault == 4 ? Bytes.utf8("junk") : token ? tokenCall(account) : noteCall())
                .resourceLimit(random.nextInt(10) == 0 ? 130 : 100_000)
                .build();
        return TransactionCodec.sign(body, List.of(MockSigner.numbered(fault == 5 ? 9 : account)));
    }

    private Bytes tokenCall(int account) {
        AccountId to = id(random.nextInt(sequences.length));
        long amount = 1 + random.nextInt(100);
        return random.nextBoolean()
                ? TokenCalls.issue("EUR", to, amount)
                : TokenCalls.transfer(TokenContract.assetId(id(account), "EUR"), to, amount);
    }

    private Bytes noteCall() {
        Notes.Key key = new Notes.Key("o" + random.nextInt(4), random.nextInt(60));
        return notes.codec().encode(random.nextInt(3) > 0 ? new Notes.Put(key, 1) : new Notes.Remove(key));
    }
}
