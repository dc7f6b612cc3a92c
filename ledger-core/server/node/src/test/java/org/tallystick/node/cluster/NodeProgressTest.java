package org.tallystick.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class NodeProgressTest {
    private static final NodeProgress RUNNING = new NodeProgress(7, "abcd", true, "RUNNING");

    @Test
    void onlyAWholeReportIsRead() {
        assertThat(NodeProgress.parse(RUNNING.toLine())).contains(RUNNING);
        assertThat(NodeProgress.parse(RUNNING.toLine().replace(" true RUNNING", "")))
                .isEmpty();
        assertThat(NodeProgress.parse("a contract prints five words")).isEmpty();
    }

    @Test
    void nodesHaveTheSameHeadByItsHashAndOnlyOnceTheyHaveStarted() {
        NodeProgress stalled = new NodeProgress(7, "abcd", false, "STALLED");
        NodeProgress onABranch = new NodeProgress(7, "ef01", true, "RUNNING");

        assertThat(NodeProgress.haveTheSameHead(List.of(RUNNING, stalled))).isTrue();
        assertThat(NodeProgress.haveTheSameHead(List.of(RUNNING, onABranch))).isFalse();
        assertThat(NodeProgress.haveTheSameHead(List.of(NodeProgress.STARTING, NodeProgress.STARTING)))
                .isFalse();
    }
}
