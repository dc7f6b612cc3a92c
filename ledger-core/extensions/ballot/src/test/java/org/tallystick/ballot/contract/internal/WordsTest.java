package org.tallystick.ballot.contract.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.group.Group;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class WordsTest {
    private final Group group = Group.unmetered();
    private final Bytes generator = group.encode(group.generator());
    private final Bytes identity = group.encode(group.identity());
    private final Bytes ofOrderFour = Hash.ZERO.toBytes();

    @Test
    void aMessageIsItsWordsAndNoByteMore() {
        Bytes message = Words.join(List.of(generator, identity));

        assertThat(Words.split(message)).containsExactly(generator, identity);
        assertThat(Words.range(message, 1, 1)).containsExactly(identity);
        assertThat(Words.text(Words.split(message))).isEqualTo(generator.toHex() + "," + identity.toHex());
        assertThat(Words.has(message, 2)).isTrue();
        assertThat(Words.has(message.slice(0, 33), 1)).isFalse();
        assertThat(Words.has(Bytes.EMPTY, 1 << 27)).as("whose bytes are 2^32").isFalse();
    }

    @Test
    void theIdentityIsAnElementButNoKeyAndAPointOfSmallOrderIsNeither() {
        assertThat(Words.elements(group, List.of(generator, identity)))
                .contains(List.of(group.generator(), group.identity()));
        assertThat(Words.elements(group, List.of(generator, ofOrderFour))).isEmpty();
        assertThat(Words.publicKey(group, generator)).isPresent();
        assertThat(Words.publicKey(group, identity)).isEmpty();
        assertThat(Words.publicKey(group, ofOrderFour)).isEmpty();
    }
}
