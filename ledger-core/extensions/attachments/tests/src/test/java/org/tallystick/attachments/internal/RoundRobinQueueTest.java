package org.tallystick.attachments.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RoundRobinQueueTest {
    @Test
    void onePayerTakesHalfTheCapacityAtMostAndPayersAlternate() {
        RoundRobinQueue<String, String> queue = new RoundRobinQueue<>(8);
        assertThat(IntStream.range(0, 100).filter(i -> queue.offer("a", "a" + i)))
                .hasSize(4);
        assertThat(IntStream.range(0, 100).filter(i -> queue.offer("b", "b" + i)))
                .hasSize(2);
        assertThat(Stream.generate(queue::poll).takeWhile(Optional::isPresent).map(Optional::get))
                .containsExactly("a0", "b0", "a1", "b1", "a2", "a3");
    }
}
