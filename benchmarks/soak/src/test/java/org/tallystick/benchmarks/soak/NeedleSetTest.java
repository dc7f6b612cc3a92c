package org.tallystick.benchmarks.soak;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.tallystick.model.Bytes;

class NeedleSetTest {
    private final NeedleSet needles = new NeedleSet();

    @Test
    void aNeedleIsFoundAtTheBeginningInTheMiddleAndAtTheEnd() {
        needles.add(Bytes.utf8("password"));
        assertThat(needles.countIn(Bytes.utf8("password, password or password")))
                .isEqualTo(3);
    }

    @Test
    void aPrefixAloneIsNoFinding() {
        needles.add(Bytes.utf8("password one"));
        assertThat(needles.countIn(Bytes.utf8("password two, password on"))).isZero();
        assertThat(needles.countIn(Bytes.utf8("pass"))).isZero();
    }

    @Test
    void needlesWithTheSamePrefixAreAllFoundAndEachCountsOnce() {
        needles.add(Bytes.utf8("password one"));
        needles.add(Bytes.utf8("password one"));
        needles.add(Bytes.utf8("password two"));
        assertThat(needles.countIn(Bytes.utf8("password one, password two"))).isEqualTo(2);
    }
}
