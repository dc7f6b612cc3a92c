package org.tallystick.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.certificates.contract.CertificateRecords;

class IndexPermutationTest {
    private final IndexPermutation indexes =
            new IndexPermutation(Delft.secret(1).derive("indexes"));

    @Test
    void noIndexIsUsedTwice() {
        int count = 10_000; // with indexes drawn at random, some 370 would be

        List<Integer> used =
                IntStream.range(0, count).mapToObj(indexes::indexOf).toList();

        assertThat(Set.copyOf(used))
                .hasSize(count)
                .allMatch(index -> index >= 0 && index < CertificateRecords.LIST_SIZE);
    }

    @Test
    void anIndexSaysNothingOfTheOrder() {
        long rising = IntStream.range(0, 1_000)
                .filter(serial -> indexes.indexOf(serial) < indexes.indexOf(serial + 1))
                .count();

        assertThat(rising).isBetween(450L, 550L);
    }

    @Test
    void aKeyHasNoMoreNumbersThanItsList() {
        assertThatIllegalArgumentException().isThrownBy(() -> indexes.indexOf(-1));
        assertThatIllegalArgumentException().isThrownBy(() -> indexes.indexOf(CertificateRecords.LIST_SIZE));
    }
}
