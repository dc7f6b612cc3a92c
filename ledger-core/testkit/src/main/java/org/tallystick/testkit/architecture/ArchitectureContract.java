package org.tallystick.testkit.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.lang.ArchRule;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The architecture rules for every library module. A module applies them with an empty subclass in its tests. */
@Tag("architecture")
@TestInstance(TestInstance.Lifecycle.PER_CLASS) // reads the classes once
public abstract class ArchitectureContract {
    private final JavaClasses classes = ModuleClasses.ofThisModule();

    /** Checks a rule against this module; passes if the module has no matching classes. */
    protected final void check(ArchRule rule) {
        rule.allowEmptyShould(true).check(classes);
    }

    /**
     * Returns the name of the one class that may take the time from the JDK; none by default. It is for a module outside
     * the library, with code that has no node's runtime.
     */
    protected Optional<String> systemAdapter() {
        return Optional.empty();
    }

    @Test
    void makesNoBannedCall() {
        check(classes().should(new BannedCalls(systemAdapter())));
    }

    @Test
    void hasNoStaticMutableState() {
        check(fields().that()
                .areStatic()
                .should()
                .beFinal()
                .because("several nodes live in one JVM; keep the state in an object that belongs to one of them"));
    }

    @Test
    void showsNoThirdPartyOrInternalType() {
        check(classes().that().resideOutsideOfPackage("..internal..").should(new ExposedTypes()));
    }

    @Test
    void hasNoImportCycleBetweenPackages() {
        assertThat(PackageCycles.in(ModuleClasses.sources()))
                .as("import cycles; move what is shared to a lower package, or pass it in through an interface")
                .isEmpty();
    }
}
