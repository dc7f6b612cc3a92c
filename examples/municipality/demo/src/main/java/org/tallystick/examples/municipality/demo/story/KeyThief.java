package org.tallystick.examples.municipality.demo.story;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.certificates.CertificateIssuer;
import org.tallystick.certificates.CertificateVerdict.Status;
import org.tallystick.certificates.IssuedCertificate;
import org.tallystick.certificates.contract.CertificateRecords;
import org.tallystick.certificates.contract.CertificateRecords.Kind;
import org.tallystick.examples.municipality.Town;

/** An attacker who has copied an issuer key and signs arbitrary, backdated certificates. Not thread-safe. */
final class KeyThief {
    private final Landlord landlord;
    private final CertificateIssuer issuer;
    private final Kind kind;
    private final List<String> forgeries = new ArrayList<>();

    KeyThief(Landlord landlord, CertificateIssuer issuer, Kind kind) {
        this.landlord = landlord;
        this.issuer = issuer;
        this.kind = kind;
    }

    /**
     * Forges a certificate dated today, plus one per genuine certificate with the same date and an index the town has used.
     *
     * @param honest genuine certificates signed with the stolen key
     */
    void forge(Map<String, String> values, List<TrackedCertificate> honest, Instant now) {
        sign(CertificateRecords.LIST_SIZE - 1, values, now);
        for (int serial = 0; serial < honest.size(); serial++) {
            sign(serial, values, honest.get(serial).view().line().issuedAt());
        }
    }

    private void sign(int serial, Map<String, String> values, Instant date) {
        IssuedCertificate forged = issuer.issue(
                serial,
                new CertificateIssuer.Request(
                        kind, values, Optional.empty(), date.atZone(Town.ZONE), issuer.latestEnd(kind, date)));
        forgeries.addAll(List.of(forged.paper(), forged.sdJwt()));
    }

    /** Counts the forgeries that the landlord's current snapshot accepts. They are undetectable until the theft is reported. */
    long accepted(Instant now) {
        return forgeries.stream()
                .filter(text -> landlord.knowledge().check(text, now).isValid())
                .count();
    }

    /** Shows all forgeries to a landlord who knows of the theft. */
    void tryAll(Instant now) {
        forgeries.forEach(text -> landlord.expect("forged with the stolen key", Status.KEY_STOLEN, text, now));
    }
}
