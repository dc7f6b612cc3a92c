package org.tallystick.benchmarks.soak.clients.checker;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A bug that the checker shared with a client would hide itself. */
@Tag("architecture")
class CheckerArchitectureTest {
    @Test
    void theCheckerUsesOnlyTheJdkAndAJsonParser() {
        String checker = HistoryChecker.class.getPackageName();
        classes()
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(checker, "java..", "tools.jackson..")
                .check(new ClassFileImporter()
                        .withImportOption(new ImportOption.DoNotIncludeTests())
                        .importPackages(checker));
    }
}
