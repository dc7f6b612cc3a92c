package org.tallystick.internal.code.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;

/**
 * Traps 7 and 13: the listed members of the JDK do the same on the JDK that runs this test as on Java 17, where the digests were
 * taken. A new member changes a digest: take the new one on 17, and run the test on 25. If it fails on a new JDK only, compare what
 * {@link JdkBehaviour} records on both; nodes on that JDK are not safe until the difference is explained.
 */
@Tag("slow")
class SameOnEveryJdkTest {
    @Test
    void numbersAndTextsGiveTheSameResults() throws Exception {
        String digests = JdkBehaviour.results().entrySet().stream()
                .map(type -> type.getKey() + " " + digest(type.getValue()) + "\n")
                .collect(Collectors.joining());
        assertThat(digests).isEqualTo("""
                Byte e66ad50fc7e1
                Integer 03013f3a0415
                Long ea9967997004
                Math 48fb13b96db5
                Short 3299d3cf0b36
                String 6dd87ca7f33d
                """);
    }

    @Test
    void streamsCallTheirFunctionsEquallyOftenAndInTheSameOrder() {
        assertThat(digest(new JdkBehaviour().streams())).isEqualTo("a46065410ca5");
    }

    @Test
    void collectionsCallTheirFunctionsEquallyOftenAndInTheSameOrder() {
        assertThat(digest(new JdkBehaviour().collections())).isEqualTo("ef6a35989660");
    }

    @Test
    void aCollectionThatChangesOnTheWayBehavesTheSame() {
        assertThat(digest(new MisusedCollections().changedOnTheWay())).isEqualTo("e8afd920db10");
    }

    @Test
    void aComparatorThatIsNoOrderIsAskedTheSame() {
        assertThat(digest(new MisusedCollections().withoutAnOrder())).isEqualTo("4a5b531c6453");
    }

    private static String digest(String record) {
        return Sha256.hash(Bytes.utf8(record)).toHex().substring(0, 12);
    }
}
