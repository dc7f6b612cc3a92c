package org.tallystick.relay;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import org.junit.jupiter.api.Test;
import org.tallystick.testkit.architecture.PluginArchitectureContract;

class RelayArchitectureTest extends PluginArchitectureContract {
    @Test
    void onlyTheServerPackageNeedsTheOptionalDependencies() {
        check(noClasses()
                .that()
                .resideOutsideOfPackage("..server")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "org.tallystick.relay.server",
                        "org.tallystick.consensus..",
                        "org.tallystick.gateway..",
                        "org.tallystick.node..",
                        "org.tallystick.p2p..",
                        "org.tallystick.projection..",
                        "org.tallystick.signers..",
                        "org.tallystick.storage.."));
    }
}
