package org.tallystick.internal.node.mempool;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

class PendingLaneKeyTest {
    private static PendingLane.Key key(long account, int lane) {
        return new PendingLane.Key(new AccountId(Hash.ofWords(account, 0, 0, 0)), lane);
    }

    @Test
    void collidingKeysAreDistinguishedByTheirOrder() {
        assertThat(key(1, 31)).hasSameHashCodeAs(key(2, 0));

        assertThat(new TreeSet<>(List.of(key(2, 0), key(1, 31), key(1, 0), key(1, 31))))
                .containsExactly(key(1, 0), key(1, 31), key(2, 0));
    }
}
