package org.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.client.remote.SubjectFilter;
import org.tallystick.model.Bytes;

class SubjectFilterTest {
    private static SubjectFilter asReceived(List<String> prefixes) throws MalformedException {
        return SubjectFilter.decode(SubjectFilter.of(prefixes).encode());
    }

    @Test
    void aFilterPassesItsPrefixesAndEventsWithoutASubject() throws MalformedException {
        SubjectFilter filter = asReceived(List.of("prices ", "stock café/", "long " + "k".repeat(300)));

        assertThat(List.of("prices ", "prices a", "stock café/1", "long " + "k".repeat(301), ""))
                .allMatch(filter::passes);
        assertThat(List.of("prices2 a", "stock café", "stock tea/1", "long k")).noneMatch(filter::passes);
        assertThat(asReceived(List.of("prices ", "")).passes("stock a")).isTrue();
    }

    @Test
    void tooManyPrefixesAreShortenedUntilTheyFitInARequest() throws MalformedException {
        List<String> prefixes =
                IntStream.range(0, 20_000).mapToObj(key -> "prices " + key).toList();
        SubjectFilter filter = asReceived(prefixes);

        assertThat(filter.encode().size()).isLessThan(32 << 10);
        assertThat(prefixes).allMatch(filter::passes);
        assertThat(filter.passes("stock 1")).isFalse();
    }

    @Test
    void aTruncatedOrOversizedFilterIsRejected() {
        for (int size : new int[] {7, 5 * 4_097}) {
            assertThatThrownBy(() -> SubjectFilter.decode(Bytes.wrap(new byte[size])))
                    .isInstanceOf(MalformedException.class)
                    .hasMessageContaining("at most 4096 prefixes");
        }
    }
}
