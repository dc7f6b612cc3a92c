package org.tallystick.consensus.bft.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.consensus.bft.sim.SimOperator.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.api.Metrics;
import org.tallystick.consensus.bft.sim.SimOperator.Kind;
import org.tallystick.testkit.LongRun;
import org.tallystick.testkit.RunLength;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimCluster.StoreCopy;

/**
 * Validators are restored from backups. The ledger resumes by itself, or after the remedy that the nodes print. The simulator
 * reports any new block that replaces one which has survived on a node.
 */
@Tag("slow")
class RestoredBackupsTest {
    /** When the backups are taken. */
    enum Backups {
        /** On an idle ledger, after its last block. */
        LATEST,
        /** At different heights; the ledger is idle when it stops. */
        STAGGERED,
        /** At different heights; the ledger stops while it decides on a block. */
        UNDER_LOAD
    }

    /** Which restored validators have lost their watermark. */
    enum NewMachines {
        NONE,
        FIRST,
        ALL
    }

    record Case(Kind kind, int validators, int restored, Backups backups, NewMachines newMachines, long seed) {}

    static Stream<Case> cases() {
        List<Case> cases = new ArrayList<>();
        int[][] sizes = {{2, 1}, {2, 2}, {3, 1}, {4, 1}, {4, 2}, {4, 4}};
        for (int round = 0; round < RunLength.of(1, 10); round++) {
            for (Kind kind : Kind.values()) {
                for (int[] size : sizes) {
                    for (Backups backups : Backups.values()) {
                        Stream.of(NewMachines.values())
                                .filter(machines -> size[1] > 1 || machines != NewMachines.FIRST)
                                .forEach(machines ->
                                        cases.add(new Case(kind, size[0], size[1], backups, machines, cases.size())));
                    }
                }
            }
        }
        return cases.stream().filter(drawn -> RunLength.isFull() || drawn.seed() % 4 == 0);
    }

    private static SimOperator restore(Case given) {
        SimOperator operator = new SimOperator(given.kind(), given.validators(), 0, given.seed());
        SimCluster cluster = operator.cluster;
        operator.start(IntStream.range(0, given.validators()).toArray());
        operator.assertFinalizesACall();
        List<StoreCopy> backups = new ArrayList<>();
        for (int machine = 0; machine < given.restored(); machine++) {
            backups.add(cluster.copyStore(machine));
            if (given.backups() != Backups.LATEST) {
                operator.assertFinalizesACall();
            }
        }
        SplittableRandom random = new SplittableRandom(given.seed());
        for (int machine = given.validators() - 1; machine >= 0; machine--) {
            if (given.backups() == Backups.UNDER_LOAD) {
                operator.submit();
                cluster.run(random.nextLong(SECOND / 40));
            }
            if (machine < given.restored() || random.nextBoolean()) {
                cluster.crash(machine);
            }
        }
        for (StoreCopy backup : backups) {
            boolean isNew = given.newMachines() == NewMachines.ALL
                    || (given.newMachines() == NewMachines.FIRST && backup.machine() == 0);
            cluster.restoreBackup(backup, isNew);
        }
        cluster.checks().forgetLostBlocks();
        return operator;
    }

    private static SimOperator restoreAndStart(Case given) {
        SimOperator operator = restore(given);
        operator.start(IntStream.range(0, given.validators()).toArray());
        return operator;
    }

    @ParameterizedTest
    @MethodSource("cases")
    @LongRun
    void everyValidatorVotesAgainByItselfOrAfterThePrintedRemedy(Case given) {
        SimOperator operator = restoreAndStart(given);
        boolean hasResumed = operator.finalizesACall();
        if (!hasResumed) {
            assertThat(operator.healthOfAll()).noneMatch(text -> text.contains("propose epoch"));
        }
        List<String> before = operator.healthOfAll();
        List<String> remedies = operator.applyRemedies();

        assertThat(operator.finalizesACall())
                .as("%s, then %s", before, operator.healthOfAll())
                .isTrue();
        assertThat(operator.cluster.running())
                .as("%s, then %s", before, operator.healthOfAll())
                .allMatch(machine -> machine.ledger().health().isRunning()
                        && machine.ledger().operations().metrics().validators().stream()
                                .anyMatch(validator ->
                                        validator.connection() == Metrics.Connection.SELF && validator.online()));
        if (given.backups() == Backups.LATEST && given.newMachines() == NewMachines.NONE) {
            assertThat(remedies).isEmpty();
        }
    }

    @Test
    void aNewEpochIsAdvisedOnlyWhileTheOthersHaveAQuorum() {
        SimOperator operator = restoreAndStart(new Case(Kind.BFT, 4, 1, Backups.STAGGERED, NewMachines.ALL, 1));
        assertThat(operator.health(0)).contains("The others have a quorum").doesNotContain("recover");
        operator.cluster.crash(3);
        operator.cluster.run(20 * SECOND);
        assertThat(operator.health(0))
                .containsSubsequence("First start or reconnect: v3", "propose epoch", "permanently lost", "recover");
        operator.start(3);
        assertThat(operator.applyRemedies()).containsExactly("propose epoch");
    }

    @Test
    void aDeclaredLossSurvivesARestartButASecondRestoreDoesNotHideALoss() {
        SimOperator operator =
                restoreAndStart(new Case(Kind.BFT_WITHOUT_GOVERNORS, 3, 1, Backups.STAGGERED, NewMachines.ALL, 1));
        SimCluster cluster = operator.cluster;
        cluster.restoreBackup(cluster.copyStore(0), false);
        operator.start(0);
        assertThat(operator.applyRemedies()).containsExactly("declare-loss");
        for (int restart = 0; restart < 2; restart++) {
            cluster.crash(0);
            operator.start(0);
            operator.assertFinalizesACall();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aQuorumOnNewMachinesWaitsForTheNodeThatHasLaterBlocks(Kind kind) {
        SimOperator operator = restore(new Case(kind, 4, 3, Backups.STAGGERED, NewMachines.ALL, 1));
        operator.cluster.crash(3);
        operator.start(0, 1, 2);
        assertThat(operator.finalizesACall()).isFalse();
        assertThat(operator.healthOfAll()).allMatch(text -> text.contains("reconnect: v3"));

        operator.start(3);
        operator.applyRemedies();
        operator.assertFinalizesACall();
    }
}
