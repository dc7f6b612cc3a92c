package org.tallystick.examples.municipality.certificates;

import java.util.List;
import java.util.Optional;
import org.tallystick.application.Operation;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;

/**
 * Whom a certificate is about, and how it reaches that person.
 *
 * @param bsn empty for a person who is not in the register
 * @param asker the browser's key that may collect it
 * @param holderKey the key that it is bound to; empty for paper
 * @param recipient the lines for the envelope, if it goes by post
 */
record CertificateDelivery(
        Optional<String> bsn, Optional<AccountId> asker, Optional<Bytes> holderKey, List<String> recipient) {
    private static final int POINT_BYTES = 33;

    /** Paper that is handed over at the counter. */
    static CertificateDelivery atCounter(Optional<String> bsn) {
        return new CertificateDelivery(bsn, Optional.empty(), Optional.empty(), List.of());
    }

    /** Rejects the operation unless a key has the form of a compressed P-256 point. */
    static void requireHolderKey(Bytes point) {
        Operation.require(point.size() == POINT_BYTES && (point.get(0) == 2 || point.get(0) == 3), "BadHolderKey");
    }

    @Override
    public String toString() {
        return holderKey.isPresent() ? "on a phone" : "on paper";
    }
}
