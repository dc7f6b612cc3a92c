package org.tallystick.internal.node.block;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.Transaction;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.UncheckedContract;

/** The restrictions after proposals that failed without a known suspect. */
class BlockFilterTest {
    private final List<EncodedTransaction> pending =
            IntStream.range(0, 16).mapToObj(BlockFilterTest::transaction).toList();

    private static EncodedTransaction transaction(int number) {
        Signer sender = MockSigner.numbered(number);
        Transaction body = Transaction.builder(Hash.ZERO, AccountCodec.idOf(sender.publicKey()))
                .laneAndSequence(0, 0)
                .validUntil(Instant.EPOCH)
                .call(UncheckedContract.ID, Bytes.EMPTY)
                .build();
        return EncodedTransaction.of(TransactionCodec.sign(body, List.of(sender)));
    }

    private List<EncodedTransaction> readmitted(int failures, long salt) {
        return BlockFilter.after(List.of(), failures, false).stream()
                .filter(filter -> filter.contracts().test(UncheckedContract.ID))
                .flatMap(filter -> filter.apply(List.of(pending), salt).stream())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void builtInContractsAreTriedFirst() {
        BlockFilter first = BlockFilter.after(List.of(), 3, false).get(0);
        assertThat(first.contracts()).rejects(UncheckedContract.ID);
        assertThat(first.apply(List.of(pending), 0)).containsExactly(pending);
    }

    @Test
    void eachFailureHalvesTheSendersAndEachSenderIsSelectedEventually() {
        assertThat(IntStream.of(0, 2, 3, 12)
                        .map(failures -> readmitted(failures, 1).size()))
                .containsExactly(16, 4, 2, 1);
        assertThat(IntStream.range(0, 200).mapToObj(salt -> readmitted(12, salt).get(0)))
                .containsAll(pending);
    }
}
