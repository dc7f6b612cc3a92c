package org.tallystick.internal.execution;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.governance.GovernanceState;
import org.tallystick.contract.governance.ScheduledChange;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;
import org.tallystick.testkit.MockSigner;

class ValidatorAccountsTest {
    private final ValidatorAccounts accounts = new ValidatorAccounts();

    @Test
    void theAnswerFollowsTheStateThatIsAskedAboutInAnyOrder() {
        LedgerConfig first = Genesis.builder("weighted", "bft", Instant.EPOCH)
                .validator(validator(0), 5)
                .validator(validator(1), 3)
                .governance(new Governance(List.of(new Governor("chair", account(50), key(51))), 1, 1))
                .build()
                .config();
        LedgerConfig next = first.next(List.of(validator(1), validator(2)), List.of(3L, 2L));
        Map<Bytes, Bytes> before = GovernanceState.of(first);
        Map<Bytes, Bytes> after = GovernanceState.of(first, new ScheduledChange(10, next));

        assertThat(validatorsIn(before)).containsExactly(0, 1);
        assertThat(validatorsIn(after)).containsExactly(1, 2);
        assertThat(validatorsIn(before)).containsExactly(0, 1);
        assertThat(validatorsIn(Map.of())).isEmpty();
    }

    private List<Integer> validatorsIn(Map<Bytes, Bytes> rows) {
        return IntStream.range(0, 4)
                .filter(number -> accounts.contains(key -> Optional.ofNullable(rows.get(key)), account(number)))
                .boxed()
                .toList();
    }

    private static Validator validator(int number) {
        return new Validator("v" + number, key(number), new NodeId(key(100 + number)));
    }

    private static AccountId account(int number) {
        return AccountCodec.idOf(key(number));
    }

    private static PublicKey key(int number) {
        return MockSigner.numbered(number).publicKey();
    }
}
