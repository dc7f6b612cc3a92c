package org.tallystick.examples.municipality.certificates;

import java.util.List;
import java.util.Optional;
import org.tallystick.application.Dossiers;
import org.tallystick.application.bootstrap.Mandate;
import org.tallystick.certificates.contract.CertificateRecords.Kind;
import org.tallystick.examples.municipality.register.PersonField;
import org.tallystick.examples.municipality.register.PopulationRegister;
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
        String kind, String name, String bsn, AccountId asker, Optional<Bytes> holderKey, String code) {
    static final Dossiers.Kind<CertificateRequest> KIND =
            Dossiers.Kind.of(CertificateRequest.class).selfRegistered();

    /** Looks up the person, with the address for a request by post. */
    RegisterExtract extract(PopulationRegister register, Kind latest) {
        return holderKey.isPresent()
                ? RegisterExtract.of(register, latest, bsn)
                : RegisterExtract.of(register, latest, bsn, PersonField.ADDRESSEE, PersonField.ADDRESS);
    }

    /** Returns the delivery that it asks for, given its {@link #extract}. */
    CertificateDelivery delivery(RegisterExtract extract) {
        return new CertificateDelivery(
                Optional.of(bsn),
                Optional.of(asker),
                holderKey,
                holderKey.isPresent() ? List.of() : extract.recipient());
    }

    @Override
    public String toString() {
        return "a request for " + kind;
    }
}
