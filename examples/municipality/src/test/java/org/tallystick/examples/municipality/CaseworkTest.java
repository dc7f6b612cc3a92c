package org.tallystick.examples.municipality;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.RecordContract;
import org.tallystick.contracts.entitlement.Entitlement;

class CaseworkTest {
    @Test
    void theContractsAreTheSameOnEveryNode() {
        for (RecordContract contract : List.of(new Casework(), new Entitlement())) {
            assertThatNoException().isThrownBy(contract::ref); // packages and checks the code
        }
    }

    @Test
    void everyRefusalHasWordsOnThePages() throws IOException {
        Path sources = Path.of("src/main/java/org/tallystick/examples/municipality");
        String texts =
                Files.readString(Path.of(sources.toString().replace("java", "resources"), "texts/reasons-en.js"));
        try (Stream<Path> files = Files.list(sources)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Pattern.compile("(?:require|OperationRejectedException)\\([^;]*?\"([A-Z][a-z]\\w+)\"\\)")
                        .matcher(Files.readString(file))
                        .results()
                        .forEach(found -> assertThat(texts.contains(" " + found.group(1) + ":"))
                                .as(found.group(1))
                                .isTrue());
            }
        }
    }
}
