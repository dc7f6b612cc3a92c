package org.tallystick.examples.municipality.demo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.Secrets;
import org.tallystick.application.signin.DemoResidentBroker;
import org.tallystick.certificates.CertificateIssuer;
import org.tallystick.certificates.CertificateRegistrySnapshot;
import org.tallystick.certificates.P256Key;
import org.tallystick.certificates.contract.CertificateRecords.Field;
import org.tallystick.certificates.contract.CertificateRecords.IssuerKey;
import org.tallystick.certificates.contract.CertificateRecords.KeyOf;
import org.tallystick.certificates.contract.CertificateRecords.KeyTerms;
import org.tallystick.certificates.contract.CertificateRecords.ValueType;
import org.tallystick.certificates.contract.CertificateRecords.Wording;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.certificates.CertificateOperations;
import org.tallystick.examples.municipality.certificates.CertificateOperations.AdmitIssuerKey;
import org.tallystick.examples.municipality.certificates.CertificateOperations.AdmittedKey;
import org.tallystick.examples.municipality.certificates.CertificateOperations.CertificateView;
import org.tallystick.examples.municipality.certificates.CertificateOperations.Certified;
import org.tallystick.examples.municipality.certificates.CertificateOperations.DefineCertificateKind;
import org.tallystick.examples.municipality.certificates.CertificateOperations.IssueCertificate;
import org.tallystick.examples.municipality.certificates.CertificateOperations.IssueMyCertificate;
import org.tallystick.examples.municipality.certificates.CertificateOperations.KeyStanding;
import org.tallystick.examples.municipality.certificates.CertificateOperations.ListCertificateKinds;
import org.tallystick.examples.municipality.certificates.CertificateOperations.ListIssuerKeys;
import org.tallystick.examples.municipality.certificates.CertificateOperations.MakeIssuerKey;
import org.tallystick.examples.municipality.certificates.CertificateOperations.OwnCertificate;
import org.tallystick.examples.municipality.certificates.CertificateOperations.RenewCertificate;
import org.tallystick.examples.municipality.certificates.CertificateOperations.ReportKeyStolen;
import org.tallystick.examples.municipality.certificates.CertificateOperations.RetireIssuerKey;
import org.tallystick.examples.municipality.certificates.CertificateOperations.RevokeCertificates;
import org.tallystick.examples.municipality.certificates.CertificateOperations.VouchForCertificates;
import org.tallystick.examples.municipality.certificates.CertificatesPart;
import org.tallystick.examples.municipality.certificates.ChainPem;
import org.tallystick.examples.municipality.certificates.KeyFolder;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.proof.LightClient;

/** HTTP client that simulates the certificate screens for officers, residents and verifiers. Thread-safe. */
public final class CertificateDesk {
    /** The name of the kind that {@link #open} defines. Its fields are {@code name}, {@code born}, {@code address} and {@code adult}. */
    public static final String EXTRACT = "extract";

    private static final String AUTHORITY_NAME = "Demo authority for wallets";

    /** Fewer than the workers that the service gives one person. */
    private static final int COUNTER_LANES = 12;

    private static final int YEAR_IN_DAYS = 366;
    private static final int OK = 200;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final DemoTown town;
    private final HttpClient http = HttpClient.newHttpClient();

    /**
     * A certificate on a resident's phone.
     *
     * @param browser the client that requested it
     * @param key the key it is bound to
     */
    public record HeldCertificate(ApplicationClient browser, Hash request, P256Key key, CertificateView certificate) {}

    /** Creates a desk that uses the town's gateway. */
    public CertificateDesk(DemoTown town) {
        this.town = town;
    }

    /** An extract from the register of residents, with four fields. */
    public static DefineCertificateKind extractKind(int days) {
        List<Field> fields = List.of(
                Field.identifying("name", new Wording("Naam", "Name"), ValueType.TEXT),
                Field.identifying("born", new Wording("Geboortedatum", "Date of birth"), ValueType.DATE),
                Field.of("address", new Wording("Adres", "Address"), ValueType.TEXT),
                Field.atLeast("adult", new Wording("18 jaar of ouder", "18 or older"), "born", 18));
        Wording title = new Wording("Uittreksel uit het bevolkingsregister", "Extract from the register of residents");
        return new DefineCertificateKind(EXTRACT, title, fields, days);
    }

    /** Returns the input for an extract about a person, with the kind's maximum validity. */
    public static Certified extract(String bsn) {
        return new Certified(EXTRACT, bsn, Optional.empty());
    }

    /** Defines the extract kind with one year's validity and admits a key, skipping whichever already exists. */
    public CertificateDesk open() {
        if (officer().call(new ListCertificateKinds()).stream()
                .noneMatch(kind -> kind.name().equals(EXTRACT))) {
            town.carryOut(Town.CERTIFICATE_OFFICER, extractKind(YEAR_IN_DAYS));
        }
        if (keys().stream().noneMatch(key -> key.standing() == KeyStanding.SIGNING && key.isHeld())) {
            admitKey(YEAR_IN_DAYS, YEAR_IN_DAYS);
        }
        return this;
    }

    /** Returns the town's keys, newest first. */
    public List<AdmittedKey> keys() {
        return officer().call(new ListIssuerKeys()).admitted();
    }

    /** Has two officers admit a new key, certified by a fake CA. Returns its number. */
    public int admitKey(int signingDays, int validityDays) {
        Bytes publicKey = officer().call(new MakeIssuerKey()).publicKey();
        Instant now = town.now();
        Instant end = now.plus(Duration.ofDays(signingDays + validityDays + 1L));
        KeyTerms terms =
                new KeyTerms(DemoTown.TOWN, publicKey, now, end, end, address().toString(), List.of());
        P256Key authority = P256Key.fromSeed(
                Sha256.hash(town.key(AUTHORITY_NAME).sign(new byte[0])).toBytes());
        Bytes certified =
                authority.certify(AUTHORITY_NAME, terms).chain().get(0).der();
        town.carryOut(
                Town.CERTIFICATE_OFFICER,
                new AdmitIssuerKey(publicKey, signingDays, validityDays, ChainPem.write("CERTIFICATE", certified)));
        return keys().get(0).number();
    }

    /** Two officers retire a key. */
    public void retire(int key) {
        town.carryOut(Town.CERTIFICATE_OFFICER, new RetireIssuerKey(key));
    }

    /** Simulates the theft of a key file and of the node's passphrase, and returns an issuer that signs with that key. */
    public CertificateIssuer steal(int key) {
        IssuerKey admitted = town.query(new KeyOf(key)).orElseThrow();
        Path home = town.home(DemoTown.TOWN);
        try (NodeSettings settings = DemoTownNode.settingsIn(home)) {
            KeyFolder folder = new KeyFolder(
                    home.resolve(CertificatesPart.KEYS.preset()), () -> settings.secret(Setting.PASSPHRASE_FILE));
            return new CertificateIssuer(
                    town.ledger().chainId(),
                    admitted,
                    folder.find(admitted.terms().publicKey()).orElseThrow());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Two officers report a key stolen. */
    public void reportStolen(int key) {
        town.carryOut(Town.CERTIFICATE_OFFICER, new ReportKeyStolen(key));
    }

    /** Two officers vouch for all certificates of a stolen key that are in the town's dossiers, and neither revoked nor expired. */
    public void vouch(int key) {
        Instant reported = town.query(new KeyOf(key)).flatMap(IssuerKey::stolen).orElseThrow();
        town.carryOut(Town.CERTIFICATE_OFFICER, new VouchForCertificates(key, reported));
    }

    /** Has one officer serve residents at the counter, within the daily limit. Results are in input order. */
    public List<CertificateView> onPaper(List<Certified> certified) {
        CertificateView[] issued = new CertificateView[certified.size()];
        ApplicationClient officer = officer();
        ConcurrentUsers.runAll(Math.min(COUNTER_LANES, issued.length), lane -> {
            for (int index = lane; index < issued.length; index += COUNTER_LANES) {
                issued[index] = officer.call(new IssueCertificate(certified.get(index)));
            }
        });
        return List.of(issued);
    }

    /** Simulates a resident who signs in on a new phone and gets a certificate there, with the kind's maximum validity. */
    public HeldCertificate onPhone(Certified certified) {
        ApplicationClient browser =
                town.client(PrivateKey.fromSeed(Secrets.random().toArray()));
        DemoResidentBroker.signIn(browser, certified.bsn());
        P256Key key = P256Key.generate();
        OwnCertificate issued =
                browser.call(new IssueMyCertificate(certified.kind(), key.publicKey(), browser.account()));
        return new HeldCertificate(browser, issued.request(), key, issued.certificate());
    }

    /** Exchanges a vouched-for certificate, revoking the old one. Its browser client must point to the current gateway. */
    public HeldCertificate renew(HeldCertificate old) {
        CertificateView next =
                old.browser().call(new RenewCertificate(old.certificate().line().id()));
        return new HeldCertificate(old.browser(), old.request(), old.key(), next);
    }

    /** Revokes any number of certificates that are neither revoked nor expired. Beyond the officer's allowance a colleague approves. */
    public void revoke(List<CertificateView> certificates) {
        List<Hash> ids = certificates.stream().map(view -> view.line().id()).toList();
        inBatches(ids, CertificateOperations.MAX_REVOKED_BY_ORDER)
                .forEach(part -> town.carryOut(Town.CERTIFICATE_OFFICER, new RevokeCertificates(part)));
    }

    /** Downloads the verification data, without authentication. */
    public Bytes knowledgeFile() {
        return fetch("knowledge");
    }

    /** Downloads the verification data and verifies it with the trust of the node that serves it. */
    public CertificateRegistrySnapshot knowledge() {
        LightClient client = town.node(DemoTown.TOWN).lightClient();
        try {
            return CertificateRegistrySnapshot.verify(client, knowledgeFile());
        } catch (MalformedException e) {
            throw new IllegalStateException("the proof of the town's certificate data is invalid", e);
        }
    }

    /** The Status List Token of a key, as a wallet fetches it. */
    public String statusList(int key) {
        return fetch("status/" + key).toUtf8();
    }

    /** Returns the base URL of the public documents. */
    public URI address() {
        return URI.create(town.uri() + "/app/" + CertificatesPart.PUBLIC_PATH);
    }

    /** Retries while the node is busy or out of sync. */
    private Bytes fetch(String path) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(address() + "/" + path))
                .timeout(TIMEOUT)
                .build();
        List<Bytes> fetched = new ArrayList<>();
        DemoWait.await(
                "the document " + path,
                () -> tryToFetch(request).map(fetched::add).isPresent());
        return fetched.get(0);
    }

    private Optional<Bytes> tryToFetch(HttpRequest request) {
        try {
            HttpResponse<byte[]> response = http.send(request, BodyHandlers.ofByteArray());
            return response.statusCode() == OK ? Optional.of(Bytes.copyOf(response.body())) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    private ApplicationClient officer() {
        return town.certificateOfficer(0);
    }

    private static <T> Stream<List<T>> inBatches(List<T> items, int size) {
        return IntStream.iterate(0, from -> from < items.size(), from -> from + size)
                .mapToObj(from -> items.subList(from, Math.min(items.size(), from + size)));
    }
}
