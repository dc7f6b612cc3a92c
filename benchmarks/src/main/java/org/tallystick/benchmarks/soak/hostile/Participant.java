package org.tallystick.benchmarks.soak.hostile;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.tallystick.codec.AccountCodec;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Sha256;
import org.tallystick.crypto.SignatureProvider;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;

/** A member with a validator, a governor, a stopper and staff. Its keys follow from its name. */
record Participant(String name, Signer governor, Signer stopper, List<Signer> staff) {
    private static final int STAFF = 24;

    static Participant named(String name) {
        List<Signer> staff = IntStream.range(0, STAFF)
                .mapToObj(number -> signer(name + " staff " + number))
                .toList();
        return new Participant(name, signer(name + " governor"), signer(name + " stopper"), staff);
    }

    static PrivateKey key(String purpose) {
        return PrivateKey.fromSeed(Sha256.hash(Bytes.utf8(purpose)).toArray());
    }

    private static Signer signer(String purpose) {
        return SignatureProvider.AUTO.signer(key(purpose));
    }

    static AccountId accountOf(Signer signer) {
        return AccountCodec.idOf(signer.publicKey());
    }

    Identity identity() {
        return Identity.of(key(name + " node"), Optional.of(key(name + " validator")));
    }

    /** One of the staff, for any number. */
    Signer staff(long number) {
        return staff.get((int) (number % STAFF));
    }
}
