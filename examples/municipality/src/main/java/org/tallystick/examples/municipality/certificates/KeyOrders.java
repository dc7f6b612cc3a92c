package org.tallystick.examples.municipality.certificates;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.tallystick.application.Dossiers;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Content;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.application.Orders.OrderKind;
import org.tallystick.application.Orders.Step;
import org.tallystick.application.WriteRequest;
import org.tallystick.certificates.CertificateIssuer;
import org.tallystick.certificates.IssuedCertificate;
import org.tallystick.certificates.P256Key;
import org.tallystick.certificates.contract.CertificateRecords;
import org.tallystick.certificates.contract.CertificateRecords.AdmitKey;
import org.tallystick.certificates.contract.CertificateRecords.IssuerKey;
import org.tallystick.certificates.contract.CertificateRecords.KeyStatus;
import org.tallystick.certificates.contract.CertificateRecords.KeyTerms;
import org.tallystick.certificates.contract.CertificateRecords.ReportStolen;
import org.tallystick.certificates.contract.CertificateRecords.RetireKey;
import org.tallystick.certificates.contract.CertificateRecords.Vouch;
import org.tallystick.certificates.contract.Certificates;
import org.tallystick.contract.ContractRevert;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.Versions;
import org.tallystick.examples.municipality.certificates.CertificateOperations.AdmitIssuerKey;
import org.tallystick.examples.municipality.certificates.CertificateOperations.CertificateStanding;
import org.tallystick.examples.municipality.certificates.CertificateOperations.KeyStanding;
import org.tallystick.examples.municipality.certificates.CertificateOperations.ReportKeyStolen;
import org.tallystick.examples.municipality.certificates.CertificateOperations.RetireIssuerKey;
import org.tallystick.examples.municipality.certificates.CertificateOperations.VouchForCertificates;
import org.tallystick.model.Hash;

/** Prepares the orders that admit or retire a key, report it stolen, or vouch for its legitimate certificates. */
final class KeyOrders {
    /** Maximum clock skew between the town's servers. */
    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(5);

    private final Kit kit;
    private final IssuerKeys keys;
    private final String address;
    private final OrderKind admitting;
    private final OrderKind retiring;
    private final OrderKind reporting;
    private final OrderKind vouching;

    /** @param address the base URL where wallets fetch the {@link PublicLists} */
    KeyOrders(Kit kit, IssuerKeys keys, String address) {
        this.kit = kit;
        this.keys = keys;
        this.address = address;
        this.admitting =
                OrderKind.of("admit-issuer-key", Town.CERTIFICATE_OFFICER).notes(this::admissionNotes);
        this.retiring = OrderKind.of("retire-issuer-key", Town.CERTIFICATE_OFFICER);
        this.reporting = IssuerKeys.THEFT_REPORT
                .notes(KeyOrders::theftNotes)
                .onEnded((order, clerk) -> keys.destroyCompromisedSpares());
        this.vouching =
                OrderKind.of("vouch-for-certificates", Town.CERTIFICATE_OFFICER).notes(this::vouchingNotes);
    }

    List<OrderKind> kinds() {
        return List.of(admitting, retiring, reporting, vouching);
    }

    Draft admit(AdmitIssuerKey operation, WriteRequest request) {
        int max = CertificateOperations.MAX_DAYS;
        boolean areDays =
                Stream.of(operation.signingDays(), operation.validityDays()).allMatch(days -> days >= 1 && days <= max);
        Operation.require(areDays, "BadValidity", "max", max);
        P256Key secret = keys.spare(operation.publicKey()).orElseThrow(() -> Operation.rejection("NoSpareKey"));
        Instant now = kit.now();
        Instant until = now.plus(Duration.ofDays(operation.signingDays()));
        Instant expires = until.plus(Duration.ofDays(operation.validityDays()));
        KeyTerms terms = new KeyTerms(
                kit.organisation(),
                operation.publicKey(),
                now.minus(MAX_CLOCK_SKEW),
                until,
                expires,
                address,
                ChainPem.read(operation.chain(), expires));
        requireUsable(terms, secret, now);
        return request.prepare(admitting, Step.of(new AdmitKey(terms)));
    }

    /** Validates early what would otherwise fail after approval. Only the address and the chain can be invalid here. */
    private void requireUsable(KeyTerms terms, P256Key secret, Instant now) {
        try {
            Certificates.checkForm(terms, now);
            IssuerKey key = new IssuerKey(1, terms, terms.until(), Optional.empty(), 0, 0);
            CertificateIssuer unused = new CertificateIssuer(kit.ledger().chainId(), key, secret);
        } catch (ContractRevert e) {
            throw Operation.rejection("BadIssuerAddress", "address", address);
        } catch (IllegalArgumentException e) {
            throw Operation.rejection("BadKeyChain");
        }
    }

    private List<Note> admissionNotes(Content order) {
        List<Note> notes = new ArrayList<>();
        for (AdmitKey call : order.calls(AdmitKey.class)) {
            KeyTerms terms = call.terms();
            notes.add(Note.of("certificates.admits", "until", terms.until(), "expires", terms.expires()));
            if (!keys.has(terms.publicKey())) {
                notes.add(Note.warning("certificates.foreignKey"));
            }
            if (!terms.address().equals(address)) {
                notes.add(Note.warning("certificates.foreignAddress", "address", terms.address()));
            }
            if (terms.chain().isEmpty()) {
                notes.add(Note.of("certificates.noChain"));
            }
        }
        return notes;
    }

    Draft retire(RetireIssuerKey operation, WriteRequest request) {
        Operation.require(standingOf(operation.key()) == KeyStanding.SIGNING, "NothingToDo");
        return request.prepare(retiring, Step.of(new RetireKey(operation.key())));
    }

    Draft reportStolen(ReportKeyStolen operation, WriteRequest request) {
        KeyStanding standing = standingOf(operation.key());
        Operation.require(standing == KeyStanding.SIGNING || standing == KeyStanding.RETIRED, "NothingToDo");
        return request.prepare(reporting, Step.of(new ReportStolen(operation.key())));
    }

    private KeyStanding standingOf(int key) {
        TownCatalogue catalogue = TownCatalogue.of(kit);
        return catalogue.standingOf(catalogue
                .key(key)
                .orElseThrow(() -> Operation.rejection("NotFound"))
                .key());
    }

    private static List<Note> theftNotes(Content order) {
        return order.calls(ReportStolen.class).stream()
                .map(call -> Note.warning("certificates.voids", "key", call.key()))
                .toList();
    }

    /** The filing time comes from the ledger, so unlike a certificate's date it cannot be forged by an attacker. */
    Draft vouch(VouchForCertificates operation, WriteRequest request) {
        TownCatalogue catalogue = TownCatalogue.of(kit);
        KeyStatus key = catalogue.key(operation.key()).orElseThrow(() -> Operation.rejection("NotFound"));
        Operation.require(catalogue.standingOf(key.key()) == KeyStanding.STOLEN, "KeyNotStolen");
        // Sorted by value, so that the on-chain list does not reveal the order of issue.
        List<Hash> fingerprints = signedWith(operation.key()).stream()
                .filter(version -> !version.at().isAfter(operation.filedBefore()))
                .map(version -> version.value().issued())
                .filter(issued -> catalogue.standingOf(issued) == CertificateStanding.KEY_STOLEN)
                .map(IssuedCertificate::fingerprint)
                .sorted(Comparator.comparing(Hash::toHex))
                .toList();
        Operation.require(!fingerprints.isEmpty(), "NothingToVouchFor");
        List<Step> steps = new ArrayList<>();
        for (int from = 0; from < fingerprints.size(); from += CertificateRecords.MAX_VOUCHED) {
            int to = Math.min(fingerprints.size(), from + CertificateRecords.MAX_VOUCHED);
            steps.add(Step.of(new Vouch(operation.key(), fingerprints.subList(from, to))));
        }
        return request.prepare(vouching, steps);
    }

    private List<Note> vouchingNotes(Content order) {
        Map<Integer, List<Hash>> byKey = new LinkedHashMap<>();
        order.calls(Vouch.class)
                .forEach(call -> byKey.computeIfAbsent(call.key(), key -> new ArrayList<>())
                        .addAll(call.fingerprints()));
        List<Note> notes = new ArrayList<>();
        byKey.forEach((key, fingerprints) -> notes.addAll(comparison(key, Set.copyOf(fingerprints))));
        return notes;
    }

    /** Compares the fingerprints of an order with the dossiers. */
    private List<Note> comparison(int key, Set<Hash> fingerprints) {
        Map<Hash, Instant> filed = new HashMap<>();
        signedWith(key).forEach(version -> filed.put(version.value().issued().fingerprint(), version.at()));
        List<Instant> times =
                fingerprints.stream().filter(filed::containsKey).map(filed::get).toList();
        List<Note> notes = new ArrayList<>();
        times.stream()
                .max(Comparator.naturalOrder())
                .ifPresent(last -> notes.add(
                        Note.warning("certificates.vouches", "count", times.size(), "key", key, "last", last)));
        if (times.size() < fingerprints.size()) {
            notes.add(Note.warning("certificates.withoutDossier", "count", fingerprints.size() - times.size()));
        }
        return notes;
    }

    private List<Version<CertificateDossier>> signedWith(int key) {
        return Versions.collectPages(
                after -> kit.dossiers().lookup(CertificateDossier.BY_KEY, key, after, Dossiers.MAX_PAGE));
    }
}
