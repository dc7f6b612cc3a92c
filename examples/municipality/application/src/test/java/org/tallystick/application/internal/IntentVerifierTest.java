package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.application.DossierContract;
import org.tallystick.application.DossierContract.Intent;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Signed;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

class IntentVerifierTest {
    private static final Intent INTENT = new Intent("town", "Pay", Hash.ZERO, 1, Instant.EPOCH, Optional.empty());
    private static final PrivateKey KEY = PrivateKey.fromSeed(Hash.ZERO.toArray());
    private static final PrivateKey OTHER =
            PrivateKey.fromSeed(Hash.ofWords(1, 0, 0, 0).toArray());
    private static final AccountId CALLER = AccountCodec.idOf(KEY.publicKey());

    private static Signed<Intent> check(Hash signedFor, Signer... signers) {
        Signed<Intent> signed = new DossierContract().codec().sign(signedFor, INTENT, CALLER, signers);
        return new IntentVerifier().require(Hash.ZERO, CALLER, Optional.empty(), INTENT, signed.signatures());
    }

    @Test
    void takesOnlyTheCallersSignatureForThisLedger() {
        assertThat(check(Hash.ZERO, KEY).signer()).isEqualTo(CALLER);
        assertThatThrownBy(() -> check(Hash.ZERO)).hasMessage("WrongSignature");
        assertThatThrownBy(() -> check(Hash.ZERO, OTHER)).hasMessage("WrongSignature");
        assertThatThrownBy(() -> check(Hash.ZERO, KEY, KEY)).hasMessage("WrongSignature");
        assertThatThrownBy(() -> check(CALLER.hash(), KEY)).hasMessage("WrongSignature");
    }

    @Test
    void theEndIsNeitherPastNorFarAhead() {
        Instant latest = Instant.EPOCH.plus(IntentVerifier.MAX_VALIDITY);
        IntentVerifier.requireInTime(latest, Instant.EPOCH);
        for (Instant end : List.of(Instant.EPOCH.minusMillis(1), latest.plusMillis(1), Instant.MAX)) {
            assertThatThrownBy(() -> IntentVerifier.requireInTime(end, Instant.EPOCH))
                    .hasMessage("RequestExpired");
        }
    }
}
