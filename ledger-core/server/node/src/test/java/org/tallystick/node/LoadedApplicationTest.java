package org.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.ContractRefs;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.gateway.bootstrap.HttpGateway;

class LoadedApplicationTest {
    @TempDir
    private Path directory;

    private NodeSettings settings(String application, Map<String, String> values) {
        return new NodeSettings(
                "tallystick.",
                Map.of(
                        Setting.DIRECTORY, directory.toString(),
                        Setting.DEVELOPMENT, "true",
                        Setting.LISTEN, "127.0.0.1:0",
                        Setting.GATEWAY_LISTEN, "127.0.0.1:0",
                        Setting.APPLICATION, application),
                values);
    }

    private NodeApplication.Values values(Map<String, String> given) {
        return settings("stationer", given).applicationValues().orElseThrow();
    }

    @Test
    @Tag("slow")
    void anApplicationBringsItsContractAndGetsItsKeyAndThePartsOfTheNode() {
        try (NodeSettings settings = settings("stationer", Map.of("book.page-count", " 12 "))) {
            LedgerBuilder builder = settings.addServices(settings.builder(List.of()), Optional.empty());
            Stationer stationer = (Stationer) settings.application().orElseThrow();
            try (Ledger ledger = builder.open()) {
                assertThat(ledger.genesis().lists(ContractRefs.of(new Timer()).id()))
                        .isTrue();
                assertThat(ledger.service(HttpGateway.class)).isPresent().isEqualTo(stationer.setup.gateway());
            }
            assertThat(stationer.pages).isEqualTo(12);
            assertThat(directory.resolve("service.p12")).exists();
        }
    }

    @Test
    void theEnvironmentOverridesTheFileAndThatThePreset() {
        assertThat(values(Map.of()).text("book.page-count")).isEqualTo("10");
        assertThat(values(Map.of("book.page-count", "1", "BOOK_PAGE_COUNT", "2"))
                        .text("book.page-count"))
                .isEqualTo("2");
    }

    @Test
    void anErrorIsReported() {
        assertThatThrownBy(() -> values(Map.of("BOOK_PAGES", "1")))
                .hasMessage(
                        "there is no setting application.book-pages; remove it, or write application.book.page-count");
        assertThatThrownBy(() -> values(Map.of("book.page-count", "x")).read("book.page-count", Integer::parseInt))
                .hasMessage("change tallystick.application.book.page-count: x is not a number");
        assertThatThrownBy(() -> values(Map.of("service-key", "pksc11:id=1")).signer("service"))
                .hasMessageContaining("change tallystick.application.service-key: the address of a key begins with");
        assertThatThrownBy(() -> values(Map.of()).signer("other")).hasMessageContaining("has not declared");
        assertThatThrownBy(settings("baker", Map.of())::application)
                .hasMessageContaining("no application baker, only [stationer]");
        assertThatThrownBy(settings("", Map.of("ovens", "2"))::application).hasMessageContaining("it is empty");
    }

    @Test
    void aNodeThatHasRunMakesNoNewKeyInPlaceOfAMissingOne() throws IOException {
        Files.createDirectory(directory.resolve("store"));
        Map<Setting, String> given = Map.of(Setting.DIRECTORY, directory.toString(), Setting.APPLICATION, "stationer");

        try (NodeSettings settings = new NodeSettings("", given)) {
            assertThatThrownBy(() -> settings.addServices(new LedgerBuilder(), Optional.empty()))
                    .isInstanceOf(SettingException.class)
                    .hasMessageContainingAll("application.service-key", "service.p12", "restore it", "keys --new");
        }
        assertThat(directory.resolve("service.p12")).doesNotExist();
    }
}
