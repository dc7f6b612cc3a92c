package org.tallystick.examples.municipality;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Secrets;
import org.tallystick.examples.municipality.Handset.Passkey;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;

class HandsetTest {
    private final AccountId first = new AccountId(Secrets.random());
    private final AccountId second = new AccountId(Secrets.random());
    private final Handset unused = Handset.unused(Secrets.random(), new AccountId(Secrets.random()));

    @Test
    void onlyTheLastPhoneWorksAndNoneOnceBlocked() {
        Handset moved =
                unused.on(first, Bytes.utf8("sealed"), Instant.EPOCH).on(second, Bytes.utf8("sealed"), Instant.MAX);
        assertThat(List.of(
                        unused.isActiveOn(first),
                        moved.isActiveOn(first),
                        moved.isActiveOn(second),
                        moved.blocked().isActiveOn(second)))
                .containsExactly(false, false, true, false);
        assertThat(moved.activated()).contains(Instant.EPOCH);
    }

    @Test
    void aPasskeyDoesNotFollowToANewPhone() {
        Handset withPasskey = unused.on(first, Bytes.utf8("sealed"), Instant.EPOCH)
                .with(Optional.of(new Passkey(second, Bytes.EMPTY)));
        assertThat(withPasskey.on(second, Bytes.utf8("sealed"), Instant.MAX).passkey())
                .isEmpty();
    }
}
