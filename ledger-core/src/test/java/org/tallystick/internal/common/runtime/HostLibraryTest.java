package org.tallystick.internal.common.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.model.LedgerException;

class HostLibraryTest {
    @Test
    void aRefusalNamesBothVersionsAndTheRemedies() {
        assertThatThrownBy(() -> HostLibrary.ROCKSDB.require("10.1.3"))
                .isInstanceOf(LedgerException.class)
                .hasMessage("RocksDB 10.1.3 is not supported. Tallystick needs 11.8.1 or later. In Maven, declare"
                        + " org.rocksdb:rocksdbjni:11.8.1 in <dependencyManagement>; in Gradle, add"
                        + " implementation(\"org.rocksdb:rocksdbjni:11.8.1!!\")");
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.25.5", "3.25.10", "4.27.5", "4.36.2", "10.0.0", "unknown"})
    void laterAndUnknownVersionsAreAccepted(String version) {
        assertThatCode(() -> HostLibrary.PROTOBUF.require(version)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.5.0", "3.9.1", "3.25.4", "4.0.0-rc-2", "4.26.1"})
    void earlierVersionsAndGapsAreRefused(String version) {
        assertThatThrownBy(() -> HostLibrary.PROTOBUF.require(version)).hasMessageContaining(version);
    }

    @Test
    void nettyModulesMayDifferOnlyWithinASeries() {
        HostLibrary.NETTY.requireJars(Map.of("common.jar", "4.2.20", "http.jar", "4.2.18"));

        assertThatThrownBy(() -> HostLibrary.NETTY.requireJars(Map.of("common.jar", "4.1.135", "http.jar", "4.2.18")))
                .hasMessageContainingAll("a mix", "common.jar", "http.jar", "import io.netty:netty-bom");
    }

    @ParameterizedTest
    @CsvSource({
        "jar:file:/lib/rocksdbjni-10.1.3.jar!/a.class, 10.1.3",
        "jar:file:/lib/rocksdbjni-10.1.3-linux64.jar!/a.class, 10.1.3",
        "jar:file:/lib/org.rocksdb.rocksdbjni-9.7.3.jar!/a.class, 9.7.3",
        "jar:file:/app-1.0.jar!/BOOT-INF/lib/rocksdbjni-10.1.3.jar!/a.class, 10.1.3",
        "jar:file:/rocksdbjni-1.0/app-1.0.jar!/a.class,",
        "jar:file:/my-rocksdbjni-1.0.jar!/a.class,",
        "file:/classes/a.class,"
    })
    void onlyTheLibrarysOwnJarGivesAVersion(String location, String version) throws IOException {
        URL url = URI.create(location).toURL();

        assertThat(HostLibrary.ROCKSDB.jars(resource -> url).values())
                .containsExactlyElementsOf(version == null ? List.of() : List.of(version));
    }

    @Test
    void theRecommendedVersionsAreThoseOfTheBuild() throws IOException {
        String pom = Files.readString(Path.of("..", "pom.xml"));
        for (HostLibrary library : List.of(
                HostLibrary.ROCKSDB,
                HostLibrary.NETTY,
                HostLibrary.BOUNCY_CASTLE,
                HostLibrary.PROTOBUF,
                HostLibrary.ASM)) {
            String version = library.recommended().replaceFirst(".*:", "");
            assertThat(pom).contains(".version>" + version + "<");
            library.require(version);
        }
    }
}
