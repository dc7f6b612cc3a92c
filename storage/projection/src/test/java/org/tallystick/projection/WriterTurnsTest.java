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
        writers.forEach(writer -> turns.request(writer, false));
        assertThat(started).hasSize(WriterTurns.PLACES);
        assertThat(turns.isWanted(writers.get(0))).isTrue();

        turns.leave(writers.get(0));
        turns.request(writers.get(0), false);
        turns.leave(writers.get(1));

        assertThat(started).endsWith(WriterTurns.PLACES, WriterTurns.PLACES + 1);
    }

    @Test
    void aWriterThatLeavesTwiceOrWithoutATurnFreesNoOtherPlace() {
        writers.forEach(writer -> turns.request(writer, false));

        turns.leave(writers.get(WriterTurns.PLACES));
        turns.leave(writers.get(0));
        turns.leave(writers.get(0));

        assertThat(started).hasSize(WriterTurns.PLACES + 1).endsWith(WriterTurns.PLACES + 1);
    }

    @Test
    void overdueWritersMakeWayOnlyWhileAnotherWaitsAndTwoMayGoOn() {
        List<Runnable> blocked = writers.subList(0, WriterTurns.PLACES);
        blocked.forEach(writer -> turns.request(writer, false));
        assertThat(blocked).noneMatch(turns::mustMakeWay);

        turns.request(writers.get(WriterTurns.PLACES), false);

        assertThat(blocked.stream().filter(writer -> !turns.mustMakeWay(writer)))
                .containsExactlyElementsOf(blocked.subList(0, WriterTurns.LONG_TURNS));
    }

    @Test
    void aLongTurnPassesOnWhenItEndsAndNeverToAWriterWithoutAPlace() {
        writers.forEach(writer -> turns.request(writer, false));
        writers.subList(0, WriterTurns.LONG_TURNS).forEach(turns::mustMakeWay);

        turns.leave(writers.get(0));

        assertThat(turns.mustMakeWay(writers.get(0))).isFalse();
        assertThat(turns.mustMakeWay(writers.get(WriterTurns.LONG_TURNS))).isFalse();
        assertThat(turns.mustMakeWay(writers.get(WriterTurns.LONG_TURNS + 1))).isTrue();
    }

    @Test
    void writersThatHaveFailedLeaveHalfOfThePlacesAndTakeTurnsInTheRest() {
        int last = writers.size() - 1;
        writers.subList(0, last).forEach(writer -> turns.request(writer, true));
        assertThat(started).hasSize(WriterTurns.PLACES_AFTER_FAILURE);

        turns.request(writers.get(last), false);

        assertThat(started).endsWith(last);
        assertThat(turns.isWanted(writers.get(last))).isFalse();
        assertThat(turns.isWanted(writers.get(0))).isTrue();
        turns.leave(writers.get(0));
        assertThat(started).endsWith(last, WriterTurns.PLACES_AFTER_FAILURE);
    }
}
