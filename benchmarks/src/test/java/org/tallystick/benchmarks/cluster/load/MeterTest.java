package org.tallystick.benchmarks.cluster.load;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.tallystick.benchmarks.cluster.workload.Smallbank;
import org.tallystick.model.Hash;

class MeterTest {
    private final Meter meter = new Meter();

    @Test
    void eachWindowCountsWhatWasWantedInIt() {
        LoadRequest before = begin();
        meter.openWindow();
        LoadRequest inside = begin();
        meter.completed(before, true);
        meter.closeWindow();
        LoadRequest after = begin();
        meter.completed(inside, true);
        meter.completed(after, true);
        Meter.Counts first = meter.writes();
        assertThat(first.submitted()).isEqualTo(1);
        assertThat(first.acknowledged()).isEqualTo(1);
        assertThat(first.acknowledgedInWindow()).isEqualTo(1);
        assertThat(first.latency().getTotalCount()).isEqualTo(1);

        LoadRequest between = begin();
        meter.openWindow();
        LoadRequest refused = begin();
        meter.refused(refused);
        meter.closeWindow();
        meter.refused(between);
        Meter.Counts second = meter.writes();
        assertThat(second.submitted()).isEqualTo(1);
        assertThat(second.refused()).isEqualTo(1);
        assertThat(second.acknowledgedInWindow()).isZero();
        assertThat(second.latency().getTotalCount()).isZero();
    }

    @Test
    void readsAndRevertsAreCountedApartAndAReadIsNoSignOfFinality() {
        meter.openWindow();
        LoadRequest read = LoadRequest.read(2, new Smallbank.Balance(0), new byte[0], null);
        meter.onStart(read, System.nanoTime());
        meter.completed(read, true);
        assertThat(meter.lastFinalNanos()).isZero();
        meter.completed(begin(), false);
        meter.completed(begin(), false);
        meter.closeWindow();

        Meter.Counts writes = meter.writes();
        assertThat(writes.submitted()).isEqualTo(2);
        assertThat(writes.acknowledged()).isZero();
        assertThat(writes.reverted()).isEqualTo(2);
        assertThat(writes.revertedInWindow()).isEqualTo(2);
        assertThat(writes.latency().getTotalCount()).isEqualTo(2);
        Meter.Counts reads = meter.reads();
        assertThat(reads.submitted()).isEqualTo(1);
        assertThat(reads.acknowledgedInWindow()).isEqualTo(1);
        assertThat(reads.latency().getTotalCount()).isEqualTo(1);
    }

    private LoadRequest begin() {
        LoadRequest request = LoadRequest.write(1, Hash.ZERO, new byte[0], null, 0);
        meter.onStart(request, System.nanoTime());
        return request;
    }
}
