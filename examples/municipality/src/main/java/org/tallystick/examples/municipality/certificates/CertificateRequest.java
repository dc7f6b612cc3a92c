package org.tallystick.examples.municipality.certificates;

import java.time.LocalDate;
import java.util.Optional;
import org.tallystick.application.Dossiers;
import org.tallystick.application.Mandate;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;

/**
 * A resident's request. It stays a draft that no order adopts, so it is erased after {@link Mandate#DRAFT_DAYS}, answered or not.
 *
 * @param asker the browser's key, which alone can fetch the answer
 * @param code which that browser shows at the counter
 */
record CertificateRequest(
        String kind, String name, LocalDate born, AccountId asker, Optional<Bytes> holderKey, String code) {
    static final Dossiers.Kind<CertificateRequest> KIND =
            Dossiers.Kind.of(CertificateRequest.class).selfRegistered();

    @Override
    public String toString() {
        return "a request for " + kind;
    }
}
