package org.tallystick.projection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WriterSchedulerTest {
    private final WriterScheduler scheduler = new WriterScheduler();
    private final List<Integer> started = new ArrayList<>();
    private final List<Runnable> writers = IntStream.range(0, WriterScheduler.MAX_WRITERS + 3)
            .<Runnable>mapToObj(number -> () -> started.add(number))
            .toList();

    @Test
    void writersBeyondTheSlotsWaitInTheirOrder() {
        writers.forEach(writer -> scheduler.request(writer, false));
        assertThat(started).hasSize(WriterScheduler.MAX_WRITERS);
        assertThat(scheduler.isContended(writers.get(0))).isTrue();

        scheduler.release(writers.get(0));
        scheduler.request(writers.get(0), false);
        scheduler.release(writers.get(1));

        assertThat(started).endsWith(WriterScheduler.MAX_WRITERS, WriterScheduler.MAX_WRITERS + 1);
    }

    @Test
    void aWriterThatLeavesTwiceOrWithoutATurnFreesNoOtherPlace() {
        writers.forEach(writer -> scheduler.request(writer, false));

        scheduler.release(writers.get(WriterScheduler.MAX_WRITERS));
        scheduler.release(writers.get(0));
        scheduler.release(writers.get(0));

        assertThat(started).hasSize(WriterScheduler.MAX_WRITERS + 1).endsWith(WriterScheduler.MAX_WRITERS + 1);
    }

    @Test
    void overdueWritersYieldOnlyWhileAnotherWaitsAndTwoMayContinue() {
        List<Runnable> blocked = writers.subList(0, WriterScheduler.MAX_WRITERS);
        blocked.forEach(writer -> scheduler.request(writer, false));
        assertThat(blocked).noneMatch(scheduler::mustYield);

        scheduler.request(writers.get(WriterScheduler.MAX_WRITERS), false);

        assertThat(blocked.stream().filter(writer -> !scheduler.mustYield(writer)))
                .containsExactlyElementsOf(blocked.subList(0, WriterScheduler.MAX_LONG_RUNNING));
    }

    @Test
    void aLongTurnPassesOnWhenItEndsAndNeverToAWriterWithoutAPlace() {
        writers.forEach(writer -> scheduler.request(writer, false));
        writers.subList(0, WriterScheduler.MAX_LONG_RUNNING).forEach(scheduler::mustYield);

        scheduler.release(writers.get(0));

        assertThat(scheduler.mustYield(writers.get(0))).isFalse();
        assertThat(scheduler.mustYield(writers.get(WriterScheduler.MAX_LONG_RUNNING)))
                .isFalse();
        assertThat(scheduler.mustYield(writers.get(WriterScheduler.MAX_LONG_RUNNING + 1)))
                .isTrue();
    }

    @Test
    void writersThatHaveFailedLeaveHalfOfTheSlotsAndAlternateInTheRest() {
        int last = writers.size() - 1;
        writers.subList(0, last).forEach(writer -> scheduler.request(writer, true));
        assertThat(started).hasSize(WriterScheduler.MAX_DEGRADED_WRITERS);

        scheduler.request(writers.get(last), false);

        assertThat(started).endsWith(last);
        assertThat(scheduler.isContended(writers.get(last))).isFalse();
        assertThat(scheduler.isContended(writers.get(0))).isTrue();
        scheduler.release(writers.get(0));
        assertThat(started).endsWith(last, WriterScheduler.MAX_DEGRADED_WRITERS);
    }
}
