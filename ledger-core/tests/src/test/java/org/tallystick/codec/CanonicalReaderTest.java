package org.tallystick.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.model.Bytes;

class CanonicalReaderTest {
    @ParameterizedTest
    @ValueSource(strings = {"a", "\u0001", "\u0080", "é€"})
    void aStringEndsAtItsZeroByteAtEveryAlignment(String part) throws MalformedException {
        for (int count = 1; count < 20; count++) {
            String text = part.repeat(count);
            int size = Bytes.utf8(text).size();
            Bytes twice = Bytes.utf8(text + "\0" + text + "\0");
            CanonicalReader in = CanonicalReader.of(twice);

            in.skipString("the first", Integer.MAX_VALUE);
            assertThat(in.string("the second", size)).isEqualTo(text);
            assertThat(in.remaining()).isZero();
            assertThatThrownBy(() -> CanonicalReader.of(twice).string("it", size - 1))
                    .hasMessageContaining("has more than");
            assertThatThrownBy(() -> CanonicalReader.of(twice.view(0, size)).string("it", size))
                    .hasMessageContaining("has no zero byte");
        }
    }
}
