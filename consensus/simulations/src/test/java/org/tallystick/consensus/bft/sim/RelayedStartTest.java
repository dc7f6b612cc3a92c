package org.tallystick.consensus.bft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.consensus.bft.sim.SimOperator.Kind;

/** Validators behind NAT, which reach one another only through validator 0. */
@Tag("slow")
class RelayedStartTest {
    private static SimOperator star(int validators) {
        SimOperator operator = new SimOperator(Kind.BFT, validators, 0, validators);
        for (int from = 1; from < validators; from++) {
            for (int to = 1; to < validators; to++) {
                operator.cluster.network().link(from, to).setBlocked(from != to);
            }
        }
        operator.start(IntStream.range(0, validators).toArray());
        return operator;
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 7})
    void theLedgerStartsAndSurvivesARestartOfEachValidatorAndOfAll(int validators) {
        SimOperator operator = star(validators);
        operator.assertFinalizesACall();
        for (int i = 0; i < validators; i++) {
            operator.cluster.crash(i);
            operator.start(i);
            operator.assertFinalizesACall();
        }
        IntStream.range(0, validators).forEach(operator.cluster::crash);
        operator.start(IntStream.range(0, validators).toArray());
        operator.assertFinalizesACall();
    }

    @Test
    void aValidatorThatLostItsDiskStillAbstains() {
        SimOperator operator = star(3);
        operator.assertFinalizesACall();
        operator.cluster.crash(2);
        operator.cluster.wipe(2);
        operator.start(2);
        assertThat(operator.finalizesACall()).isFalse();
        assertThat(operator.health(2)).contains("neither its journal nor its signing watermark records");
    }
}
