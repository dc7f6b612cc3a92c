package org.tallystick.examples.municipality.demo.story;

import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.tallystick.certificates.CertificateHolder;
import org.tallystick.certificates.CertificateHolder.Challenge;
import org.tallystick.certificates.CertificateVerdict;
import org.tallystick.certificates.CertificateVerdict.Status;
import org.tallystick.certificates.CertificateVerdict.Subject;
import org.tallystick.certificates.P256Key;
import org.tallystick.certificates.contract.CertificateRecords.Kind;
import org.tallystick.codec.MalformedException;
import org.tallystick.examples.municipality.demo.story.TrackedCertificate.CodeForm;
import org.tallystick.model.Bytes;

/** Honest and dishonest presentations of valid certificates to the landlord. Not thread-safe. */
record Bearers(CertificateScene scene, Landlord landlord) {
    private static final String AUDIENCE = "Verhuur Van Dam";
    private static final int CORRUPT_EVERY = 16;

    /** Runs each case in both formats. The certificate must be valid, on a phone, and have the field {@code adult}. */
    void run(TrackedCertificate certificate) throws MalformedException {
        for (CodeForm form : CodeForm.values()) {
            showAndProve(certificate, certificate.text(form));
            outsideItsTime(certificate, certificate.text(form));
        }
        alterWallet(certificate);
        corruptPaper(certificate.view().paper());
    }

    private void showAndProve(TrackedCertificate certificate, String whole) throws MalformedException {
        Instant now = scene.town().now();
        Kind kind = landlord.knowledge()
                .catalogue()
                .kind(certificate.view().kind().number())
                .orElseThrow();
        String onlyAge = CertificateHolder.show(whole, kind, Set.of("adult"));
        Map<String, String> age = Map.of("adult", certificate.values().get("adult"));
        expectShown(landlord.expect("only an answer shown", Status.VALID, onlyAge, now), age, Subject.NOT_SHOWN);
        expectShown(landlord.expect("all fields shown", Status.VALID, whole, now), certificate.values(), Subject.NAMED);

        Challenge challenge = Challenge.fresh(AUDIENCE);
        String response = CertificateHolder.answer(
                onlyAge, certificate.phone().orElseThrow().key(), challenge, now);
        expectShown(landlord.expect("challenge answered", Status.VALID, response, now, challenge), age, Subject.PROVEN);
        landlord.expect("answer replayed", Status.NOT_THE_HOLDER, response, now, Challenge.fresh(AUDIENCE));
        Challenge relayed = new Challenge("another landlord", challenge.nonce());
        landlord.expect("answer meant for another checker", Status.NOT_THE_HOLDER, response, now, relayed);
        landlord.expect("copy without an answer", Status.NOT_THE_HOLDER, whole, now, challenge);
        String borrowed = CertificateHolder.answer(onlyAge, P256Key.generate(), challenge, now);
        landlord.expect("copy answered with another key", Status.NOT_THE_HOLDER, borrowed, now, challenge);
    }

    private void expectShown(CertificateVerdict verdict, Map<String, String> values, Subject subject) {
        Optional<List<Object>> found = verdict.shown().map(shown -> List.of(shown.values(), shown.subject()));
        scene.verdicts().expect("what is shown, and of whom", Optional.of(List.of(values, subject)), found);
    }

    private void outsideItsTime(TrackedCertificate certificate, String text) {
        Instant end = certificate.view().line().validUntil();
        landlord.expect("in its last second", Status.VALID, text, end.minusSeconds(1));
        landlord.expect("in the second after", Status.EXPIRED, text, end);
    }

    /** An SD-JWT VC consists of the issuer's token and one disclosure per field, each followed by a tilde. */
    private void alterWallet(TrackedCertificate certificate) {
        Instant now = scene.town().now();
        String text = certificate.view().sdJwt();
        String token = text.substring(0, text.indexOf('~') + 1);
        String first = text.substring(token.length(), text.indexOf('~', token.length()) + 1);
        String claim = "[\"a salt of the bearer's own\",\"adult\",true]";
        String forged = Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(Bytes.utf8(claim).toArray());
        landlord.expect("disclosure forged", Status.FORGED, token + forged + "~", now);
        landlord.expect("disclosure given twice", Status.FORGED, text + first, now);
    }

    /** The rejection reason depends on the corrupted position, but the code must always be rejected. */
    private void corruptPaper(String paper) {
        Instant now = scene.town().now();
        for (int place = paper.length() % CORRUPT_EVERY; place < paper.length(); place += CORRUPT_EVERY) {
            char other = paper.charAt(place) == '0' ? '1' : '0';
            String changed = paper.substring(0, place) + other + paper.substring(place + 1);
            for (String corrupt : List.of(changed, paper.substring(0, place))) {
                boolean isValid = landlord.knowledge().check(corrupt, now).isValid();
                scene.verdicts().expect("printed code changed or cut", false, isValid);
            }
        }
    }
}
