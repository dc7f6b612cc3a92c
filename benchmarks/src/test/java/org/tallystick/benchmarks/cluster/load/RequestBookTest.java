package org.tallystick.benchmarks.cluster.load;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.tallystick.benchmarks.cluster.control.Answer;
import org.tallystick.benchmarks.cluster.workload.Smallbank;
import org.tallystick.model.Bytes;

class RequestBookTest {
    @Test
    void theSampleOfReadsIsBoundedAndCoversTheWholeRun() {
        RequestBook book = new RequestBook();
        int reads = 4 * RequestBook.MAX_READS;
        for (int height = 0; height < reads; height++) {
            book.answered(new Smallbank.Balance(0), new Answer.Value(height, Bytes.EMPTY));
        }

        assertThat(book.reads()).hasSize(RequestBook.MAX_READS);
        long late =
                book.reads().stream().filter(read -> read.height() >= reads / 2).count();
        assertThat(late / (double) RequestBook.MAX_READS).isBetween(0.48, 0.52);
    }
}
