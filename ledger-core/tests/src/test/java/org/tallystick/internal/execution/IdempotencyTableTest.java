package org.tallystick.internal.execution;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;

class IdempotencyTableTest {
    private static final int PER_CALL = 8;

    private final StateOverlay chain = new StateOverlay(key -> null);
    private int records;

    /** Executes a block that adds records, and returns how many the state then has. */
    private long block(long time, int added, long expiresAt) {
        StateOverlay block = new StateOverlay(chain);
        IdempotencyTable table = new IdempotencyTable(block);
        for (int call = 0; call < added / PER_CALL; call++) {
            List<Hash> ids =
                    IntStream.range(0, PER_CALL).mapToObj(i -> id(records++)).toList();
            ids.forEach(id -> table.put(id, new IdempotencyRecord(expiresAt, id, id, Bytes.EMPTY).encode()));
            table.enqueue(expiresAt, ids);
        }
        assertThat(block.growth(Parameters.DEFAULT))
                .as("the growth that a state quota counts")
                .isZero();
        table.removeExpired(time);
        chain.merge(block);
        return IntStream.range(0, records)
                .filter(i -> new IdempotencyTable(chain).get(id(i)).isPresent())
                .count();
    }

    private static Hash id(int number) {
        return Sha256.hash(Bytes.utf8("key " + number));
    }

    @Test
    void aBlockRemovesABoundedNumberOfExpiredRecordsUntilNoRowIsLeft() {
        int limit = IdempotencyTable.MIN_REMOVALS;
        block(0, 2 * limit + PER_CALL, 10);

        assertThat(block(9, 0, 0)).isEqualTo(2 * limit + PER_CALL);
        assertThat(block(10, 0, 0)).isEqualTo(limit + PER_CALL);
        assertThat(block(10, 0, 0)).isEqualTo(PER_CALL);
        assertThat(block(10, 0, 0)).isZero();
        assertThat(chain.changes().values()).containsOnly(Optional.empty());
    }

    @Test
    void removalKeepsUpWithBlocksThatAddMoreThanTheMinimum() {
        for (int time = 0; time < 4; time++) {
            assertThat(block(time, 800, time + 1)).isEqualTo(800);
        }
    }

    @Test
    void aShorterLifetimeDoesNotRemoveTheRecordsOfALongerOne() {
        block(0, PER_CALL, 100);
        block(1, PER_CALL, 10);

        block(50, 0, 0);
        assertThat(new IdempotencyTable(chain).get(id(0))).isPresent();
        assertThat(block(100, 0, 0)).isZero();
    }
}
