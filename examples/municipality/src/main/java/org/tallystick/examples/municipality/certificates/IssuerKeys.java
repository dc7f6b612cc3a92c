package org.tallystick.examples.municipality.certificates;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Kit;
import org.tallystick.application.Orders.OrderKind;
import org.tallystick.certificates.CertificateIssuer;
import org.tallystick.certificates.P256Key;
import org.tallystick.certificates.contract.CertificateRecords.IssuerKey;
import org.tallystick.certificates.contract.CertificateRecords.KeyStatus;
import org.tallystick.certificates.contract.CertificateRecords.NumberOf;
import org.tallystick.certificates.contract.CertificateRecords.Point;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.certificates.CertificateOperations.AdmittedKey;
import org.tallystick.examples.municipality.certificates.CertificateOperations.IssuerKeyList;
import org.tallystick.examples.municipality.certificates.CertificateOperations.KeyStanding;
import org.tallystick.examples.municipality.certificates.CertificateOperations.SpareKey;
import org.tallystick.model.Bytes;

/** The town's issuer keys, combining the ledger's records with the {@link KeyFolder}. Thread-safe. */
final class IssuerKeys {
    static final OrderKind THEFT_REPORT =
            OrderKind.of("report-key-stolen", Town.CERTIFICATE_OFFICER).openFor(Duration.ofDays(30));

    private final Organisation organisation;
    private final Kit kit;
    private final KeyFolder folder;

    /** An admitted key whose private key is on this server. */
    record HeldKey(IssuerKey admitted, CertificateIssuer issuer) {}

    IssuerKeys(Organisation organisation, KeyFolder folder) {
        this.organisation = organisation;
        this.kit = organisation.kit();
        this.folder = folder;
    }

    /** The newest key that can sign a certificate now. */
    Optional<HeldKey> signing(TownCatalogue catalogue) {
        return catalogue.keys().stream()
                .map(KeyStatus::key)
                .filter(key -> catalogue.standingOf(key) == KeyStanding.SIGNING)
                .flatMap(key -> held(key).stream())
                .findFirst();
    }

    Optional<HeldKey> held(IssuerKey key) {
        return folder.find(key.terms().publicKey())
                .map(secret ->
                        new HeldKey(key, new CertificateIssuer(kit.ledger().chainId(), key, secret)));
    }

    /** Whether this server holds the key, either admitted or spare. */
    boolean has(Bytes publicKey) {
        return folder.find(publicKey)
                .filter(key -> isAdmitted(key) || isSpare(key))
                .isPresent();
    }

    Optional<P256Key> spare(Bytes publicKey) {
        return folder.find(publicKey).filter(this::isSpare);
    }

    private List<P256Key> spares() {
        return folder.all().stream().filter(this::isSpare).toList();
    }

    /**
     * A key that predates a theft is not a valid spare. Its file can survive the report in a backup, on an unmounted volume or
     * after a crash.
     */
    private boolean isSpare(P256Key key) {
        return !isAdmitted(key) && folder.theftsBefore(key.publicKey()) >= reportedThefts();
    }

    private boolean isAdmitted(P256Key key) {
        return kit.query(new NumberOf(new Point(key.publicKey()))).isPresent();
    }

    private int reportedThefts() {
        return Math.toIntExact(TownCatalogue.of(kit).keys().stream()
                .filter(status -> status.key().stolen().isPresent())
                .count());
    }

    IssuerKeyList list() {
        TownCatalogue catalogue = TownCatalogue.of(kit);
        List<AdmittedKey> admitted = catalogue.keys().stream()
                .map(KeyStatus::key)
                .map(key -> new AdmittedKey(
                        key.number(),
                        catalogue.standingOf(key),
                        key.terms().from(),
                        key.signsUntil(),
                        key.terms().expires(),
                        key.stolen(),
                        key.revoked(),
                        key.vouched(),
                        has(key.terms().publicKey()),
                        !key.terms().chain().isEmpty()))
                .toList();
        return new IssuerKeyList(admitted, spares().stream().map(this::viewOf).toList(), isIssuingSuspended());
    }

    synchronized SpareKey generate() {
        return viewOf(spares().stream().findFirst().orElseGet(() -> folder.generate(reportedThefts())));
    }

    private SpareKey viewOf(P256Key key) {
        return new SpareKey(
                key.publicKey(), ChainPem.write("CERTIFICATE REQUEST", key.signingRequest(organisation.name())));
    }

    /** Whether a theft report awaits approval. One officer can thus stop all issuing at once, without invalidating anything. */
    boolean isIssuingSuspended() {
        return kit.orders().open(THEFT_REPORT).stream()
                .anyMatch(order -> !order.summary().state().hasEnded());
    }

    /** Deletes the keys that were generated before the latest theft and never admitted. */
    synchronized void destroyCompromisedSpares() {
        folder.all().stream()
                .filter(key -> !isAdmitted(key) && !isSpare(key))
                .forEach(key -> folder.destroy(key.publicKey()));
    }
}
