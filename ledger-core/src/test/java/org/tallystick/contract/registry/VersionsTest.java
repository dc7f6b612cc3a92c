package org.tallystick.contract.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.registry.Versions.ActiveVersion;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class VersionsTest {
    private static final Hash CODE = Sha256.hash(Bytes.utf8("code"));
    private static final ActiveVersion TOKEN = new ActiveVersion("token", 1, Optional.empty(), 1);
    private static final Release NEXT_NOTES = new Release("notes", 2, Optional.of(CODE), 10);
    private static final Release NEXT_PROTOCOL = Release.protocol(2, 10);
    private static final Versions VERSIONS = new Versions(
            List.of(new ActiveVersion("notes", 1, Optional.empty(), 1), TOKEN),
            List.of(NEXT_NOTES, NEXT_PROTOCOL),
            List.of());

    @Test
    void anActivatedReleaseReplacesOnlyItsOwnContract() {
        Versions after = VERSIONS.activate(NEXT_NOTES, 12);

        assertThat(after.active()).containsExactly(TOKEN, new ActiveVersion("notes", 2, Optional.of(CODE), 12));
        assertThat(after.coming()).containsExactly(NEXT_PROTOCOL);
    }

    @Test
    void anActivatedProtocolIsNoContract() {
        Versions after = VERSIONS.activate(NEXT_PROTOCOL, 12);

        assertThat(after).isEqualTo(new Versions(VERSIONS.active(), List.of(NEXT_NOTES), List.of()));
        assertThat(after.versionOf(Release.PROTOCOL)).isZero();
    }

    @Test
    void aReleaseHasTheIdOfAContractAndNoNegativeHeight() {
        assertThatIllegalArgumentException().isThrownBy(() -> NEXT_NOTES.withGracePeriod(Duration.ofHours(25)));
        assertThatIllegalArgumentException().isThrownBy(() -> NEXT_NOTES.withGracePeriod(Duration.ofHours(-1)));
        assertThatIllegalArgumentException().isThrownBy(() -> new Release("No id", 1, Optional.of(CODE), 0));
        assertThatIllegalArgumentException().isThrownBy(() -> Release.protocol(2, -1));
    }
}
