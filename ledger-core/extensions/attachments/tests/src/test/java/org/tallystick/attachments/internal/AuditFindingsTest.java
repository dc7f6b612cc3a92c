package org.tallystick.attachments.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class AuditFindingsTest {
    @Test
    void aLaterFindingReplacesAnEarlierOne() {
        AuditFindings findings = new AuditFindings();
        Hash other = Sha256.hash(Bytes.utf8("other"));
        findings.put(Hash.ZERO, List.of("archive", "neighbour"));
        findings.put(other, List.of("archive"));
        findings.put(Hash.ZERO, List.of("archive"));
        assertThat(findings.count()).isEqualTo(2);
        assertThat(findings.warnings()).singleElement().asString().contains("archive did not show its copy of 2");
        findings.put(Hash.ZERO, List.of());
        findings.put(other, List.of());
        assertThat(findings.warnings()).isEmpty();
    }
}
