package io.lograft.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import io.lograft.dataplane.log.compaction.BoundedRecords;
import io.lograft.dataplane.log.keys.KeyFile;
import io.lograft.dataplane.log.keys.KeyFileMerge;
import io.lograft.dataplane.log.keys.KeyFileReader;
import io.lograft.dataplane.log.keys.KeyFileWriter;
import io.lograft.dataplane.log.keys.RecentKeys;
import io.lograft.dataplane.log.producer.ProducerBudget;
import io.lograft.dataplane.log.read.TailCache;
import io.lograft.dataplane.log.segment.DirectWrites;
import io.lograft.dataplane.log.store.DiskLogs;
import io.lograft.dataplane.log.store.DiskLogsOptions;
import io.lograft.dataplane.log.store.StoredFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Dependencies between the packages within a module. {@link LayersTest} covers those between modules. */
final class PackagesTest {
    private final JavaClasses classes = ProductClasses.load();

    /** The first pattern compares single packages, parents and children included; the others compare package trees. */
    @ParameterizedTest
    @ValueSource(strings = {"io.lograft.(**)", "io.lograft.(*).(*)..", "io.lograft.(*).(*).(*).."})
    void packagesFormNoCycle(String pattern) {
        slices().matching(pattern).should().beFreeOfCycles().check(classes);
    }

    @Test
    void logSubpackagesAreInternalExceptForTheirEntryPoints() {
        var entryPoints = belongToAnyOf(
                DiskLogs.class,
                DiskLogsOptions.class,
                TailCache.class,
                ProducerBudget.class,
                DirectWrites.class,
                StoredFiles.class,
                BoundedRecords.class,
                RecentKeys.class,
                KeyFile.class,
                KeyFileReader.class,
                KeyFileWriter.class,
                KeyFileMerge.class);
        noClasses()
                .that()
                .resideOutsideOfPackage("io.lograft.dataplane.log..")
                .should()
                .dependOnClassesThat(
                        resideInAPackage("io.lograft.dataplane.log.*..").and(not(entryPoints)))
                .because("the other classes are public only so that the log's packages can use each other")
                .check(classes);
    }
}
