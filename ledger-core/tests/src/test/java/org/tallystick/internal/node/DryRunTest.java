package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.internal.node.SharedLedger.ASSEN;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.api.Rejection;
import org.tallystick.api.Rejection.Reason;
import org.tallystick.internal.node.SharedLedger.Shelf;
import org.tallystick.internal.node.mempool.MempoolLimits;
import org.tallystick.model.SignedTransaction;

@Timeout(120)
class DryRunTest {
    private static final int NON_MEMBER = 999;

    private final SharedLedger network = new SharedLedger(MempoolLimits.DEFAULT);

    @AfterEach
    void close() {
        network.close();
    }

    private SignedTransaction call(int account, long sequence) {
        return network.sign(
                account, 0, sequence, new Shelf.Take(1), Instant.now().plusSeconds(600));
    }

    private Optional<Reason> check(SignedTransaction transaction) {
        return network.ledger.check(transaction).map(Rejection::reason);
    }

    @Test
    void aCheckTakesNothingTellsAForgerNothingAndCountsLastingRejections() {
        assertThat(check(call(ASSEN, 1))).isEmpty();
        assertThat(network.ledger.operations().metrics().pending()).isZero();

        SignedTransaction fromNonMember = call(NON_MEMBER, 0);
        SignedTransaction other = call(NON_MEMBER, 1);
        SignedTransaction forged =
                new SignedTransaction(fromNonMember.body(), other.signatures(), other.sponsorSignatures());
        assertThat(check(fromNonMember)).contains(Reason.NOT_ADMITTED);
        assertThat(check(forged)).contains(Reason.BAD_SIGNATURE);
        assertThat(check(call(ASSEN, 1_000_000))).contains(Reason.SEQUENCE_TOO_HIGH);

        assertThat(network.ledger.operations().metrics().rejected())
                .isEqualTo(Map.of(Reason.NOT_ADMITTED, 1L, Reason.BAD_SIGNATURE, 1L));
    }
}
