package org.tallystick.examples.municipality.demo.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.examples.municipality.demo.story.InvoiceCheck.Findings;
import org.tallystick.testkit.PublishedVectors;

/** The Dutch Peppol authority's test files and the CEN examples must get the verdict that their names indicate. */
@PublishedVectors.Required
class PublishedInvoicesTest {
    /** Files that the official rules accept although a sum is wrong, or a credit note names no invoice. */
    private static final Set<String> ACCEPTED_BUT_WRONG =
            Set.of("ubl-tc434-creditnote1", "ubl-tc434-example2", "ok_full", "ok_quantities_linevalues_wrong");

    static List<Path> files() throws IOException {
        return PublishedVectors.files("einvoice").stream()
                .filter(file -> file.toString().endsWith(".xml"))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("files")
    void aFileGetsItsVerdict(Path file) throws IOException {
        String name = file.getFileName().toString().replaceAll("^SI-UBL-2.0_|\\.xml$", "");

        Findings findings = InvoiceCheck.check(Files.readAllBytes(file));

        boolean isError = name.contains("_error");
        assertThat(findings.isValid()).as("%s", findings).isEqualTo(!isError && !ACCEPTED_BUT_WRONG.contains(name));
        if (isError) {
            String rule = name.substring(0, name.indexOf('_'));
            assertThat(findings.errors()).anyMatch(error -> error.startsWith(rule + " "));
        } else {
            assertThat(findings.errors()).isEmpty();
            assertThat(findings.warnings().isEmpty()).isEqualTo(!name.contains("warning"));
        }
    }
}
