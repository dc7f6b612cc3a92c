package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.model.Hash;

class ErasableCacheTest {
    private static final Hash FIRST = Hash.ofWords(1, 0, 0, 0);
    private static final Hash SECOND = Hash.ofWords(2, 0, 0, 0);

    private final ErasableCache<String> cache = new ErasableCache<>(10);

    @Test
    void dropsWhatWasUsedLeastRecently() {
        cache.put(FIRST, "first", 4, cache.stamp());
        cache.put(SECOND, "second", 4, cache.stamp());
        assertThat(cache.get(FIRST)).isPresent();

        cache.put(Hash.ZERO, "third", 4, cache.stamp());

        assertThat(cache.get(SECOND)).isEmpty();
        assertThat(cache.get(FIRST)).isPresent();
    }

    @Test
    void whatWasReadBeforeAnErasureStaysOut() {
        long stamp = cache.stamp();
        cache.put(FIRST, "first", 1, stamp);

        cache.erase(List.of(FIRST, SECOND));
        cache.put(SECOND, "second", 1, stamp);

        assertThat(cache.get(FIRST)).isEmpty();
        assertThat(cache.get(SECOND)).isEmpty();
    }
}
