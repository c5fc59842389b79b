package io.lograft.architecture;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.regex.Pattern;

/** The classes that the rules are about, and the packages that several rules name. */
final class ProductClasses {

    /** What protoc and its gRPC generator write. */
    static final String[] GENERATED = {
        "io.lograft.proto.v1..",
        "io.lograft.proto.internal.v1..",
        "io.lograft.proto.metadata.v1..",
        "io.lograft.proto.group.v1..",
        "io.lograft.proto.tier.v1.."
    };

    /** The thin shells that implement the seam: real clocks, disks, threads and sockets are theirs to touch. */
    static final String[] SHELLS = {
        "io.lograft.base.real..",
        "io.lograft.security",
        "io.lograft.security.tls",
        "io.lograft.metadata.ratis..",
        "io.lograft.client.grpc..",
        "io.lograft.server..",
        "io.lograft.features.api.option",
        "io.lograft.features.links",
        "io.lograft.features.links.schemas",
        "io.lograft.features.tiering.store",
        "io.lograft.service..",
        "io.lograft.serde",
    };

    /** Reading these would double the time. They are still resolved where other classes use them. One test needs the error codes. */
    private static final Pattern GENERATED_FILE =
            Pattern.compile(".*/io/lograft/proto/(\\w+/)?v1/(?!ErrorCode\\.class).*");

    private static JavaClasses imported;

    private ProductClasses() {}

    /** Imports once per JVM, because that takes seconds. */
    static synchronized JavaClasses load() {
        if (imported == null) {
            imported = new ClassFileImporter()
                    .withImportOption(new ImportOption.DoNotIncludeTests())
                    .withImportOption(location -> !location.matches(GENERATED_FILE))
                    .withImportOption(location -> !location.contains("/io/lograft/testkit/"))
                    .importPackages("io.lograft");
        }
        return imported;
    }
}
