package org.tallystick.examples.municipality.certificates;

import java.time.LocalDate;
import java.util.Optional;
import org.tallystick.application.Dossiers;
import org.tallystick.application.bootstrap.Mandate;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;

/**
 * A resident's request. It remains an unadopted draft, so it is erased after {@link Mandate#DRAFT_DAYS} whether or not it was
 * handled.
 *
 * @param asker the browser's key, the only key that can fetch the response
 * @param code the code that the browser shows at the counter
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
