package org.tallystick.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DatabaseMetaData;
import org.h2.engine.Constants;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.projection.internal.H2Versions;

class H2VersionsTest {
    @ParameterizedTest
    @CsvSource({"jdbc:h2:./app, 2.5.250", "jdbc:h2:tcp://127.0.0.1/./app, 2.5.252", "jdbc:h2:file:/app, 1.4.200"})
    void aFileOfAnUnsupportedVersionIsRefused(String url, String version) {
        assertThatThrownBy(() -> H2Versions.requireSupported(database(url, version)))
                .hasMessageContainingAll("H2 " + version, "com.h2database:h2:" + Constants.VERSION);
    }

    @ParameterizedTest
    @CsvSource({
        "jdbc:h2:./app, 2.3.232",
        "jdbc:h2:./app, 2.4.240",
        "jdbc:h2:./app, 2.6.260",
        "jdbc:h2:mem:test, 2.5.252",
        "jdbc:h2:tcp://127.0.0.1/mem:test, 2.5.252",
        "jdbc:postgresql://127.0.0.1/app, 2.5.252"
    })
    void otherVersionsAndDatabasesAreAccepted(String url, String version) {
        assertThatCode(() -> H2Versions.requireSupported(database(url, version)))
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "docs/start/spring.md",
                "server/cli/src/main/resources/org/tallystick/cli/project/spring/pom.xml.txt",
                "server/cli/src/main/resources/org/tallystick/cli/project/spring/build.gradle.kts.txt"
            })
    void aSpringProjectSelectsTheVersionThatWeBuildWith(String file) throws Exception {
        assertThat(Files.readString(Path.of("../../ledger-core", file)))
                .containsPattern("h2(:|\\.version>|</artifactId><version>)" + Constants.VERSION);
    }

    private static DatabaseMetaData database(String url, String version) {
        return (DatabaseMetaData) Proxy.newProxyInstance(
                H2VersionsTest.class.getClassLoader(),
                new Class<?>[] {DatabaseMetaData.class},
                (proxy, method, arguments) -> method.getName().equals("getURL") ? url : version + " (2026-01-01)");
    }
}
