package org.tallystick.projection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WriterTurnsTest {
    private final WriterTurns turns = new WriterTurns();
    private final List<Integer> started = new ArrayList<>();
    private final List<Runnable> writers = IntStream.range(0, WriterTurns.PLACES + 3)
            .<Runnable>mapToObj(number -> () -> started.add(number))
            .toList();

    @Test
    void writersBeyondThePlacesWaitInTheirOrder() {
        writers.forEach(turns::request);
        assertThat(started).hasSize(WriterTurns.PLACES);
        assertThat(turns.areWanted()).isTrue();

        turns.leave(writers.get(0));
        turns.request(writers.get(0));
        turns.leave(writers.get(1));

        assertThat(started).endsWith(WriterTurns.PLACES, WriterTurns.PLACES + 1);
    }

    @Test
    void aWriterThatLeavesTwiceOrWithoutATurnFreesNoOtherPlace() {
        writers.forEach(turns::request);

        turns.leave(writers.get(WriterTurns.PLACES));
        turns.leave(writers.get(0));
        turns.leave(writers.get(0));

        assertThat(started).hasSize(WriterTurns.PLACES + 1).endsWith(WriterTurns.PLACES + 1);
    }
}
