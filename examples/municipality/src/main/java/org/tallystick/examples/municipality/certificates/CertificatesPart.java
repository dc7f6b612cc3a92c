package org.tallystick.examples.municipality.certificates;

import java.time.Duration;
import org.tallystick.application.Access;
import org.tallystick.application.Definition;
import org.tallystick.application.Kit;
import org.tallystick.application.bootstrap.Mandate;
import org.tallystick.certificates.contract.Certificates;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.certificates.CertificateOperations.AdmitIssuerKey;
import org.tallystick.examples.municipality.certificates.CertificateOperations.AnswerCertificateRequest;
import org.tallystick.examples.municipality.certificates.CertificateOperations.AskForCertificate;
import org.tallystick.examples.municipality.certificates.CertificateOperations.CollectCertificate;
import org.tallystick.examples.municipality.certificates.CertificateOperations.DefineCertificateKind;
import org.tallystick.examples.municipality.certificates.CertificateOperations.EraseCertificate;
import org.tallystick.examples.municipality.certificates.CertificateOperations.EraseExpiredCertificates;
import org.tallystick.examples.municipality.certificates.CertificateOperations.FindCertificates;
import org.tallystick.examples.municipality.certificates.CertificateOperations.IssueCertificates;
import org.tallystick.examples.municipality.certificates.CertificateOperations.ListCertificateKinds;
import org.tallystick.examples.municipality.certificates.CertificateOperations.ListCertificateRequests;
import org.tallystick.examples.municipality.certificates.CertificateOperations.ListIssuerKeys;
import org.tallystick.examples.municipality.certificates.CertificateOperations.MakeIssuerKey;
import org.tallystick.examples.municipality.certificates.CertificateOperations.RenewCertificate;
import org.tallystick.examples.municipality.certificates.CertificateOperations.ReportKeyStolen;
import org.tallystick.examples.municipality.certificates.CertificateOperations.RetireIssuerKey;
import org.tallystick.examples.municipality.certificates.CertificateOperations.RevokeCertificates;
import org.tallystick.examples.municipality.certificates.CertificateOperations.ShowCertificate;
import org.tallystick.examples.municipality.certificates.CertificateOperations.TurnDownCertificateRequests;
import org.tallystick.examples.municipality.certificates.CertificateOperations.VouchForCertificates;
import org.tallystick.model.Amount;
import org.tallystick.node.NodeApplication.Option;

/**
 * Installs certificate kinds, requests, issuance, revocation and issuer keys. One officer can issue and revoke. Changes that
 * affect what verifiers trust need four-eyes approval. See {@code docs/certificates.md}.
 */
public final class CertificatesPart {
    /** The setting for the folder of the issuer's private keys. */
    public static final Option KEYS =
            new Option("certificate-keys", "certificate-keys", "The folder of the private keys that sign certificates");

    /** Relative to the web UI's URL: {@code /knowledge}, {@code /status/KEY} and {@code /kinds/KIND}. */
    public static final String PUBLIC_PATH = "public/certificates";

    /** Lifetime revocation limit per service key, which bounds the impact of its theft. Governance can raise it. */
    static final long MAX_REVOCATIONS = 20_000;

    /** Kinds, keys and pages of vouchers. At maximum size they use less than half the capacity shared by all issuers. */
    static final long MAX_CATALOGUE_ENTRIES = 60;

    /** No global rate limit, because one unauthenticated client could exhaust it. */
    private static final Access EVERY_KEY = Access.of(caller -> true);

    private static final Access REQUESTERS = EVERY_KEY.rateLimitPerKey(10);
    private static final Duration MAINTENANCE_INTERVAL = Duration.ofMinutes(1);

    private CertificatesPart() {}

    /** Registers the dossiers, orders and operations of this package. */
    public static void install(Organisation organisation, Definition application) {
        Kit kit = organisation.kit();
        KeyFolder folder = new KeyFolder(application.setup().values().path(KEYS.key()));
        IssuerKeys keys = new IssuerKeys(organisation, folder);
        String address = organisation.publicUrl().resolve(PUBLIC_PATH).toString();
        CertificateIssuance issuing = new CertificateIssuance(kit, keys);
        installKinds(new KindOrders(organisation), application);
        installKeys(keys, new KeyOrders(kit, keys, address), application);
        installIssuing(issuing, new CertificateRequests(kit, issuing), application);
        installRegister(new CertificateRegister(kit), application);
        application.publish("certificates", new PublicLists(kit, keys, address)::at);
        CertificateMaintenanceTask maintenance = new CertificateMaintenanceTask(kit, keys);
        application.every(MAINTENANCE_INTERVAL, maintenance::run);
        application.warnings(maintenance::warnings);
    }

    private static void installKinds(KindOrders kinds, Definition application) {
        application.order(kinds.kind());
        application.read(ListCertificateKinds.class, EVERY_KEY, (query, request) -> kinds.list());
        application.write(DefineCertificateKind.class, Town.CERTIFICATE_OFFICERS, kinds::define);
    }

    private static void installKeys(IssuerKeys keys, KeyOrders orders, Definition application) {
        orders.kinds().forEach(application::order);
        application.read(ListIssuerKeys.class, Town.CERTIFICATE_OFFICERS, (query, request) -> keys.list());
        application.write(MakeIssuerKey.class, Town.CERTIFICATE_OFFICERS, (wish, request) -> keys.generate());
        application.write(AdmitIssuerKey.class, Town.CERTIFICATE_OFFICERS, orders::admit);
        application.act(RetireIssuerKey.class, Town.CERTIFICATE_OFFICERS, keys::retire);
        application.act(ReportKeyStolen.class, Town.CERTIFICATE_OFFICERS, keys::reportStolen);
        application.write(VouchForCertificates.class, Town.CERTIFICATE_OFFICERS, orders::vouch);
    }

    private static void installIssuing(
            CertificateIssuance issuing, CertificateRequests requests, Definition application) {
        application.keep(CertificateRequest.KIND);
        application.keep(CertificateDossier.KIND);
        application.keep(SerialNumbers.KIND);
        application.write(AskForCertificate.class, REQUESTERS, requests::ask);
        application.read(CollectCertificate.class, EVERY_KEY, requests::collect);
        application.write(RenewCertificate.class, REQUESTERS, issuing::renew);
        application.read(ListCertificateRequests.class, Town.CERTIFICATE_OFFICERS, (query, request) -> requests.list());
        application.write(AnswerCertificateRequest.class, Town.CERTIFICATE_OFFICERS, requests::answer);
        application.act(TurnDownCertificateRequests.class, Town.CERTIFICATE_OFFICERS, requests::turnDown);
        application.write(IssueCertificates.class, Town.CERTIFICATE_OFFICERS, issuing::onPaper);
    }

    private static void installRegister(CertificateRegister register, Definition application) {
        application.order(CertificateRegister.ERASING);
        application.read(FindCertificates.class, Town.CERTIFICATE_OFFICERS, (query, request) -> register.find(query));
        application.read(
                ShowCertificate.class, Town.CERTIFICATE_OFFICERS, (query, request) -> register.show(query.id()));
        application.act(RevokeCertificates.class, Town.CERTIFICATE_OFFICERS, register::revoke);
        application.write(EraseCertificate.class, Town.CERTIFICATE_OFFICERS, register::erase);
        application.write(
                EraseExpiredCertificates.class,
                Town.CERTIFICATE_OFFICERS,
                (wish, request) -> register.eraseExpired(request));
    }

    /** Adds the permissions for issuing certificates, in addition to those for the service and sign-in. */
    public static void addMandate(Mandate mandate) {
        mandate.office(Town.CERTIFICATE_OFFICER)
                .officeRole(Town.CERTIFICATE_OFFICER, Certificates.CERTIFIER, Amount.of(MAX_CATALOGUE_ENTRIES))
                .serviceRole(Certificates.REVOKER, Amount.of(MAX_REVOCATIONS));
    }
}
