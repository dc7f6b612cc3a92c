package org.tallystick.internal.node.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Health;
import org.tallystick.api.StoreCorruption;
import org.tallystick.api.StoreReport.BadBlock;
import org.tallystick.api.StoreReport.BadOldState;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.model.LedgerException;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.testkit.node.SoloLedger;

/** Tests the reporting of corruption that cannot be repaired. */
@Timeout(60)
class UnrepairableCorruptionTest extends RepairTestBase {
    @TempDir
    Path directory;

    private final List<StoreCorruption> notified = new CopyOnWriteArrayList<>();

    private void reopen(boolean hurried) {
        node.close();
        SoloLedger solo = new SoloLedger()
                .storage(disk)
                .transport(peers)
                .onStoreCorruption(damage -> {
                    throw new IllegalStateException("a listener that fails keeps nothing from the next one");
                })
                .onStoreCorruption(notified::add);
        node = (hurried ? solo.runtime((name, fault) -> hurried(new SystemRuntime(name, fault))) : solo)
                .openWithAutoRecovery();
        assertThat(node.ready()).succeedsWithin(Duration.ofSeconds(20));
    }

    /** Returns a runtime that shortens long delays. */
    private static NodeRuntime hurried(NodeRuntime runtime) {
        return (NodeRuntime) Proxy.newProxyInstance(
                UnrepairableCorruptionTest.class.getClassLoader(),
                new Class<?>[] {NodeRuntime.class},
                (proxy, method, values) -> {
                    if (method.getName().equals("schedule")
                            && Duration.ofMinutes(2).compareTo((Duration) values[0]) < 0) {
                        values[0] = Duration.ofMillis(200);
                    }
                    try {
                        return method.invoke(runtime, values);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    /** Waits until health and the listener agree, and returns what the listener was told last. */
    private StoreCorruption damage() {
        return await().until(
                        () -> notified.isEmpty() ? StoreCorruption.NONE : notified.get(notified.size() - 1),
                        told -> node.health().isRunning()
                                && told.count()
                                        == node.health().findings(Health.Cause.STORE_CORRUPT).stream()
                                                .mapToLong(finding -> Long.parseLong(
                                                        finding.details().get("records")))
                                                .sum());
    }

    @Test
    void whatNobodyGivesIsSeenInTheHealthAndToldUntilALaterRepairFindsItGone() throws Exception {
        reopen(false);
        assertThat(damage()).isEqualTo(StoreCorruption.NONE);
        disk.makeUnreadable(ColumnFamily.BODIES, key(20));
        repair();
        assertThat(damage().left())
                .singleElement()
                .isInstanceOfSatisfying(
                        BadBlock.class, bad -> assertThat(bad.height()).isEqualTo(20));
        StoreCorruption first = damage();
        repair();
        peers.connect(FIRST, RepairTestBase::honestly);
        repair();
        assertThat(damage()).isEqualTo(StoreCorruption.NONE);
        await().until(() -> notified.size() >= 2);
        assertThat(notified).containsExactly(first, StoreCorruption.NONE);
    }

    @Test
    void detectedCorruptionIsReportedWithoutARepairRequest() {
        reopen(false);
        disk.makeUnreadable(ColumnFamily.BODIES, key(20));
        disk.makeUnreadable(ColumnFamily.BODIES, key(30));
        assertThat(node.chain().block(20)).failsWithin(Duration.ofSeconds(10));
        assertThat(damage().left()).isNotEmpty().allMatch(BadBlock.class::isInstance);
        await().untilAsserted(
                        () -> assertThat(damage().count()).isEqualTo(2)); // everything was looked through after that
    }

    @Test
    void corruptOldStateIsSeen() throws Exception {
        reopen(false);
        disk.makeUnreadable(
                ColumnFamily.OLD_STATE, disk.keys(ColumnFamily.OLD_STATE).get(70));
        repair();
        assertThat(damage().left()).isNotEmpty().allMatch(BadOldState.class::isInstance);
    }

    @Test
    void whatNobodyGaveIsLookedForAgainAfterAWhile() throws Exception {
        reopen(true);
        disk.makeUnreadable(ColumnFamily.BODIES, key(20));
        repair();
        assertThat(damage().isNone()).isFalse();
        peers.connect(FIRST, RepairTestBase::honestly);
        await().until(() -> damage().isNone());
        assertThat(node.chain().block(20).get(10, TimeUnit.SECONDS)).isPresent();
    }

    @Test
    void listenerThatThrowsHarmsNothing() throws Exception {
        node.close();
        node = new SoloLedger()
                .storage(disk)
                .transport(peers)
                .onStoreCorruption(now -> {
                    notified.add(now);
                    throw new IllegalStateException("of the application");
                })
                .openWithAutoRecovery();
        disk.makeUnreadable(ColumnFamily.BODIES, key(20));
        repair();
        peers.connect(FIRST, RepairTestBase::honestly);
        repair();
        await().until(() -> notified.size() == 2);
        assertThat(node.health().isRunning()).isTrue();
    }

    @Test
    void backupThatMeetsCorruptionSaysSoAndHasItRepaired() throws Exception {
        peers.connect(FIRST, RepairTestBase::honestly);
        disk.makeUnreadable(ColumnFamily.BODIES, key(20));
        ExecutionException rejected = catchThrowableOfType(
                ExecutionException.class,
                () -> node.operations().backup(directory.resolve("first")).get(10, TimeUnit.SECONDS));
        assertThat(rejected).hasCauseInstanceOf(LedgerException.class).hasMessageContaining("being repaired");
        await().untilAsserted(() -> assertThat(node.operations().backup(directory.resolve("second")))
                .succeedsWithin(Duration.ofSeconds(10)));
        assertWhole();
    }
}
