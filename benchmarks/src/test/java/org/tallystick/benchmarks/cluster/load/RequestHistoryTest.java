package org.tallystick.benchmarks.cluster.load;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.tallystick.benchmarks.cluster.control.ControlResponse;
import org.tallystick.benchmarks.cluster.workload.Smallbank;
import org.tallystick.model.Bytes;

class RequestHistoryTest {
    @Test
    void theSampleOfReadsIsBoundedAndCoversTheWholeRun() {
        RequestHistory book = new RequestHistory();
        int reads = 4 * RequestHistory.MAX_READS;
        for (int height = 0; height < reads; height++) {
            book.recordRead(new Smallbank.Balance(0), new ControlResponse.Value(height, Bytes.EMPTY));
        }

        assertThat(book.reads()).hasSize(RequestHistory.MAX_READS);
        long late =
                book.reads().stream().filter(read -> read.height() >= reads / 2).count();
        assertThat(late / (double) RequestHistory.MAX_READS).isBetween(0.48, 0.52);
    }
}
