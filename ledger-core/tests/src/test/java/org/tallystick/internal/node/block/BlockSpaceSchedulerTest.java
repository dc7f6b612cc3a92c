package org.tallystick.internal.node.block;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.node.block.BlockSpaceScheduler.Resources;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.Transaction;
import org.tallystick.testkit.MockSigner;

/** Tests the order in which payers get block space. Each letter represents one transaction from a payer. */
class BlockSpaceSchedulerTest {
    private static final Resources LIMIT = new Resources(128, 1_000_000, 128, 1_000_000, 1_000_000);
    private static final double ANY_LEAD = Double.POSITIVE_INFINITY;

    /** Each of them uses as many resource units as its limit says. */
    private static List<EncodedTransaction> waiting(String payer, int count, long units) {
        MockSigner signer = MockSigner.numbered(1);
        Transaction body = Transaction.builder(Hash.ZERO, AccountCodec.idOf(signer.publicKey()))
                .laneAndSequence(0, 0)
                .validUntil(Instant.EPOCH)
                .call(new ContractId("token"), Bytes.utf8(payer))
                .resourceLimit(units)
                .build();
        return Collections.nCopies(count, EncodedTransaction.of(TransactionCodec.sign(body, List.of(signer))));
    }

    private static String order(List<List<EncodedTransaction>> byPayer, double maxLead) {
        BlockSpaceScheduler shares = new BlockSpaceScheduler(byPayer, LIMIT, maxLead);
        StringBuilder order = new StringBuilder();
        for (EncodedTransaction next = shares.next(); next != null; next = shares.next()) {
            Transaction body = next.transaction().body();
            order.append(body.call().toUtf8());
            shares.charge(new Resources(1, 1, body.resourceLimit(), 0, 0));
        }
        return order.toString();
    }

    @Test
    void payersAreServedRoundRobin() {
        assertThat(order(List.of(waiting("a", 5, 1), waiting("b", 2, 1), waiting("c", 1, 1)), ANY_LEAD))
                .isEqualTo("abcabaaa");
    }

    @Test
    void anExpensiveTransactionCostsItsPayerSeveralRounds() {
        assertThat(order(List.of(waiting("a", 2, 4), waiting("b", 6, 1)), ANY_LEAD))
                .isEqualTo("abbbbabb");
    }

    @Test
    void theLastPayerLeadsTheOthersByNoMoreThanItMay() {
        assertThat(order(List.of(waiting("a", 100, 1), waiting("b", 2, 1)), 4.0 / 128))
                .isEqualTo("ababaaaa");
        assertThat(order(List.of(waiting("a", 100, 50)), 4.0 / 128))
                .as("one always fits")
                .isEqualTo("a");
    }
}
