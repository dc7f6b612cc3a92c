package org.tallystick.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutboxPartTest {
    @ParameterizedTest
    @ValueSource(ints = {3_001, 6_000, 6_001, 163_840})
    void allPartsInAnyOrderAndNoFewerGiveTheCall(int characters) {
        String call = IntStream.range(0, characters)
                .mapToObj(Integer::toString)
                .collect(Collectors.joining())
                .substring(0, characters);
        OutboxEntry entry = new OutboxEntry("key", "sender", "till", call, OutboxEntry.PERMANENT);

        List<OutboxPart> parts = new ArrayList<>(OutboxPart.split(entry, "group"));
        Collections.reverse(parts);

        assertThat(parts).allMatch(part -> part.slice().call().length() <= OutboxPart.MAX_CHARACTERS);
        assertThat(OutboxPart.join(parts)).contains(entry);
        assertThat(OutboxPart.join(parts.subList(1, parts.size()))).isEmpty();
    }
}
