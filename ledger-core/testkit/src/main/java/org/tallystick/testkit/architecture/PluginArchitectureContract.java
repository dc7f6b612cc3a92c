package org.tallystick.testkit.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import org.junit.jupiter.api.Test;

/** Additional architecture rules for modules that plug into the core. */
public abstract class PluginArchitectureContract extends ArchitectureContract {
    /** The internal packages that the core shares with the project's other modules. They contain no node components. */
    private static final String[] SHARED_HELPERS = {
        "org.tallystick.internal.common.codec",
        "org.tallystick.internal.common.contract",
        "org.tallystick.internal.common.crypto",
        "org.tallystick.internal.common.files",
        "org.tallystick.internal.common.merkle",
        "org.tallystick.internal.common.runtime",
        "org.tallystick.internal.common.schema"
    };

    private static final String SHARED_CLASSES = ".*\\.client\\.StoredHead";

    @Test
    void leavesTheInternalsOfTheCoreAlone() {
        check(noClasses()
                .should()
                .dependOnClassesThat(resideInAPackage("org.tallystick.internal..")
                        .and(not(resideInAnyPackage(SHARED_HELPERS)))
                        .and(not(nameMatching(SHARED_CLASSES))))
                .because("internals change without notice; use org.tallystick.api or the SPI, or extend those"));
    }
}
