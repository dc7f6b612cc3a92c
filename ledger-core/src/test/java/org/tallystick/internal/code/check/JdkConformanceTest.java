package org.tallystick.internal.code.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** After a change of the allow list, take the new digest on Java 17, and run this test on the other verified versions. */
class JdkConformanceTest {
    private static final int FUTURE_VERSION = 99;

    @Test
    @Tag("slow")
    void anUnknownVersionIsAcceptedIfItBehavesLikeThisOne() {
        String trace = JdkConformance.trace();

        assertThat(JdkConformance.digestOf(trace)).isEqualTo(JdkConformance.DIGEST);
        assertThat(trace).contains("\ncontains 5=0 5=5", "\nfloorKey 5<");
        assertThat(JdkConformance.problemOf(FUTURE_VERSION, () -> trace)).isEmpty();
    }

    @Test
    void aVersionThatBehavesDifferentlyIsRejectedInFavourOfOneThatIsAccepted() {
        assertThat(JdkConformance.problemOf(FUTURE_VERSION, () -> "other"))
                .get()
                .asString()
                .contains("Java 99", "[17, 21, 25]");
        assertThat(JdkConformance.problemOf(25, () -> fail("a verified version is not tested")))
                .isEmpty();
    }
}
