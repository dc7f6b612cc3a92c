package org.tallystick.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.tallystick.certificates.CertificateHolder.Challenge;
import org.tallystick.certificates.CertificateVerdict.Shown;
import org.tallystick.certificates.CertificateVerdict.Status;
import org.tallystick.certificates.CertificateVerdict.Subject;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;

/** A text, the circumstances of its check, and the verdict that every checker must give. */
record CheckCase(
        String name,
        String text,
        Instant now,
        Optional<Challenge> challenge,
        Status status,
        Optional<Subject> subject) {
    CertificateVerdict verdict(CertificateRegistrySnapshot knowledge) {
        return challenge.map(asked -> knowledge.check(text, now, asked)).orElseGet(() -> knowledge.check(text, now));
    }

    void assertHolds(CertificateRegistrySnapshot knowledge) {
        CertificateVerdict verdict = verdict(knowledge);
        assertThat(verdict.status()).as(name).isEqualTo(status);
        assertThat(verdict.shown().map(Shown::subject)).as(name).isEqualTo(subject);
    }

    Map<String, Object> toJson(CertificateRegistrySnapshot knowledge) {
        Optional<Shown> shown = verdict(knowledge).shown();
        return JsonText.object(
                "name", name,
                "text", text,
                "now", now.toString(),
                "challenge",
                        challenge
                                .map(asked -> JsonText.object("audience", asked.audience(), "nonce", asked.nonce()))
                                .orElse(null),
                "status", status,
                "subject", subject.orElse(null),
                "vouched", shown.map(Shown::vouched).orElse(null),
                "values", shown.map(Shown::values).orElse(null));
    }

    static CheckCase fromJson(JsonNode json) throws MalformedException {
        Map<String, JsonNode> members = json.members();
        JsonNode asked = members.get("challenge");
        JsonNode subject = members.get("subject");
        return new CheckCase(
                members.get("name").text(),
                members.get("text").text(),
                Instant.parse(members.get("now").text()),
                asked == null
                        ? Optional.empty()
                        : Optional.of(new Challenge(
                                Jws.member(asked, "audience").text(),
                                Jws.member(asked, "nonce").text())),
                Status.valueOf(members.get("status").text()),
                subject == null ? Optional.empty() : Optional.of(Subject.valueOf(subject.text())));
    }
}
