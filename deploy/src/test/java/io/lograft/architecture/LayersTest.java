package io.lograft.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import io.lograft.broker.metadata.Barrier;
import io.lograft.broker.metadata.ControllerAccess;
import io.lograft.broker.request.Handler;
import io.lograft.broker.request.RequestChain;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.dataplane.api.transaction.TransactionCoordinator;
import io.lograft.dataplane.log.LogConfig;
import io.lograft.dataplane.log.store.StoredFiles;
import io.lograft.metadata.image.AclFilters;
import io.lograft.metadata.image.BrokerImage;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.MetadataFormatException;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.PartitionTable;
import io.lograft.metadata.image.Reassignment;
import io.lograft.metadata.image.SnapshotReader;
import io.lograft.metadata.image.TopicImage;
import io.lograft.metadata.op.IndexConfigs;
import io.lograft.metadata.op.InternalTopics;
import io.lograft.metadata.op.Maintenance;
import io.lograft.metadata.op.Outcome;
import io.lograft.metadata.op.SchemaConfigs;
import io.lograft.metadata.op.TopicNames;
import io.lograft.metadata.op.TopicSettings;
import io.lograft.server.service.LogLevels;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class LayersTest {

    /** What the command line may know of the data plane: it looks at files, and never writes them. */
    private static final DescribedPredicate<JavaClass> INSPECTION =
            resideInAPackage("io.lograft.dataplane.inspect..").or(belongToAnyOf(StoredFiles.class));

    /** What it may know of the metadata: it reads snapshots, never writes them, and spells ACLs as they are stored. */
    private static final DescribedPredicate<JavaClass> SNAPSHOTS = belongToAnyOf(
            AclFilters.class,
            SnapshotReader.class,
            MetadataFormatException.class,
            ClusterImage.class,
            BrokerImage.class,
            TopicImage.class,
            PartitionImage.class,
            PartitionTable.class,
            Reassignment.class,
            Maintenance.class);

    /** Pure rules about names and settings, which front ends may apply early. */
    private static final DescribedPredicate<JavaClass> RULES = belongToAnyOf(
            IndexConfigs.class,
            SchemaConfigs.class,
            TopicSettings.class,
            TopicNames.class,
            InternalTopics.class,
            Outcome.class,
            LogConfig.class);

    /** It only parses text. */
    private static final String URI_PARSER = "io.netty.handler.codec.http.QueryStringDecoder";

    private static JavaClasses classes;

    @BeforeAll
    static void load() {
        classes = ProductClasses.load();
    }

    @Test
    void eachModuleImportsOnlyWhatTheDesignAllowsIt() {
        layeredArchitecture()
                .consideringOnlyDependenciesInAnyPackage("io.lograft..")
                .layer("base")
                .definedBy("io.lograft.base..")
                .layer("proto")
                .definedBy("io.lograft.proto..")
                .layer("security")
                .definedBy("io.lograft.security..")
                .layer("raft-metadata")
                .definedBy(resideInAPackage("io.lograft.metadata..").and(not(SNAPSHOTS)))
                .layer("metadata for a look")
                .definedBy(SNAPSHOTS)
                .layer("data-plane")
                .definedBy(resideInAPackage("io.lograft.dataplane..").and(not(INSPECTION)))
                .layer("files for a look")
                .definedBy(INSPECTION)
                .layer("client")
                .definedBy("io.lograft.client..")
                .layer("schema")
                .definedBy("io.lograft.schema..")
                .layer("schema-client")
                .definedBy("io.lograft.serde..")
                .layer("broker")
                .definedBy("io.lograft.broker..")
                .layer("kafka")
                .definedBy("io.lograft.kafka..")
                .layer("features")
                .definedBy("io.lograft.features..")
                .layer("console")
                .definedBy("io.lograft.console..")
                .layer("diagnostics")
                .definedBy("io.lograft.diagnostics..")
                .layer("gateway")
                .definedBy("io.lograft.gateway..")
                .layer("service")
                .definedBy("io.lograft.service..")
                .layer("server")
                .definedBy("io.lograft.server..")
                .layer("cli")
                .definedBy("io.lograft.cli..")
                .whereLayer("base")
                .mayNotAccessAnyLayer()
                .whereLayer("proto")
                .mayOnlyAccessLayers("base")
                .whereLayer("security")
                .mayOnlyAccessLayers("base")
                .whereLayer("raft-metadata")
                .mayOnlyAccessLayers("security", "proto", "base", "metadata for a look")
                .whereLayer("metadata for a look")
                .mayOnlyAccessLayers("raft-metadata", "proto", "base")
                .whereLayer("data-plane")
                .mayOnlyAccessLayers("proto", "base", "files for a look")
                .whereLayer("files for a look")
                .mayOnlyAccessLayers("data-plane", "proto", "base")
                .whereLayer("client")
                .mayOnlyAccessLayers("security", "proto", "base")
                .whereLayer("schema")
                .mayOnlyAccessLayers("proto", "base")
                .whereLayer("schema-client")
                .mayOnlyAccessLayers("schema", "client", "security", "proto", "base")
                .whereLayer("features")
                .mayOnlyAccessLayers(
                        "schema",
                        "schema-client",
                        "diagnostics",
                        "kafka",
                        "broker",
                        "security",
                        "raft-metadata",
                        "metadata for a look",
                        "data-plane",
                        "proto",
                        "base")
                .whereLayer("broker")
                .mayOnlyAccessLayers("security", "raft-metadata", "metadata for a look", "data-plane", "proto", "base")
                .whereLayer("kafka")
                .mayOnlyAccessLayers(
                        "security", "broker", "raft-metadata", "metadata for a look", "data-plane", "proto", "base")
                .whereLayer("console")
                .mayOnlyAccessLayers("schema", "schema-client", "diagnostics", "client", "proto", "base")
                .whereLayer("diagnostics")
                .mayOnlyAccessLayers("client", "proto", "base")
                .whereLayer("gateway")
                .mayOnlyAccessLayers(
                        "metadata for a look",
                        "schema",
                        "broker",
                        "client",
                        "raft-metadata",
                        "data-plane",
                        "proto",
                        "base")
                .whereLayer("service")
                .mayOnlyAccessLayers("schema", "schema-client", "security", "client", "proto", "base")
                .whereLayer("server")
                .mayOnlyAccessLayers(
                        "schema",
                        "schema-client",
                        "security",
                        "console",
                        "diagnostics",
                        "features",
                        "gateway",
                        "kafka",
                        "broker",
                        "raft-metadata",
                        "metadata for a look",
                        "data-plane",
                        "client",
                        "proto",
                        "base")
                .whereLayer("cli")
                .mayOnlyAccessLayers(
                        "schema",
                        "schema-client",
                        "security",
                        "client",
                        "diagnostics",
                        "service",
                        "files for a look",
                        "metadata for a look",
                        "proto",
                        "base")
                .check(classes);
    }

    @Test
    void frontEndsReachTheDataPlaneAndTheControllerOnlyThroughTheBroker() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "io.lograft.kafka..",
                        "io.lograft.features.*.kafka..",
                        "io.lograft.features.*.grpc..",
                        "io.lograft.features.*.rest..",
                        "io.lograft.server.kafka..",
                        "io.lograft.server.service..",
                        "io.lograft.gateway..",
                        "io.lograft.server.grpc..",
                        "io.lograft.server.console..",
                        "io.lograft.server.http..")
                .should()
                .dependOnClassesThat(belongToAnyOf(
                                GroupCoordinator.class,
                                TransactionCoordinator.class,
                                ControllerAccess.class,
                                Barrier.class,
                                RequestChain.class,
                                Handler.class)
                        .or(resideInAPackage("io.lograft.dataplane..")
                                .and(resideOutsideOfPackage("io.lograft.dataplane.api..")))
                        .or(resideInAPackage("io.lograft.metadata..")
                                .and(resideOutsideOfPackage("io.lograft.metadata.image..")))
                        .and(not(RULES)))
                .because("a request that bypasses the chain is neither authorized nor audited")
                .check(classes);
    }

    @Test
    void theServerUsesTheClientOnlyForDialling() {
        noClasses()
                .that()
                .resideInAPackage("io.lograft.server..")
                .should()
                .dependOnClassesThat(
                        resideInAPackage("io.lograft.client..").and(resideOutsideOfPackage("io.lograft.client.grpc..")))
                .because(
                        "links between nodes are dialled by the client's gRPC shell, and nothing else of it serves a node")
                .check(classes);
    }

    @Test
    void packagesOfTheTopLevelFormNoCycle() {
        slices().matching("io.lograft.(*)..").should().beFreeOfCycles().check(classes);
    }

    @Test
    void onlyThePackagesOfKafkasProtocolImportKafka() {
        noClasses()
                .that()
                .resideOutsideOfPackages("io.lograft.kafka..", "io.lograft.features.*.kafka..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.apache.kafka..")
                .because("its message classes are internal, and change between releases")
                .check(classes);
    }

    @Test
    void onlyOnePackageImportsRatis() {
        noClasses()
                .that()
                .resideOutsideOfPackage("io.lograft.metadata.ratis..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.apache.ratis..")
                .because("the metadata log is an interface, and Ratis one implementation of it")
                .check(classes);
    }

    @Test
    void logicKnowsNoGrpcAndNoNetty() {
        noClasses()
                .that()
                .resideOutsideOfPackages(ProductClasses.GENERATED)
                .and()
                .resideOutsideOfPackages("io.lograft.client.grpc..", "io.lograft.server..")
                .should()
                .dependOnClassesThat(
                        resideInAnyPackage("io.grpc..", "io.netty..").and(not(name(URI_PARSER))))
                .because("all logic talks through base's Net, so that it also runs in the simulator")
                .check(classes);
    }

    @Test
    void baseKnowsNoProtobuf() {
        noClasses()
                .that()
                .resideInAPackage("io.lograft.base..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("com.google.protobuf..")
                .check(classes);
    }

    @Test
    void metricsLibraryIsTheServersAloneButForTheClientsBinder() {
        noClasses()
                .that()
                .resideOutsideOfPackages("io.lograft.server..", "io.lograft.client.metrics..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.micrometer..", "io.prometheus..")
                .check(classes);
    }

    @Test
    void commandLineLibraryIsTheCommandLinesAlone() {
        noClasses()
                .that()
                .resideOutsideOfPackage("io.lograft.cli..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("picocli..")
                .check(classes);
    }

    @Test
    void loggingGoesThroughLog4jsApi() {
        noClasses()
                .that()
                .doNotHaveFullyQualifiedName(LogLevels.class.getName()) // The API cannot change a level.
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.slf4j..", "java.util.logging..", "org.apache.logging.log4j.core..")
                .check(classes);
    }
}
