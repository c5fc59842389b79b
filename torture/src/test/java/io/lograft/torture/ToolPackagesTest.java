package io.lograft.torture;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the modules that are not shipped, which the architecture tests in deploy cannot see. */
final class ToolPackagesTest {
    @ParameterizedTest
    @ValueSource(strings = {"io.lograft.torture", "io.lograft.bench", "io.lograft.testkit"})
    void packagesFormNoCycle(String module) {
        JavaClasses classes = new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages(module);
        slices().matching("io.lograft.(**)").should().beFreeOfCycles().check(classes);
        slices().matching(module + ".(*)..").should().beFreeOfCycles().check(classes);
    }
}
