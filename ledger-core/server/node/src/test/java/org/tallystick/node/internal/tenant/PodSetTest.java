package org.tallystick.node.internal.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PodSetTest {
    private static final List<String> TOWNS =
            IntStream.range(0, 342).mapToObj(number -> "town-" + number).toList();

    private static PodSet of(int size) {
        return new PodSet(0, size, "pod-{}:1");
    }

    @Test
    void aFurtherPodTakesItsShareAndNothingElseMoves() {
        for (int size = 1; size < 6; size++) {
            PodSet before = of(size);
            PodSet after = of(size + 1);
            assertThat(TOWNS)
                    .allMatch(town -> after.homeOf(town) == before.homeOf(town) || after.homeOf(town) == before.size());
            long share = TOWNS.size() / after.size();
            assertThat(TOWNS.stream()
                            .collect(Collectors.groupingBy(after::homeOf, Collectors.counting()))
                            .values())
                    .hasSize(after.size())
                    .allMatch(count -> count > share * 2 / 3 && count < share * 4 / 3);
        }
    }

    /** The numbers are from {@code printf NAME/NUMBER | sha256sum}. Pods of different versions must agree. */
    @Test
    void thePlacementNeverChanges() {
        assertThat(Stream.of("assen", "breda", "cuijk", "delft", "ede").map(of(4)::homeOf))
                .containsExactly(3, 0, 3, 0, 3);
    }

    @Test
    void aPodThatIsBeingEmptiedIsAskedButGetsNothing() {
        PodSet leaving = new PodSet(3, 2, "pod-{}:1");
        assertThat(leaving.withOwn()).containsExactly(0, 1, 3);
        assertThat(TOWNS).noneMatch(leaving::isHomeOf);
    }
}
