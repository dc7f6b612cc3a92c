package org.tallystick.examples.municipality.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.application.bootstrap.Mandate;
import org.tallystick.certificates.CertificateRegistrySnapshot;
import org.tallystick.certificates.CertificateVerdict.Status;
import org.tallystick.certificates.P256Key;
import org.tallystick.certificates.contract.CertificateRecords.Everything;
import org.tallystick.certificates.contract.CertificateRecords.IssuerKey;
import org.tallystick.certificates.contract.CertificateRecords.KeyOf;
import org.tallystick.examples.municipality.HarnessTown;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.certificates.CertificateOperations.AdmitIssuerKey;
import org.tallystick.examples.municipality.certificates.CertificateOperations.AskForCertificate;
import org.tallystick.examples.municipality.certificates.CertificateOperations.CertificateStanding;
import org.tallystick.examples.municipality.certificates.CertificateOperations.CertificateView;
import org.tallystick.examples.municipality.certificates.CertificateOperations.Certified;
import org.tallystick.examples.municipality.certificates.CertificateOperations.IssueCertificate;
import org.tallystick.examples.municipality.certificates.CertificateOperations.IssueMyCertificate;
import org.tallystick.examples.municipality.certificates.CertificateOperations.MakeIssuerKey;
import org.tallystick.examples.municipality.certificates.CertificateOperations.OrderCertificate;
import org.tallystick.examples.municipality.certificates.CertificateOperations.ReportKeyStolen;
import org.tallystick.examples.municipality.certificates.CertificateOperations.ShowCertificate;
import org.tallystick.examples.municipality.certificates.CertificateOperations.VouchForCertificates;
import org.tallystick.examples.municipality.demo.CertificateDesk;
import org.tallystick.examples.municipality.demo.FakePerson;
import org.tallystick.examples.municipality.demo.FakePopulation;
import org.tallystick.examples.municipality.harness.HarnessKit;
import org.tallystick.examples.municipality.harness.HarnessService;
import org.tallystick.examples.municipality.harness.TownHarnessLedger;
import org.tallystick.examples.municipality.lookups.LookupsPart;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** A town's desk for certificates on a new ledger, with two officers, an extract that is valid for 90 days, and key 1. */
final class HarnessCounter {
    static final Certified ANNA = CertificateDesk.extract("999990019");
    static final Certified BRAM = CertificateDesk.extract("999990020");
    static final String ADDRESS = "https://kerfstede.example/app/public/certificates";

    final TownHarnessLedger ledger = new TownHarnessLedger();
    private final HarnessKit harnessKit = new HarnessKit(ledger);
    final Kit kit = harnessKit;
    final AccountId officer = account("first officer");
    final AccountId phone = account("phone");
    final P256Key phoneKey = P256Key.fromSeed(Hash.ZERO.toBytes());
    final FakePopulation population = new FakePopulation(kit::now);
    final FakePerson anna = population
            .add(ANNA.bsn(), "Anna de Vries", LocalDate.of(1990, 5, 17))
            .livesAt("Kerkstraat", 1, "9999 AB");
    final FakePerson bram = population.add(BRAM.bsn(), "Bram Smit", LocalDate.of(2015, 1, 2));
    final KeyFolder folder;
    HarnessService service;

    final AccountId colleague = account("second officer");

    HarnessCounter(Path keys) {
        // in the format that a node generates, which needs no slow key stretching
        char[] passphrase = "Ln0sA6lQeuJl7PW1NWiFpTOTogKdJBOU4ncMu7Ym".toCharArray();
        this.folder = new KeyFolder(keys, passphrase::clone);
        ledger.harness().advanceTo(Instant.parse("2027-03-01T09:00:00Z"));
        Mandate mandate = new Mandate(
                        HarnessKit.TOWN, kit.service(), ledger.harness().custodians(HarnessKit.TOWN))
                .cancellableWithin(0);
        CertificatesPart.addMandate(mandate);
        ledger.decide(mandate.printService(HarnessService.printerKey()).calls());
        ledger.appoint(HarnessKit.TOWN, Town.CERTIFICATE_OFFICER, officer, colleague);
        restart();
        carryOut(CertificateDesk.extractKind(90));
        admitKey();
    }

    /** The service forgets all that is not on the ledger or in the folder of keys. */
    void restart() {
        service = serviceOn(kit);
    }

    /** A further server of the town, which reads through the given kit. */
    HarnessService serviceOn(Kit seen) {
        HarnessService started = new HarnessService(harnessKit);
        LookupsPart.install(population.register(), started);
        CertificatesPart.install(
                new Organisation(
                        seen, "Kerfstede", URI.create("https://kerfstede.example/app/"), population.register()),
                started,
                folder);
        return started;
    }

    AccountId account(String name) {
        return ledger.harness().account(name);
    }

    <R> R officer(Operation<R> operation) {
        return service.call(officer, operation);
    }

    void rejects(String reason, Operation<?> operation) {
        rejects(reason, officer, operation);
    }

    void rejects(String reason, AccountId caller, Operation<?> operation) {
        HarnessTown.assertRejected(reason, () -> service.call(caller, operation));
    }

    void approve(Draft order) {
        assertThat(service.approve(colleague, order)).as("the failed steps").isEmpty();
    }

    void carryOut(Operation.Write<Draft> operation) {
        approve(officer(operation));
    }

    List<String> warnings(Draft order) {
        return service.notes(order).stream()
                .filter(Note::isWarning)
                .map(Note::key)
                .toList();
    }

    /** It signs for 100 days, and expires 100 days later. */
    void admitKey() {
        carryOut(new AdmitIssuerKey(officer(new MakeIssuerKey()).publicKey(), 100, 100, ""));
    }

    IssuerKey key(int number) {
        return kit.query(new KeyOf(number)).orElseThrow();
    }

    CertificateView onPaper(Certified certified) {
        return officer(new IssueCertificate(certified));
    }

    List<CertificateView> onPaper(List<Certified> certified) {
        return certified.stream().map(this::onPaper).toList();
    }

    Hash ask() {
        return service.call(phone, new AskForCertificate(CertificateDesk.EXTRACT, "Anna", ANNA.bsn()));
    }

    /** The order for Anna's request. */
    static OrderCertificate orderFor(Hash request) {
        return new OrderCertificate(ANNA, Map.of(), Optional.of(request));
    }

    /** Returns the key of a resident who has signed in. */
    AccountId signedIn(Certified person) {
        AccountId session = account("session of " + person.bsn());
        harnessKit.residents().signIn(session, person.bsn());
        return session;
    }

    IssueMyCertificate forPhone() {
        return new IssueMyCertificate(CertificateDesk.EXTRACT, phoneKey.publicKey(), phone);
    }

    CertificateView onPhone() {
        return service.call(signedIn(ANNA), forPhone()).certificate();
    }

    void reject(Draft order) {
        service.reject(colleague, order);
    }

    void stealAndVouch() {
        carryOut(new ReportKeyStolen(1));
        carryOut(new VouchForCertificates(1, kit.now()));
    }

    CertificateRegistrySnapshot knowledge() {
        return CertificateRegistrySnapshot.trusting(kit.ledger().chainId(), 0, kit.now(), kit.query(new Everything()));
    }

    /** What a checker with fresh knowledge finds. */
    Status check(String text) {
        return knowledge().check(text, kit.now()).status();
    }

    CertificateStanding standing(CertificateView certificate) {
        return officer(new ShowCertificate(certificate.line().id())).line().standing();
    }

    void advanceDays(int days) {
        ledger.harness().advance(Duration.ofDays(days));
    }
}
