package org.tallystick.application.internal.signin;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.tallystick.application.Kit;
import org.tallystick.application.Secrets;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.approvals.DeviceRecords.Vouch;
import org.tallystick.contract.approvals.DeviceRecords.VouchFor;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;

/** The device of a demo user. Its key is derived from the name, so a mandate can confirm it before the first sign-in. */
public record DemoDevice(PrivateKey key) {
    private static final Duration VALIDITY = Duration.ofMinutes(5);

    /** Derives the device. With a different sign-in key, the same name is a different user with a different device. */
    public static DemoDevice of(AccountId signInKey, String name) {
        return new DemoDevice(PrivateKey.fromSeed(
                Sha256.hash(Bytes.utf8("demo device " + signInKey.hash().toHex() + " " + name))
                        .toArray()));
    }

    public AccountId account() {
        return AccountCodec.idOf(key.publicKey());
    }

    /** Signs the statement that a real user's browser signs after sign-in. */
    public Vouch vouchFor(AccountId signedIn, Kit kit) {
        VouchFor statement = new VouchFor(
                kit.organisation(),
                signedIn,
                Secrets.random().word(0) & Long.MAX_VALUE,
                kit.now().plus(VALIDITY).truncatedTo(ChronoUnit.MILLIS),
                Optional.empty());
        ContractCodec approvals = kit.ledger().state().codec(Vouch.class);
        return new Vouch(approvals.sign(kit.ledger().chainId(), statement, account(), key));
    }
}
