package org.tallystick.internal.execution;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;

class StateMemoTest {
    private static final ContractId CONTRACT = new ContractId("lists");

    private final Map<HashedKey, Bytes> rows = new HashMap<>();
    private int derivations;

    /** The row "pointer" names the row that has the value. */
    private final StateMemo<String> memo = new StateMemo<>(CONTRACT, state -> {
        derivations++;
        return state.get(Bytes.utf8("pointer"))
                .flatMap(state::get)
                .map(Bytes::toUtf8)
                .orElse("none");
    });

    private void put(String key, String value) {
        rows.put(HashedKey.of(StateKey.of(CONTRACT, Bytes.utf8(key))), Bytes.utf8(value));
    }

    @Test
    void itDerivesOnceWhileItsRowsStayTheSame() {
        put("pointer", "a");
        put("a", "first");
        assertThat(memo.in(rows::get)).isEqualTo("first");
        put("b", "of no concern");
        assertThat(memo.in(rows::get)).isEqualTo("first");
        assertThat(derivations).isOne();
    }

    @Test
    void itFollowsEachRowThatItHasReadAlsoOneThatWasAbsent() {
        assertThat(memo.in(rows::get)).isEqualTo("none");
        put("pointer", "a");
        assertThat(memo.in(rows::get)).isEqualTo("none");
        put("a", "first");
        assertThat(memo.in(rows::get)).isEqualTo("first");
        put("a", "second");
        assertThat(memo.in(rows::get)).isEqualTo("second");
        assertThat(memo.in(key -> null)).as("an older state").isEqualTo("none");
    }
}
