package org.tallystick.certificates;

import static org.tallystick.certificates.Delft.CHALLENGE;
import static org.tallystick.certificates.Delft.ENDS;
import static org.tallystick.certificates.Delft.EXTRACT;
import static org.tallystick.certificates.Delft.ISSUED;
import static org.tallystick.certificates.Delft.PHONE;
import static org.tallystick.certificates.Delft.VALUES;
import static org.tallystick.certificates.Delft.day;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.tallystick.certificates.CertificateHolder.Challenge;
import org.tallystick.certificates.CertificateIssuer.Request;
import org.tallystick.certificates.CertificateVerdict.Status;
import org.tallystick.certificates.CertificateVerdict.Subject;
import org.tallystick.certificates.contract.CertificateRecords;
import org.tallystick.certificates.contract.CertificateRecords.AdmitKey;
import org.tallystick.certificates.contract.CertificateRecords.Define;
import org.tallystick.certificates.contract.CertificateRecords.IssuerKey;
import org.tallystick.certificates.contract.CertificateRecords.KeyTerms;
import org.tallystick.certificates.contract.CertificateRecords.Refresh;
import org.tallystick.certificates.contract.CertificateRecords.ReportStolen;
import org.tallystick.certificates.contract.CertificateRecords.RetireKey;
import org.tallystick.certificates.contract.CertificateRecords.Revoke;
import org.tallystick.certificates.contract.CertificateRecords.Vouch;
import org.tallystick.certificates.contract.Certificates;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Call;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Forty days of an issuer with four keys, and honest and hostile texts with their verdicts on the day after. */
final class CheckCases {
    static final Instant NOW = day(41);

    private static final int EXPIRED_KEY = 1;
    private static final int RETIRED = 2;
    private static final int STOLEN = 3;
    private static final int CURRENT = 4;
    private static final List<KeyTerms> KEYS = List.of(
            Delft.terms(EXPIRED_KEY, 10, 30),
            Delft.terms(RETIRED, 365, 545),
            Delft.terms(STOLEN, 365, 545),
            Delft.terms(CURRENT, 60, 200));

    private final Hash chainId;
    private final List<CheckCase> cases = new ArrayList<>();
    private final IssuedCertificate good;
    private final IssuedCertificate revoked;
    private final IssuedCertificate vouched;
    private final IssuedCertificate vouchedAndRevoked;
    private final CarelessIssuer careless;
    private int serial;

    CheckCases(Hash chainId) {
        this.chainId = chainId;
        good = issue(CURRENT, Delft.request());
        revoked = issue(CURRENT, Delft.request());
        vouched = issue(STOLEN, Delft.request());
        vouchedAndRevoked = issue(STOLEN, Delft.request());
        careless = new CarelessIssuer(good, Delft.secret(CURRENT));
    }

    /** What the governors decide at the start. */
    static Call<?>[] setupCalls() {
        List<Call<?>> calls = new ArrayList<>();
        for (String role : List.of(Certificates.CERTIFIER, Certificates.REVOKER)) {
            calls.add(new AccessContract.Grant(
                    new AccessContract.Holder(role, GovernanceContract.ACCOUNT, ""),
                    new AccessContract.Terms(Optional.empty(), Amount.UNLIMITED)));
        }
        calls.add(new Define(Delft.extract("delft")));
        calls.add(new Define(Delft.extract("gouda")));
        KEYS.forEach(terms -> calls.add(new AdmitKey(terms)));
        return calls.toArray(Call<?>[]::new);
    }

    /** What they decide on day 40. */
    Call<?>[] later() {
        return new Call<?>[] {
            new RetireKey(RETIRED),
            new ReportStolen(STOLEN),
            new Vouch(STOLEN, List.of(vouched.fingerprint(), vouchedAndRevoked.fingerprint())),
            new Revoke(STOLEN, vouchedAndRevoked.index()),
            new Revoke(CURRENT, revoked.index()),
            new Refresh()
        };
    }

    List<CheckCase> all() throws MalformedException {
        cases.clear();
        for (Form form : Form.values()) {
            addHonest(form);
            addKeys(form);
            addOutsideTerms(form);
            addChallenges(form);
        }
        addSpoiledPaper();
        addSpoiledJwts();
        cases.addAll(new DisclosureCases(good, revoked, careless).all());
        addOddEncodings();
        return List.copyOf(cases);
    }

    private enum Form {
        PAPER,
        WALLET;

        String of(IssuedCertificate certificate) {
            return this == PAPER ? certificate.paper() : certificate.sdJwt();
        }
    }

    private void addHonest(Form form) throws MalformedException {
        String text = form.of(good);
        add(form + ", all fields", text, NOW, Status.VALID, Subject.NAMED);
        add(form + ", name and birth date", show(text, "name", "birth_date"), NOW, Status.VALID, Subject.NAMED);
        add(form + ", half of what identifies", show(text, "name"), NOW, Status.VALID, Subject.NOT_SHOWN);
        add(form + ", only the answer", show(text, "adult"), NOW, Status.VALID, Subject.NOT_SHOWN);
        add(form + ", no field", show(text), NOW, Status.VALID, Subject.NOT_SHOWN);
        String minor = form.of(issue(CURRENT, Delft.request(Delft.with("birth_date", "2009-01-03"), ISSUED, ENDS)));
        add(form + ", 18 a day after the issue", show(minor, "adult"), NOW, Status.VALID, Subject.NOT_SHOWN);
        String markup = form.of(issue(CURRENT, Delft.request(Delft.with("name", "<b>\"%20\\ 王 😀"), ISSUED, ENDS)));
        add(form + ", markup in a name", markup, NOW, Status.VALID, Subject.NAMED);
        add(form + ", revoked", form.of(revoked), NOW, Status.REVOKED, Subject.NAMED);
        add(form + ", revoked and over", form.of(revoked), ENDS, Status.REVOKED, Subject.NAMED);
        add(form + ", its last moment", text, ENDS.minusMillis(1), Status.VALID, Subject.NAMED);
        add(form + ", its end", text, ENDS, Status.EXPIRED, Subject.NAMED);
        String brief = form.of(issue(CURRENT, Delft.request(VALUES, ISSUED, day(5))));
        add(form + ", a clock that is set back", brief, day(2), Status.EXPIRED, Subject.NAMED);
        String coming = form.of(issue(CURRENT, Delft.request(VALUES, day(50), ENDS)));
        add(form + ", five minutes early", coming, day(50).minusSeconds(300), Status.VALID, Subject.NAMED);
        add(form + ", too early", coming, day(50).minusSeconds(301), Status.NOT_YET_VALID, Subject.NAMED);
    }

    private void addKeys(Form form) {
        add(form + ", of a retired key", form.of(issue(RETIRED, Delft.request())), NOW, Status.VALID, Subject.NAMED);
        reject(
                form + ", after retirement",
                form.of(issue(RETIRED, Delft.request(VALUES, NOW, ENDS))),
                Status.OUTSIDE_TERMS);
        reject(
                form + ", of an expired key",
                form.of(issue(EXPIRED_KEY, Delft.request(VALUES, ISSUED, day(30)))),
                Status.EXPIRED);
        add(form + ", after its key has expired", form.of(good), day(200), Status.EXPIRED, null);
        reject(
                form + ", a thief's, dated before the theft",
                form.of(issue(STOLEN, Delft.request())),
                Status.KEY_STOLEN);
        reject(
                form + ", a thief's with a vouched index",
                sign(form, header(STOLEN, 1, vouched.index(), ISSUED, ENDS)),
                Status.KEY_STOLEN);
        if (form == Form.PAPER) {
            add("PAPER, vouched for", vouched.paper(), NOW, Status.VALID, Subject.NAMED);
            add("PAPER, vouched for and revoked", vouchedAndRevoked.paper(), NOW, Status.REVOKED, Subject.NAMED);
        } else {
            reject("WALLET, of which the paper is vouched for", vouched.sdJwt(), Status.KEY_STOLEN);
        }
        reject(form + ", unknown key", sign(form, header(5, 1, 0, ISSUED, ENDS)), Status.UNKNOWN);
        reject(form + ", unknown kind", sign(form, header(CURRENT, 3, 0, ISSUED, ENDS)), Status.UNKNOWN);
        reject(
                form + ", signed by another key",
                sign(form, header(CURRENT, 1, 0, ISSUED, ENDS), PHONE, "3"),
                Status.FORGED);
    }

    private void addOutsideTerms(Form form) {
        int index = good.index();
        Status outside = Status.OUTSIDE_TERMS;
        add(
                form + ", as long as the kind allows",
                sign(form, header(CURRENT, 1, index, ISSUED, day(181))),
                NOW,
                Status.VALID,
                Subject.NAMED);
        reject(form + ", longer", sign(form, header(CURRENT, 1, index, ISSUED, day(181).plusSeconds(1))), outside);
        reject(form + ", longer than its key", sign(form, header(CURRENT, 1, index, day(40), day(201))), outside);
        reject(form + ", before its key", sign(form, header(CURRENT, 1, index, day(0).minusSeconds(1), ENDS)), outside);
        reject(form + ", ending at its issue", sign(form, header(CURRENT, 1, index, ISSUED, ISSUED)), outside);
        reject(form + ", of another issuer's kind", sign(form, header(CURRENT, 2, index, ISSUED, ENDS)), outside);
        String tooLarge = "1" + "0".repeat(15);
        reject(
                form + ", a value that does not fit",
                sign(form, header(CURRENT, 1, index, ISSUED, ENDS), Delft.secret(CURRENT), tooLarge),
                outside);
    }

    private void addChallenges(Form form) throws MalformedException {
        String adult = show(form.of(good), "adult");
        String answered = CertificateHolder.answer(adult, PHONE, CHALLENGE, NOW);
        Status notHolder = Status.NOT_THE_HOLDER;
        ask(form + ", answered", answered, Status.VALID, Subject.PROVEN);
        add(form + ", answered but not asked", answered, NOW, Status.VALID, Subject.NOT_SHOWN);
        ask(form + ", asked but not answered", adult, notHolder, null);
        ask(
                form + ", answered by another phone",
                CertificateHolder.answer(adult, Delft.secret("other"), CHALLENGE, NOW),
                notHolder,
                null);
        Challenge earlier = new Challenge(CHALLENGE.audience(), "an earlier nonce");
        ask(form + ", replayed", CertificateHolder.answer(adult, PHONE, earlier, NOW), notHolder, null);
        Challenge elsewhere = new Challenge("another checker", CHALLENGE.nonce());
        ask(
                form + ", answered for another checker",
                CertificateHolder.answer(adult, PHONE, elsewhere, NOW),
                notHolder,
                null);
        ask(
                form + ", answered but revoked",
                CertificateHolder.answer(form.of(revoked), PHONE, CHALLENGE, NOW),
                Status.REVOKED,
                Subject.NAMED);
        Request unbound = new Request(EXTRACT, VALUES, Optional.empty(), ISSUED.atZone(ZoneOffset.UTC), ENDS);
        String printed = form.of(issue(CURRENT, unbound));
        add(form + ", without a holder", printed, NOW, Status.VALID, Subject.NAMED);
        ask(
                form + ", without a holder, answered",
                CertificateHolder.answer(printed, PHONE, CHALLENGE, NOW),
                notHolder,
                null);
    }

    private void addSpoiledPaper() throws MalformedException {
        PaperCode code = PaperCode.read(good.paper());
        CertificateHeader header = code.header();
        Bytes bytes = Base45.decode(good.paper().substring(PaperCode.PREFIX.length()));
        reject("nothing", "", Status.UNREADABLE);
        reject("a link", "https://delft.example/", Status.UNREADABLE);
        reject("PAPER, in lower case", good.paper().toLowerCase(Locale.ROOT), Status.UNREADABLE);
        reject(
                "PAPER, cut short",
                PaperCode.PREFIX + Base45.encode(bytes.slice(0, bytes.size() - 1)),
                Status.UNREADABLE);
        reject(
                "PAPER, a byte too long",
                PaperCode.PREFIX + Base45.encode(Bytes.fromHex(bytes.toHex() + "00")),
                Status.UNREADABLE);
        reject(
                "PAPER, an index outside the list",
                sign(Form.PAPER, header(CURRENT, 1, CertificateRecords.LIST_SIZE, ISSUED, ENDS)),
                Status.UNREADABLE);
        reject(
                "PAPER, of another ledger",
                PaperCode.sign(Delft.secret(CURRENT), Hash.ZERO, header, code.parts())
                        .text(),
                Status.FORGED);
        reject(
                "PAPER, a field too few",
                PaperCode.sign(
                                Delft.secret(CURRENT),
                                chainId,
                                header,
                                code.parts().subList(0, 4))
                        .text(),
                Status.OUTSIDE_TERMS);
        List<PaperCode.Part> changed = new ArrayList<>(code.parts());
        changed.set(3, new PaperCode.ShownPart(((PaperCode.ShownPart) changed.get(3)).salt(), "4"));
        reject(
                "PAPER, a changed value",
                new PaperCode(header, changed, code.signature(), Optional.empty()).text(),
                Status.FORGED);
        List<PaperCode.Part> swapped = new ArrayList<>(code.parts());
        Collections.swap(swapped, 0, 2);
        reject(
                "PAPER, swapped fields",
                new PaperCode(header, swapped, code.signature(), Optional.empty()).text(),
                Status.FORGED);
        PaperCode ofRevoked = PaperCode.read(revoked.paper());
        reject(
                "PAPER, revoked, with a good index",
                new PaperCode(header, ofRevoked.parts(), ofRevoked.signature(), Optional.empty()).text(),
                Status.FORGED);
        Optional<Bytes> proof = PaperCode.read(
                        CertificateHolder.answer(show(good.paper(), "adult"), PHONE, CHALLENGE, NOW))
                .proof();
        ask(
                "PAPER, the answer for other fields",
                new PaperCode(header, code.parts(), code.signature(), proof).text(),
                Status.NOT_THE_HOLDER,
                null);
        add(
                "PAPER, vouched for, only the answer",
                show(vouched.paper(), "adult"),
                NOW,
                Status.VALID,
                Subject.NOT_SHOWN);
    }

    private void addSpoiledJwts() throws MalformedException {
        Jws jws = SdJwt.read(good.sdJwt()).jws();
        String payload = Jws.encode(JsonText.valueOf(jws.payload()));
        String signed = jws.signed().toUtf8();
        reject(
                "WALLET, alg none",
                Jws.encode(Map.of("alg", "none", "typ", "dc+sd-jwt", "kid", "4")) + "." + payload + ".~",
                Status.UNREADABLE);
        reject("WALLET, another type", careless.resign(Map.of("typ", "JWT"), Map.of()), Status.UNREADABLE);
        reject(
                "WALLET, a critical extension",
                careless.resign(Map.of("crit", List.of("b64")), Map.of()),
                Status.UNREADABLE);
        add(
                "WALLET, a kid that says nothing",
                careless.resign(Map.of("kid", "any"), Map.of()),
                NOW,
                Status.VALID,
                Subject.NOT_SHOWN);
        reject("WALLET, a key with a leading zero", careless.withList(Delft.ADDRESS + "/status/04"), Status.UNREADABLE);
        reject("WALLET, key zero", careless.withList(Delft.ADDRESS + "/status/0"), Status.UNREADABLE);
        reject("WALLET, a key beyond 16 bits", careless.withList(Delft.ADDRESS + "/status/65536"), Status.UNKNOWN);
        String ones = Jws.base64(Bytes.fromHex("01".repeat(32)));
        Map<String, Object> offCurve = Map.of("jwk", Map.of("kty", "EC", "crv", "P-256", "x", ones, "y", ones));
        reject("WALLET, a holder off the curve", careless.resign(Map.of(), Map.of("cnf", offCurve)), Status.UNREADABLE);
        reject("WALLET, no status", careless.resign(Map.of(), Map.of("status", Map.of())), Status.UNREADABLE);
        reject("WALLET, an end that is a text", careless.resign(Map.of(), Map.of("exp", "never")), Status.UNREADABLE);
        reject(
                "WALLET, an index outside the list",
                sign(Form.WALLET, header(CURRENT, 1, CertificateRecords.LIST_SIZE, ISSUED, ENDS)),
                Status.UNREADABLE);
        reject("WALLET, a padded signature", signed + "." + Jws.base64(jws.signature()) + "==~", Status.UNREADABLE);
        reject(
                "WALLET, a short signature",
                signed + "." + Jws.base64(jws.signature().slice(1, 63)) + "~",
                Status.FORGED);
        reject(
                "WALLET, a signature of zeros",
                signed + "." + Jws.base64(Bytes.wrap(new byte[64])) + "~",
                Status.FORGED);
        reject("WALLET, another hash", careless.resign(Map.of(), Map.of("_sd_alg", "md5")), Status.FORGED);
        reject(
                "WALLET, another issuer",
                careless.resign(Map.of(), Map.of("iss", "https://gouda.example")),
                Status.OUTSIDE_TERMS);
        reject(
                "WALLET, another's type",
                careless.resign(Map.of(), Map.of("vct", "https://evil.example/kinds/1")),
                Status.OUTSIDE_TERMS);
        reject(
                "WALLET, a status list elsewhere",
                careless.withList("https://evil.example/status/4"),
                Status.OUTSIDE_TERMS);
        reject("WALLET, the status list of another key", careless.withList(Delft.ADDRESS + "/status/2"), Status.FORGED);
        reject(
                "WALLET, a claim that the kind lacks",
                careless.resign(Map.of(), Map.of("nbf", 1)),
                Status.OUTSIDE_TERMS);
    }

    /** Where the JSON and UTF-8 readers of different languages tend to differ. */
    private void addOddEncodings() throws MalformedException {
        String[] jwt = SdJwt.read(good.sdJwt()).jws().signed().toUtf8().split("\\.", -1);
        String payload = Jws.fromBase64(jwt[1]).toUtf8();
        String end = "\"exp\":" + ENDS.getEpochSecond();
        Map<String, String> payloads = new LinkedHashMap<>();
        payloads.put("a member twice", payload.replace(end, end + "," + end));
        payloads.put("a fraction", payload.replace(end, end + ".0"));
        payloads.put("an exponent", payload.replace(end, end + "e0"));
        payloads.put("a byte order mark", (char) 0xfeff + payload);
        payloads.forEach((name, json) -> {
            String signed = jwt[0] + "." + Jws.base64(Bytes.utf8(json));
            String signature = Jws.base64(Delft.secret(CURRENT).sign(Bytes.utf8(signed)));
            reject("WALLET, " + name, signed + "." + signature + "~", Status.UNREADABLE);
        });
        reject(
                "WALLET, a name that is null",
                careless.disclosing(Arrays.asList("salt", "name", null)),
                Status.OUTSIDE_TERMS);
        reject(
                "WALLET, a name in a list",
                careless.disclosing(List.of("salt", "name", List.of("a"))),
                Status.OUTSIDE_TERMS);
        String date = "2001-02-03\n";
        reject(
                "WALLET, a date and a line",
                careless.disclosing(List.of("salt", "birth_date", date)),
                Status.OUTSIDE_TERMS);
        PaperCode code = PaperCode.read(good.paper());
        List<PaperCode.Part> parts = new ArrayList<>(code.parts());
        parts.set(0, new PaperCode.ShownPart(Bytes.wrap(new byte[PaperCode.SALT_BYTES]), (char) 0xfeff + "Eva"));
        String marked = PaperCode.sign(Delft.secret(CURRENT), chainId, code.header(), parts)
                .text();
        add("PAPER, a byte order mark in a value", marked, NOW, Status.VALID, Subject.NAMED);
        String hex = Base45.decode(marked.substring(PaperCode.PREFIX.length())).toHex();
        Bytes surrogate = Bytes.fromHex(hex.replace("efbbbf457661", "eda080457661"));
        reject("PAPER, no UTF-8", PaperCode.PREFIX + Base45.encode(surrogate), Status.UNREADABLE);
    }

    private IssuedCertificate issue(int key, Request request) {
        IssuerKey admitted = Delft.admitted(key, KEYS.get(key - 1));
        return new CertificateIssuer(chainId, admitted, Delft.secret(key)).issue(serial++, request);
    }

    private static CertificateHeader header(int key, int kind, int index, Instant issuedAt, Instant validUntil) {
        return new CertificateHeader(key, kind, index, issuedAt, validUntil, Optional.empty());
    }

    private String sign(Form form, CertificateHeader header) {
        return sign(form, header, Delft.secret(header.key()), "3");
    }

    /** Signs without the checks of an honest issuer. */
    private String sign(Form form, CertificateHeader header, P256Key secret, String residents) {
        List<String> values = List.of("Mallory", "1990-01-01", "Markt 1", residents, "true");
        Bytes salt = Bytes.wrap(new byte[PaperCode.SALT_BYTES]);
        List<PaperCode.Part> parts = new ArrayList<>();
        List<String> disclosures = new ArrayList<>();
        for (int position = 0; position < values.size(); position++) {
            parts.add(new PaperCode.ShownPart(salt, values.get(position)));
            disclosures.add(
                    WalletCode.disclosure(salt, EXTRACT.definition().fields().get(position), values.get(position)));
        }
        return form == Form.PAPER
                ? PaperCode.sign(secret, chainId, header, parts).text()
                : WalletCode.sign(secret, Delft.admitted(header.key(), KEYS.get(0)), header, disclosures);
    }

    private static String show(String text, String... fields) throws MalformedException {
        return CertificateHolder.show(text, EXTRACT, Set.of(fields));
    }

    private void reject(String name, String text, Status status) {
        add(name, text, NOW, status, null);
    }

    /** The subject is null where the verdict shows nothing. */
    private void add(String name, String text, Instant now, Status status, Subject subject) {
        cases.add(new CheckCase(name, text, now, Optional.empty(), status, Optional.ofNullable(subject)));
    }

    private void ask(String name, String text, Status status, Subject subject) {
        cases.add(new CheckCase(name, text, NOW, Optional.of(CHALLENGE), status, Optional.ofNullable(subject)));
    }
}
