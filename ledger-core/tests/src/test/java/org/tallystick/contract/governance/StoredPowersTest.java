package org.tallystick.contract.governance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.governance.GovernanceContract.Scheduled;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.Validator;
import org.tallystick.testkit.ContractTestHarness;
import org.tallystick.testkit.MockSigner;

/** Voting powers survive in the state of the governance contract, whose records have no field for them. */
class StoredPowersTest {
    private static final AccountId CHAIR =
            AccountCodec.idOf(MockSigner.numbered(1).publicKey());

    private final Genesis genesis = Genesis.builder("weighted", "bft", Instant.EPOCH)
            .validator(validator(0), 5)
            .validator(validator(1), 3)
            .validator(validator(2), 2)
            .governance(new Governance(
                    List.of(new Governor("chair", CHAIR, MockSigner.numbered(51).publicKey())), 1, 1))
            .build();
    private final LedgerConfig first = genesis.config();

    private static Validator validator(int number) {
        return new Validator(
                "v" + number,
                MockSigner.numbered(number).publicKey(),
                new NodeId(MockSigner.numbered(100 + number).publicKey()));
    }

    @Test
    void eachEpochIsReadBackWithItsOwnPowers() {
        Map<Bytes, Bytes> rows = new HashMap<>(GovernanceState.of(first));
        StateReader state = key -> Optional.ofNullable(rows.get(key));
        LedgerConfig before = first;
        for (List<Long> powers : List.of(List.of(1L, 9L, 1L), List.of(1L, 1L, 1L), List.of(1L, 1L, 1L))) {
            LedgerConfig next = before.next(first.validators().validators(), powers);
            long boundary = 10 * next.epoch();
            rows.putAll(GovernanceState.of(before, new ScheduledChange(boundary, next)));

            assertThat(GovernanceState.activeConfig(state, boundary)).isEqualTo(before);
            assertThat(GovernanceState.activeConfig(state, boundary + 1)).isEqualTo(next);
            assertThat(GovernanceState.decided(state)).contains(next);
            before = next;
        }
    }

    @Test
    void aLedgerWithoutPowersHasNoRowForThem() {
        assertThat(GovernanceState.of(StoredPowers.strip(first))).doesNotContainKey(GovernanceState.POWERS);
    }

    @Test
    void aReplacementTakesOverThePowerAndANewcomerHasOne() {
        List<Change> changes = List.of(
                new Change.RemoveValidator(validator(0).key()),
                new Change.ReplaceValidator(validator(1).key(), validator(7)),
                new Change.AddValidator(validator(8)));
        assertThat(ConfigChanges.apply(first, changes).validators().powers()).containsExactly(3L, 2L, 1L);
    }

    @Test
    void aDecisionKeepsThePowersOfThoseWhoStay() throws ContractRevert {
        ContractTestHarness harness = new ContractTestHarness(genesis);
        harness.decide(new Change.RemoveValidator(validator(1).key()), new Change.SetDelay(0));

        LedgerConfig expected = first.next(List.of(validator(0), validator(2)), List.of(5L, 2L));
        assertThat(harness.events())
                .filteredOn(Scheduled.class::isInstance)
                .extracting(event -> ((Scheduled) event).configuration())
                .containsExactly(ConfigCodec.hash(expected));
    }

    @Test
    void aRecordThrowsRatherThanLoseThePowers() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new GovernanceContract().decided.encode(first))
                .withMessageContaining("without voting powers");
    }
}
