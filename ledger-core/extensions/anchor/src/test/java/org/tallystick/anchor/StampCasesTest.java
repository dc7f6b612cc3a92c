package org.tallystick.anchor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.tallystick.anchor.witness.WitnessTrust;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;

/** Stamps that openssl has made. {@code time-stamps.test.mjs} has the same, so Java and JavaScript agree on them. */
class StampCasesTest {
    @TestFactory
    Stream<DynamicTest> eachStampGetsItsFinding() throws IOException {
        List<String[]> rows = Files.readAllLines(Path.of("src/test/resources/stamp-cases.txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" \\| "))
                .toList();
        WitnessTrust trust =
                WitnessTrust.NONE.withAuthorities(decode(rows.get(0)[1]).toUtf8());
        return rows.stream()
                .skip(1)
                .map(row -> DynamicTest.dynamicTest(row[0], () -> {
                    WitnessTrust.Finding finding =
                            trust.check(WitnessTrust.RFC_3161, decode(row[2]), Sha256.hash(Bytes.utf8("hello")));
                    assertThat(finding.getClass().getSimpleName())
                            .as("%s: %s", row[0], finding)
                            .isEqualToIgnoringCase(row[1]);
                }));
    }

    private static Bytes decode(String base64) {
        return Bytes.wrap(Base64.getDecoder().decode(base64));
    }
}
