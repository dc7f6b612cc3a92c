package org.tallystick.examples.municipality.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.examples.municipality.certificates.HarnessCounter.ANNA;
import static org.tallystick.examples.municipality.certificates.HarnessCounter.BRAM;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.application.Clerk;
import org.tallystick.certificates.CertificateVerdict.Status;
import org.tallystick.examples.municipality.certificates.CertificateOperations.CertificateView;
import org.tallystick.examples.municipality.certificates.CertificateOperations.RevokeCertificates;

class SerialNumbersTest {
    private HarnessCounter counter;

    @BeforeEach
    void open(@TempDir Path keys) {
        counter = new HarnessCounter(keys);
    }

    @Test
    void twoServersAndARestartNeverShareANumber() {
        SerialNumbers first = new SerialNumbers(counter.kit);
        SerialNumbers second = new SerialNumbers(counter.kit);
        Clerk clerk = counter.service.clerk();
        List<Integer> taken = new ArrayList<>();

        for (int turn = 0; turn <= SerialNumbers.BLOCK; turn++) {
            taken.addAll(List.of(first.allocate(1, clerk), second.allocate(1, clerk)));
        }
        first.allocate(2, clerk);
        taken.addAll(List.of(first.allocate(1, clerk), new SerialNumbers(counter.kit).allocate(1, clerk)));

        assertThat(taken).doesNotHaveDuplicates().startsWith(0, SerialNumbers.BLOCK, 1);
    }

    @Test
    void revokingACertificateFromBeforeARestartLeavesALaterOneValid() {
        CertificateView before = counter.onPaper(ANNA);
        counter.restart();
        CertificateView after = counter.onPaper(BRAM);

        counter.officer(new RevokeCertificates(List.of(before.line().id())));

        assertThat(counter.check(after.paper())).isEqualTo(Status.VALID);
    }
}
