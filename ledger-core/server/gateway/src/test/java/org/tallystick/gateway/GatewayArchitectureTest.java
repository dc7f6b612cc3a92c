package org.tallystick.gateway;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.testkit.architecture.ArchitectureContract;

class GatewayArchitectureTest extends ArchitectureContract {
    /** Each may import only those that follow it. */
    private static final List<String> PACKAGES =
            List.of("http", "openapi", "routes", "access", "request", "shares", "response");

    private static String pattern(String name) {
        return "org.tallystick.gateway.internal." + name;
    }

    @Test
    void itsPackagesDependOnEachOtherInOneDirection() {
        for (int index = 1; index < PACKAGES.size(); index++) {
            String[] above = PACKAGES.subList(0, index).stream()
                    .map(GatewayArchitectureTest::pattern)
                    .toArray(String[]::new);
            check(noClasses()
                    .that()
                    .resideInAPackage(pattern(PACKAGES.get(index)))
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(above));
        }
    }
}
