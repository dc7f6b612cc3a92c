package org.tallystick.internal.node.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.tallystick.internal.execution.MissingVersion;
import org.tallystick.internal.node.health.findings.ExecutionFindings;
import org.tallystick.internal.node.health.findings.Findings;
import org.tallystick.model.Hash;

class NodeLifecycleTest {
    private static final int NODES = 200_000;

    @Test
    void withheldConsentIsNotLoggedAsAFailure() {
        NodeLifecycle node = new NodeLifecycle("one");
        MissingVersion withheld =
                new MissingVersion("fee", 2, 7, Optional.empty(), Optional.of(Hash.ZERO), Optional.empty());

        assertThat(node.logLine(ExecutionFindings.of(withheld)))
                .contains("waits for")
                .doesNotContain("FAILED");
        assertThat(node.logLine(Findings.diskFull("no space")))
                .contains("waits for its disk", "resumes")
                .doesNotContainIgnoringCase("failed", "restart");
        assertThat(node.logLine(Findings.internalError("a bug"))).contains("FAILED");
    }

    @Test
    void aNodeStopsWithoutMemoryAndNotifiesItsListenersLater() {
        NodeLifecycle node = new NodeLifecycle("one");
        List<String> notified = new ArrayList<>();
        AtomicBoolean hasMemory = new AtomicBoolean();
        node.onFailure(failure -> notified.add("first"));
        node.onFailure(failure -> {
            if (!hasMemory.get()) {
                throw new OutOfMemoryError("made for the test");
            }
            notified.add("second");
        });

        node.fail(new IllegalStateException(new OutOfMemoryError("made for the test")));
        assertThat(node.isOutOfMemory()).isTrue();

        hasMemory.set(true);
        node.resumeNotification();
        node.resumeNotification();
        assertThat(notified).containsExactly("first", "second");
    }

    /** Events received during startup must not be dropped as if the node were not alive. */
    @Test
    void nodeIsAliveWhileItStarts() {
        NodeLifecycle[] nodes = new NodeLifecycle[NODES];
        for (int i = 0; i < NODES; i++) {
            nodes[i] = new NodeLifecycle("one");
        }
        AtomicReference<NodeLifecycle> starting = new AtomicReference<>(nodes[0]);
        CompletableFuture<Boolean> alwaysAlive = CompletableFuture.supplyAsync(() -> {
            boolean alive = true;
            while (starting.get() != null) {
                NodeLifecycle node = starting.get();
                alive &= node == null || node.isAlive();
            }
            return alive;
        });
        Random random = new Random(1);
        for (NodeLifecycle node : nodes) {
            starting.set(node);
            for (int spins = random.nextInt(50); spins > 0; spins--) { // so that the other has a look first
                Thread.onSpinWait();
            }
            node.started();
        }
        starting.set(null);
        assertThat(alwaysAlive.join()).isTrue();
    }
}
