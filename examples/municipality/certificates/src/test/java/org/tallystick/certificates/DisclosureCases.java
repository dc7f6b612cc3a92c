package org.tallystick.certificates;

import static org.tallystick.certificates.CheckCases.NOW;
import static org.tallystick.certificates.Delft.CHALLENGE;
import static org.tallystick.certificates.Delft.PHONE;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.tallystick.certificates.CertificateVerdict.Status;
import org.tallystick.certificates.CertificateVerdict.Subject;
import org.tallystick.codec.MalformedException;

/** The part of {@link CheckCases} in which what follows the issuer's JWT is spoiled: disclosures and key binding. */
final class DisclosureCases {
    private final List<CheckCase> cases = new ArrayList<>();
    private final IssuedCertificate good;
    private final IssuedCertificate revoked;
    private final CarelessIssuer careless;

    DisclosureCases(IssuedCertificate good, IssuedCertificate revoked, CarelessIssuer careless) {
        this.good = good;
        this.revoked = revoked;
        this.careless = careless;
    }

    List<CheckCase> all() throws MalformedException {
        addSpoiledDisclosures();
        addSpoiledKeyBinding();
        return cases;
    }

    private void addSpoiledDisclosures() throws MalformedException {
        SdJwt whole = SdJwt.read(good.sdJwt());
        String first = whole.disclosures().get(0);
        reject("WALLET, no ~ at all", whole.token(), Status.UNREADABLE);
        reject("WALLET, no final ~", whole.token() + "~" + first, Status.UNREADABLE);
        reject("WALLET, an empty disclosure", whole.token() + "~~", Status.FORGED);
        reject("WALLET, a disclosure twice", good.sdJwt() + first + "~", Status.FORGED);
        reject(
                "WALLET, another's disclosure",
                SdJwt.join(whole.token(), SdJwt.read(revoked.sdJwt()).disclosures()),
                Status.FORGED);
        reject("WALLET, a digest twice", careless.resign(Map.of(), Map.of("_sd", List.of("a", "a"))), Status.FORGED);
        for (String name : List.of("_sd", "...", "exp")) {
            reject("WALLET, a disclosure named " + name, careless.disclosing(List.of("salt", name, 1)), Status.FORGED);
        }
        reject("WALLET, a disclosure of two parts", careless.disclosing(List.of("salt", "name")), Status.FORGED);
        reject(
                "WALLET, a disclosure of four parts",
                careless.disclosing(List.of("salt", "name", "a", "b")),
                Status.FORGED);
        reject(
                "WALLET, an answer as a text",
                careless.disclosing(List.of("salt", "adult", "true")),
                Status.OUTSIDE_TERMS);
        reject("WALLET, a name as a number", careless.disclosing(List.of("salt", "name", 7)), Status.OUTSIDE_TERMS);
        reject(
                "WALLET, a field named __proto__",
                careless.disclosing(List.of("salt", "__proto__", "a")),
                Status.OUTSIDE_TERMS);
    }

    private void addSpoiledKeyBinding() throws MalformedException {
        String adult = CertificateHolder.show(good.sdJwt(), Delft.EXTRACT, Set.of("adult"));
        String binding = CertificateHolder.answer(adult, PHONE, CHALLENGE, NOW).substring(adult.length());
        Status notHolder = Status.NOT_THE_HOLDER;
        ask("WALLET, the answer for other fields", good.sdJwt() + binding, notHolder, null);
        ask(
                "WALLET, answered 15 minutes ago",
                CertificateHolder.answer(adult, PHONE, CHALLENGE, NOW.minusSeconds(900)),
                Status.VALID,
                Subject.PROVEN);
        ask(
                "WALLET, answered too long ago",
                CertificateHolder.answer(adult, PHONE, CHALLENGE, NOW.minusSeconds(901)),
                notHolder,
                null);
        ask(
                "WALLET, answered in the future",
                CertificateHolder.answer(adult, PHONE, CHALLENGE, NOW.plusSeconds(901)),
                notHolder,
                null);
        Map<String, Object> payload = CarelessIssuer.plain(Jws.read(binding).payload());
        ask("WALLET, an answer of another type", adult + Jws.sign(PHONE, "JWT", Map.of(), payload), notHolder, null);
    }

    private void reject(String name, String text, Status status) {
        cases.add(new CheckCase(name, text, NOW, Optional.empty(), status, Optional.empty()));
    }

    private void ask(String name, String text, Status status, Subject subject) {
        cases.add(new CheckCase(name, text, NOW, Optional.of(CHALLENGE), status, Optional.ofNullable(subject)));
    }
}
