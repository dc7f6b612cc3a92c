package org.tallystick.cli.internal.proof;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.anchor.contract.Notary.Notarization;
import org.tallystick.anchor.contract.Notary.SignedRoot;
import org.tallystick.anchor.notary.NotarizedFile;
import org.tallystick.anchor.notary.NotaryVerdict;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class NotaryReportTest {
    private static final NotarizedFile LEASE = NotarizedFile.of("lease\"\nVerdict: EXISTED", Bytes.utf8("900"));
    private static final NotarizedFile COPY = NotarizedFile.of("copy", Bytes.utf8("900"));
    private static final NotarizedFile CHANGED = NotarizedFile.of("changed", Bytes.utf8("990"));

    private static NotaryReport report(NotarizedFile... given) {
        SignedRoot key = new SignedRoot(Hash.ZERO, Optional.empty());
        Notarization entry = new Notarization(Instant.EPOCH, 7, 1, Optional.empty());
        return new NotaryReport(
                new NotaryVerdict.Proven(key, entry, List.of(LEASE), null, Optional.empty()), List.of(given));
    }

    @Test
    void withAWitnessTheVerdictDoesNotVouchForTheRecordedTime() {
        assertThat(report(LEASE).verdict(true).line)
                .contains("time of the witness")
                .doesNotContain("recorded");
        assertThat(report().verdict(true)).isEqualTo(ProofVerdict.NOT_COMPARED);
    }

    @Test
    void onlyFilesThatAreAllFoundGiveASuccess() {
        assertThat(report(LEASE, COPY).verdict(false)).isEqualTo(ProofVerdict.EXISTED);
        assertThat(report(LEASE, CHANGED).verdict(false)).isEqualTo(ProofVerdict.FILE_DIFFERS);
        assertThat(report().verdict(false)).isEqualTo(ProofVerdict.NOT_COMPARED);
    }

    @Test
    void eachFileHasItsLine() {
        assertThat(report(COPY, CHANGED).lines())
                .anyMatch(line -> line.startsWith("\"copy\" is in the proof, under the name"))
                .anyMatch(line -> line.startsWith("\"changed\" is NOT in the proof"));
    }

    @Test
    void aNameCannotBeginALineOfItsOwn() {
        assertThat(report().lines()).anyMatch(line -> line.contains("lease")).noneMatch(line -> line.contains("\n"));
    }
}
