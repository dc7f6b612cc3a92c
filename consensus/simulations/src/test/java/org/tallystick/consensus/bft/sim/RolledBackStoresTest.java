package org.tallystick.consensus.bft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Ledger;
import org.tallystick.contract.governance.Change;
import org.tallystick.model.Parameters;
import org.tallystick.testkit.SimCrypto;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimCluster.StoreCopy;
import org.tallystick.testkit.sim.SimWorkload;

/** Stores are rolled back while the signing watermarks are intact. The simulator reports any fork or equivocation. */
@Tag("slow")
class RolledBackStoresTest {
    private static final long SECOND = 1_000_000_000L;

    private final SimCluster cluster = new SimCluster(
            new SimCluster.Shape(4, 0, 0, List.of(), Parameters.DEFAULT, "bft"), SimCrypto.MOCK, SimRuns.nodes(), 1);

    @BeforeEach
    void start() {
        cluster.startAll();
        new SimWorkload(cluster, 1, 1, SECOND, 2).start();
        grow(3);
    }

    private void grow(int blocks) {
        long height = cluster.checks().head() + blocks;
        runUntil(() -> cluster.running().stream()
                .allMatch(machine -> machine.ledger().head().height() >= height));
    }

    private void runUntil(BooleanSupplier condition) {
        assertThat(cluster.runUntil(condition, 120 * SECOND))
                .as("%s", cluster.checks().violations())
                .isTrue();
    }

    private List<StoreCopy> copy(int... machines) {
        return IntStream.of(machines).mapToObj(cluster::copyStore).toList();
    }

    private void restartWith(List<StoreCopy> stores) {
        stores.forEach(cluster::replaceStore);
        stores.forEach(store -> cluster.start(store.machine()));
    }

    private void assertSuspended(List<StoreCopy> stores) {
        cluster.run(30 * SECOND);
        assertThat(cluster.checks().violations()).isEmpty();
        for (StoreCopy store : stores) {
            Ledger ledger = cluster.machine(store.machine()).ledger();
            assertThat(ledger.head().height()).isEqualTo(store.height());
            assertThat(ledger.health().describe()).contains("older than its signing watermark");
        }
    }

    @Test
    void twoRolledBackValidatorsWaitForTheOnlyNodeThatHasTheirBlock() {
        List<StoreCopy> old = copy(0, 1);
        cluster.crash(2);
        grow(1);
        cluster.crash(3);
        restartWith(old);
        cluster.start(2);
        assertSuspended(old);

        cluster.start(3);
        grow(3);
    }

    @Test
    void allValidatorsRolledBackToAnEarlierEpochWaitUntilOneStoreIsBack() {
        List<StoreCopy> old = copy(0, 1, 2, 3);
        cluster.governors()
                .decide(new Change.SetParameters(
                        Parameters.DEFAULT.toBuilder().maxBlockTransactions(9).build()));
        runUntil(cluster.governors()::areDone);
        grow(2);
        List<StoreCopy> latest = copy(2);
        restartWith(old);
        assertSuspended(old);

        restartWith(latest);
        grow(3);
        assertThat(cluster.machine(0).ledger().config().epoch()).isOne();
    }

    @Test
    void validatorsRestartAloneAndTogetherWhileOneIsDown() {
        cluster.crash(3);
        restartWith(copy(0));
        grow(2);
        restartWith(copy(0, 1, 2));
        grow(2);
    }
}
