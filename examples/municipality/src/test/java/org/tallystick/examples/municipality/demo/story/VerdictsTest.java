package org.tallystick.examples.municipality.demo.story;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.tallystick.certificates.CertificateVerdict.Status;

class VerdictsTest {
    @Test
    void oneWrongVerdictIsAFaultAndIsDescribed() {
        Verdicts verdicts = new Verdicts();
        verdicts.expect("revoked", Status.REVOKED, Status.REVOKED);
        StoryFigures before = new StoryFigures();
        verdicts.report(before);
        verdicts.expect("revoked", Status.REVOKED, Status.VALID);
        StoryFigures after = new StoryFigures();
        verdicts.report(after);

        assertThat(before.faults()).isEmpty();
        assertThat(after.faults()).containsExactly("wrong_verdicts");
        assertThat(after.toJson()).contains("\"revoked\" : 2", "revoked: expected REVOKED, found VALID");
    }
}
