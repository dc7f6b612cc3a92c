package org.tallystick.anchor.witness;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.tallystick.anchor.witness.WitnessTrust.Confirmed;
import org.tallystick.anchor.witness.WitnessTrust.Refuted;
import org.tallystick.anchor.witness.WitnessTrust.Unchecked;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class WitnessTrustTest {
    private final FakeTimeStampAuthority first = authority("first");
    private final FakeTimeStampAuthority second = authority("second");

    @Test
    void addingTrustLeavesTheOriginalAsItWas() {
        WitnessTrust one = first.trust();
        WitnessTrust both = one.withAuthorities(second.rootPem());

        assertThat(both.check("rfc3161", first.stamp(Hash.ZERO), Hash.ZERO)).isInstanceOf(Confirmed.class);
        assertThat(both.check("rfc3161", second.stamp(Hash.ZERO), Hash.ZERO)).isInstanceOf(Confirmed.class);
        assertThat(one.check("rfc3161", second.stamp(Hash.ZERO), Hash.ZERO)).isInstanceOf(Unchecked.class);
    }

    @Test
    void withoutTrustNothingIsConfirmedButCorruptionIsStillSeen() {
        WitnessTrust none = WitnessTrust.NONE;
        Bytes stamp = first.stamp(Hash.ZERO);

        assertThat(none.check("rfc3161", stamp, Hash.ZERO)).isInstanceOf(Unchecked.class);
        assertThat(none.check("ethereum", Bytes.wrap(new byte[80]), Hash.ZERO)).isInstanceOf(Unchecked.class);
        assertThat(none.check("pigeon", stamp, Hash.ZERO)).isInstanceOf(Unchecked.class);
        assertThat(none.check("ethereum", stamp, Hash.ZERO)).isInstanceOf(Refuted.class);
        assertThat(none.check("rfc3161", stamp.slice(0, 80), Hash.ZERO)).isInstanceOf(Refuted.class);
    }

    /** Both have one name, as an authority does that has replaced its root. */
    private static FakeTimeStampAuthority authority(String seed) {
        return new FakeTimeStampAuthority(
                "Time", seed, () -> Instant.parse("2030-01-01T00:00:00Z"), Duration.ofDays(730));
    }
}
