package org.tallystick.consensus.bft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.consensus.bft.sim.SimOperator.Kind;
import org.tallystick.consensus.mutants.FirstStartHunt;
import org.tallystick.testkit.LongRun;
import org.tallystick.testkit.RunLength;
import org.tallystick.testkit.sim.SimCluster;

/** A quorum of validators with unused keys starts a ledger; validators that may have lost their votes do not. */
@Tag("slow")
class FirstStartTest {
    @ParameterizedTest
    @EnumSource
    void aQuorumStartsTheLedgerAndTheLateValidatorsVoteByThemselves(Kind kind) {
        SimOperator operator = new SimOperator(kind, 7, 0, 1);
        operator.start(0, 1, 2);
        assertThat(operator.health(0)).contains("No quorum", "v3, v4, v5, v6");
        operator.start(3, 4);
        operator.assertFinalizesACall();
        assertThat(operator.health(0)).contains("finalizing", "v5", "v6");

        operator.start(5, 6);
        operator.cluster.crash(0);
        operator.cluster.crash(1);
        operator.assertFinalizesACall();
    }

    @Test
    void aLateValidatorReplacesOneThatHasGoneDown() {
        SimOperator operator = new SimOperator(Kind.BFT, 4, 0, 2);
        operator.start(0, 1, 2);
        operator.assertFinalizesACall();
        operator.cluster.crash(2);
        operator.start(3);
        operator.assertFinalizesACall();
    }

    @Test
    void aWipedAuthorityDoesNotStartTheLedgerAgainWithALateOne() {
        SimOperator operator = new SimOperator(Kind.POA, 3, 0, 5);
        operator.start(0, 1);
        operator.assertFinalizesACall();
        operator.cluster.crash(0);
        operator.cluster.crash(1);
        operator.cluster.wipe(0);

        operator.start(0, 2);
        assertThat(operator.finalizesACall()).isFalse();
        assertThat(operator.health(0)).contains("cannot tell a first start from a lost disk", "validators: v1");
        operator.start(1);
        operator.assertFinalizesACall();
    }

    @Test
    void authoritiesWithCopiedKeysStartOnceTheirOperatorsHaveDeclaredIt() {
        SimOperator operator = new SimOperator(Kind.POA, 3, 0, 6);
        IntStream.range(0, 3).forEach(operator.cluster::wipe);
        operator.start(0, 1);
        assertThat(operator.applyRemedies()).containsExactly("declare-loss");
        operator.assertFinalizesACall();
    }

    @Test
    void validatorsWithCopiedKeysNameTheMissingOnesAndStartWithOneOfThem() {
        SimOperator operator = withCopiedKeys();
        assertThat(operator.health(0))
                .contains("cannot tell a first start from a lost disk", "1 more of these validators: v5, v6")
                .contains("First start or reconnect: v5, v6");
        assertThat(operator.finalizesACall()).isFalse();
        operator.start(6);
        operator.assertFinalizesACall();
    }

    @Test
    void validatorsWithCopiedKeysStartOnceTheirOperatorsHaveDeclaredIt() {
        SimOperator operator = withCopiedKeys();
        assertThat(operator.applyRemedies()).containsExactly("declare-loss");
        operator.assertFinalizesACall();

        IntStream.range(0, 5).forEach(operator.cluster::wipe);
        for (int start = 0; start < 2; start++) { // with the old codes in their settings
            IntStream.range(0, 5).forEach(operator.cluster::crash);
            operator.start(0, 1, 2, 3, 4);
        }
        assertThat(operator.health(0)).contains("cannot tell a first start from a lost disk");
    }

    private static SimOperator withCopiedKeys() {
        SimOperator operator = new SimOperator(Kind.BFT, 7, 0, 3);
        IntStream.range(0, 7).forEach(operator.cluster::wipe);
        operator.start(0, 1, 2, 3, 4);
        return operator;
    }

    @Test
    void aQuorumOfTheNewValidatorsStartsAfterARecovery() {
        SimOperator operator = new SimOperator(Kind.BFT, 4, 2, 4);
        SimCluster cluster = operator.cluster;
        operator.start(0, 1, 2, 3);
        operator.assertFinalizesACall();
        cluster.crash(2);
        cluster.crash(3);
        operator.start(4); // no quorum is left to confirm that it existed before the next epoch
        operator.recover(IntStream.of(0, 1, 4, 5)
                .mapToObj(cluster.governors()::validator)
                .toList());
        operator.assertFinalizesACall();
    }

    @Test
    @LongRun
    void twinsByzantineValidatorsPartitionsAndWipedDisksCauseNoFork() {
        assertThat(FirstStartHunt.hunt(1, RunLength.of(6, 150), Long.MAX_VALUE, 1))
                .doesNotContainKey("violation");
    }
}
