package org.tallystick.examples.municipality.demo.story;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.tallystick.certificates.CertificateVerdict.Status;

class VerdictsTest {
    @Test
    void oneWrongVerdictIsAFaultAndIsDescribed() {
        Verdicts verdicts = new Verdicts();
        verdicts.expect("revoked", Status.REVOKED, Status.REVOKED);
        ScenarioResults before = new ScenarioResults();
        verdicts.report(before);
        verdicts.expect("revoked", Status.REVOKED, Status.VALID);
        ScenarioResults after = new ScenarioResults();
        verdicts.report(after);

        assertThat(before.failures()).isEmpty();
        assertThat(after.failures()).containsExactly("wrong_verdicts");
        assertThat(after.toJson()).contains("\"revoked\" : 2", "revoked: expected REVOKED, found VALID");
    }
}
