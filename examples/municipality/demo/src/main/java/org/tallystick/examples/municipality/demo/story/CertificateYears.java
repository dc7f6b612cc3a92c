package org.tallystick.examples.municipality.demo.story;

import com.google.zxing.WriterException;
import com.google.zxing.qrcode.decoder.ErrorCorrectionLevel;
import com.google.zxing.qrcode.encoder.Encoder;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.tallystick.certificates.CertificateHolder;
import org.tallystick.certificates.CertificateHolder.Challenge;
import org.tallystick.certificates.CertificateVerdict.Status;
import org.tallystick.certificates.contract.CertificateRecords.Field;
import org.tallystick.certificates.contract.CertificateRecords.Kind;
import org.tallystick.certificates.contract.CertificateRecords.ValueType;
import org.tallystick.certificates.contract.CertificateRecords.Wording;
import org.tallystick.codec.MalformedException;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.certificates.CertificateOperations.AdmittedKey;
import org.tallystick.examples.municipality.certificates.CertificateOperations.CertificateView;
import org.tallystick.examples.municipality.certificates.CertificateOperations.Certified;
import org.tallystick.examples.municipality.certificates.CertificateOperations.DefineCertificateKind;
import org.tallystick.examples.municipality.demo.CertificateDesk;
import org.tallystick.examples.municipality.demo.CertificateDesk.HeldCertificate;
import org.tallystick.examples.municipality.demo.ConcurrentUsers;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.story.TrackedCertificate.CodeForm;
import org.tallystick.model.Bytes;

/** Simulates years of certificate management: kinds, issuance, revocation, key rotation and a key theft. Not thread-safe. */
final class CertificateYears {
    private static final String RESIDENCE = "residence";
    private static final int ON_A_PHONE_EVERY = 10;
    private static final int SAMPLE_SIZE = 25;
    private static final int MAX_QR_VERSION = 15;

    /** As a percentage of the scenario's length. */
    private static final int VALIDITY = 30;

    private static final int SIGNING_TERM = 35;

    private final CertificateScene scene;
    private final DemoTown town;
    private final CertificateDesk desk;
    private final Landlord landlord;
    private final List<TrackedCertificate> issued = new ArrayList<>();
    private final Random random = new Random(1);
    private KeyThief thief; // null before the theft
    private int applicantsSoFar;
    private int revokedSoFar;
    private AdmittedKey key; // the current signing key; null before open
    private String longestCode = "";
    private long acceptedForgeries;

    CertificateYears(CertificateScene scene) {
        this.scene = scene;
        this.town = scene.town();
        this.desk = new CertificateDesk(town);
        this.landlord = new Landlord(scene, desk);
    }

    /** Two officers define both kinds, and admit the first key. */
    void open() {
        town.carryOut(
                Town.CERTIFICATE_OFFICER,
                CertificateDesk.extractKind(scene.plan().days(VALIDITY)));
        defineResidence("Verklaring van woonplaats");
        admitKey();
    }

    /** Defines a kind with four fields, none of them a short answer. Calling it again creates a new version. */
    void defineResidence(String title) {
        List<Field> fields =
                new ArrayList<>(CertificateDesk.extractKind(1).fields().subList(0, 3));
        fields.add(Field.of("birthplace", new Wording("Geboorteplaats", "Place of birth"), ValueType.TEXT));
        Wording titles = new Wording(title, "Proof of residence");
        town.carryOut(
                Town.CERTIFICATE_OFFICER,
                new DefineCertificateKind(
                        RESIDENCE, titles, fields, scene.plan().days(VALIDITY)));
    }

    private void admitKey() {
        desk.admitKey(scene.plan().days(SIGNING_TERM), scene.plan().days(VALIDITY));
        key = desk.keys().get(0);
    }

    void replaceKey() {
        int old = key.number();
        admitKey();
        desk.retire(old);
        scene.log().accept("the issuer's key " + old + " is retired, and key " + key.number() + " signs");
    }

    /** Issues and revokes this month's certificates. The landlord then verifies them and some older ones. */
    void runMonth(int month) throws MalformedException {
        List<TrackedCertificate> fresh =
                issue(scene.plan().dueBy(month, scene.plan().certificates()));
        List<TrackedCertificate> revoked =
                revoke(scene.plan().dueBy(month, scene.plan().revoked()));
        landlord.update();
        landlord.check(fresh);
        landlord.check(revoked);
        landlord.checkAsAWallet(revoked);
        landlord.check(sample(issued));
        for (TrackedCertificate certificate : fresh) {
            String code = longestCodeOf(certificate);
            longestCode = code.length() > longestCode.length() ? code : longestCode;
        }
        Instant now = town.now();
        Optional<TrackedCertificate> onPhone = fresh.stream()
                .filter(each -> each.phone().isPresent() && each.values().containsKey("adult") && each.isGood(now))
                .findFirst();
        if (onPhone.isPresent()) {
            new Bearers(scene, landlord).run(onPhone.get());
        }
    }

    private List<TrackedCertificate> sample(List<TrackedCertificate> all) {
        return random.ints(SAMPLE_SIZE, 0, all.size()).mapToObj(all::get).toList();
    }

    private List<TrackedCertificate> ofPresentKey() {
        return issued.stream()
                .filter(certificate -> certificate.view().key() == key.number())
                .toList();
    }

    /** An attacker copies the current key and forges certificates, as yet undetected. */
    void stealKey() {
        Kind extract = landlord.knowledge().catalogue().kind(1).orElseThrow();
        thief = new KeyThief(landlord, desk.steal(key.number()), extract);
        thief.forge(valuesOf(new Applicant(0)), sample(ofPresentKey()), town.now());
        acceptedForgeries = thief.accepted(town.now());
        scene.log().accept("key " + key.number() + " is stolen; " + acceptedForgeries + " forged codes pass for now");
    }

    /**
     * Two officers report the theft, admit a new key and vouch for the genuine certificates. Phones then fetch
     * replacements.
     */
    void handleTheft() throws MalformedException {
        List<TrackedCertificate> honest = ofPresentKey();
        int stolen = key.number();
        Bytes before = desk.knowledgeFile();
        desk.reportStolen(stolen);
        honest.forEach(TrackedCertificate::loseKey);
        landlord.update();
        landlord.check(sample(honest));
        thief.tryAll(town.now());

        admitKey();
        desk.vouch(stolen);
        honest.forEach(certificate -> certificate.vouchIfGood(town.now()));
        landlord.update();
        landlord.resistFalseUpdates(before);
        landlord.check(honest);
        landlord.checkAsAWallet(sample(honest));
        thief.tryAll(town.now());
        int renewed = renewOnPhones(honest);
        scene.log().accept("the theft is reported; honest paper stays good, and " + renewed + " phones have renewed");
    }

    private int renewOnPhones(List<TrackedCertificate> honest) {
        List<TrackedCertificate> vouched = honest.stream()
                .filter(old -> old.phone().isPresent() && old.expected(CodeForm.PAPER, town.now()) == Status.VALID)
                .toList();
        List<TrackedCertificate> renewed = new CopyOnWriteArrayList<>();
        ConcurrentUsers.forEach(vouched, old -> {
            HeldCertificate held = desk.renew(old.phone().orElseThrow());
            renewed.add(track(old.applicant(), held.certificate(), Optional.of(held)));
        });
        vouched.forEach(TrackedCertificate::revoke);
        issued.addAll(renewed);
        landlord.update();
        landlord.check(vouched);
        landlord.check(renewed);
        return renewed.size();
    }

    /** Collects on-chain counts and gives the landlord a final registry snapshot. */
    void close(ScenarioResults results) throws MalformedException {
        landlord.update();
        landlord.checkAsAWallet(sample(issued));
        List<AdmittedKey> keys = desk.keys();
        results.mustReach("certificates", issued.size(), scene.plan().certificates());
        results.mustReach(
                "revoked",
                keys.stream().mapToLong(AdmittedKey::revoked).sum(),
                scene.plan().revoked());
        results.note("issuer_keys", keys.size());
        results.mustReach(
                "stolen_keys",
                keys.stream().filter(each -> each.stolen().isPresent()).count(),
                1);
        results.mustReach(
                "vouched", keys.stream().mapToLong(AdmittedKey::vouched).sum(), 1);
        results.mustReach("forgeries_before_report", acceptedForgeries, 1);
        int qrVersion = qrVersionOf(longestCode);
        results.check("qr_version", qrVersion, qrVersion <= MAX_QR_VERSION);
    }

    /** Verifies every certificate again, offline. */
    void checkOffline(ScenarioResults results) {
        landlord.check(issued);
        landlord.report(results);
    }

    private List<TrackedCertificate> issue(int total) {
        List<Applicant> applicants =
                IntStream.range(applicantsSoFar, total).mapToObj(Applicant::new).toList();
        applicantsSoFar = total;
        Map<Boolean, List<Applicant>> byPhone =
                applicants.stream().collect(Collectors.partitioningBy(each -> each.number() % ON_A_PHONE_EVERY == 0));
        List<TrackedCertificate> fresh = new CopyOnWriteArrayList<>();
        List<Runnable> tasks = new ArrayList<>(List.of(() -> fresh.addAll(onPaper(byPhone.get(false)))));
        byPhone.get(true).forEach(applicant -> tasks.add(() -> fresh.add(onPhone(applicant))));
        ConcurrentUsers.forEach(tasks, Runnable::run);
        issued.addAll(fresh);
        return fresh;
    }

    private List<TrackedCertificate> onPaper(List<Applicant> applicants) {
        List<CertificateView> views =
                desk.onPaper(applicants.stream().map(this::certified).toList());
        return IntStream.range(0, views.size())
                .mapToObj(index -> track(applicants.get(index), views.get(index), Optional.empty()))
                .toList();
    }

    private TrackedCertificate onPhone(Applicant applicant) {
        HeldCertificate held = desk.onPhone(certified(applicant));
        return track(applicant, held.certificate(), Optional.of(held));
    }

    private static String kindOf(Applicant applicant) {
        return applicant.number() % 3 == 2 ? RESIDENCE : CertificateDesk.EXTRACT;
    }

    /** Adds the applicant to the population register, from which the town takes the values. */
    private Certified certified(Applicant applicant) {
        return new Certified(kindOf(applicant), applicant.registerIn(town.population()), Optional.empty());
    }

    private static Map<String, String> valuesOf(Applicant applicant) {
        Map<String, String> values = new HashMap<>(
                Map.of("name", applicant.name(), "born", applicant.born().toString(), "address", applicant.address()));
        if (kindOf(applicant).equals(RESIDENCE)) {
            values.put("birthplace", applicant.birthplace());
        }
        return values;
    }

    /** Uses no value from the town's response; the age is computed independently. */
    private TrackedCertificate track(Applicant applicant, CertificateView view, Optional<HeldCertificate> phone) {
        Map<String, String> values = valuesOf(applicant);
        if (kindOf(applicant).equals(CertificateDesk.EXTRACT)) {
            values.put("adult", String.valueOf(ChronoUnit.YEARS.between(applicant.born(), town.today()) >= 18));
        }
        return new TrackedCertificate(applicant, view, values, phone, key.expires());
    }

    private List<TrackedCertificate> revoke(int total) {
        Instant now = town.now();
        List<TrackedCertificate> good =
                new ArrayList<>(issued.stream().filter(each -> each.isGood(now)).toList());
        Collections.shuffle(good, random);
        List<TrackedCertificate> chosen = good.subList(0, total - revokedSoFar);
        revokedSoFar = total;
        desk.revoke(chosen.stream().map(TrackedCertificate::view).toList());
        chosen.forEach(TrackedCertificate::revoke);
        return chosen;
    }

    /** Discloses all four fields and, for a phone, includes a challenge response. */
    private String longestCodeOf(TrackedCertificate certificate) throws MalformedException {
        String text = certificate.view().paper();
        if (certificate.phone().isPresent()) {
            text = CertificateHolder.answer(
                    text, certificate.phone().get().key(), Challenge.fresh("landlord"), town.now());
        }
        return text;
    }

    private static int qrVersionOf(String text) {
        try {
            return Encoder.encode(text, ErrorCorrectionLevel.M).getVersion().getVersionNumber();
        } catch (WriterException e) {
            throw new IllegalStateException("the code fits no QR code", e);
        }
    }
}
